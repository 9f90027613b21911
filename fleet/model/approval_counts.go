// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A wave waits for two approvals, and an editor removes approval from the policy. If that applied at once, one user could start the wave.
// A Rollout therefore keeps the highest count that each wave has had. Its settings cannot serve for that alone: they stay as they were
// approved when a count is raised.

// ApprovalCounts returns the next status.approvalCounts of a rollout.
func ApprovalCounts(f policy.Fleet) (counts []fleetv1.ApprovalCount) {
	add := func(wave string, count int) {
		if count > 0 {
			counts = append(counts, fleetv1.ApprovalCount{Wave: wave, Count: int32(count)})
		}
	}
	if !slices.ContainsFunc(f.Waves, func(w policy.Wave) bool { return w.Name == fleetv1.WaveCanaries }) {
		add(fleetv1.WaveCanaries, f.Trials.Approvals)
	}
	for _, w := range f.Waves {
		add(w.Name, w.Approvals)
	}
	return counts
}

// keptApprovals returns how many approvals a wave of a rollout needs at least. covered are its stored settings, which are all that a
// Rollout of an earlier release has.
func keptApprovals(s *fleetv1.RolloutStatus, covered plan.Settings, wave string) (count int) {
	for _, c := range s.ApprovalCounts {
		if c.Wave == wave {
			count = int(c.Count)
		}
	}
	for _, w := range covered.Waves {
		if w.Name == wave {
			count = max(count, w.Approvals)
		}
	}
	if wave == fleetv1.WaveCanaries {
		count = max(count, value(covered.Trials).Approvals)
	}
	return count
}
