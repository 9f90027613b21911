// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"maps"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
)

// This file asks release.State which clusters a Rollout includes.

// PlanInput collects everything that the plan of a policy depends on. The error names the invalid field.
func PlanInput(spec *fleetv1.RolloutPolicySpec, target fleetv1.Target, s Snapshot) (plan.Input, error) {
	c := s.Series(&fleetv1.RolloutPolicy{Spec: *spec}).convert()
	return c.state.Candidates(c.target(target), c.Selected(), c.Upgrades())
}

// PlanInput returns the planner's input for the Rollout. For a step, it includes only the clusters that run the step's
// minor version or are upgraded to it.
func (h Hub) PlanInput() (plan.Input, error) {
	c := h.OwnSeries().convert()
	return c.state.StepInput(c.record(h.Rollout), c.Selected(), c.Upgrades())
}

// Input returns the planner's input for the Rollout.
func (h Hub) Input() (plan.Input, error) {
	if h.Rollout.IsRollback() {
		return h.rollbackInput()
	}
	state, r := h.release()
	return state.Input(r)
}

// Behind returns the paths of the clusters that a rollout leaves behind: its policy selects them, they are eligible for
// the target, a machine is not at the target, and the rollout will not upgrade them. A cluster that was selected after
// the plan was committed never joins it (invariant "Fixed membership").
func Behind(h Hub) ([]string, error) {
	state, r := h.release()
	return state.Behind(r)
}

// policyWaves returns the waves that the policy gives the clusters which run in another one, by the name of their WorkloadCluster.
// Those are all clusters of a rollout for those that are behind, and a staging cluster that a minor upgrade has made a canary.
func (h Hub) policyWaves() map[string]string {
	isMinorUpgrade := h.Policy.HasPatchPolicies() && !h.Rollout.IsRollback()
	if !h.Rollout.Spec.Behind && !isMinorUpgrade {
		return nil
	}
	in, _ := h.PlanInput() // The policy has been planned.
	moved := map[string]bool{}
	for i, c := range in.Candidates {
		moved[c.ID] = h.Rollout.Spec.Behind || c.MovedAhead
		in.Candidates[i].CanaryMatch = c.CanaryMatch && !c.MovedAhead
	}
	waves := in.WaveNames()
	maps.DeleteFunc(waves, func(id, _ string) bool { return !moved[id] })
	return waves
}
