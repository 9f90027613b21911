// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

// This test simulates random fleets with failures, claims, removals, pauses, deferrals, unhealthy clusters and unreachable
// management clusters. It checks the invariants after every decision.
func TestRolloutInvariantsHoldForRandomFleets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawSimulation(t)
		for range rapid.IntRange(1, 60).Draw(t, "ticks") {
			before := cloneFleet(w.fleet)
			d := w.decide()
			w.check(t, before, d)
			if again := policy.Decide(w.fleet, w.now); len(again.Intents) > 0 {
				t.Fatalf("deciding twice changes more: %s, then %s", d, again)
			}
			w.drawEvents(t)
		}
	})
}

// check validates a decision against the preceding state.
func (w *simulation) check(t *rapid.T, before policy.Fleet, d policy.Decision) {
	t.Helper()
	starts := 0
	for _, change := range d.Intents {
		c := w.cluster(change.ID)
		old := before.Clusters[slices.IndexFunc(before.Clusters, func(b policy.Cluster) bool { return b.ID == c.ID })]
		if old.Intent == policy.Wait && change.Intent == policy.Run {
			starts++
			w.checkStart(t, before, old)
		}
	}
	if before.Stopped != "" && (starts > 0 || d.Phase != before.Stopped && d.Phase != policy.PhaseCancelled) {
		t.Fatalf("%s was sticky, now %s", before.Stopped, d)
	}
	if starts > 0 {
		w.checkUnreachable(t, before)
	}
	for i := range before.Waves {
		w.checkWave(t, before, d, i)
	}
	if len(d.ClusterWaits) > policy.MaxClusterWaits || !d.Recheck.IsZero() && !d.Recheck.After(w.now) {
		t.Fatalf("%d holds, recheck %s", len(d.ClusterWaits), d.Recheck)
	}
}

func (w *simulation) checkStart(t *rapid.T, before policy.Fleet, c policy.Cluster) {
	t.Helper()
	in := w.countsIn(c)
	wave := before.Waves[in]
	if active := w.inFlight("") + before.OtherActive; active > wave.MaxConcurrency {
		t.Fatalf("%s begins as one of %d in flight, wave %s allows %d", c.ID, active, wave.Name, wave.MaxConcurrency)
	}
	m := before.Members[c.Member]
	if most := m.MaxConcurrentClusters; most > 0 && w.inFlight(c.Member) > most {
		t.Fatalf("%s begins as one of %d in member %s, which allows %d", c.ID, w.inFlight(c.Member), c.Member, most)
	}
	if !m.Ready || before.Paused || before.UnknownField != "" || before.Cancelled || before.Stopped != "" ||
		c.Reason != "" || c.Phase != policy.Pending {
		t.Fatalf("%s begins though it must not", c.ID)
	}
	for _, earlier := range before.Clusters {
		switch {
		case earlier.Wave < in && !earlier.Phase.Ended() && !w.left[earlier.ID]:
			t.Fatalf("%s begins before %s of an earlier wave has ended", c.ID, earlier.ID)
		case before.Waves[earlier.Wave].Canary && earlier.Wave < in && earlier.Phase != policy.Succeeded &&
			earlier.Phase != policy.Skipped:
			t.Fatalf("%s begins though canary %s is %s", c.ID, earlier.ID, earlier.Phase)
		case before.Waves[earlier.Wave].Canary && earlier.Wave == in && earlier.Phase == policy.Deferred:
			t.Fatalf("%s begins though canary %s is deferred", c.ID, earlier.ID)
		}
	}
}

// checkUnreachable checks that no cluster starts while too many are unreachable (invariant "Isolated outages").
func (w *simulation) checkUnreachable(t *rapid.T, before policy.Fleet) {
	t.Helper()
	lost, silent := 0, []time.Time{}
	for _, c := range before.Clusters {
		if (c.Intent != policy.Wait || c.ReleasingSlot) && !c.Settled && w.unreachableBeyondGrace(c.Member) {
			lost++
		}
	}
	if most := before.Unreachable.MaxUnknown; most >= 0 && lost > most {
		t.Fatalf("something begins though %d clusters are out of sight", lost)
	}
	for _, m := range before.Members {
		if !m.Ready {
			silent = append(silent, m.Since)
		}
	}
	slices.SortFunc(silent, time.Time.Compare)
	for i := 1; i < len(silent); i++ { // Two of three are a majority.
		if silent[i].Sub(silent[i-1]) <= before.Unreachable.Grace {
			t.Fatalf("something begins though %d of 3 members fell silent at once", len(silent))
		}
	}
}

// checkWave checks the failures of a wave (invariant "Failure budget"), and that it closes only when it is complete
// (invariant "Fixed membership").
func (w *simulation) checkWave(t *rapid.T, before policy.Fleet, d policy.Decision, i int) {
	t.Helper()
	wave := before.Waves[i]
	failed, succeeded, unfinished, canaries, deferred := 0, 0, 0, 0, 0
	proven, upgraded := len(before.Verified) > 0, false
	for _, c := range before.Clusters {
		if w.countsIn(c) == i && c.Phase == policy.Failed {
			failed++
		}
		if c.Wave < i && c.Phase == policy.Succeeded {
			proven, upgraded = true, true
		}
		if c.Wave != i {
			continue
		}
		switch c.Phase {
		case policy.Succeeded:
			succeeded++
			canaries++
		case policy.Skipped:
			canaries++
		case policy.Deferred:
			deferred++
		case policy.Failed, policy.Removed, policy.Ineligible:
		default:
			unfinished++
		}
	}
	if failed > wave.MaxFailures && d.Phase != policy.PhaseHalted && d.Phase != policy.PhaseCancelled {
		t.Fatalf("%d failures in %s and %s", failed, wave.Name, d)
	}
	overdue := wave.DeadlineContinue && wave.Deadline > 0 && wave.DeadlineClock.At(w.now) >= wave.Deadline
	passed := proven && deferred > 0 && failed+unfinished == 0 // Only an earlier wave has a success.
	passed = passed || upgraded && failed > 0 && deferred+unfinished == 0
	switch closes := wave.ClosedAt.IsZero() && d.Waves[i].Closed && !wave.CatchUp && wave.Planned > 0; {
	case !closes:
	case succeeded == 0 && !passed, unfinished > 0 && !overdue, wave.Canary && canaries < wave.Planned, failed > wave.MaxFailures:
		t.Fatalf("%s closes with %d of %d succeeded, %d failed, %d unfinished", wave.Name, succeeded, wave.Planned, failed,
			unfinished)
	}
}

func TestUnobstructedRolloutsSucceed(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawSimulation(t)
		w.fleet.OtherActive = 0
		w.fleet.Verified = map[string]string{"amd64": "v1.33.9"} // This is the version of canaries that need no upgrade.
		for i := range w.fleet.Waves {
			w.fleet.Waves[i].Deadline = 0
		}
		for range 6*(len(w.fleet.Clusters)+1) + longestSoak*len(w.fleet.Waves) {
			w.now = w.now.Add(time.Minute)
			if d := w.decide(); d.Phase == policy.PhaseSucceeded {
				return
			}
			for i := range w.fleet.Clusters {
				advance(&w.fleet.Clusters[i], "ok", w.now)
			}
		}
		t.Fatalf("not through: %s", policy.Decide(w.fleet, w.now))
	})
}
