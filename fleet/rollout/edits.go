// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/plan"
)

// This file records the edits that concern the approvals of a rollout.

// maxLoweredApprovals is the limit of RolloutStatus.LoweredApprovals.
const maxLoweredApprovals = 25

// recordsEdit reports whether a status is the first to record an edit or its author. The next edit would hide both.
func recordsEdit(previous, current *fleetv1.RolloutStatus) bool {
	return !slices.Equal(current.RequestedBy, previous.RequestedBy) ||
		!equality.Semantic.DeepEqual(current.LoweredApprovals, previous.LoweredApprovals) ||
		!equality.Semantic.DeepEqual(current.InheritedCalendars, previous.InheritedCalendars)
}

// loweredApprovals returns the next status.loweredApprovals. covered are the settings that replace the stored ones.
func loweredApprovals(h observe.Hub, covered plan.Settings, now time.Time) []fleetv1.LoweredApproval {
	all := slices.Clone(h.Rollout.Status.LoweredApprovals)
	stored, err := plan.ParseSettings(h.Rollout.Status.Settings)
	if err != nil || h.Policy == nil {
		return all
	}
	at := metav1.NewTime(now.Truncate(time.Second))
	counts := approvalCounts(covered)
	for _, before := range approvalCounts(stored) {
		edit := fleetv1.LoweredApproval{Wave: before.Name, From: int32(before.Approvals), By: covered.RequestedBy, Time: at}
		if i := slices.IndexFunc(counts, func(w plan.WaveSettings) bool { return w.Name == before.Name }); i >= 0 {
			edit.To = int32(counts[i].Approvals)
		}
		if edit.To < edit.From {
			all = append(all, edit)
		}
	}
	return all[max(0, len(all)-maxLoweredApprovals):]
}

// approvalCounts returns the waves. In a plan without a wave of canaries, their approvals still apply to trials.
func approvalCounts(s plan.Settings) []plan.WaveSettings {
	if s.Trials == nil {
		return s.Waves
	}
	return append([]plan.WaveSettings{{Name: plan.CanaryWave, Approvals: s.Trials.Approvals}}, s.Waves...)
}
