// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// IsDrained reports whether one of the policies of a namespace selects a cluster and may drain it.
func IsDrained(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster, policies []*fleetv1.RolloutPolicy) bool {
	return slices.ContainsFunc(policies, func(p *fleetv1.RolloutPolicy) bool {
		if p.Spec.DrainOf(wc, p.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow) == nil {
			return false
		}
		m, err := newMatcher(&p.Spec, policies)
		return err == nil && m.selects(wc, mc)
	})
}

// LacksDrainPermission reports whether an upgrade drains nodes, and the hub may not do so in its management cluster.
func LacksDrainPermission(cu *fleetv1.ClusterUpgrade, mc *fleetv1.ManagementCluster) bool {
	return cu.Spec.Upgrade.Drain != nil && mc != nil && !CanDrain(mc)
}
