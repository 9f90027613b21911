// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// InFlight reports whether a cluster of a management cluster is being upgraded, or may start.
func (r *Reconciler) InFlight(ctx context.Context, mc *fleetv1.ManagementCluster) bool {
	list, err := listUpgrades(ctx, r.Hub, mc.Namespace, client.MatchingFields{memberField: mc.Name})
	return err == nil && slices.ContainsFunc(list, model.InFlight)
}

// listUpgrades returns the upgrades that an index finds. They are shared with the cache and must not be changed.
func listUpgrades(ctx context.Context, hub client.Reader, namespace string, by client.MatchingFields) ([]*fleetv1.ClusterUpgrade, error) {
	return kube.List[fleetv1.ClusterUpgrade](ctx, hub, client.InNamespace(namespace), by, client.UnsafeDisableDeepCopy)
}

// IsUpToDate reports whether nothing is left to write on the clusters that are being upgraded in place in a
// management cluster. Until then they may carry a permission that was revoked while no hub could write there
// (invariant "Every stop counts"). decided reports whether the intents of a Rollout were decided by this leader.
func (r *Reconciler) IsUpToDate(ctx context.Context, mc *fleetv1.ManagementCluster, decided func(types.NamespacedName) bool) bool {
	list, err := listUpgrades(ctx, r.Hub, mc.Namespace, client.MatchingFields{memberField: mc.Name})
	if err != nil {
		return false
	}
	for _, cu := range list {
		if !model.InFlight(cu) || !model.Traits(cu).NeedsPermission {
			continue
		}
		if ended, _ := rolloutEnded(ctx, r.Hub, cu); ended {
			continue // it is not decided again
		}
		if !decided(types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}) ||
			!r.hasNoStep(ctx, client.ObjectKeyFromObject(cu)) {
			return false
		}
	}
	return true
}

// hasNoStep reports whether the cluster of an upgrade can be read, and nothing is to be written there now. The upgrade is read again: the
// list may be from before the decision.
func (r *Reconciler) hasNoStep(ctx context.Context, key types.NamespacedName) bool {
	cu := &fleetv1.ClusterUpgrade{}
	if err := r.Hub.Get(ctx, key, cu); err != nil {
		return false
	}
	s, err := r.readMember(ctx, cu)
	now := r.Clock.Now()
	return err == nil && s.reach.Ready && len(s.migrations(now)) == 0 && s.decide(now).Step.Action == cluster.None
}

// MayStart reports whether the hub's engine may start a machine of a cluster now. The permission on the cluster may be older than a
// Freeze or a pause, for as long as a controller or the hub's API server is slow.
func (r *Reconciler) MayStart(
	ctx context.Context, name multicluster.ClusterName, key types.NamespacedName, current func(context.Context, types.NamespacedName) bool,
) bool {
	list, err := listUpgrades(ctx, r.Hub, member.Key(name).Namespace, client.MatchingFields{clusterField: member.Request(name, key).String()})
	m, engaged := r.Members.Member(name)
	if err != nil || !engaged || hasUnknownClaim(ctx, m, key, r.HubID, list) {
		return false
	}
	list = slices.DeleteFunc(list, func(cu *fleetv1.ClusterUpgrade) bool { return !model.InFlight(cu) || isFinished(cu) })
	return len(list) == 0 || slices.ContainsFunc(list, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Intent == fleetv1.IntentRun && current(ctx, types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name})
	})
}

// hasUnknownClaim reports whether a cluster may be claimed with the ID of this hub by none of its upgrades. The permission is then that of
// a deleted upgrade, or of the hub from whose backup this one was restored.
func hasUnknownClaim(ctx context.Context, m member.Member, key types.NamespacedName, hubID string, known []*fleetv1.ClusterUpgrade) bool {
	o := capi.Object(m.Kinds.Cluster)
	if err := m.Cluster.GetClient().Get(ctx, key, o); err != nil {
		return true
	}
	claim, _, _ := drive.ClaimOf(capi.ParseCluster(o)) // An unreadable claim names no hub.
	return claim.Hub == hubID && !slices.ContainsFunc(known, func(cu *fleetv1.ClusterUpgrade) bool { return cu.UID == claim.UID })
}
