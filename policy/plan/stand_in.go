// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import "slices"

// chooseStandIn returns the cluster that would otherwise be the first to start. It is nil without Input.StandIn, if a canary is
// planned, or if no other cluster is.
func (in Input) chooseStandIn(canaries, others []*entry) *entry {
	if !in.StandIn || in.NoCanaries || slices.ContainsFunc(canaries, (*entry).planned) {
		return nil
	}
	var ordered []*entry
	left := others
	for i, spec := range in.Waves {
		var taken []*entry
		taken, left = selectForWave(i, spec, left, len(others))
		suitable, _ := partition(taken, func(e *entry) bool { return e.planned() && e.Manages == 0 })
		ordered = append(ordered, inPlanOrder(suitable)...)
	}
	if len(ordered) == 0 {
		return nil
	}
	if i := slices.IndexFunc(ordered, func(e *entry) bool { return !e.Blocked }); i >= 0 {
		return ordered[i]
	}
	return ordered[0]
}
