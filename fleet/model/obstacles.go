// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/policy"
)

// UpgradeOf describes the upgrade of a cluster. Without a ClusterUpgrade it has no target, and is in place if that is possible.
func UpgradeOf(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster, cu *fleetv1.ClusterUpgrade, now time.Time) obstacle.Upgrade {
	u := obstacle.Upgrade{
		Cluster: &wc.Status, Management: cmp.Or(mc, &fleetv1.ManagementCluster{}), Groups: NodeGroupsOf(wc, policy.ControlPlaneFirst), Now: now,
		InPlace: wc.Status.NotInPlace == "", Name: wc.Spec.Cluster.Name,
	}
	if cu != nil && len(cu.Spec.Owners) > 0 {
		u.ClusterAPI = cu.Spec.ClusterAPI
		if timeout := cu.Spec.Upgrade.Machine.Timeout.Duration; timeout != fleetv1.DefaultMachineTimeout {
			u.MachineTimeout = timeout
		}
		u.Groups = NodeGroupsOf(wc, policy.Order(cu.Spec.Upgrade.Order))
		u.Target, u.InPlace, u.Declared = cu.Spec.Owners[0].Version, !Traits(cu).WritesVersion, cu.Spec.Repository != nil
		u.ImageCheck = cu.Spec.Upgrade.ImageCheck
		u.SingleControlPlane = cu.Spec.Upgrade.SingleControlPlane
		u.Restores = cu.Spec.Restores
		u.UsualChanges = cu.Spec.UsualChanges
		u.Committed = committedChanges(wc, cu.Spec.Repository)
	}
	return u
}

// committedChanges returns the values of a commit, each with the one that was last verified in the cluster, if that is known.
func committedChanges(wc *fleetv1.WorkloadCluster, r *fleetv1.UpgradeRepository) (all []fleetv1.VariableChange) {
	values, verified := value(r).Values, CommittedValues(wc)
	for _, name := range slices.Sorted(maps.Keys(values)) {
		all = append(all, fleetv1.VariableChange{Name: name, From: verified[name], To: values[name]})
	}
	return all
}

// Bypasses reports whether an UpgradeNow action lifts a restriction. It does not expire once the upgrade has started.
func Bypasses(cu *fleetv1.ClusterUpgrade, b fleetv1.Bypass, now time.Time) bool {
	u := cu.Spec.Urgent
	return u != nil && slices.Contains(u.Bypass, b) && urgent(u).Covers(fleetv1.Instant(cu.Status.StartedAt), now)
}
