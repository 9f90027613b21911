// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

func limits(given ...policy.Limit) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.Limits = given }
}

// groups gives clusters the values that limits count them under.
func groups(values ...string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i, value := range values {
			f.Clusters[i].Groups = []string{value}
		}
	}
}

func TestGroupLimitsApplyAcrossRollouts(t *testing.T) {
	site := policy.Limit{Label: "example.com/site", Max: 1}
	elsewhere := policy.Limit{Label: "example.com/site", Max: 2, Elsewhere: map[string]int{"ulm": 1}}
	for name, tc := range map[string]timeCase{
		"one of a site": {
			build(fleet(1, 4), sets(done), concurrency(9), limits(site), groups("", "ulm", "ulm", "bonn", "bonn")),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c3=Run", Waiting: "MaxConcurrency"},
		},
		"clusters of other rollouts count": {
			build(fleet(1, 4), sets(done), concurrency(9), limits(elsewhere), groups("", "ulm", "ulm", "bonn", "bonn")),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c3=Run c4=Run", Waiting: "MaxConcurrency"},
		},
		"a slot that is being released counts": {
			build(fleet(1, 2),
				sets(done, "Wait Pending returning", "Wait Pending"), concurrency(9), limits(site), groups("", "ulm", "ulm"),
			), "2026-12-01T12:00:00Z", outcome{Waiting: "ReleasingSlot", Holds: "c1:ReleasingSlot"},
		},
		"clusters without the label are one group": {
			build(fleet(1, 3), sets(done), concurrency(9), limits(site), groups("", "", "", "ulm")),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c3=Run", Waiting: "MaxConcurrency"},
		},
		"per management cluster": {
			build(fleet(1, 4), sets(done), concurrency(9), limits(policy.Limit{Max: 2})),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c2=Run", Waiting: "MaxConcurrency"},
		},
		"the smallest of several holds": {
			build(fleet(1, 4),
				sets(done), concurrency(9), limits(policy.Limit{Label: "a", Max: 3}, site),
				func(f *policy.Fleet) {
					for i := range f.Clusters {
						f.Clusters[i].Groups = []string{"x", "ulm"}
					}
				},
			), "2026-12-01T12:00:00Z", outcome{Intents: "c1=Run", Waiting: "MaxConcurrency"},
		},
		"a limit of nothing is one": {
			build(fleet(1, 4), sets(done), concurrency(9), limits(policy.Limit{})),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run", Waiting: "MaxConcurrency"},
		},
	} {
		t.Run(name, tc.check)
	}
	f := build(fleet(1, 2), sets(done, "Run Progressing"), concurrency(9), limits(site), groups("", "ulm", "ulm"))
	want := "the policy upgrades at most 1 cluster with example.com/site=ulm at once, and has 1 in progress"
	if got := policy.Decide(f, noon).Waiting.Message; got != want {
		t.Errorf("message %q, want %q", got, want)
	}
}

func TestReservedFailureBudgetCannotBeExceeded(t *testing.T) {
	reserved := func(f *policy.Fleet) { f.ReserveBudget = true }
	for name, tc := range map[string]timeCase{
		"with no failure allowed, one starts at a time": {
			build(fleet(1, 4), sets(done), concurrency(9), reserved), "2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run", Waiting: "BudgetReserved"},
		},
		"with three failures allowed, three start": {
			build(fleet(1, 5), sets(done), concurrency(9), failures(3), reserved), "2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c2=Run c3=Run", Waiting: "BudgetReserved"},
		},
		"one has failed: two at a time": {
			build(fleet(1, 5),
				sets(done, "Withdraw Failed settled", "Run Progressing"), concurrency(9), failures(3), reserved,
			), "2026-12-01T12:00:00Z",
			outcome{Intents: "c3=Run", Waiting: "BudgetReserved"},
		},
		"a failed one that is not settled counts once": {
			build(fleet(1, 4), sets(done, "Withdraw Failed"), concurrency(9), failures(2), reserved),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c2=Run", Waiting: "BudgetReserved"},
		},
		"all that may have failed: one at a time still": {
			build(fleet(1, 4), sets(done, done, "Withdraw Failed settled"), concurrency(9), failures(1), reserved),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c3=Run", Waiting: "BudgetReserved"},
		},
		"failures that were seen are all that counts otherwise": {
			build(fleet(1, 3), sets(done), concurrency(9)), "2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Run c2=Run c3=Run"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestConcurrencyLimitHoldsWithDelayedStatus(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 50))
		f := build(fleet(1, 10), sets(done), concurrency(2))
		for turn := range 200 {
			d := policy.Decide(f, noon)
			if d.Phase == policy.PhaseSucceeded {
				break
			}
			for _, change := range d.Intents {
				i := int(change.ID[1] - '0')
				if len(change.ID) > 2 {
					i = 10
				}
				f.Clusters[i].Intent = change.Intent // The intent is written first, and the status follows later.
			}
			inFlight := 0
			for i := 1; i < len(f.Clusters); i++ {
				c := &f.Clusters[i]
				if c.Intent != policy.Run || c.Settled {
					continue
				}
				inFlight++
				switch random.IntN(4) {
				case 0:
					c.Phase = policy.Progressing
				case 1:
					set(&f, i, done)
				}
			}
			if inFlight > 2 {
				t.Fatalf("seed %d, turn %d: %d in flight", seed, turn, inFlight)
			}
		}
		if d := policy.Decide(f, noon); d.Phase != policy.PhaseSucceeded {
			t.Fatalf("seed %d: not through: %s", seed, d)
		}
	}
}

func TestConcurrencyLimitHoldsWithWriteConflicts(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 51))
		f := build(fleet(1, 2), sets(done))
		writes := 0
		for turn := 0; policy.Decide(f, noon).Phase != policy.PhaseSucceeded; turn++ {
			for _, change := range policy.Decide(f, noon).Intents {
				if writes++; writes%2 == 0 {
					continue // After a conflict, the rollout is decided again.
				}
				f.Clusters[change.ID[1]-'0'].Intent = change.Intent
			}
			inFlight := 0
			for i := 1; i <= 2; i++ {
				if c := &f.Clusters[i]; c.Intent == policy.Run && !c.Settled {
					inFlight++
					if random.IntN(3) == 0 {
						set(&f, i, done)
					}
				}
			}
			if inFlight > 1 || turn > 100 {
				t.Fatalf("seed %d, turn %d: %d in flight", seed, turn, inFlight)
			}
		}
	}
}

func TestLimitsApplyFromTheFirstCluster(t *testing.T) {
	f := build(fleet(1, 100), sets(done), concurrency(50), failures(2))
	begun := 0
	for round := range 3 {
		d := policy.Decide(f, noon)
		failed := 0
		for i := range f.Clusters {
			if f.Clusters[i].Phase == policy.Failed {
				failed++
			}
		}
		starts := strings.Count(d.String(), "=Run")
		if failed > 2 && (starts > 0 || d.Phase != policy.PhaseHalted) {
			t.Fatalf("round %d: %d failed, %s", round, failed, d)
		}
		if begun += starts; begun > 50 {
			t.Fatalf("round %d: %d have begun", round, begun)
		}
		store(&f, d, noon)
		for i := range f.Clusters {
			if f.Clusters[i].Intent == policy.Run && !f.Clusters[i].Settled {
				set(&f, i, "Run Failed")
			}
		}
	}
	if begun != 50 {
		t.Errorf("%d have begun, want 50", begun)
	}
}

func TestPercentageLimitsApplyAtEveryFleetSize(t *testing.T) {
	for _, size := range []int{5, 199, 200, 201} {
		var in plan.Input
		in.Target, in.NoCanaries = target, true
		for i := range size {
			in.Candidates = append(in.Candidates, candidate(fmt.Sprintf("m/ns/c%03d", i)))
		}
		in.Waves = []plan.WaveSpec{
			{Name: "tenth", Percent: 10, MaxConcurrency: plan.Amount{Value: 25, Percent: true}},
			{Name: "rest", Rest: true, MaxConcurrency: plan.Amount{Value: 25, Percent: true}},
		}
		planned, err := plan.Make(in)
		if err != nil {
			t.Fatal(err)
		}
		tenth := (size + 9) / 10
		want := []string{
			fmt.Sprintf("tenth %d at once %d", tenth, max(1, tenth/4)),
			fmt.Sprintf("rest %d at once %d", size-tenth, max(1, (size-tenth)/4)),
		}
		var got []string
		var f policy.Fleet
		f.Committed, f.Members = true, map[string]policy.Member{"m": {Ready: true, Upgrade: true}}
		for i, w := range planned.Waves {
			got = append(got, fmt.Sprintf("%s %d at once %d", w.Name, w.Planned, w.MaxConcurrency))
			f.Waves = append(f.Waves, policy.Wave{Name: w.Name, Planned: w.Planned, MaxConcurrency: w.MaxConcurrency})
			for _, c := range w.Clusters {
				f.Clusters = append(f.Clusters, policy.Cluster{ID: c.ID, Path: c.Path, Member: c.Member, Wave: i})
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%d clusters (-want +got):\n%s", size, diff)
		}
		if starts := len(policy.Decide(f, noon).Intents); starts != max(1, tenth/4) {
			t.Errorf("%d clusters: %d begin at once, want %d", size, starts, max(1, tenth/4))
		}
	}
}

func TestReachedLimitBlocksOnlyNewStarts(t *testing.T) {
	full := build(fleet(1, 3), sets(done, "Run Progressing", "Hold Holding"), concurrency(2))
	full.Waves[1].MaxConcurrency = 1
	for name, tc := range map[string]timeCase{
		"clusters in progress continue above the limit": {
			full, "2026-12-01T12:00:00Z", outcome{Intents: "c2=Run", Waiting: "MaxConcurrency", Holds: "c2:"},
		},
		"one that ends frees its slot": {
			build(fleet(1, 3), sets(done, done, "Run Progressing"), concurrency(2)), "2026-12-01T12:00:00Z",
			outcome{Intents: "c3=Run"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestErrorInOneClusterDoesNotBlockOthers(t *testing.T) {
	f := build(fleet(1, 20), sets(done), concurrency(20))
	set(&f, 7, "Wait Pending ClusterUnhealthy")
	d := policy.Decide(f, noon)
	if len(d.Intents) != 19 || strings.Contains(d.String(), "c7=") {
		t.Errorf("beside a cluster that cannot begin: %s", d)
	}
	store(&f, d, noon)
	for i := 1; i <= 20; i++ {
		set(&f, i, "Run Progressing")
	}
	set(&f, 7, "Run Holding EngineError")
	if d := policy.Decide(f, noon); len(d.Intents) > 0 || d.Phase != policy.PhaseProgressing {
		t.Errorf("beside one that stands still: %s", d)
	}
}

func TestClusterThatCannotStartTakesNoSlot(t *testing.T) {
	for name, tc := range map[string]timeCase{
		"it is not healthy": {
			build(fleet(1, 2), sets(done, "Wait Pending ClusterUnhealthy")), "2026-12-01T12:00:00Z",
			outcome{Intents: "c2=Run", Waiting: "ClusterUnhealthy", Holds: "c1:ClusterUnhealthy"},
		},
		"it is found unhealthy after the intent Run": {
			build(fleet(1, 2), sets(done, "Run Pending ClusterUnhealthy")), "2026-12-01T12:00:00Z",
			outcome{Intents: "c1=Wait", Waiting: "MaxConcurrency", Holds: "c1:ClusterUnhealthy"},
		},
		"its window is closed": {
			build(fleet(1, 2), sets(done), func(f *policy.Fleet) { f.Clusters[1].Calendars = []string{"gone"} }),
			"2026-12-01T12:00:00Z",
			outcome{Intents: "c2=Run", Waiting: "CalendarInvalid act"},
		},
	} {
		t.Run(name, tc.check)
	}
}
