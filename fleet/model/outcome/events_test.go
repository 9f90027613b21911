// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

func TestEachNotableStatusChangeEmitsOneEvent(t *testing.T) {
	status := func(phase fleetv1.RolloutPhase, wave, waits string) fleetv1.RolloutStatus {
		return fleetv1.RolloutStatus{
			Phase: phase, Wave: wave, Done: 2, Total: 9, Failed: 1, Waiting: &fleetv1.Waiting{Message: waits},
		}
	}
	ended := func(phase fleetv1.RolloutPhase) fleetv1.RolloutStatus {
		s := status(phase, "rest", "")
		s.EndedAt, s.Waiting = &metav1.Time{}, nil
		return s
	}
	now := time.Date(2026, 12, 5, 1, 45, 0, 0, time.UTC)
	announced := func(in time.Duration) fleetv1.RolloutStatus {
		s := status(fleetv1.RolloutProgressing, "early", "")
		s.Waves = []fleetv1.WaveStatus{{Name: "early", AnnouncedStart: new(metav1.NewTime(now.Add(in)))}}
		return s
	}
	progressing := status(fleetv1.RolloutProgressing, "early", "")
	awaiting := status(fleetv1.RolloutAwaitingApproval, "early", "wave early has 0 of 2 approvals")
	halted := status(fleetv1.RolloutHalted, "early", "canary eu-1 has failed")
	retrying := status(fleetv1.RolloutHalted, "early", "the catalog has not been read yet")
	retrying.Until = fleetv1.UntilEvent
	for name, c := range map[string]struct {
		before, after fleetv1.RolloutStatus
		want          []string
	}{
		"nothing new":                     {before: progressing, after: progressing},
		"an approval is required":         {before: progressing, after: awaiting, want: []string{"Normal ApprovalWanted: wave early has 0 of 2 approvals"}},
		"one of two approvals is given":   {before: awaiting, after: status(fleetv1.RolloutAwaitingApproval, "early", "wave early has 1 of 2 approvals")},
		"the next wave requires approval": {before: awaiting, after: status(fleetv1.RolloutAwaitingApproval, "rest", "wave rest"), want: []string{"Normal ApprovalWanted: wave rest"}},
		"it halts":                        {before: progressing, after: halted, want: []string{"Warning Halted: action required: canary eu-1 has failed"}},
		"a retry waits for the hub":       {before: progressing, after: retrying},
		"a retry has failed":              {before: retrying, after: halted, want: []string{"Warning Halted: action required: canary eu-1 has failed"}},
		"it is superseded":                {before: halted, after: ended(fleetv1.RolloutSuperseded), want: []string{"Normal Ended: Superseded: 2 of 9 clusters are at the target, 1 failed"}},
		"it is still halted":              {before: halted, after: halted},
		"it succeeds":                     {before: progressing, after: ended(fleetv1.RolloutSucceeded), want: []string{"Normal Ended: Succeeded: 2 of 9 clusters are at the target, 1 failed"}},
		"it is cancelled":                 {before: halted, after: ended(fleetv1.RolloutCancelled), want: []string{"Warning Ended: Cancelled: 2 of 9 clusters are at the target, 1 failed"}},
		"it has already ended":            {before: ended(fleetv1.RolloutSucceeded), after: ended(fleetv1.RolloutSucceeded)},
		"a wave starts soon":              {before: progressing, after: announced(15*time.Minute - time.Second), want: []string{"Normal WaveBeginsSoon: wave early starts in 15m, at 2026-12-05T01:59:59Z"}},
		"it was announced before":         {before: announced(time.Hour), after: announced(time.Minute)},
		"it continues after approval":     {before: awaiting, after: progressing},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, e := range outcome.Changes(c.before, c.after, now) {
				got = append(got, e.Type+" "+e.What+": "+e.String())
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
