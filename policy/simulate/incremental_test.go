// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// situations must each occur in incremental steps.
var situations = map[string]func(simulate.Step) bool{
	"canary wave":         func(s simulate.Step) bool { return s.After.Waves[0].Canary && !s.Decision.Waves[0].Closed },
	"catch-up wave":       func(s simulate.Step) bool { return s.Decision.Phase == policy.PhaseCatchingUp },
	"deadline":            func(s simulate.Step) bool { return s.Decision.Waves[1].DeadlineRuns },
	"checks":              func(s simulate.Step) bool { return len(s.After.WaveChecks) > 0 },
	"other version":       func(s simulate.Step) bool { return s.After.BesideActive > 0 },
	"more waits than fit": func(s simulate.Step) bool { return s.Decision.MoreClusterWaits > 0 },
	"reserved budget":     waitsFor(policy.ReasonBudgetReserved),
	"higher priority":     waitsFor(policy.ReasonHigherPriorityRollout),
	"unreachable":         waitsFor(policy.ReasonMemberUnreachable),
	"workersWithin":       waitsFor(policy.ReasonWorkersTooLate),
	"freeze is too close": waitsFor(policy.ReasonWouldNotFinishBeforeFreeze),
	"host": func(s simulate.Step) bool {
		return slices.ContainsFunc(s.Decision.ClusterWaits, func(w policy.ClusterWait) bool { return w.Waiting.Reason == policy.ReasonMaxConcurrency })
	},
}

func waitsFor(reason string) func(simulate.Step) bool {
	return func(s simulate.Step) bool { return s.Decision.Waiting != nil && s.Decision.Waiting.Reason == reason }
}

// The results, the logs and each decision are compared. A watcher without Brief or Quiet gets only whole decisions.
func TestIncrementalStepsGiveTheResultOfWholeDecisions(t *testing.T) {
	t.Parallel()
	seen := map[string]int{}
	for seed := range uint64(runs / 5) {
		var whole, incremental []decided
		ins := randomRollouts(seed)
		want := runWith(ins, func(in *simulate.Input) { in.Watch = func(s simulate.Step) { whole = appendDecided(whole, s) } })
		watch := func(s simulate.Step) {
			incremental = appendDecided(incremental, s)
			countSituations(seen, s)
		}
		switch seed / 3 % 3 {
		case 0:
			requireSame(t, seed, "with the log", want, runWith(ins, func(*simulate.Input) {}))
		case 1:
			got := runWith(ins, func(in *simulate.Input) { in.Brief, in.Watch = true, watch })
			requireSame(t, seed, "decisions", whole, incremental)
			requireSame(t, seed, "brief", withoutLogs(want), withoutLogs(got))
		default:
			requireSame(t, seed, "quiet", withoutLogs(want), runWith(ins, func(in *simulate.Input) { in.Quiet, in.Watch = true, watch }))
		}
	}
	for name := range situations {
		if seen[name] < 50 {
			t.Errorf("%s: only %d steps were incremental", name, seen[name])
		}
	}
}

func TestIncrementalStepsGiveTheSameTrials(t *testing.T) {
	t.Parallel()
	soaks := func(a policy.ArtifactState) bool { return !a.SoakUntil.IsZero() }
	besideTrial := 0
	for seed := range uint64(150) {
		ins := []simulate.Input{variedScenario(seed)}
		f, rng := &ins[0].Fleet, rand.New(rand.NewPCG(seed, 11))
		f.Recovers = rng.IntN(3) > 0
		f.Trials = policy.Trials{Enabled: true, Soak: time.Duration(rng.IntN(4)) * time.Hour}
		for i := range f.Clusters {
			f.Clusters[i].Artifact = []string{"a", "a", "b", "c"}[rng.IntN(4)]
			f.Clusters[i].Failures = max(0, rng.IntN(12)-9)
		}
		var whole, incremental []decided
		runWith(ins, func(in *simulate.Input) { in.Watch = func(s simulate.Step) { whole = appendDecided(whole, s) } })
		runWith(ins, func(in *simulate.Input) {
			in.Brief = true
			in.Watch = func(s simulate.Step) {
				incremental = appendDecided(incremental, s)
				if s.Incremental && slices.ContainsFunc(s.Decision.Artifacts, soaks) {
					besideTrial++
				}
			}
		})
		requireSame(t, seed, "decisions", whole, incremental)
	}
	if besideTrial < 50 {
		t.Errorf("only %d steps were incremental while a trial soaked", besideTrial)
	}
}

func TestIncrementalStepsAgreeOnWholeWindowsAndMissingCalendars(t *testing.T) {
	t.Parallel()
	for seed := range uint64(24) {
		ins := []simulate.Input{variedScenario(seed)}
		f := &ins[0].Fleet
		for i := range f.Clusters {
			f.Clusters[i].Work[0].InOneWindow = true
		}
		last := len(f.Clusters) - 1
		isUncovered := seed%2 == 0 && f.Calendars != nil
		if isUncovered {
			f.Calendars[policy.NoCalendar] = policy.Calendar{Message: "no calendar selects it"}
			f.Clusters[last].Calendars = []string{policy.NoCalendar}
		}
		want := runWith(ins, func(in *simulate.Input) { in.Watch = func(simulate.Step) {} })
		requireSame(t, seed, "quiet", withoutLogs(want), runWith(ins, func(in *simulate.Input) { in.Quiet = true }))
		if isUncovered && !want[0].Clusters[last].Began.IsZero() {
			t.Errorf("seed %d: a cluster has started without a calendar", seed)
		}
	}
}

func TestIncrementalStepsAgreeOnRareWindowsAndForgivenChecks(t *testing.T) {
	t.Parallel()
	monthly, _, err := window.Compile(window.Spec{Windows: []window.Recurrence{{Schedule: "0 22 12 * *", Duration: 6 * time.Hour}}})
	if err != nil {
		t.Fatal(err)
	}
	supersedable := 0
	for seed := range uint64(100) {
		ins := []simulate.Input{variedScenario(seed)}
		f, rng := &ins[0].Fleet, rand.New(rand.NewPCG(seed, 12))
		f.Recovers = true
		f.Trials.Enabled = seed%2 == 0
		f.Calendars["monthly"] = policy.Calendar{Name: "monthly", Hours: monthly}
		f.Clusters[rng.IntN(len(f.Clusters))].Calendars = []string{"monthly"}
		for i := range f.CheckRules {
			f.CheckRules[i].ReadOnly = true
		}
		var whole, incremental []decided
		runWith(ins, func(in *simulate.Input) { in.Watch = func(s simulate.Step) { whole = appendDecided(whole, s) } })
		runWith(ins, func(in *simulate.Input) {
			in.Brief = true
			in.Watch = func(s simulate.Step) { incremental = appendDecided(incremental, s) }
		})
		requireSame(t, seed, "decisions", whole, incremental)
		if slices.ContainsFunc(whole, func(d decided) bool { return !d.Decision.SupersedableUntil.IsZero() }) {
			supersedable++
		}
	}
	if supersedable < 10 {
		t.Errorf("only %d rollouts were left with a distant window", supersedable)
	}
}

func countSituations(seen map[string]int, s simulate.Step) {
	for name, occurs := range situations {
		if s.Incremental && occurs(s) {
			seen[name]++
		}
	}
}

func withoutLogs(results []simulate.Result) []simulate.Result {
	for i := range results {
		results[i].Log = nil
	}
	return results
}

func requireSame[T decided | simulate.Result](t *testing.T, seed uint64, what string, want, got []T) {
	t.Helper()
	for i := range min(len(want), len(got)) {
		if !reflect.DeepEqual(want[i], got[i]) { // much faster than cmp
			t.Fatalf("seed %d, %s, entry %d (-whole +incremental):\n%s", seed, what, i, cmp.Diff(want[i], got[i]))
		}
	}
	if len(want) != len(got) {
		t.Fatalf("seed %d, %s: %d entries, want %d", seed, what, len(got), len(want))
	}
}

type decided struct {
	At       time.Time
	Decision policy.Decision
}

// appendDecided appends the fields that policy.Incremental reproduces.
func appendDecided(all []decided, s simulate.Step) []decided {
	d := s.Decision
	d.Held, d.CheckRuns, d.Missed, d.Recheck = nil, nil, nil, time.Time{}
	return append(all, decided{s.At, d})
}

func runWith(ins []simulate.Input, change func(*simulate.Input)) []simulate.Result {
	ins = slices.Clone(ins)
	for i := range ins {
		change(&ins[i])
	}
	results := simulate.RunAll(ins)
	for i := range results {
		results[i].Decisions = 0
	}
	return results
}

// randomRollouts returns one rollout, two of different policies, or two versions of one policy.
func randomRollouts(seed uint64) []simulate.Input {
	scenario := variedScenario(seed)
	if seed%5 > 0 {
		return []simulate.Input{scenario}
	}
	second := variedScenario(seed + 1_000_000)
	scenario.Name, second.Name, scenario.Priority, second.Priority = "one", "two", int(seed%3), 1
	scenario.Until = policy.Earlier(scenario.Until, second.Until)
	if seed%2 == 0 {
		second.Name, scenario.Step, second.Step = scenario.Name, "v1.32.1", "v1.33.1"
	}
	return []simulate.Input{scenario, second}
}

// variedScenario adds workersWithin, checks, a large canary wave, a long outage, hosts or a Freeze of most clusters to some random scenarios.
func variedScenario(seed uint64) simulate.Input {
	s, rng := randomScenarioOf(seed, 30), rand.New(rand.NewPCG(seed, 7))
	f := &s.Fleet
	within := func(minutes int) time.Time { return s.From.Add(time.Duration(rng.IntN(minutes)) * time.Minute) }
	if rng.IntN(4) == 0 {
		from := s.From.Add(time.Duration(rng.IntN(3)) * time.Hour)
		f.Expedite = policy.Expedite{From: from, Until: from.Add(time.Duration(1+rng.IntN(48)) * time.Hour), Soak: 30 * time.Minute, AnyTime: rng.IntN(2) == 0}
	}
	switch rng.IntN(8) {
	case 0:
		s.Until = s.From.AddDate(0, 0, 3)                         // There is a decision every minute.
		limit := time.Duration(19*60+rng.IntN(240)) * time.Minute // about the gap between two nightly windows
		s.each(func(c *policy.Cluster) { c.Work[0].WorkersWithin = limit })
	case 1:
		f.Method = policy.Replace
		limit := time.Duration(1+rng.IntN(23)) * time.Hour
		s.each(func(c *policy.Cluster) { c.Work[0].Machines, c.Work[0].Whole, c.Work[0].WorkersWithin = 1, true, limit })
	case 2:
		points := []policy.CheckPoint{policy.BeforeWave, policy.BeforeCluster, policy.AfterCluster, policy.DuringSoak, policy.Finally}
		for _, point := range points[:min(len(points), len(f.Clusters))] {
			f.CheckRules = append(f.CheckRules, policy.CheckRule{Name: string(point), At: point, Timeout: time.Hour})
			path := f.Clusters[rng.IntN(len(f.Clusters))].Path
			s.events(simulate.Event{At: within(600), Kind: simulate.CheckFails, Name: string(point), Cluster: path},
				simulate.Event{At: within(3000), Kind: simulate.CheckPasses, Name: string(point), Cluster: path})
		}
	case 3:
		f.HasCanaries, f.Waves[0].Canary, f.Waves[0].DeadlineContinue = true, true, false
	case 4:
		s.events(simulate.Event{At: within(600), Kind: simulate.MemberSilent, Member: "us"},
			simulate.Event{At: within(6000), Kind: simulate.MemberBack, Member: "us"})
	case 5:
		freeze := policy.Freeze{Name: "sale", From: within(3000), Until: s.From.AddDate(0, 0, 3), Clusters: map[string]bool{}}
		s.each(func(c *policy.Cluster) { freeze.Clusters[c.ID] = rng.IntN(8) > 0 })
		f.Freezes = append(f.Freezes, freeze)
	case 6:
		for range 3 {
			f.Clusters[rng.IntN(len(f.Clusters))].Manages = []string{f.Clusters[rng.IntN(len(f.Clusters))].Member}
		}
	}
	return s.Input
}
