// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestConcurrencyLimitsGateStarts(t *testing.T) {
	w1 := func(phase policy.Phase, intents, waiting string) decided {
		return decided{phase, string(phase), "w1", intents, waiting}
	}
	for name, tc := range map[string]stateCase{
		"as many start as the wave allows": {
			[]int{1, 5}, with(sets(done), concurrency(2)), w1("Progressing", "c1=Run c2=Run", "MaxConcurrency"),
		},
		"a written intent counts before any status": {
			[]int{1, 5}, with(sets(done, "Run Pending"), concurrency(2)), w1("Progressing", "c2=Run", "MaxConcurrency"),
		},
		"a failed cluster keeps its slot until it is settled": {
			[]int{1, 3}, with(sets(done, "Withdraw Failed"), failures(1)), w1("Progressing", "", "MaxConcurrency"),
		},
		"a settled cluster releases its slot": {
			[]int{1, 3},
			with(sets(done, "Withdraw Failed settled"), failures(1)),
			w1("Progressing", "c2=Run", "MaxConcurrency"),
		},
		"a cluster that still moves counts whatever its intent": {
			[]int{1, 3}, sets(done, "Wait Progressing"), w1("Progressing", "", "MaxConcurrency"),
		},
		"a slot that is being released is not free": {
			[]int{1, 3}, sets(done, "Wait Pending returning"), w1("Progressing", "", "MaxConcurrency"),
		},
		"older rollouts of the policy count": {
			[]int{1, 3},
			with(sets(done), concurrency(2), func(f *policy.Fleet) { f.OtherActive = 1 }),
			w1("Progressing", "c1=Run", "MaxConcurrency"),
		},
		"the management cluster's limit counts all policies": {
			[]int{1, 3},
			with(sets(done), concurrency(3), func(f *policy.Fleet) {
				f.Members["a"] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 3, Active: 2}
			}),
			w1("Progressing", "c1=Run", "MaxConcurrency"),
		},
		"a stale count does not raise the management cluster's limit": {
			[]int{1, 3},
			with(sets(done, "Run Progressing"), concurrency(3), func(f *policy.Fleet) {
				f.Members["a"] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 1}
			}),
			w1("Progressing", "", "MaxConcurrency"),
		},
		"lowering a limit stops no one": {
			[]int{1, 4},
			sets(done, "Run Progressing", "Run Progressing", "Run Progressing"),
			w1("Progressing", "", "MaxConcurrency"),
		},
		"nothing starts while planned clusters are missing": {
			[]int{1, 3},
			with(sets(done), func(f *policy.Fleet) { f.Waves[1].Planned = 4 }),
			w1("Progressing", "", "PlanIncomplete"),
		},
		"a wave with missing clusters does not complete": {
			[]int{1, 1},
			with(sets(done, done), func(f *policy.Fleet) { f.Waves[1].Planned = 2 }),
			w1("Progressing", "", "PlanIncomplete"),
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestFailureBudgetDecidesWhetherRolloutHalts(t *testing.T) {
	for name, tc := range map[string]stateCase{
		"one failure too many halts and holds clusters in progress": {
			[]int{1, 4},
			sets(done, "Run Failed", "Run Progressing"),
			decided{"Halted", "FailureBudgetExceeded", "w1", "c1=Withdraw c2=Hold", "FailureBudgetExceeded"},
		},
		"failures within budget do not": {
			[]int{1, 4},
			with(sets(done, "Run Failed"), failures(1), concurrency(2)),
			decided{"Progressing", "Progressing", "w1", "c1=Withdraw c2=Run", "MaxConcurrency"},
		},
		"nothing lifts it, neither time nor limits": {
			[]int{1, 4},
			with(sets(done, "Hold Succeeded settled"), failures(4), func(f *policy.Fleet) {
				f.Stopped, f.StoppedReason = policy.PhaseHalted, policy.ReasonFailureBudgetExceeded
			}),
			decided{"Halted", "FailureBudgetExceeded", "w1", "", "FailureBudgetExceeded"},
		},
		"after a canary, the only cluster of a wave may fail within the budget": {
			[]int{1, 1, 1},
			with(sets(done, "Withdraw Failed settled", done), failures(1)),
			decided{"CompletedWithFailures", "FailuresWithinBudget", "", "", ""},
		},
		"that failure halts if the canaries were already at the target": {
			[]int{0, 1, 1},
			with(sets("Withdraw Failed settled"), failures(1), func(f *policy.Fleet) { f.Verified = map[string]string{"amd64": "v1.33.9"} }),
			decided{"Halted", "NothingProven", "w1", "", "NothingProven"},
		},
		"a first wave without a success halts even within the budget": {
			[]int{0, 1, 1},
			with(sets("Withdraw Failed settled"), failures(1)),
			decided{"Halted", "NothingProven", "w1", "", "NothingProven"},
		},
		"also when its clusters are gone": {
			[]int{1, 1, 1}, sets(done, "Wait Removed"), decided{"Halted", "NothingProven", "w1", "", "NothingProven"},
		},
		"failures within budget are reported at the end": {
			[]int{1, 2},
			with(sets(done, done, "Withdraw Failed settled"), failures(1)),
			decided{"CompletedWithFailures", "FailuresWithinBudget", "", "", ""},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestCanariesAreUpgradedFirst(t *testing.T) {
	for name, tc := range map[string]stateCase{
		"only canaries start, one at a time": {
			[]int{2, 3}, nil, decided{"Progressing", "Progressing", "canaries", "c0=Run", "MaxConcurrency"},
		},
		"a verified canary blocks others until it is cleaned up": {
			[]int{1, 3}, sets("Run Succeeded v1.33.9"), decided{"Progressing", "Progressing", "canaries", "", ""},
		},
		"a failed canary halts": {
			[]int{2, 3}, sets(done, "Run Failed"), decided{"Halted", "CanaryFailed", "canaries", "c1=Withdraw", "CanaryFailed"},
		},
		"a canary that is gone halts": {
			[]int{2, 3}, sets(done, "Run Removed"), decided{"Halted", "CanaryRemoved", "canaries", "", "CanaryRemoved"},
		},
		"a canary that turns out ineligible halts": {
			[]int{1, 3}, sets("Wait Ineligible"), decided{"Halted", "CanaryFailed", "canaries", "", "CanaryFailed"},
		},
		"a deferred canary is waited for": {
			[]int{1, 3}, sets("Wait Deferred"), decided{"Progressing", "Progressing", "canaries", "", "CanaryDeferred"},
		},
		"a skipped canary needs another that succeeded": {
			[]int{2, 1}, sets("Wait Skipped", done), decided{"Progressing", "Progressing", "w1", "c2=Run", ""},
		},
		"skipping all canaries halts": {
			[]int{1, 1}, sets("Wait Skipped"), decided{"Halted", "NothingProven", "canaries", "", "NothingProven"},
		},
		"canaries that needed nothing are passed": {
			[]int{0, 1}, nil, decided{"Progressing", "Progressing", "w1", "c0=Run", ""},
		},
		"a later cluster on another version halts": {
			[]int{1, 3},
			sets(done, "Run Succeeded settled v1.33.10"),
			decided{"Halted", "TargetMoved", "w1", "", "TargetMoved"},
		},
		"another version does not halt without OnMovedHalt": {
			[]int{1, 2},
			with(sets(done, "Run Succeeded settled v1.33.10"), func(f *policy.Fleet) { f.OnMovedHalt = false }),
			decided{"Progressing", "Progressing", "w1", "c2=Run", ""},
		},
		"canaries that disagree halt": {
			[]int{2, 3},
			sets(done, "Run Succeeded settled v1.33.10"),
			decided{"Halted", "TargetMoved", "w1", "", "TargetMoved"},
		},
		"another version on an architecture without a canary halts": {
			[]int{1, 3}, with(sets(done, done), onARM("v1.33.10")), decided{"Halted", "TargetMoved", "w1", "", "TargetMoved"},
		},
		"the version of the canaries on an architecture without one does not halt": {
			[]int{1, 2}, with(sets(done, done), onARM("v1.33.9")), decided{"Progressing", "Progressing", "w1", "c2=Run", ""},
		},
		"an architecture halts if no version is verified": {
			[]int{0, 2}, sets(done), decided{"Halted", "TargetMoved", "w1", "", "TargetMoved"},
		},
		"a written version does not move": {
			[]int{1, 2}, with(sets(done, done), onARM("v1.33.10"), replacing), decided{"Progressing", "Progressing", "w1", "c2=Run", ""},
		},
		"a stored halt of a written version remains until a resume": {
			[]int{1, 2},
			with(sets(done, done), onARM("v1.33.9"), replacing, func(f *policy.Fleet) {
				f.Stopped = policy.PhaseHalted
				f.StoppedReason = policy.ReasonTargetMoved
			}),
			decided{"Halted", "TargetMoved", "w1", "", "TargetMoved"},
		},
		"the version of canaries that needed no upgrade counts": {
			[]int{0, 2},
			with(sets(done), func(f *policy.Fleet) { f.Verified = map[string]string{"amd64": "v1.33.9+k8s1"} }),
			decided{"Progressing", "Progressing", "w1", "c1=Run", ""},
		},
		"without canaries there is nothing to compare with": {
			[]int{0, 2},
			with(sets(done), func(f *policy.Fleet) { f.HasCanaries = false }),
			decided{"Progressing", "Progressing", "w1", "c1=Run", ""},
		},
	} {
		t.Run(name, tc.check)
	}
}

// onARM makes the second cluster reach a version on arm64.
func onARM(version string) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.Clusters[1].Versions = map[string]string{"arm64": version} }
}

func replacing(f *policy.Fleet) { f.Method = policy.Replace }

func TestAResumeAcceptsVersionsOnlyIfTheTargetCanMove(t *testing.T) {
	for name, tc := range map[string]struct {
		method policy.Method
		want   map[string]string
	}{
		"a channel":         {policy.InPlace, map[string]string{"amd64": "v1.33.9", "arm64": "v1.33.9"}},
		"a written version": {policy.Replace, map[string]string{"amd64": "v1.33.9"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := fleet(1, 2)
			with(sets(done, done), onARM("v1.33.9"))(&f)
			f.Method = tc.method
			f.Clusters[1].EndedAt = noon
			f.ResumedAt = noon
			d := policy.Decide(f, noon)
			if diff := cmp.Diff(tc.want, d.Verified); diff != "" || d.Phase != policy.PhaseProgressing {
				t.Errorf("the rollout is %s; verified versions (-want +got):\n%s", d.Phase, diff)
			}
		})
	}
}

func TestVerifiedVersionsComeFromCanaries(t *testing.T) {
	f := fleet(2, 1)
	f.Verified = map[string]string{"arm64": "v1.33.8"}
	f.OnMovedHalt = false
	set(&f, 0, "Run Succeeded settled v1.33.9")
	if diff := cmp.Diff(map[string]string{"arm64": "v1.33.8"}, policy.Decide(f, noon).Verified); diff != "" {
		t.Errorf("before all canaries have succeeded (-want +got):\n%s", diff)
	}
	set(&f, 1, "Run Succeeded settled v1.33.10")
	want := map[string]string{"amd64": "v1.33.10", "arm64": "v1.33.8"}
	if diff := cmp.Diff(want, policy.Decide(f, noon).Verified); diff != "" {
		t.Errorf("after (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(map[string]string{"arm64": "v1.33.8"}, f.Verified); diff != "" {
		t.Errorf("the input was changed:\n%s", diff)
	}
}

func TestStopsPersistAndApplyToClustersInProgress(t *testing.T) {
	cancelled := func(f *policy.Fleet) { f.Cancelled = true }
	superseded := func(f *policy.Fleet) { f.Superseded = true }
	isPaused := func(f *policy.Fleet) { f.Paused = true }
	isMisspelt := func(f *policy.Fleet) { f.UnknownField = "unknown field spec.puased" }
	sticky := func(p policy.Phase) func(*policy.Fleet) { return func(f *policy.Fleet) { f.Stopped = p } }
	for name, tc := range map[string]stateCase{
		"cancel": {
			[]int{1, 3},
			with(sets(done, "Run Progressing", "Hold Holding"), cancelled),
			decided{"Cancelled", "Cancelled", "w1", "c1=Withdraw c2=Withdraw", ""},
		},
		"supersede": {
			[]int{1, 3},
			with(sets(done, "Run Verifying"), superseded),
			decided{"Superseded", "Superseded", "w1", "c1=Withdraw", ""},
		},
		"cancelled stays cancelled": {
			[]int{1, 3}, with(sets(done), sticky("Cancelled"), superseded), decided{Phase: "Cancelled", Current: "w1"},
		},
		"superseded stays superseded": {
			[]int{1, 3},
			with(sets(done, "Run Progressing"), sticky("Superseded")),
			decided{Phase: "Superseded", Current: "w1", Intents: "c1=Withdraw"},
		},
		"a finished rollout is not superseded": {
			[]int{1, 1}, with(sets(done, done), superseded), decided{"Succeeded", "Succeeded", "", "", ""},
		},
		"a halted rollout can be superseded": {
			[]int{1, 2},
			with(sets("Withdraw Failed settled"), sticky("Halted"), superseded),
			decided{"Superseded", "Superseded", "canaries", "", ""},
		},
		"cancelled before it was planned": {
			[]int{1, 1},
			with(cancelled, func(f *policy.Fleet) { f.Committed = false }),
			decided{"Cancelled", "Cancelled", "canaries", "", ""},
		},
		"a pause holds clusters in progress": {
			[]int{1, 3},
			with(sets(done, "Run Progressing", "Run Failed"), failures(1), isPaused),
			decided{"Paused", "Paused", "w1", "c1=Hold c2=Withdraw", "Paused"},
		},
		"an unknown field holds clusters in progress and starts nothing": {
			[]int{1, 3},
			with(sets(done, "Run Progressing", "Run Failed"), failures(1), isMisspelt),
			decided{"Paused", "UnknownField", "w1", "c1=Hold c2=Withdraw", "UnknownField"},
		},
		"an unknown field is the reason though the policy is paused too": {
			[]int{1, 3},
			with(sets(done), isMisspelt, isPaused),
			decided{"Paused", "UnknownField", "w1", "", "UnknownField"},
		},
		"held clusters continue after a pause": {
			[]int{1, 3}, sets(done, "Hold Holding"), decided{"Progressing", "Progressing", "w1", "c1=Run", "MaxConcurrency"},
		},
		"a paused rollout still halts": {
			[]int{1, 3},
			with(sets("Run Failed"), isPaused),
			decided{"Halted", "CanaryFailed", "canaries", "c0=Withdraw", "CanaryFailed"},
		},
		"a paused rollout still ends": {
			[]int{1, 1}, with(sets(done, done), isPaused), decided{"Succeeded", "Succeeded", "", "", ""},
		},
		"nothing to do": {[]int{0, 0}, nil, decided{"Succeeded", "NothingToDo", "", "", ""}},
		"not planned yet": {
			[]int{1, 1},
			func(f *policy.Fleet) { f.Committed = false },
			decided{"Planning", "Planning", "canaries", "", "Planning"},
		},
		"cannot be planned": {
			nil, func(f *policy.Fleet) { f.Committed, f.PlanReason = false, policy.ReasonClustersInNoWave },
			decided{"Planning", "ClustersInNoWave", "", "", "ClustersInNoWave"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestBlockedClusterReleasesItsSlot(t *testing.T) {
	w1 := func(intents, waiting string) decided {
		return decided{"Progressing", "Progressing", "w1", intents, waiting}
	}
	member := func(m policy.Member) func(*policy.Fleet) { return func(f *policy.Fleet) { f.Members["a"] = m } }
	for name, tc := range map[string]stateCase{
		"claimed by another": {
			[]int{1, 3}, sets(done, "Run Pending ClaimedByOther"), w1("c1=Wait", "MaxConcurrency"),
		},
		"others continue in plan order": {
			[]int{1, 3}, sets(done, "Wait Pending ClaimedByOther"), w1("c2=Run", "MaxConcurrency"),
		},
		"it does not restart before cleanup, even with free slots": {
			[]int{1, 2}, with(sets(done, "Wait Pending returning"), concurrency(3)), w1("c2=Run", "ReleasingSlot"),
		},
		"it restarts when the reason is resolved": {
			[]int{1, 3}, sets(done, "Wait Pending"), w1("c1=Run", "MaxConcurrency"),
		},
		"unhealthy before any request": {
			[]int{1, 3},
			with(sets(done, "Run Pending ClusterUnhealthy"), concurrency(2)),
			w1("c1=Wait c2=Run", "MaxConcurrency"),
		},
		"a started cluster keeps its slot": {
			[]int{1, 3}, sets(done, "Run Holding ClaimedByOther"), w1("", "MaxConcurrency"),
		},
		"all that is left is claimed": {
			[]int{1, 1}, sets(done, "Wait Pending ClaimedByOther"), w1("", "ClaimedByOther"),
		},
		"the slot is also released during a pause": {
			[]int{1, 1},
			with(sets(done, "Hold Pending ClusterPaused"), func(f *policy.Fleet) { f.Paused = true }),
			decided{"Paused", "Paused", "w1", "c1=Wait", "Paused"},
		},
		"an unreachable management cluster": {
			[]int{1, 2},
			with(sets(done), member(policy.Member{Upgrade: true, Reason: "Unreachable"})),
			w1("", "MemberUnreachable"),
		},
		"a read-only management cluster": {
			[]int{1, 2}, with(sets(done), member(policy.Member{Ready: true})), w1("", "AccessReadOnly"),
		},
		"an unknown management cluster": {
			[]int{1, 2}, with(sets(done), func(f *policy.Fleet) { f.Members = nil }), w1("", "MemberUnreachable"),
		},
		"an unreachable cluster blocks no other": {
			[]int{1, 2},
			with(sets(done), func(f *policy.Fleet) {
				f.Members["b"] = policy.Member{}
				f.Clusters[1].Member = "b"
			}),
			w1("c2=Run", "MemberUnreachable"),
		},
		"all clusters in progress are holding": {
			[]int{1, 1}, sets(done, "Run Holding MemberUnreachable"), w1("", "MemberUnreachable"),
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestSharedWaitsAreReportedOnceAndClusterWaitsAreBounded(t *testing.T) {
	f := fleet(1, 60, 2)
	set(&f, 0, done)
	for i := 1; i <= 50; i++ {
		set(&f, i, "Wait Pending ClaimedByOther")
		f.Clusters[i].Since = noon.Add(-time.Hour)
	}
	d := policy.Decide(f, noon)
	type summary struct {
		Holds, Left int
		First       policy.ClusterWait
		Waves       []string
	}
	got := summary{Holds: len(d.ClusterWaits), Left: d.MoreClusterWaits, First: d.ClusterWaits[0]}
	for _, w := range d.Waves {
		why := "-"
		if w.Waiting != nil {
			why = w.Waiting.Reason
		}
		got.Waves = append(got.Waves, fmt.Sprintf("%s %s %s planned=%d pending=%d", w.Name, w.Phase, why, w.Planned,
			w.Pending))
	}
	want := summary{
		Holds: policy.MaxClusterWaits, Left: 30,
		First: policy.ClusterWait{ID: "c1", Path: "a/ns/c1", Waiting: policy.Waiting{
			Reason: policy.ReasonClaimedByOther, Since: noon.Add(-time.Hour),
		}},
		Waves: []string{
			"canaries Succeeded - planned=1 pending=0",
			"w1 Waiting MaxConcurrency planned=60 pending=60",
			"w2 Waiting WaitingForWave planned=2 pending=2",
		},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestHaltReportsTheFailureAndTheClustersNotStarted(t *testing.T) {
	f := fleet(1, 3)
	set(&f, 0, "Run Failed")
	f.Clusters[0].LastError = "Download snap k8s: connection refused"
	d := policy.Decide(f, noon)
	for _, words := range []string{"a/ns/c0", "Download snap k8s: connection refused", "3 other clusters"} {
		if !strings.Contains(d.Message, words) {
			t.Errorf("%q does not say %q", d.Message, words)
		}
	}
	if d.Waiting == nil || !d.Waiting.RequiresAction || d.Waiting.Message != d.Message {
		t.Errorf("waiting is %+v", d.Waiting)
	}
	if got, want := d.String(), "Halted(CanaryFailed) wave=canaries c0=Withdraw waiting=CanaryFailed"; got != want {
		t.Errorf("String() = %q, want %q", got, want)
	}
}

func TestWaitKeepsItsStartTimeWhileTheReasonIsUnchanged(t *testing.T) {
	earlier := noon.Add(-time.Hour)
	for name, tc := range map[string]struct {
		wait   policy.Waiting
		before *policy.Waiting
		want   time.Time
	}{
		"recorded": {
			policy.Waiting{Reason: "A", Since: earlier}, &policy.Waiting{Reason: "A", Since: noon}, earlier,
		},
		"the same":       {policy.Waiting{Reason: "A"}, &policy.Waiting{Reason: "A", Since: earlier}, earlier},
		"another":        {policy.Waiting{Reason: "B"}, &policy.Waiting{Reason: "A", Since: earlier}, noon},
		"the first":      {policy.Waiting{Reason: "A"}, nil, noon},
		"never recorded": {policy.Waiting{Reason: "A"}, &policy.Waiting{Reason: "A"}, noon},
	} {
		if got := tc.wait.Carry(tc.before, noon).Since; !got.Equal(tc.want) {
			t.Errorf("%s: since %s, want %s", name, got, tc.want)
		}
	}
}
