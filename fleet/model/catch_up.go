// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// othersAwaitCatchUp reports whether the policy upgrades clusters that are not in the plan as soon as the rollout has ended. The status of
// the policy names the clusters that its rollout leaves behind.
func (b *builder) othersAwaitCatchUp() bool {
	p, ro := b.hub.Policy, b.hub.Rollout
	if p == nil || ro.IsRollback() || !p.Spec.UpgradesBehind() {
		return false
	}
	var behind *fleetv1.ClustersBehind
	if len(p.Status.Steps) == 0 && p.Status.Rollout == ro.Name {
		behind = p.Status.Behind
	}
	for _, step := range p.Status.Steps {
		if step.Rollout == ro.Name {
			behind = step.Behind
		}
	}
	// A catch-up omits the clusters that have failed or were skipped in this plan.
	return slices.ContainsFunc(value(behind).Clusters, func(path string) bool {
		return !slices.ContainsFunc(b.ownUpgrades, func(cu *fleetv1.ClusterUpgrade) bool {
			return cu.Status.Phase != fleetv1.UpgradeRemoved && cu.Path() == path
		})
	})
}
