// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package why

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func TestDescribeForecast(t *testing.T) {
	now := time.Date(2026, 12, 5, 1, 0, 0, 0, time.UTC)
	const expected, night = "It is expected to start at about Sat 2026-12-05 ", "Sat 2026-12-05 03:00 CET – 06:00 CET"
	for name, c := range map[string]struct {
		phase   fleetv1.RolloutPhase
		window  string
		waiting *policy.Waiting
		want    string
	}{
		"without a calendar": {want: expected + "02:00 UTC."},
		"with a calendar":    {window: night, want: expected + "02:00 UTC, in the window " + night + "."},
		"halted":             {phase: fleetv1.RolloutHalted},
		"paused":             {phase: fleetv1.RolloutPaused, want: expected + "02:00 UTC, if the rollout continues now."},
		"before an approval": {
			waiting: &policy.Waiting{Reason: policy.ReasonAwaitingApproval}, want: expected + "02:00 UTC, if its wave is approved by then.",
		},
		"the soak ends a little later": {
			waiting: &policy.Waiting{Reason: policy.ReasonSoaking, Until: now.Add(65 * time.Minute)}, want: expected + "02:05 UTC.",
		},
		"a check has not passed":           {waiting: &policy.Waiting{Reason: policy.ReasonWaitingForCheck}},
		"the soak is interrupted":          {waiting: &policy.Waiting{Reason: policy.ReasonSoakStopped}},
		"action is required":               {waiting: &policy.Waiting{Reason: policy.ReasonApprovalRejected, NeedsPerson: true}},
		"just frozen until further notice": {waiting: &policy.Waiting{Reason: policy.ReasonFrozen}},
		"its window has closed since the prediction": {
			window: night, waiting: &policy.Waiting{Reason: policy.ReasonWindowClosed, Until: now.Add(21 * time.Hour)}, want: expected + "22:00 UTC.",
		},
		"just deferred beyond its window": {
			window: night, waiting: &policy.Waiting{Reason: policy.ReasonDeferredByOwner, Until: now.Add(9 * time.Hour)},
			want: expected + "10:00 UTC. It starts earlier if it is deferred for longer than deferral.max of the policy.",
		},
	} {
		in := InRollout{
			Rollout: &fleetv1.Rollout{Status: fleetv1.RolloutStatus{Phase: c.phase}},
			Upgrade: &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
				Intent: fleetv1.IntentWait, Predicted: &fleetv1.Prediction{StartAt: fleetv1.WholeSeconds(now.Add(time.Hour)), Window: c.window},
			}},
			Conditions: []policy.Condition{{Waiting: c.waiting}},
		}
		if diff := cmp.Diff(c.want, describeForecast(in, now)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
