// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

func TestAPendingCommitKeepsItsSlotAfterTheDeadlineOfItsWave(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	for continues, phase := range map[bool]policy.Phase{true: policy.PhaseProgressing, false: policy.PhaseHalted} {
		f := policy.Fleet{
			Committed: true, Members: map[string]policy.Member{"": {Ready: true, Upgrade: true}},
			Waves: []policy.Wave{
				{Name: "first", Planned: 2, Deadline: time.Hour, DeadlineClock: policy.Clock{Elapsed: time.Hour}, DeadlineContinue: continues},
				{Name: "second", Planned: 2},
				{Name: "catch-up", CatchUp: true},
			},
			Clusters: []policy.Cluster{
				{ID: "a", Intent: policy.Run, Phase: policy.Succeeded, Settled: true},
				{ID: "b", Intent: policy.Run, Phase: policy.Holding, Reason: policy.ReasonSyncTimedOut, PendingCommit: true},
				{ID: "c", Wave: 1},
				{ID: "d", Path: "d", Wave: 1, Phase: policy.Deferred, Reason: policy.ReasonPushRejected},
			},
		}
		if d := policy.Decide(f, at); d.Phase != phase || d.Ended || len(d.Intents) > 1 || len(d.Intents) == 1 && d.Intents[0].Intent != policy.Hold {
			t.Errorf("want %s with the slot taken, got %s", phase, d.String())
		}
		if o := policy.Act(f, policy.Action{Name: "again", Verb: policy.VerbRetry, Clusters: []string{"d"}}, at); o.Refused == continues {
			t.Errorf("a retry of a push while %s: %+v", phase, o)
		}
	}
}
