// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"

// NeededAccess returns the highest workload access that the checks of a cluster need at any point, and a check that needs it.
func (c Checks) NeededAccess(cu *fleetv1.ClusterUpgrade) (level fleetv1.WorkloadAccess, check string) {
	// A trial that could not start is an ordinary upgrade once its artifact has passed elsewhere.
	formerTrial := cu.Spec.Trial && !cu.Spec.Canary && cu.Spec.Intent == fleetv1.IntentWait &&
		c.Rollout.Status.ArtifactOf(cu).Evidence == fleetv1.ArtifactPassed
	level = fleetv1.WorkloadAccessNone
	for _, rule := range c.Rules {
		applies := c.gates(rule, cu)
		if formerTrial {
			applies = rule.GatesWaveOf(cu)
		}
		if spec := c.Specs[rule.Name]; applies && spec != nil && !level.Allows(spec.NeedsAccess()) {
			level = spec.NeedsAccess()
			check = rule.Name
		}
	}
	return level, check
}
