// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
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

// drainOf returns the drain of a cluster whose upgraded machines have some kubelets, in a Rollout with a target.
func drainOf(p *fleetv1.RolloutPolicy, t fleetv1.Target, wc *fleetv1.WorkloadCluster, kubelets []string) *fleetv1.Drain {
	isEarlierMinor := func(kubelet string) bool { return version.LaterMinor(t.Version, kubelet) }
	// Without minorUpgrade, such a kubelet is that of a new worker which has joined with the old version.
	return p.Spec.DrainOf(wc, t.MinorUpgrade == fleetv1.MinorUpgradeAllow && slices.ContainsFunc(kubelets, isEarlierMinor))
}

// LacksDrainPermission reports whether an upgrade drains nodes, and the hub may not do so in its management cluster.
func LacksDrainPermission(cu *fleetv1.ClusterUpgrade, mc *fleetv1.ManagementCluster) bool {
	return cu.Spec.Upgrade.Drain != nil && mc != nil && !canDrain(mc)
}
