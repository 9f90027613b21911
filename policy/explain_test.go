// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

// firstUnmetReason returns the reason of the first unmet condition, or "" if all are met.
func firstUnmetReason(conditions []policy.Condition) string {
	for _, c := range conditions {
		if c.Waiting != nil {
			return c.Waiting.Reason
		}
	}
	return ""
}

func TestExplainListsEachConditionThatIsNotMet(t *testing.T) {
	for name, c := range map[string]struct {
		fleet policy.Fleet
		id    string
		want  []string // the unmet conditions
	}{
		"all are met": {fleet: fleet(1, 1), id: "c0"},
		"it has started": {
			fleet: build(fleet(1, 1), is(0, "Run Progressing")), id: "c0",
		},
		"an earlier cluster takes the last slot": {
			fleet: build(fleet(2, 1)), id: "c1", want: []string{"its wave has a free slot: MaxConcurrency"},
		},
		"several at once, the most important first": {
			fleet: build(fleet(1, 1), func(f *policy.Fleet) {
				f.Paused = true
				f.Waves[0].Approvals = 1
				f.Members["a"] = policy.Member{}
			}),
			id: "c0",
			want: []string{
				"its rollout is in progress: Paused",
				"its wave is approved: AwaitingApproval",
				"its management cluster is reachable: MemberUnreachable",
				"its management cluster allows upgrades: AccessReadOnly",
			},
		},
		"an earlier wave is in progress": {
			fleet: build(fleet(1, 1), func(f *policy.Fleet) { f.Waves[1].Approvals = 2 }), id: "c1",
			want: []string{
				"earlier waves are complete: WaitingForWave", "its wave is approved: AwaitingApproval",
				"its release has passed a canary, or it goes first: WaitingForTrial",
			},
		},
		"it is deferred": {
			fleet: build(fleet(2, 1), concurrency(2), is(1, "Wait Deferred DeferredByOwner")), id: "c1",
			want: []string{
				"no soak or deferred canary blocks its wave: CanaryDeferred",
				"the cluster is ready for an upgrade: DeferredByOwner",
			},
		},
		"UpgradeNow in a wave that is not approved": {
			fleet: build(fleet(1, 1, 1), is(0, done), func(f *policy.Fleet) {
				f.Waves[2].Approvals = 1
				f.Clusters[2].Urgent = &policy.Urgent{Until: noon.Add(time.Hour)}
			}),
			id: "c2", want: []string{"its wave is approved: AwaitingApproval"},
		},
		"it is retried in a halted rollout": {
			fleet: build(fleet(1, 2), is(0, done), func(f *policy.Fleet) {
				f.Stopped, f.StoppedReason, f.Clusters[1].Retries = policy.PhaseHalted, policy.ReasonRetrying, 1
			}),
			id: "c1",
		},
		"the rollout has ended": {
			fleet: build(fleet(1, 2), is(0, done), is(1, "Wait Deferred DeferredByOwner"), func(f *policy.Fleet) {
				f.Stopped, f.StoppedReason = policy.PhaseCancelled, policy.ReasonCancelled
			}),
			id: "c1",
			want: []string{
				"its rollout is in progress: Cancelled", "the cluster is ready for an upgrade: DeferredByOwner",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, condition := range policy.Explain(c.fleet, c.id, noon) {
				if condition.Waiting != nil {
					got = append(got, condition.Name+": "+condition.Waiting.Reason)
				}
			}
			if diff := gocmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// In random fleets, a cluster starts if and only if all its conditions are met, and the decision reports the reason of the
// first unmet condition.
func TestExplainAgreesWithDecide(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawStarts(t)
		for range rapid.IntRange(1, 30).Draw(t, "ticks") {
			d := policy.Decide(w.fleet, w.now)
			for _, c := range w.fleet.Clusters {
				checkExplained(t, w, d, c)
			}
			w.decide()
			w.drawEvents(t)
			w.advance(t, d.Recheck)
		}
	})
}

func checkExplained(t *rapid.T, w *simulation, d policy.Decision, c policy.Cluster) {
	conditions := policy.Explain(w.fleet, c.ID, w.now)
	begins := slices.ContainsFunc(d.Intents, func(change policy.IntentChange) bool {
		return change.ID == c.ID && change.Intent == policy.Run && cmp.Or(c.Intent, policy.Wait) == policy.Wait
	})
	if len(conditions) == 0 {
		if begins {
			t.Fatalf("%s begins, and nothing is explained", c.ID)
		}
		return
	}
	no := firstUnmetReason(conditions)
	if begins != (no == "") {
		t.Fatalf("%s begins: %t, but the first condition that is not met is %q: %s", c.ID, begins, no, d)
	}
	if begins || no == d.Reason || slices.ContainsFunc(d.ClusterWaits, func(own policy.ClusterWait) bool {
		return own.ID == c.ID && own.Waiting.Reason == no
	}) {
		return
	}
	if c.Phase == policy.Deferred { // Decide does not evaluate a deferred cluster, so check only its reported reason.
		if !slices.ContainsFunc(conditions, func(own policy.Condition) bool {
			return own.Waiting != nil && own.Waiting.Reason == c.Reason
		}) {
			t.Fatalf("%s is deferred for %q, and that is not explained: %+v", c.ID, c.Reason, conditions)
		}
		return
	}
	if reportsAwaitedTrial(d, conditions) {
		return
	}
	if no == policy.ReasonWaitingForTrial && d.Reason == policy.ReasonNoSuccessYet { // The trial has taken longer than the deadline of its wave.
		return
	}
	// If a wave is full, Decide reports only that. If its clusters wait for several reasons, the message counts them.
	full := []string{policy.ReasonMaxConcurrency, policy.ReasonBudgetReserved}
	waits := []*policy.Waiting{d.Waiting}
	for _, wave := range d.Waves {
		waits = append(waits, wave.Waiting)
	}
	if !slices.ContainsFunc(waits, func(why *policy.Waiting) bool {
		return why != nil && (why.Reason == no || slices.Contains(full, why.Reason) || strings.Contains(why.Message, policy.Phrase(no)+" ("))
	}) {
		t.Fatalf("%s waits for %s, and the decision says something else: %s", c.ID, no, d)
	}
}

// reportsAwaitedTrial reports whether a cluster waits for a trial, and the decision reports the wait of the cluster that has this trial.
func reportsAwaitedTrial(d policy.Decision, conditions []policy.Condition) bool {
	own := conditions[slices.IndexFunc(conditions, func(c policy.Condition) bool { return c.Waiting != nil })].Waiting
	return own.Reason == policy.ReasonWaitingForTrial && d.Waiting != nil && slices.ContainsFunc(d.ClusterWaits, func(w policy.ClusterWait) bool {
		return strings.HasPrefix(own.Message, w.Path+" tries ") && d.Waiting.Message == w.Path+": "+w.Waiting.Message
	})
}

func TestAWaveThatWaitsForATrialReportsTheWaitOfThatCluster(t *testing.T) {
	for name, c := range map[string]struct {
		fleet policy.Fleet
		want  string
	}{
		"the trial is claimed as it starts": {
			fleet: build(fleet(0, 2), is(0, "Run Pending ClaimedByOther")), want: policy.ReasonClaimedByOther,
		},
		"an earlier cluster is deferred": {
			fleet: build(fleet(0, 3), is(0, "Wait Deferred DeferredByOwner"), is(1, "Run Pending ClaimedByOther")), want: policy.ReasonClaimedByOther,
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(c.fleet, noon)
			if diff := gocmp.Diff(c.want, cmp.Or(d.Waiting, &policy.Waiting{}).Reason); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if waiting := c.fleet.Clusters[len(c.fleet.Clusters)-1]; !reportsAwaitedTrial(d, policy.Explain(c.fleet, waiting.ID, noon)) {
				t.Errorf("%s does not wait for the cluster that the decision reports: %s", waiting.ID, d)
			}
		})
	}
}
