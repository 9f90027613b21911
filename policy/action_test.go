// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/windlass-dev/windlass/policy"
)

// inPhases returns a fleet for each rollout phase. Each has the canary c0 and a wave of c1, c2 and c3.
func inPhases() map[policy.Phase]policy.Fleet {
	began := sets(done, "Run Progressing")
	all := sets(done, done, done, done)
	return map[policy.Phase]policy.Fleet{
		policy.PhasePlanning:         build(fleet(1, 3), func(f *policy.Fleet) { f.Committed = false }),
		policy.PhaseAwaitingApproval: build(fleet(1, 3), sets(done), inWave(1, func(w *policy.Wave) { w.Approvals = 1 })),
		policy.PhaseProgressing:      build(fleet(1, 3), began),
		policy.PhasePaused:           build(fleet(1, 3), began, func(f *policy.Fleet) { f.Paused = true }),
		policy.PhaseHalted:           build(fleet(1, 3), sets(done, "Withdraw Failed settled")),
		policy.PhaseSucceeded:        build(fleet(1, 3), all),
		policy.PhaseCancelled:        build(fleet(1, 3), began, func(f *policy.Fleet) { f.Stopped = policy.PhaseCancelled }),
	}
}

// This test mirrors the table of verbs and phases in docs/reference/api/rolloutactions.md.
func TestActionsAreAcceptedOnlyInTheirPhases(t *testing.T) {
	const planning, awaiting, progressing, paused, halted, succeeded, cancelled = policy.PhasePlanning,
		policy.PhaseAwaitingApproval, policy.PhaseProgressing, policy.PhasePaused, policy.PhaseHalted, policy.PhaseSucceeded,
		policy.PhaseCancelled
	for verb, c := range map[policy.Verb]struct {
		clusters string
		done     []policy.Phase
	}{
		policy.VerbRetry:      {"c1", []policy.Phase{halted}}, // In the other phases, c1 has not failed.
		policy.VerbSkip:       {"c3", []policy.Phase{awaiting, progressing, paused, halted}},
		policy.VerbResume:     {"", []policy.Phase{halted}},
		policy.VerbCancel:     {"", []policy.Phase{planning, awaiting, progressing, paused, halted, succeeded, cancelled}},
		policy.VerbPromote:    {"", nil}, // No wave is soaking.
		policy.VerbRestart:    {"", []policy.Phase{succeeded, cancelled}},
		policy.VerbUpgradeNow: {"c3", []policy.Phase{awaiting, progressing, paused}},
	} {
		for phase, f := range inPhases() {
			t.Run(string(verb)+" "+string(phase), func(t *testing.T) {
				a := policy.Action{Name: "a", Verb: verb}
				if c.clusters != "" {
					a.Clusters = []string{"a/ns/" + c.clusters}
				}
				if d := policy.Decide(f, noon); d.Phase != phase {
					t.Fatalf("the rollout is %s", d.Phase)
				}
				got := policy.Act(f, a, noon)
				if got.Refused == slices.Contains(c.done, phase) || got.Message == "" {
					t.Errorf("refused %v: %s", got.Refused, got.Message)
				}
				if got.Refused && len(got.Clusters)+len(got.Waves) > 0 {
					t.Errorf("refused, and changes %v", got)
				}
			})
		}
	}
}

func TestActionValidatesItsClusters(t *testing.T) {
	f := build(fleet(2, 3), sets(done, "Run Progressing"))
	for name, c := range map[string]struct {
		verb     policy.Verb
		clusters []string
		want     string // the cluster IDs, or a part of the refusal
	}{
		"no such cluster":                {policy.VerbSkip, []string{"a/ns/c2", "a/ns/c9"}, "a/ns/c9 is not part of this rollout"},
		"it has not failed":              {policy.VerbRetry, []string{"a/ns/c2"}, "a/ns/c2 has not failed: it is Pending"},
		"it has succeeded":               {policy.VerbSkip, []string{"a/ns/c0"}, "has ended: it is Succeeded"},
		"another canary has succeeded":   {policy.VerbSkip, []string{"a/ns/c1"}, "c1"},
		"it is upgraded already":         {policy.VerbUpgradeNow, []string{"a/ns/c1"}, "a/ns/c1 is already being upgraded"},
		"those of a later wave are next": {policy.VerbUpgradeNow, []string{"a/ns/c4", "a/ns/c3"}, "c4 c3"},
	} {
		t.Run(name, func(t *testing.T) {
			o := policy.Act(f, policy.Action{Name: "a", Verb: c.verb, Clusters: c.clusters}, noon)
			got := strings.Join(o.Clusters, " ")
			if o.Refused {
				got = o.Message
			}
			if !strings.Contains(got, c.want) {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
	alone := build(fleet(1, 3), sets("Run Progressing"))
	if o := policy.Act(alone, policy.Action{Name: "a", Verb: policy.VerbSkip, Clusters: []string{"a/ns/c0"}}, noon); !o.Refused ||
		!strings.Contains(o.Message, "last canary") {
		t.Errorf("the last canary: %+v", o)
	}
}

func TestARetryIsRefusedWhileTheReleaseIsBlocked(t *testing.T) {
	for name, tc := range map[string]struct {
		blocked string
		want    policy.Outcome
	}{
		"blocked":   {"v1.33.9 is blocked", policy.Outcome{Refused: true}},
		"unblocked": {"", policy.Outcome{Clusters: []string{"c0"}, Retrying: true}},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 3), sets("Withdraw Failed settled"))
			f.Blocked, f.Stopped, f.StoppedReason = tc.blocked, policy.PhaseHalted, policy.ReasonVersionBlocked
			got := policy.Act(f, policy.Action{Name: "again", Verb: policy.VerbRetry, Clusters: []string{"a/ns/c0"}}, noon)
			if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(policy.Outcome{}, "Message")); diff != "" {
				t.Errorf("outcome %q (-want +got):\n%s", got.Message, diff)
			}
		})
	}
}

// The hub restarted after it applied the action to the first cluster.
func TestPartlyAppliedActionIsCompleted(t *testing.T) {
	failed := "Withdraw Failed settled"
	f := build(fleet(1, 3), sets(done, "Wait Pending", failed, "Run Succeeded settled"), func(f *policy.Fleet) {
		f.Clusters[1].Action, f.Clusters[1].Retries = "again", 1
	})
	a := policy.Action{Name: "again", Verb: policy.VerbRetry, Clusters: []string{"a/ns/c1", "a/ns/c2", "a/ns/c3"}}
	if o := policy.Act(f, a, noon); o.Refused || !slices.Equal(o.Clusters, []string{"c2"}) {
		t.Errorf("the second time: %+v", o)
	}
	a.Name = "another"
	if o := policy.Act(f, a, noon); !o.Refused {
		t.Errorf("another action: %+v", o)
	}
}

// intents returns the changed intents of a decision by cluster ID.
func intents(d policy.Decision) map[string]policy.Intent {
	all := map[string]policy.Intent{}
	for _, change := range d.Intents {
		all[change.ID] = change.Intent
	}
	return all
}

// The rollout continues automatically once the retry has succeeded.
func TestHaltedRolloutRunsOnlyRetriedClusters(t *testing.T) {
	failed := "Withdraw Failed settled"
	halted := func(f *policy.Fleet) { f.Stopped, f.StoppedReason = policy.PhaseHalted, policy.ReasonRetrying }
	again := func(f *policy.Fleet) { f.Clusters[1].Retries = 1 }
	for name, c := range map[string]struct {
		state  func(*policy.Fleet)
		want   policy.Phase
		reason string
		writes map[string]policy.Intent
	}{
		"the retry starts":               {sets(done, "Wait Pending"), policy.PhaseHalted, policy.ReasonRetrying, map[string]policy.Intent{"c1": policy.Run}},
		"the retry continues":            {sets(done, "Run Progressing"), policy.PhaseHalted, policy.ReasonRetrying, nil},
		"another cluster is in progress": {sets(done, "Wait Pending", "Run Progressing"), policy.PhaseHalted, policy.ReasonRetrying, map[string]policy.Intent{"c2": policy.Hold}},
		"it has succeeded":               {sets(done, done), policy.PhaseProgressing, policy.ReasonProgressing, map[string]policy.Intent{"c2": policy.Run}},
		"it has failed once more":        {sets(done, failed), policy.PhaseHalted, policy.ReasonFailureBudgetExceeded, nil},
		"another one has failed":         {sets(done, done, failed), policy.PhaseHalted, policy.ReasonFailureBudgetExceeded, nil},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(build(fleet(1, 3), c.state, halted, again), noon)
			if d.Phase != c.want || d.Reason != c.reason {
				t.Errorf("%s", d)
			}
			if got := intents(d); !maps.Equal(got, c.writes) {
				t.Errorf("writes %v, want %v", got, c.writes)
			}
		})
	}
}

func TestPauseStopsRetriedClustersInHaltedRollout(t *testing.T) {
	retrying := func(f *policy.Fleet) {
		f.Stopped, f.StoppedReason, f.Clusters[1].Retries = policy.PhaseHalted, policy.ReasonRetrying, 1
	}
	for reason, pause := range map[string]func(*policy.Fleet){
		policy.ReasonPaused:       func(f *policy.Fleet) { f.Paused = true },
		policy.ReasonUnknownField: func(f *policy.Fleet) { f.UnknownField = "spec.pasued is unknown" },
	} {
		for state, want := range map[string]map[string]policy.Intent{"Wait Pending": nil, "Run Progressing": {"c1": policy.Hold}} {
			d := policy.Decide(build(fleet(1, 3), sets(done, state), retrying, pause), noon)
			if d.Phase != policy.PhaseHalted || d.Reason != policy.ReasonRetrying || d.Waiting.Reason != reason || !maps.Equal(intents(d), want) {
				t.Errorf("%s, %s: %s, waiting for %+v; want the writes %v", reason, state, d, d.Waiting, want)
			}
		}
		if first := policy.Explain(build(fleet(1, 3), sets(done), retrying, pause), "c1", noon)[0]; first.Waiting == nil || first.Waiting.Reason != reason {
			t.Errorf("%s is explained as %+v", reason, first)
		}
	}
}

func TestOnlyFailuresAfterResumeHaltTheRollout(t *testing.T) {
	failed, gone := "Withdraw Failed settled", "Withdraw Removed settled"
	for name, c := range map[string]struct {
		state func(*policy.Fleet)
		want  string
	}{
		"a failure of a wave":          {sets(done, done, failed), policy.ReasonProgressing},
		"one of two canaries":          {sets(done, failed), policy.ReasonProgressing},
		"a canary that was removed":    {sets(done, gone), policy.ReasonProgressing},
		"a version that no canary had": {sets(done, done, "Run Succeeded settled v1.33.10"), policy.ReasonProgressing},
	} {
		for when, ended := range map[string]time.Time{"before": noon, "after": noon.Add(time.Minute)} {
			t.Run(name+" "+when, func(t *testing.T) {
				f := build(fleet(2, 3), c.state, func(f *policy.Fleet) {
					f.ResumedAt = noon
					f.Clusters[0].EndedAt, f.Clusters[1].EndedAt = noon.Add(-time.Hour), ended
					f.Clusters[2].EndedAt = ended
				})
				d := policy.Decide(f, noon.Add(time.Hour))
				if (d.Phase == policy.PhaseHalted) != (when == "after") || when == "before" && d.Reason != c.want {
					t.Errorf("%s: %s", d, d.Message)
				}
			})
		}
	}
}

// After a channel has moved, the remaining clusters reach the new version.
func TestResumeAcceptsTheMovedVersionAsVerified(t *testing.T) {
	f := build(fleet(1, 3), sets(done, "Run Succeeded settled v1.33.10", "Run Succeeded settled v1.33.10"), func(f *policy.Fleet) {
		f.Clusters[0].EndedAt, f.Clusters[1].EndedAt = noon.Add(-time.Hour), noon.Add(-time.Minute)
		f.Clusters[2].EndedAt, f.ResumedAt = noon.Add(time.Minute), noon
	})
	d := policy.Decide(f, noon.Add(time.Hour))
	if diff := cmp.Diff(map[string]string{"amd64": "v1.33.10"}, d.Verified); diff != "" || d.Phase != policy.PhaseProgressing {
		t.Errorf("%s: %s\nproven (-want +got):\n%s", d, d.Message, diff)
	}
}

func TestSkippedClusterIsWithdrawnAndDoesNotBlockItsWave(t *testing.T) {
	skip := func(f *policy.Fleet) { f.Clusters[1].Skip = true }
	for name, c := range map[string]struct{ is, want string }{
		"not started": {"Wait Pending", "Withdraw"}, "deferred": {"Wait Deferred", "Withdraw"},
		"in progress": {"Run Progressing", "Withdraw"}, "done": {done, ""},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(build(fleet(1, 3), sets(done, c.is), skip), noon)
			if got := string(intents(d)["c1"]); got != c.want {
				t.Errorf("writes %q", got)
			}
		})
	}
	d := policy.Decide(build(fleet(1, 1, 1), sets(done, "Withdraw Skipped settled"), skip), noon)
	if got := intents(d)["c2"]; got != policy.Run {
		t.Errorf("after a wave whose only cluster was skipped: %s", d)
	}
	d = policy.Decide(build(fleet(1, 2, 1), sets(done, "Withdraw Skipped settled", done), skip), noon)
	if got := intents(d)["c3"]; got != policy.Run {
		t.Errorf("the next wave: %s", d)
	}
}

// Cluster c3 belongs to the second wave, and the first wave has not started.
func TestUpgradeNowStartsClusterRegardlessOfItsWave(t *testing.T) {
	urgent := func(until time.Duration) func(*policy.Fleet) {
		return func(f *policy.Fleet) { f.Clusters[3].Urgent = &policy.Urgent{Until: noon.Add(until)} }
	}
	frozen := func(f *policy.Fleet) { f.Freezes = []policy.Freeze{{Name: "stop", All: true}} }
	bypass := func(f *policy.Fleet) { f.Clusters[3].Urgent.Unfrozen, f.Clusters[3].Urgent.AnyTime = true, true }
	closed := func(f *policy.Fleet) { f.Clusters[3].Calendars = []string{"a calendar that does not exist"} }
	for name, c := range map[string]struct {
		f    policy.Fleet
		want policy.Intent
	}{
		"before its wave":                 {build(fleet(1, 2, 1), sets(done), urgent(time.Hour)), policy.Run},
		"its time is over":                {build(fleet(1, 2, 1), sets(done), urgent(0)), ""},
		"the canaries are upgraded first": {build(fleet(1, 2, 1), urgent(time.Hour)), ""},
		"no slot is free":                 {build(fleet(1, 2, 1), sets(done, "Run Progressing"), urgent(time.Hour)), ""},
		"while a wave soaks": {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), inWave(0, func(w *policy.Wave) {
			w.Soak = time.Hour
		}), func(f *policy.Fleet) { f.Clusters[0].EndedAt, f.Clusters[0].Health = noon, policy.Healthy }), policy.Run},
		"a wave that needs approval": {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), inWave(2, func(w *policy.Wave) {
			w.Approvals = 1
		})), ""},
		"a Freeze":                      {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), frozen), ""},
		"in spite of a Freeze":          {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), frozen, bypass), policy.Run},
		"a closed calendar":             {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), closed), ""},
		"in spite of a closed calendar": {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), closed, bypass), policy.Run},
		"paused":                        {build(fleet(1, 2, 1), sets(done), urgent(time.Hour), func(f *policy.Fleet) { f.Paused = true }), ""},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(c.f, noon)
			if got := intents(d)["c3"]; got != c.want {
				t.Errorf("intent %q, want %q: %s", got, c.want, d)
			}
			if c.want == policy.Run && d.Waves[2].Phase != policy.WaveWaiting {
				t.Errorf("its wave is %s", d.Waves[2].Phase)
			}
		})
	}
}

func TestUpgradeNowContinuesOnlyTheNamedFrozenCluster(t *testing.T) {
	f := build(fleet(1, 2), sets(done, "Hold Holding", "Hold Holding"), func(f *policy.Fleet) {
		f.Freezes = []policy.Freeze{{Name: "stop", All: true}}
	})
	a := policy.Action{Name: "a", Verb: policy.VerbUpgradeNow, Clusters: []string{"a/ns/c1"}}
	if o := policy.Act(f, a, noon); o.Refused {
		t.Fatal(o.Message)
	}
	f.Clusters[1].Urgent = &policy.Urgent{Until: noon.Add(time.Hour), Unfrozen: true}
	if diff := cmp.Diff(map[string]policy.Intent{"c1": policy.Run}, intents(policy.Decide(f, noon))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// The bypass applies only to the named cluster, only until it expires, and only if the cluster is healthy.
func TestUpgradeNowCanBypassMaintenanceWindows(t *testing.T) {
	outside := func(f *policy.Fleet) {
		for i := range f.Clusters {
			f.Clusters[i].Calendars = []string{"a calendar that does not exist"}
		}
		f.Clusters[2].Urgent = &policy.Urgent{Until: noon.Add(2 * time.Hour), AnyTime: true}
	}
	unhealthy := func(f *policy.Fleet) { f.Clusters[2].Reason = policy.ReasonClusterUnhealthy }
	for name, c := range map[string]struct {
		f    policy.Fleet
		now  time.Time
		want map[string]policy.Intent
	}{
		"only the named cluster starts": {build(fleet(1, 3), sets(done), outside), noon, map[string]policy.Intent{"c2": policy.Run}},
		"its time is over":              {build(fleet(1, 3), sets(done), outside), noon.Add(2 * time.Hour), nil},
		"a machine of it is broken":     {build(fleet(1, 3), sets(done), outside, unhealthy), noon, nil},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(c.f, c.now)
			if diff := cmp.Diff(c.want, intents(d), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("%s (-want +got):\n%s", d, diff)
			}
		})
	}
}

func TestUpgradeNowInLaterWaveDoesNotEndTheSoak(t *testing.T) {
	f := build(fleet(1, 2), sets(done, "", "Run Progressing"), inWave(0, func(w *policy.Wave) { w.Soak = time.Hour }),
		func(f *policy.Fleet) {
			f.Clusters[0].EndedAt, f.Clusters[0].Health = noon.Add(-time.Minute), policy.Healthy
			f.Clusters[2].Urgent = &policy.Urgent{Until: noon}
		})
	if d := policy.Decide(f, noon); d.Reason != policy.ReasonSoaking || len(d.Intents) > 0 {
		t.Errorf("%s", d)
	}
}

// UpgradeNow has already upgraded the only cluster of the wave that is not deferred.
func TestWaveDoesNotCompleteWhileEarlierWaveSoaks(t *testing.T) {
	soak := inWave(0, func(w *policy.Wave) { w.Soak = time.Hour })
	f := build(fleet(1, 2), sets(done, "Wait Deferred", done), soak, func(f *policy.Fleet) {
		f.Clusters[0].EndedAt, f.Clusters[0].Health = noon, policy.Healthy
		f.Clusters[2].Urgent = &policy.Urgent{Until: noon}
	})
	if d := policy.Decide(f, noon); d.Reason != policy.ReasonSoaking || d.Current != "w1" {
		t.Errorf("while the canary soaks: %s", d)
	}
	if d := policy.Decide(f, noon.Add(2*time.Hour)); d.Current != "" {
		t.Errorf("afterwards: %s", d)
	}
}

func TestPromoteEndsTheSoakAndNamesUnhealthyCluster(t *testing.T) {
	f := build(fleet(1, 2), sets(done), inWave(0, func(w *policy.Wave) { w.Soak = time.Hour }), func(f *policy.Fleet) {
		f.Clusters[0].EndedAt, f.Clusters[0].Health = noon, policy.Unhealthy
	})
	o := policy.Act(f, policy.Action{Verb: policy.VerbPromote}, noon)
	if !slices.Equal(o.Waves, []string{"canaries"}) || !strings.Contains(o.Message, "a/ns/c0 is not known to be healthy") {
		t.Errorf("%+v", o)
	}
	f.Waves[0].Promoted = true
	if d := policy.Decide(f, noon); intents(d)["c1"] != policy.Run {
		t.Errorf("afterwards: %s", d)
	}
}

// An unreachable management cluster delays the end by at most the grace period.
func TestRolloutEndsOnceReachableClustersAreCleanedUp(t *testing.T) {
	cancelled := func(f *policy.Fleet) { f.Stopped, f.Unreachable.Grace = policy.PhaseCancelled, 10*time.Minute }
	silent := func(since time.Time) func(*policy.Fleet) {
		return func(f *policy.Fleet) { f.Members["a"] = policy.Member{Since: since, Upgrade: true} }
	}
	for name, c := range map[string]struct {
		state func(*policy.Fleet)
		want  bool
	}{
		"nothing has started":                 {with(), true},
		"a machine finishes":                  {sets(done, "Withdraw Holding"), false},
		"cleanup is complete":                 {sets(done, "Withdraw Skipped settled"), true},
		"unreachable within the grace period": {with(sets(done, "Withdraw Holding"), silent(noon.Add(-time.Minute))), false},
		"unreachable beyond the grace period": {with(sets(done, "Withdraw Holding"), silent(noon.Add(-time.Hour))), true},
	} {
		t.Run(name, func(t *testing.T) {
			if d := policy.Decide(build(fleet(1, 2), c.state, cancelled), noon); d.Ended != c.want || d.Phase != policy.PhaseCancelled {
				t.Errorf("%s, ended %v", d, d.Ended)
			}
		})
	}
}

// If there are canaries, one must have succeeded. So must one cluster of a wave that has ended.
func TestResumeNeedsASuccess(t *testing.T) {
	failed := "Withdraw Failed settled"
	for name, c := range map[string]struct {
		f    policy.Fleet
		want string
	}{
		"no canary has succeeded":  {build(fleet(2, 3), sets(failed)), "no canary has succeeded: retry a/ns/c0, or cancel the rollout"},
		"one canary has":           {build(fleet(2, 3), sets(done, failed)), "resumed"},
		"no cluster of a wave has": {build(fleet(1, 2, 1), sets(done, failed, failed)), "no cluster of wave w1 has succeeded: retry or skip a/ns/c1, a/ns/c2"},
		"the canaries are late": {build(fleet(1, 2), sets("Run Progressing"), func(f *policy.Fleet) {
			f.Stopped, f.StoppedReason = policy.PhaseHalted, policy.ReasonCanaryTimedOut
		}), "resumed"},
	} {
		t.Run(name, func(t *testing.T) {
			if o := policy.Act(c.f, policy.Action{Name: "a", Verb: policy.VerbResume}, noon); !strings.HasPrefix(o.Message, c.want) {
				t.Errorf("%+v", o)
			}
		})
	}
}
