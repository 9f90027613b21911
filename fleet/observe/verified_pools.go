// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// withVerifiedPools gives the target's version to MachinePools that report none, if the last upgrade to that version
// has verified their Nodes. They would otherwise be behind forever. Only catch-up relies on that: any other rollout
// reads the Nodes again.
func (h Hub) withVerifiedPools(inv Inventory) Inventory {
	target := h.Rollout.Spec.Target.Version
	last := h.lastUpgradesTo(target)
	inv.Clusters = slices.Clone(inv.Clusters)
	for i, wc := range inv.Clusters {
		cu := last[fleetv1.LocalRef{Name: wc.Name, UID: wc.UID}]
		if cu == nil || cu.Status.Phase != fleetv1.UpgradeSucceeded || !slices.ContainsFunc(wc.Status.Pools, reportsNoVersions) {
			continue
		}
		inv.Clusters[i] = wc.DeepCopy()
		for _, pool := range inv.Clusters[i].Status.Pools {
			verified := func(p fleetv1.OwnerProgress) bool {
				return p.Kind == pool.Kind && p.Name == pool.Name && p.Phase == fleetv1.UpgradeSucceeded
			}
			if reportsNoVersions(pool) && slices.ContainsFunc(cu.Status.Owners, verified) {
				pool.ByKubelet[0].Name = target
			}
		}
	}
	return inv
}

// lastUpgradesTo returns the newest upgrade to a version that has ended, by WorkloadCluster.
func (h Hub) lastUpgradesTo(target string) map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade {
	last := map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade{}
	for _, cu := range h.Upgrades {
		if !policy.ClusterPhase(cu.Status.Phase).Ended() {
			continue
		}
		other := last[cu.Spec.WorkloadCluster]
		if len(cu.Spec.Owners) > 0 && cu.Spec.Owners[0].Version == target && (other == nil || other.CreationTimestamp.Before(&cu.CreationTimestamp)) {
			last[cu.Spec.WorkloadCluster] = cu
		}
	}
	return last
}

// reportsNoVersions reports whether a node group is a MachinePool with neither versions nor Machines, which are counted
// by architecture.
func reportsNoVersions(o fleetv1.OwnerStatus) bool {
	return o.Kind == capi.MachinePoolKind && len(o.ByArchitecture) == 0 && len(o.ByKubelet) == 1 && o.ByKubelet[0].Name == unknown
}
