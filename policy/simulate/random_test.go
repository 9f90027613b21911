// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
	"github.com/windlass-dev/windlass/test/sample"
)

// runs is the number of random scenarios. The seed of a scenario is its number.
const runs = 2000

// Rollouts are simulated with random failures, and every step is checked. A failing seed prints its timeline.
func TestInvariantsHoldInRandomScenarios(t *testing.T) {
	for _, batch := range []string{"seen at once", "seen late"} {
		t.Run(batch, func(t *testing.T) {
			t.Parallel()
			for _, n := range sample.Below(t, runs/2) {
				seed := uint64(n)
				s := randomScenario(seed)
				if batch == "seen late" {
					s.Lag, s.Seed = 90*time.Second, seed
				}
				ch := newChecker(&s.Input, map[string][]simulate.Batch{})
				checkStable(&s.Input, ch, seed)
				r := simulate.Run(s.Input)
				if found := ch.violations(r); len(found) > 0 {
					t.Fatalf("seed %d:\n%s\n%s", seed, strings.Join(found, "\n"), r.Timeline())
				}
			}
		})
	}
}

// Two policies select many of the same clusters.
func TestOnlyOneRolloutUpgradesAClusterAtATime(t *testing.T) {
	t.Parallel()
	for seed := range uint64(runs / 10) {
		first, second := randomScenario(seed), randomScenario(seed+1_000_000)
		first.Name, second.Name = "one", "two"
		first.Priority, second.Priority = int(seed%3), 1
		second.Until, second.Lag = time.Time{}, 0
		running := map[string][]simulate.Batch{}
		checkers := []*checker{newChecker(&first.Input, running), newChecker(&second.Input, running)}
		for i, r := range simulate.RunAll([]simulate.Input{first.Input, second.Input}) {
			if found := checkers[i].violations(r); len(found) > 0 {
				t.Fatalf("seed %d, rollout %d:\n%s\n%s", seed, i+1, strings.Join(found, "\n"), r.Timeline())
			}
		}
	}
}

// checkStable checks, for some steps, that the decision does not change before its Recheck.
func checkStable(in *simulate.Input, ch *checker, seed uint64) {
	check, rng := in.Watch, rand.New(rand.NewPCG(seed, 5))
	in.Watch = func(m simulate.Step) {
		check(m)
		if rng.IntN(20) > 0 {
			return
		}
		now := policy.Decide(m.After, m.At)
		ahead := time.Duration(rng.Int64N(int64(72 * time.Hour)))
		if limit := now.Recheck.Sub(m.At); !now.Recheck.IsZero() && ahead >= limit {
			ahead = limit - 1
		}
		diff := cmp.Diff(now, policy.Decide(m.After, m.At.Add(ahead)))
		ch.require(diff == "", m.At, "%s later, before %s, the decision is another:\n%s", ahead, now.Recheck, diff)
	}
}

// randomScenario returns a fleet with random limits, windows and events.
func randomScenario(seed uint64) *scenario { return randomScenarioOf(seed, 5) }

// randomScenarioOf has at most perWave clusters in each wave.
func randomScenarioOf(seed uint64, perWave int) *scenario {
	rng := rand.New(rand.NewPCG(seed, 1))
	s := newScenario()
	s.LogMachines = true
	s.Until = s.From.AddDate(0, 0, 30)
	members := []string{"eu", "us", "ap", "sa"}[:1+rng.IntN(4)]
	count := 0
	take := func(n int) []string {
		var paths []string
		for range n {
			count++
			paths = append(paths, fmt.Sprintf("%s/shop/%d", members[rng.IntN(len(members))], count))
		}
		return paths
	}
	if rng.IntN(3) > 0 {
		s.canaries(take(1 + rng.IntN(2))...)
	}
	for i := range 1 + rng.IntN(3) {
		s.wave(policy.Wave{
			Name: fmt.Sprintf("w%d", i+1), MaxConcurrency: 1 + rng.IntN(4), MaxFailures: rng.IntN(3),
		}, take(rng.IntN(perWave+1))...)
	}
	s.catchUp()
	randomRules(s, rng)
	randomHours(s, rng)
	for range rng.IntN(9) {
		randomEvents(s, rng, members)
	}
	return s
}

func randomRules(s *scenario, rng *rand.Rand) {
	f := &s.Fleet
	f.OnMovedHalt, f.ReserveBudget = rng.IntN(2) == 0, rng.IntN(3) == 0
	f.Unreachable = policy.Unreachable{Grace: time.Duration(rng.IntN(4)) * 10 * time.Minute, MaxUnknown: rng.IntN(4) - 1}
	f.RequestedBy = "ann"
	f.CatchUpFor = time.Duration(rng.IntN(3)) * 36 * time.Hour
	switch rng.IntN(8) {
	case 0:
		s.BeforeStart = "Fail"
	case 1:
		s.BeforeStart = "Wait"
	}
	for i := range f.Waves {
		w := &f.Waves[i]
		if w.CatchUp {
			continue
		}
		w.Soak = time.Duration(rng.IntN(3)) * 45 * time.Minute
		if rng.IntN(4) == 0 {
			w.Deadline, w.DeadlineContinue = time.Duration(1+rng.IntN(8))*time.Hour, rng.IntN(2) == 0 && !w.Canary
		}
		if rng.IntN(12) == 0 {
			w.Approvals = 1 + rng.IntN(2)
		}
	}
	for _, label := range []string{"", "site"} {
		if rng.IntN(3) > 0 {
			continue
		}
		f.Limits = append(f.Limits, policy.Limit{Label: label, Max: 1 + rng.IntN(3)})
		for i := range f.Clusters {
			group := f.Clusters[i].Member
			if label != "" {
				group = fmt.Sprintf("site-%d", rng.IntN(3))
			}
			f.Clusters[i].Groups = append(f.Clusters[i].Groups, group)
		}
	}
	for name, m := range f.Members {
		if name == "us" {
			m.MaxConcurrentClusters = 1 + rng.IntN(3)
			f.Members[name] = m
		}
	}
	for i := range f.Clusters {
		f.Clusters[i].Work = []policy.Work{
			{Machines: 1 + rng.IntN(3), AtOnce: 1, Each: time.Duration(5+rng.IntN(40)) * time.Minute},
			{Machines: rng.IntN(6), AtOnce: 1 + rng.IntN(2), Each: time.Duration(5+rng.IntN(40)) * time.Minute},
		}
	}
}

func randomHours(s *scenario, rng *rand.Rand) {
	specs := []window.Spec{
		nightly("Europe/Berlin", 4*time.Hour), nightly("America/New_York", 90*time.Minute),
		{Windows: []window.Recurrence{{Schedule: "0 2 * * 6", Duration: 4 * time.Hour}}},
		{
			TimeZone: "Asia/Tokyo", Windows: []window.Recurrence{{Schedule: "30 1 * * *", Duration: 3 * time.Hour}},
			Exclusions: []window.Exclusion{{From: "2026-12-03", To: "2026-12-05"}},
		},
	}
	switch rng.IntN(4) {
	case 0:
		s.calendar("one", specs[rng.IntN(len(specs))])
	case 1:
		s.calendar("one", specs[0]).calendar("two", nightly("Europe/Lisbon", 2*time.Hour))
	case 2:
		for i, c := range s.Fleet.Clusters {
			s.calendar(fmt.Sprintf("zone-%d", i%2), specs[i%2], c.Path)
		}
	}
}

// randomEvents adds one random failure or change, and usually its end.
func randomEvents(s *scenario, rng *rand.Rand, members []string) {
	if len(s.Fleet.Clusters) == 0 {
		return
	}
	at := s.From.Add(time.Duration(rng.IntN(5*24*60)) * time.Minute)
	if rng.IntN(2) == 0 {
		at = s.From.Add(time.Duration(rng.IntN(12*60)) * time.Minute)
	}
	until := at.Add(time.Duration(1+rng.IntN(600)) * time.Minute)
	c := s.Fleet.Clusters[rng.IntN(len(s.Fleet.Clusters))].Path
	member := members[rng.IntN(len(members))]
	w := s.Fleet.Waves[rng.IntN(len(s.Fleet.Waves))].Name
	first, end := simulate.Event{At: at, Cluster: c}, simulate.Event{At: until, Cluster: c}
	switch kind := rng.IntN(24); kind {
	case 0, 1:
		first.Kind = simulate.MachineFails
	case 2:
		first.Kind, first.Takes = simulate.ClusterSlow, 2*time.Hour
	case 3:
		first.Kind, end.Kind = simulate.ClusterSick, simulate.ClusterWell
	case 4:
		first.Kind, end.Kind = simulate.ClusterUnseen, simulate.ClusterWell
	case 5:
		first.Kind, end.Kind = simulate.ClusterPaused, simulate.ClusterResumed
	case 6:
		first.Kind, end.Kind = simulate.ClusterClaimed, simulate.ClusterFreed
	case 7:
		first.Kind, first.Until = simulate.OwnerDefers, until
	case 8:
		first.Kind = simulate.ClusterLeaves
	case 9, 10:
		first = simulate.Event{At: at, Kind: simulate.MemberSilent, Member: member}
		end = simulate.Event{At: until, Kind: simulate.MemberBack, Member: member}
	case 11, 12:
		first = simulate.Event{At: at, Kind: simulate.HubDown}
		end = simulate.Event{At: until, Kind: simulate.HubBack}
	case 13:
		first = simulate.Event{At: at, Kind: simulate.PolicyPaused}
		end = simulate.Event{At: until, Kind: simulate.PolicyResumed}
	default:
		first, end = randomUserEvents(rng, kind, at, until, w, c)
	}
	s.events(first)
	if first.Kind == simulate.MemberSilent && rng.IntN(2) == 0 { // all management clusters at about the same time
		for _, other := range members {
			later := at.Add(time.Duration(rng.IntN(15)) * time.Minute)
			s.events(simulate.Event{At: later, Kind: simulate.MemberSilent, Member: other},
				simulate.Event{At: until, Kind: simulate.MemberBack, Member: other})
		}
	}
	if end.Kind != "" && rng.IntN(8) > 0 {
		s.events(end)
	}
}

// randomUserEvents returns a freeze, an approval or a rejection.
func randomUserEvents(rng *rand.Rand, kind int, at, until time.Time, w, c string) (first, end simulate.Event) {
	name := fmt.Sprintf("f%d", rng.IntN(1000))
	switch kind {
	case 14:
		from := at.Add(time.Duration(rng.IntN(48*60)) * time.Minute)
		first = simulate.Event{
			At: at, Kind: simulate.Frozen, Name: name, By: "joe", From: from, Until: from.Add(20 * time.Hour),
			NewClustersOnly: rng.IntN(3) == 0,
		}
		if rng.IntN(2) == 0 {
			first.Cluster = c
		}
	case 15, 16:
		first = simulate.Event{
			At: at, Kind: simulate.Approved, Name: name, By: []string{"ann", "bob", "cid"}[rng.IntN(3)], Wave: w,
		}
		if rng.IntN(3) == 0 {
			first.Until = until
		}
		end = simulate.Event{At: until, Kind: simulate.Approved, Name: name + "b", By: "dee", Wave: w}
	case 17:
		first = simulate.Event{At: at, Kind: simulate.Rejected, Name: name, By: "bob", Wave: w, Text: "not today"}
		end = simulate.Event{At: until, Kind: simulate.Approved, Name: name + "b", By: "bob", Wave: w}
	default:
		first, end = randomOtherEvents(rng, kind, at, until, w, c)
	}
	return first, end
}

// randomOtherEvents returns a change of membership, policy or target.
func randomOtherEvents(rng *rand.Rand, kind int, at, until time.Time, w, c string) (first, end simulate.Event) {
	switch kind {
	case 18, 19:
		first = simulate.Event{At: at, Kind: simulate.ClusterLeaves, Cluster: c}
	case 20:
		first = simulate.Event{At: at, Kind: simulate.Promoted, By: "dee", Wave: w}
		end = simulate.Event{At: until, Kind: simulate.LabelFlaps, Cluster: c}
	case 21:
		first = simulate.Event{At: at, Kind: simulate.PolicyEdited, Name: "plan-2"}
		end = simulate.Event{At: until, Kind: simulate.Approved, Name: "again", By: "cid", Wave: w}
	case 22:
		first = simulate.Event{At: at, Kind: simulate.TargetMoves, Version: "v1.33.10"}
	default:
		first = simulate.Event{At: at, Kind: simulate.RolloutCancelled}
		if rng.IntN(2) == 0 {
			first.Kind = simulate.TargetChanges
		}
	}
	return first, end
}
