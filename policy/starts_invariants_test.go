// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

// This test advances random fleets to Recheck or by random intervals. After every decision, independent code checks that no
// cluster starts outside a window, during a Freeze, without approvals or above a limit.
func TestStartConditionsHoldForRandomFleets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawStarts(t)
		for range rapid.IntRange(1, 25).Draw(t, "ticks") {
			before := cloneFleet(w.fleet)
			d := policy.Decide(w.fleet, w.now)
			w.write(d)
			w.checkStarts(t, before, d)
			if again := policy.Decide(w.fleet, w.now); len(again.Intents) > 0 {
				t.Fatalf("deciding twice changes more: %s, then %s", d, again)
			}
			w.advance(t, policy.Decide(w.fleet, w.now).Recheck)
		}
	})
}

// checkStarts validates each Run intent independently of the code under test.
func (w *simulation) checkStarts(t *rapid.T, before policy.Fleet, d policy.Decision) {
	t.Helper()
	for _, change := range d.Intents {
		if change.Intent != policy.Run {
			continue
		}
		i := slices.IndexFunc(before.Clusters, func(c policy.Cluster) bool { return c.ID == change.ID })
		old := before.Clusters[i]
		if why := scheduleViolation(before, old, w.now, change.NotAfter); why != "" && old.Phase != policy.Verifying {
			t.Fatalf("%s at %s: %s runs: %s", d, w.now, change.ID, why)
		}
		if old.Intent != policy.Wait {
			continue
		}
		if why := w.startViolation(before, old); why != "" {
			t.Fatalf("%s at %s: %s begins: %s", d, w.now, change.ID, why)
		}
	}
	for _, c := range w.fleet.Clusters {
		working := c.Intent == policy.Run && (c.Phase == policy.Pending || c.Phase == policy.Progressing || c.Phase == policy.Holding)
		if why := scheduleViolation(w.fleet, c, w.now, c.NotAfter); working && why != "" {
			t.Fatalf("%s at %s: %s goes on: %s", d, w.now, c.ID, why)
		}
	}
}

// scheduleViolation returns a violation unless every calendar stays open, and no Freeze stops machines, until a machine that starts at
// notAfter would finish.
func scheduleViolation(f policy.Fleet, c policy.Cluster, now, notAfter time.Time) string {
	each := time.Duration(0)
	if len(c.Work) > 0 {
		each = c.Work[0].Each
	}
	if !notAfter.IsZero() && now.After(notAfter) {
		return "its permission is over"
	}
	last := now
	if !notAfter.IsZero() {
		last = notAfter
	}
	for _, key := range c.Calendars {
		calendar := f.Calendars[key]
		if calendar.Hours == nil || !calendar.Hours.Open(now) {
			return key + " is closed"
		}
		if closes, ends := calendar.Hours.ClosesAt(now); ends && (last.Add(each).After(closes) || notAfter.IsZero()) {
			return key + " closes before a machine is done"
		}
	}
	for _, freeze := range f.Freezes {
		over := !freeze.Until.IsZero() && !freeze.Until.After(now) || !freeze.Until.IsZero() && !freeze.Until.After(freeze.From)
		if over || freeze.NewClustersOnly || !freeze.All && !freeze.Clusters[c.ID] {
			continue
		}
		if freeze.From.Before(last.Add(each)) && (each > 0 || !freeze.From.After(now)) {
			return "a freeze comes before a machine is done"
		}
	}
	return ""
}

// startViolation re-evaluates the start conditions and returns the first violation. The cluster's own intent is already stored.
func (w *simulation) startViolation(f policy.Fleet, c policy.Cluster) string {
	for _, freeze := range f.Freezes {
		if (freeze.All || freeze.Clusters[c.ID]) && !w.now.Before(freeze.From) && (freeze.Until.IsZero() || w.now.Before(freeze.Until)) {
			return "frozen"
		}
	}
	wave := f.Waves[c.Wave]
	yes, no := w.countApprovals(f, wave.Name)
	if wave.Approvals > 0 && (no > 0 || yes < wave.Approvals) {
		return fmt.Sprintf("%d of %d approvals, %d rejections", yes, wave.Approvals, no)
	}
	if c.Rival != nil {
		return "outranked"
	}
	in, failed, atRisk := w.countsIn(c), 0, 0 // A deferred cluster counts in the catch-up wave.
	members, sites := f.Limits[0].Elsewhere[c.Member], f.Limits[1].Elsewhere[c.Groups[1]]
	for _, other := range w.fleet.Clusters {
		busy := (other.Intent != policy.Wait || other.ReleasingSlot) && !other.Settled
		if busy && other.Member == c.Member {
			members++
		}
		if busy && other.Groups[1] == c.Groups[1] {
			sites++
		}
		if w.countsIn(other) != in {
			continue
		}
		if other.Phase == policy.Failed {
			failed++
		}
		if busy && !other.Phase.Ended() {
			atRisk++
		}
	}
	switch {
	case members > max(1, f.Limits[0].Max):
		return fmt.Sprintf("%d in its management cluster", members)
	case sites > max(1, f.Limits[1].Max):
		return fmt.Sprintf("%d at its site", sites)
	case f.ReserveBudget && atRisk > 1 && failed+atRisk > f.Waves[in].MaxFailures:
		return fmt.Sprintf("%d failed and %d could", failed, atRisk)
	}
	return ""
}

// countApprovals counts the users whose latest decision on a wave is an approval, and those for whom it is a rejection.
func (w *simulation) countApprovals(f policy.Fleet, wave string) (yes, no int) {
	for _, person := range []string{"alice", "bob", "dave"} {
		var last *policy.Approval
		for i, a := range f.Approvals {
			counts := a.By == person && a.Wave == wave && a.Digest == f.Digest && a.Verified
			if counts && (last == nil || a.At.After(last.At) || a.At.Equal(last.At) && a.Rejected) {
				last = &f.Approvals[i]
			}
		}
		switch {
		case last == nil, !last.ExpiresAt.IsZero() && !w.now.Before(last.ExpiresAt):
		case last.Rejected:
			no++
		default:
			yes++
		}
	}
	return yes, no
}

func TestRolloutsWithCalendarsFinishByFollowingRecheck(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawSimulation(t)
		f := &w.fleet
		f.OtherActive, f.Verified = 0, map[string]string{"amd64": "v1.33.9"}
		f.Calendars = map[string]policy.Calendar{"nights": sampleCalendars[0], "weekly": sampleCalendars[1]}
		for i := range f.Clusters {
			f.Clusters[i].Calendars = rapid.SampledFrom([][]string{nil, {"nights"}, {"weekly"}, {"nights", "weekly"}}).Draw(t, "calendars")
			f.Clusters[i].Work = []policy.Work{{Machines: 2, Each: time.Hour}}
		}
		for range 12 * (len(f.Clusters) + 1) {
			d := policy.Decide(w.fleet, w.now)
			if d.Phase == policy.PhaseSucceeded {
				return
			}
			w.write(d)
			moved := false
			for i := range f.Clusters {
				c := &f.Clusters[i]
				previous := *c
				advance(c, "ok", w.now)
				moved = moved || !cmp.Equal(previous, *c)
			}
			if !moved {
				w.now = policy.Decide(w.fleet, w.now).Recheck
			}
		}
		t.Fatalf("not through at %s: %s", w.now, policy.Decide(w.fleet, w.now))
	})
}
