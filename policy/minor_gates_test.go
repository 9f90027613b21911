// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
)

func TestPatchPoliciesHoldBackTheClustersOfAMinorUpgrade(t *testing.T) {
	const now = "2026-12-01T12:00:00Z"
	staging := policy.OtherPolicies{Stage: "staging"}
	production := policy.OtherPolicies{Stage: "production", AwaitedStage: "staging"}
	paused := policy.OtherPolicies{Stage: "production", StagePaused: true}
	inStages := func(all ...policy.OtherPolicies) func(*policy.Fleet) {
		return func(f *policy.Fleet) {
			for i := range all {
				f.Clusters[i].Others = all[i]
			}
		}
	}
	lacksFix := func(f *policy.Fleet) { f.LacksFix = &policy.Waiting{Reason: policy.ReasonYieldsToExpedited} }
	for name, tc := range map[string]timeCase{
		"staging has passed": {
			build(fleet(1, 1), sets(done), inStages(staging, production)), now, outcome{Intents: "c1=Run"},
		},
		"staging goes first in its wave": {
			build(fleet(1, 2), sets(done), concurrency(2), inStages(policy.OtherPolicies{Stage: "lab"}, production, staging)), now,
			outcome{Intents: "c2=Run", Waiting: "WaitingForTrial"},
		},
		"no staging cluster is left": {
			build(fleet(1, 1), sets(done), inStages(policy.OtherPolicies{Stage: "lab"}, production)), now,
			outcome{Waiting: "NotPassedInStaging act"},
		},
		"a paused patch policy stops only its own clusters": {
			build(fleet(1, 2), sets(done), concurrency(2), inStages(staging, paused, staging)), now,
			outcome{Intents: "c2=Run", Waiting: "PatchPolicyPaused act"},
		},
		"the release lacks a fix": {
			build(fleet(1, 2), sets(done), concurrency(2), lacksFix), now, outcome{Waiting: "YieldsToExpedited"},
		},
		"a cluster in progress finishes without the fix, and no other starts": {
			build(fleet(1, 2), sets(done, "Run Progressing"), concurrency(2), lacksFix), now, outcome{Waiting: "YieldsToExpedited"},
		},
	} {
		t.Run(name, tc.check)
	}
}
