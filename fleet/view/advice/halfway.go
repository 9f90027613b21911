// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user cancels a patch before the workers of a cluster with a ClusterClass. Cluster API then accepts no other version there, so a minor
// upgrade defers that cluster. Both policies have one problem, and the steps of the patch solve it.

// halfway has the rules for a minor upgrade whose cluster an earlier upgrade has left unfinished.
type halfway struct{ advisor }

// awaitsEarlierUpgrade reports whether a minor upgrade cannot start before its cluster has finished an earlier version. The holds
// show that before the status of the upgrade does.
func (a halfway) awaitsEarlierUpgrade(cu *fleetv1.ClusterUpgrade) bool {
	wc := a.ClusterOf(cu)
	if wc == nil || wc.Status.ClusterClass == "" {
		return false
	}
	ro := a.rolloutOf(cu)
	switch {
	case ro == nil:
		return false
	case cu.Status.Reason == policy.ReasonEarlierUpgradeUnfinished && ro.Status.EndedAt == nil: // That status ends with its rollout.
		return true
	case cu.Status.StartedAt != nil:
		return false
	}
	return slices.ContainsFunc(HoldsOf(wc, nil), func(h Hold) bool { return version.LaterMinor(ro.Spec.Target.Version, h.Version) })
}

// withSharedActions omits the items of a minor upgrade that only waits for such clusters, and names its policy in the items of
// the earlier upgrades instead.
func (a halfway) withSharedActions(listed []Item) []Item {
	kept := slices.DeleteFunc(slices.Clone(listed), a.onlyAwaitsEarlierUpgrades)
	for _, ro := range a.Rollouts {
		if ro.Status.EndedAt != nil {
			continue
		}
		isWaiting := func(cu *fleetv1.ClusterUpgrade) bool {
			return cu.Status.Reason == policy.ReasonEarlierUpgradeUnfinished && a.ClusterOf(cu) != nil
		}
		for _, cu := range a.filter(ro, isWaiting) {
			i := slices.IndexFunc(kept, func(item Item) bool { return a.reportsCluster(item, a.ClusterOf(cu)) })
			if i >= 0 && kept[i].Kind != "ManagementCluster" && kept[i].Policy != ro.Spec.Policy.Name {
				kept[i].OtherPolicies = union(kept[i].OtherPolicies, ro.Spec.Policy.Name)
			}
		}
	}
	return kept
}

// onlyAwaitsEarlierUpgrades reports whether the item of a rollout is about such clusters alone. Each of them has the item of its
// holds, or an upgrade that is going to finish its version.
func (a halfway) onlyAwaitsEarlierUpgrades(item Item) bool {
	paths := item.clusters()
	isOfClusters := item.Reason == leftBehind || policy.ReasonIs(item.Reason, policy.CausedByCluster) || item.Reason == policy.ReasonEarlierUpgradeUnfinished
	if item.Kind != "Rollout" || !isOfClusters || len(paths) == 0 || item.More > 0 {
		return false
	}
	for _, path := range paths {
		isWaiting := func(cu *fleetv1.ClusterUpgrade) bool {
			// The earlier upgrade may have no item for a cluster that its owner has stopped.
			return cu.Spec.Rollout.Name == item.Name && a.awaitsEarlierUpgrade(cu) && !isOwnerStop(cu.Status.Reason)
		}
		if !slices.ContainsFunc(a.UpgradesOf(item.Namespace, path), isWaiting) {
			return false
		}
	}
	return true
}
