// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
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
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Orphans cleans up after upgrades of this hub that were deleted or have ended too early: a Rollout may end while
// a management cluster is unreachable, and be deleted while a machine is in progress (invariant "Bounded
// deletion"). The claim and the annotations that remain name their upgrade. Orphans also removes holds that an
// upgrade left on purpose, once they protect nothing.
type Orphans struct {
	// Upgrades reads clusters.
	Upgrades *Reconciler
	// Live reads without the hub's cache, which may not contain a new upgrade yet.
	Live client.Reader
	// HubNamespace has the Freeze of a restore.
	HubNamespace string

	// clearing has the UID of the deleted upgrade for each cluster that is being cleaned up.
	clearing sync.Map
	// failures counts the errors in a row of each cleanup.
	failures sync.Map
	removals removals
}

const (
	// uidField indexes ClusterUpgrades by their UID.
	uidField = "uid"
	// unknown stands for the rollout and the target of a deleted upgrade.
	unknown = "unknown"
	// obsoleteHolds stands for the upgrade where only such holds are left. Their removal needs no claim.
	obsoleteHolds types.UID = "obsolete-holds"
	// unreadValues stands for it where the templates still have to be searched for the variables that it wrote.
	unreadValues types.UID = "unread-values"
	// orphanInterval is how often an unfinished cleanup is retried without an event.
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
		return reconcile.Result{RequeueAfter: kube.MaxRequeue}, nil // A ManagementCluster event usually signals the recovery sooner.
	}
	w, err := m.Read(ctx, req.NamespacedName, "")
	if err != nil {
		return reconcile.Result{}, err
	}
	uid, err := o.findOrphan(ctx, req, w)
	if err != nil || uid == "" {
		return reconcile.Result{}, err
	}
	s, err := r.readMember(ctx, deletedUpgrade(req, uid, w))
	if err != nil {
		return reconcile.Result{}, err
	}
	_, isKnown, err := o.isAlive(ctx, uid, "")
	if err != nil {
		return reconcile.Result{}, err
	}
	if !isKnown && s.State.Present {
		if wait, err := o.awaitOtherHub(ctx, req, s); wait > 0 || err != nil {
			return reconcile.Result{RequeueAfter: wait}, err
		}
		s.Writer.Client = removalRecorder{Client: s.Writer.Client, removals: &o.removals, cluster: w.Cluster.UID, holder: s.Writer.Holder}
	}
	result, err := cleanUp(ctx, s, r.Clock.Now())
	return result, errors.Join(err, o.reportFailure(ctx, req, err))
}

// cleanUp takes the claim, has every method clean up, and releases the claim last.
func cleanUp(ctx context.Context, s *clusterSnapshot, now time.Time) (reconcile.Result, error) {
	seen := s.Observation
	if !seen.Reachable || !seen.Access || !seen.Present || seen.Claim.State == cluster.ClaimOther {
		return reconcile.Result{RequeueAfter: orphanInterval}, nil
	}
	if pending := s.Writer.Migrations(s.State, s.reach.Hub, unknown, now); len(pending) > 0 {
		return migrate(ctx, s.Writer, pending)
	}
	s.Writer.Unclaimed = s.Object.UID == obsoleteHolds
	if seen.Claim.State == cluster.ClaimNone && !s.Writer.Unclaimed {
		if seen.Paused { // as during a move; the end of the pause is an event
			return reconcile.Result{RequeueAfter: orphanInterval}, nil
		}
		return retryAfter(retryDelay, s.Writer.TakeClaim(ctx, s.State.Cluster, now))
	}
	u := method.Upgrade{State: s.State, Writer: s.Writer, Observation: cluster.Observation{Reachable: true, Access: true, Present: true, Claim: seen.Claim}}
	for _, m := range methods() {
		if again, err := m.Cleanup(ctx, u, now); again > 0 || err != nil {
			return retryAfter(again, err)
		}
	}
	return retryAfter(retryDelay, s.Writer.ReleaseClaim(ctx, s.State.Cluster))
}

func retryAfter(d time.Duration, err error) (reconcile.Result, error) {
	if err != nil && !errors.Is(err, drive.ErrStale) && !errors.Is(err, drive.ErrClaimLost) {
		return reconcile.Result{}, fmt.Errorf("cleaning up after a deleted upgrade: %w", err)
	}
	return reconcile.Result{RequeueAfter: d}, nil
}

// findOrphan returns the UID of the first deleted upgrade that has left something on a cluster; empty if there is none.
func (o *Orphans) findOrphan(ctx context.Context, req mcreconcile.Request, w workload.ClusterState) (types.UID, error) {
	known, _ := o.clearing.Load(req)
	for _, uid := range leftoverUpgrades(o.Upgrades.HubID, w) {
		alive, cached, err := o.isAlive(ctx, uid, w.Cluster.UID)
		switch {
		case err != nil:
			return "", err
		case alive:
			continue
		case known == uid:
			return uid, nil
		}
		if is, err := o.exists(ctx, uid); err != nil || is && !cached {
			return "", err // the cache is old; its event triggers the upgrade itself
		}
		log.FromContext(ctx).Info("found annotations of an upgrade that has ended or was deleted", "uid", uid)
		o.clearing.Store(req, uid)
		return uid, nil
	}
	if slices.ContainsFunc(w.Groups, func(g workload.NodeGroup) bool { return w.HoldOn(g).Any() || g.PreviousTemplate() != "" }) ||
		hasRecord(w.Cluster.Annotations) {
		o.clearing.Store(req, types.UID("")) // any change of the cluster may make them obsolete
	} else {
		o.clearing.Delete(req)
	}
	return "", nil
}

// isClearing reports whether a cluster is being cleaned up, or has holds.
func (o *Orphans) isClearing(req mcreconcile.Request) bool {
	_, found := o.clearing.Load(req)
	return found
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

// isAlive reports whether an upgrade may still write: the cache contains it, and its Rollout has not ended. With the UID of a Cluster, it
// must also be the upgrade of that one, and not of the original from which it was moved or restored.
func (o *Orphans) isAlive(ctx context.Context, uid, cluster types.UID) (alive, cached bool, err error) {
	list, err := kube.List[fleetv1.ClusterUpgrade](ctx, o.Upgrades.Hub, client.MatchingFields{uidField: string(uid)},
		client.UnsafeDisableDeepCopy)
	if err != nil || len(list) == 0 {
		return false, false, err
	}
	if cluster != "" && list[0].Spec.Cluster.UID != cluster {
		return false, true, nil
	}
	ended, err := rolloutEnded(ctx, o.Upgrades.Hub, list[0])
	return !ended || settlesLateMerge(list[0]), true, err
}

// leftoverUpgrades returns the upgrades of a hub that are named on a cluster, starting with the holder of the
// claim.
func leftoverUpgrades(hub string, w workload.ClusterState) []types.UID {
	if !w.Present {
		return nil
	}
	var all []types.UID
	add := func(uid types.UID) {
		if uid != "" && !slices.Contains(all, uid) {
			all = append(all, uid)
		}
	}
	claim, claimed, err := drive.ClaimOf(w.Cluster)
	if claimed && err == nil && claim.Hub == hub {
		add(claim.UID)
	}
	add(holderUID(hub, w.Cluster.Annotations))
	for _, o := range w.Groups {
		add(holderUID(hub, o.Annotations))
	}
	for _, m := range w.Machines {
		add(holderUID(hub, m.Annotations))
	}
	if copied := drive.CopiedClaimOf(w.Cluster); copied.Hub == hub {
		add(copied.UID)
	}
	switch {
	case claimed:
	case len(w.GroupsToSearch()) > 0:
		add(unreadValues)
	case !hasObsoleteAnnotations(w):
	case w.Cluster.IsPaused(): // the others need a claim, which is not taken before the pause ends
		return []types.UID{obsoleteHolds}
	default:
		add(obsoleteHolds)
	}
	return all
}

// hasObsoleteAnnotations reports whether something that an upgrade has left on purpose is no longer needed.
func hasObsoleteAnnotations(w workload.ClusterState) bool {
	return slices.ContainsFunc(w.Groups, w.HoldIsObsolete) || w.MayDisownPools() || templateRecordIsObsolete(w) ||
		w.VariableRecordIsObsolete() || w.PendingCommitIsObsolete()
}

// hasRecord reports whether a Cluster has an annotation that can outlive its upgrade.
func hasRecord(annotations map[string]string) bool {
	return annotations[workload.PreviousVariablesKey] != "" || annotations[workload.PendingCommitKey] != ""
}

// holderUID returns the upgrade of this hub that the annotations of an object name; empty if there is none.
func holderUID(hub string, annotations map[string]string) types.UID {
	uid, ours := strings.CutPrefix(cmp.Or(annotations[protocol.HolderKey], annotations[workload.ReplacingKey]), hub+"/")
	if !ours {
		return ""
	}
	return types.UID(uid)
}

// deletedUpgrade returns as much of a deleted upgrade as is needed to read its cluster.
func deletedUpgrade(req mcreconcile.Request, uid types.UID, w workload.ClusterState) *fleetv1.ClusterUpgrade {
	mc := member.Key(req.ClusterName)
	return &fleetv1.ClusterUpgrade{
		Namespace: mc.Namespace, UID: uid,
		Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: unknown}, ManagementCluster: mc.Name,
			Cluster: fleetv1.ObjectRef{Namespace: w.Cluster.Namespace, Name: w.Cluster.Name, UID: w.Cluster.UID},
		},
	}
}

// upgradesNamedBy are the upgrades that one object of a management cluster names.
func upgradesNamedBy(hub string, o client.Object) []types.UID {
	uids := []types.UID{holderUID(hub, o.GetAnnotations())}
	c := capi.Cluster{UID: o.GetUID(), Annotations: o.GetAnnotations()}
	if claim, found, err := drive.ClaimOf(c); found && err == nil && claim.Hub == hub {
		uids = append(uids, claim.UID)
	}
	return slices.DeleteFunc(uids, func(uid types.UID) bool { return uid == "" })
}

func templateRecordIsObsolete(w workload.ClusterState) bool {
	_, found := w.ObsoleteTemplateRecord()
	return found && !w.Cluster.IsPaused()
}
