// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

// This test generates stored times and clocks, some of them in the future as after a backward clock step. The decision must
// not change before Recheck, and no wait may expire in the past or without a recheck.
func TestDecisionIsStableUntilRecheckDespiteClockSkew(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawStarts(t)
		for range rapid.IntRange(0, 12).Draw(t, "ticks") {
			d := policy.Decide(w.fleet, w.now)
			w.write(d)
			w.advance(t, d.Recheck)
		}
		w.drawClocks(t)
		d := policy.Decide(w.fleet, w.now)
		w.checkUntil(t, d)
		checkStable(t, w.fleet, w.now)
		ahead := time.Duration(rapid.Int64Range(0, int64(100*time.Hour)).Draw(t, "ahead"))
		if later := w.now.Add(ahead); d.Recheck.IsZero() || later.Before(d.Recheck) {
			if diff := cmp.Diff(d, policy.Decide(w.fleet, later)); diff != "" {
				t.Fatalf("%s after %s the decision is another:\n%s", ahead, w.now, diff)
			}
		}
	})
}

// checkUntil checks that every expiry is in the future, and not before Recheck.
func (w *simulation) checkUntil(t *rapid.T, d policy.Decision) {
	t.Helper()
	if !d.Recheck.IsZero() && !d.Recheck.After(w.now) {
		t.Fatalf("looks again at %s, which is not after %s", d.Recheck, w.now)
	}
	var waits []policy.Waiting
	if d.Waiting != nil {
		waits = append(waits, *d.Waiting)
	}
	for _, hold := range append(d.ClusterWaits, d.Held...) {
		waits = append(waits, hold.Waiting)
	}
	for _, hold := range waits {
		if until := hold.Until; !until.IsZero() && (!until.After(w.now) || d.Recheck.IsZero() || d.Recheck.After(until)) {
			t.Fatalf("at %s: %+v, looked at again at %s", w.now, hold, d.Recheck)
		}
	}
}

// drawClocks generates stored times near now for waves, clusters, Freezes and management clusters.
func (w *simulation) drawClocks(t *rapid.T) {
	about := func(label string) time.Time {
		return w.now.Add(time.Duration(rapid.IntRange(-2*24*60, 2*24*60).Draw(t, label)) * time.Minute)
	}
	rarely := func(label string) bool { return rapid.IntRange(0, 4).Draw(t, label) == 0 }
	clock := func(label string, most int) policy.Clock {
		c := policy.Clock{Elapsed: time.Duration(rapid.IntRange(0, most).Draw(t, label)) * time.Minute}
		if rapid.Bool().Draw(t, "runs") {
			c.Since = about("since")
		}
		return c
	}
	f := &w.fleet
	for i := range f.Waves {
		wave := &f.Waves[i]
		if rapid.Bool().Draw(t, "due") {
			wave.DeadlineClock, wave.Deadline = clock("worked", 20), time.Duration(rapid.IntRange(0, 2000).Draw(t, "deadline"))*time.Minute
		}
		if rapid.Bool().Draw(t, "soaked") {
			wave.SoakClock = clock("soaked", longestSoak)
		}
		if !wave.ClosedAt.IsZero() && rarely("closes anew") {
			wave.ClosedAt = about("closedAt")
		}
	}
	for i := range f.Freezes {
		f.Freezes[i].Created = about("created")
		if rarely("no begin") {
			f.Freezes[i].From = time.Time{}
		}
	}
	for i := range f.Clusters {
		w.drawClockOf(t, &f.Clusters[i], about)
	}
	for _, name := range []string{"m0", "m1", "m2"} {
		if rarely("silent") {
			f.Members[name] = policy.Member{Since: about("silentSince"), Upgrade: true}
		}
	}
}

func (w *simulation) drawClockOf(t *rapid.T, c *policy.Cluster, about func(string) time.Time) {
	if rapid.IntRange(0, 3).Draw(t, "health moves") == 0 {
		c.Health = rapid.SampledFrom([]policy.Health{policy.Healthy, policy.Unhealthy, policy.HealthUnknown}).Draw(t, "health")
		c.HealthSince = about("healthSince")
	}
	if c.Phase.Ended() && rapid.IntRange(0, 3).Draw(t, "ends anew") == 0 {
		c.EndedAt = about("endedAt")
	}
	if rapid.IntRange(0, 8).Draw(t, "paused") == 0 {
		c.Reason, c.Message, c.Since = policy.ReasonClusterPaused, "spec.paused", about("pausedSince")
		c.Until = about("pausedUntil")
	}
}

// Without a Recheck, the decision must never change.
func TestDecisionIsStableUntilRecheck(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawSimulation(t)
		for range rapid.IntRange(0, 20).Draw(t, "ticks") {
			w.decide()
			w.drawEvents(t)
		}
		d := policy.Decide(w.fleet, w.now)
		most := 1000 * time.Hour
		if !d.Recheck.IsZero() {
			most = d.Recheck.Sub(w.now) - 1
		}
		later := w.now.Add(time.Duration(rapid.Int64Range(0, int64(most)).Draw(t, "ahead")))
		for _, at := range []time.Time{later, w.now.Add(most)} {
			if diff := cmp.Diff(d, policy.Decide(w.fleet, at)); diff != "" {
				t.Fatalf("%s later the decision is another:\n%s", at.Sub(w.now), diff)
			}
		}
	})
}

func TestDecisionWithStartConditionsIsStableUntilRecheck(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawStarts(t)
		for range rapid.IntRange(0, 8).Draw(t, "ticks") {
			d := policy.Decide(w.fleet, w.now)
			w.write(d)
			w.advance(t, d.Recheck)
		}
		d := policy.Decide(w.fleet, w.now)
		checkStable(t, w.fleet, w.now)
		ahead := time.Duration(rapid.Int64Range(0, int64(200*time.Hour)).Draw(t, "ahead"))
		if later := w.now.Add(ahead); d.Recheck.IsZero() || later.Before(d.Recheck) {
			if diff := cmp.Diff(d, policy.Decide(w.fleet, later)); diff != "" {
				t.Fatalf("%s after %s the decision is another:\n%s", ahead, w.now, diff)
			}
		}
	})
}

// A cluster that only calendars and Freezes block starts or continues exactly when its wait expires. If the wait requires
// action, time alone never starts the cluster.
func TestClusterStartsExactlyWhenItsWaitExpires(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &simulation{now: noon, fleet: build(fleet(1, 1), sets(done))}
		w.fleet.Calendars = map[string]policy.Calendar{}
		for _, c := range sampleCalendars {
			w.fleet.Calendars[c.Name] = c
		}
		w.drawStops(t)
		w.fleet.Approvals = nil
		c := &w.fleet.Clusters[1]
		c.Calendars = rapid.SampledFrom([][]string{nil, {"nights"}, {"weekly"}, {"berlin"}, {"nights", "berlin"}, {"broken"}}).Draw(t, "calendars")
		c.Work = drawWork(t)
		if rapid.Bool().Draw(t, "half-way") {
			set(&w.fleet, 1, "Hold Holding")
		}
		for range 40 {
			d := policy.Decide(w.fleet, w.now)
			if len(d.Intents) > 0 {
				return
			}
			wait := d.Waiting
			switch {
			case wait == nil:
				t.Fatalf("at %s it waits for nothing: %s", w.now, d)
			case wait.Until.IsZero():
				w.checkNeverStarts(t, *wait)
				return
			case wait.Reason == policy.ReasonFrozen:
				w.now = wait.Until
				continue
			}
			w.checkStartsAt(t, *wait, d.Recheck)
			return
		}
		t.Fatalf("at %s it is frozen still", w.now)
	})
}

// checkStartsAt checks that the cluster starts when the wait expires, but neither just before that nor at an earlier Recheck.
func (w *simulation) checkStartsAt(t *rapid.T, wait policy.Waiting, recheck time.Time) {
	t.Helper()
	for now := recheck; now.Before(wait.Until); {
		d := policy.Decide(w.fleet, now)
		if len(d.Intents) > 0 {
			t.Fatalf("at %s: %+v, and it begins at %s", w.now, wait, now)
		}
		now = d.Recheck
	}
	if d := policy.Decide(w.fleet, wait.Until.Add(-1)); len(d.Intents) > 0 {
		t.Fatalf("at %s: %+v, and it begins right before", w.now, wait)
	}
	if d := policy.Decide(w.fleet, wait.Until); len(d.Intents) != 1 {
		t.Fatalf("at %s: %+v, and then %+v", w.now, wait, d.Waiting)
	}
}

// checkNeverStarts checks that the cluster does not start at any of the next 60 rechecks.
func (w *simulation) checkNeverStarts(t *rapid.T, wait policy.Waiting) {
	t.Helper()
	if !wait.RequiresAction {
		t.Fatalf("at %s it waits for an event: %+v", w.now, wait)
	}
	for now, looks := w.now, 0; looks < 60; looks++ {
		d := policy.Decide(w.fleet, now)
		if len(d.Intents) > 0 {
			t.Fatalf("at %s: %+v, and it begins at %s", w.now, wait, now)
		}
		if d.Recheck.IsZero() {
			return
		}
		now = d.Recheck
	}
}
