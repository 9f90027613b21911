// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/drive"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/fleet/report"
)

// Orphans cleans up after upgrades of this hub that were deleted or have ended too early: a Rollout may end while a
// management cluster does not answer, and be deleted while a machine is in flight (law 20). The claim and the annotations that
// remain name their upgrade. Orphans withdraws it with a stand-in: a ClusterUpgrade that exists only in memory, and is
// created again after a restart.
type Orphans struct {
	// Upgrades reads clusters and carries out steps.
	Upgrades *Reconciler
	// Live reads without the hub's cache, which may not contain a new upgrade yet.
	Live client.Reader

	mu sync.Mutex
	// standIns of deleted upgrades, by the cluster that must be cleaned up.
	standIns map[mcreconcile.Request]*fleetv1.ClusterUpgrade
}

const (
	// uidField indexes ClusterUpgrades by their UID.
	uidField = "uid"
	// unknown is the rollout, target and version of a stand-in. It is not a valid version, so no machine counts as
	// upgraded to it.
	unknown = "unknown"
	// orphanInterval is how often an unfinished cleanup is tried again without an event.
	orphanInterval = time.Hour
)

// Reconcile takes the next step to clean up one cluster.
func (o *Orphans) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	r := o.Upgrades
	m, engaged := r.Members.Member(req.ClusterName)
	if !engaged {
		return reconcile.Result{}, nil
	}
	if r.Members.Health(req.ClusterName).State != member.Ready {
		return reconcile.Result{RequeueAfter: ratelimit.MaxRequeue}, nil // usually its ManagementCluster tells sooner that it is back
	}
	w, err := m.Read(ctx, req.NamespacedName, "")
	if err != nil {
		return reconcile.Result{}, err
	}
	cu, err := o.findOrphan(ctx, req, w)
	if err != nil || cu == nil {
		return reconcile.Result{}, err
	}
	s, d, err := r.readMember(ctx, cu)
	if err != nil {
		return reconcile.Result{}, err
	}
	return o.step(ctx, req, cu, s, d)
}

// step decides for a stand-in, and carries out the decision.
func (o *Orphans) step(
	ctx context.Context, req mcreconcile.Request, cu *fleetv1.ClusterUpgrade, s *snapshot, d drive.Member,
) (reconcile.Result, error) {
	now := o.Upgrades.Clock.Now()
	if pending := s.migrations(cu, d, now); len(pending) > 0 {
		return migrate(ctx, d, pending)
	}
	s.keepOwnMarks(d)
	l := s.decide(cu, now)
	o.remember(req, cu, report.Upgrade(cu, l, now))
	result, _, err := o.Upgrades.apply(ctx, l.Step, s, d)
	if err == nil && result.RequeueAfter == 0 {
		result.RequeueAfter = orphanInterval
	}
	return result, err
}

// findOrphan returns a stand-in for the first deleted upgrade that has left something on a cluster, or nil.
func (o *Orphans) findOrphan(
	ctx context.Context, req mcreconcile.Request, w member.World,
) (*fleetv1.ClusterUpgrade, error) {
	o.mu.Lock()
	before := o.standIns[req]
	o.mu.Unlock()
	for _, uid := range leftoverUpgrades(o.Upgrades.HubID, w) {
		alive, cached, err := o.isAlive(ctx, uid)
		if err != nil {
			return nil, err
		}
		if alive {
			continue
		}
		if before != nil && before.UID == uid && before.Spec.Cluster.UID == w.Cluster.UID {
			return before.DeepCopy(), nil
		}
		if is, err := o.exists(ctx, uid); err != nil || is && !cached {
			return nil, err // the cache is old; its event triggers the upgrade itself
		}
		log.FromContext(ctx).Info("taking back what an upgrade has left that is gone", "uid", uid)
		return newStandIn(req, uid, w, o.Upgrades.Clock.Now()), nil
	}
	o.mu.Lock()
	delete(o.standIns, req)
	o.mu.Unlock()
	return nil, nil //nolint:nilnil // nothing is left
}

// remember stores the status of a stand-in in memory.
func (o *Orphans) remember(req mcreconcile.Request, cu *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus) {
	cu.Status = status
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.standIns == nil {
		o.standIns = map[mcreconcile.Request]*fleetv1.ClusterUpgrade{}
	}
	o.standIns[req] = cu
}

// isClearing reports whether a cluster is being cleaned up.
func (o *Orphans) isClearing(req mcreconcile.Request) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.standIns[req] != nil
}

// exists reports whether an upgrade exists on the hub, without the cache.
func (o *Orphans) exists(ctx context.Context, uid types.UID) (bool, error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("ClusterUpgradeList"))
	if err := o.Live.List(ctx, list); err != nil {
		return false, fmt.Errorf("listing ClusterUpgrades: %w", err)
	}
	return slices.ContainsFunc(list.Items, func(cu metav1.PartialObjectMetadata) bool { return cu.UID == uid }), nil
}

// isAlive reports whether an upgrade may still write: the cache contains it, and its Rollout has not ended.
func (o *Orphans) isAlive(ctx context.Context, uid types.UID) (alive, cached bool, err error) {
	list, err := objects.List[fleetv1.ClusterUpgrade](ctx, o.Upgrades.Hub, client.MatchingFields{uidField: string(uid)},
		client.UnsafeDisableDeepCopy)
	if err != nil || len(list) == 0 {
		return false, false, err
	}
	ended, err := o.Upgrades.rolloutEnded(ctx, list[0])
	return !ended, true, err
}

// leftoverUpgrades are the upgrades of a hub that are named on a cluster, beginning with the claim's.
func leftoverUpgrades(hub string, w member.World) []types.UID {
	if !w.Present {
		return nil
	}
	var all []types.UID
	add := func(uid types.UID) {
		if uid != "" && !slices.Contains(all, uid) {
			all = append(all, uid)
		}
	}
	if claim, found, err := drive.ClaimOf(w.Cluster); found && err == nil && claim.Hub == hub {
		add(claim.UID)
	}
	for _, o := range w.Owners {
		add(markedBy(hub, o.Annotations))
	}
	for _, m := range w.Machines {
		add(markedBy(hub, m.Annotations))
	}
	return all
}

// markedBy is the upgrade of this hub that the annotations of an object name; empty if there is none.
func markedBy(hub string, annotations map[string]string) types.UID {
	uid, ours := strings.CutPrefix(annotations[protocol.HolderKey], hub+"/")
	if !ours {
		return ""
	}
	return types.UID(uid)
}

// newStandIn creates a ClusterUpgrade that withdraws a deleted upgrade.
func newStandIn(req mcreconcile.Request, uid types.UID, w member.World, now time.Time) *fleetv1.ClusterUpgrade {
	mc := member.Key(req.ClusterName)
	cu := &fleetv1.ClusterUpgrade{}
	cu.Namespace, cu.UID = mc.Namespace, uid
	cu.Spec = fleetv1.ClusterUpgradeSpec{
		Rollout: fleetv1.LocalRef{Name: unknown}, ManagementCluster: mc.Name, Intent: fleetv1.IntentWithdraw,
		Cluster: fleetv1.ObjectRef{Namespace: w.Cluster.Namespace, Name: w.Cluster.Name, UID: w.Cluster.UID},
		Upgrade: (*fleetv1.PolicyUpgrade)(nil).Settings(),
	}
	for _, o := range w.Owners {
		cu.Spec.Owners = append(cu.Spec.Owners, upgradeOwner(o, unknown, unknown))
	}
	cu.Status.StartedAt = new(metav1.NewTime(now.Truncate(time.Second)))
	return cu
}

// keepOwnMarks limits the cleanup to objects that name this upgrade: others may be in use by somebody else.
func (s *snapshot) keepOwnMarks(d drive.Member) {
	held := func(m capi.Meta) bool { return m.Annotations[protocol.HolderKey] == d.Holder.String() }
	s.owners = slices.DeleteFunc(s.owners, func(o drive.Owner) bool { return !held(o.Meta) })
	for i := range s.observation.Owners {
		for k := range s.observation.Owners[i].Machines {
			m := &s.observation.Owners[i].Machines[k]
			m.Leftovers = m.Leftovers && held(s.machines[m.Name].Meta)
		}
	}
}

// upgradesNamedBy are the upgrades that one object of a management cluster names.
func upgradesNamedBy(hub string, o client.Object) []types.UID {
	uids := []types.UID{markedBy(hub, o.GetAnnotations())}
	c := capi.Cluster{Meta: capi.Meta{UID: o.GetUID(), Annotations: o.GetAnnotations()}}
	if claim, found, err := drive.ClaimOf(c); found && err == nil && claim.Hub == hub {
		uids = append(uids, claim.UID)
	}
	return slices.DeleteFunc(uids, func(uid types.UID) bool { return uid == "" })
}
