// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// simulation stores the decisions of a rollout and advances its clusters. It keeps its own records, so that its checks are
// independent of the code under test.
type simulation struct {
	fleet policy.Fleet
	now   time.Time
	// started holds the IDs of the clusters that ever had the intent Run.
	started map[string]bool
	// left holds the IDs of the clusters that were unfinished when their wave closed.
	left map[string]bool
}

// decide computes and stores a decision for the current time.
func (w *simulation) decide() policy.Decision {
	d := policy.Decide(w.fleet, w.now)
	w.write(d)
	return d
}

// write stores a decision, and records which clusters start and which move to the catch-up wave.
func (w *simulation) write(d policy.Decision) {
	closed := func(i int) bool { return !w.fleet.Waves[i].ClosedAt.IsZero() }
	for i, state := range d.Waves {
		if state.Closed && !closed(i) {
			w.noteLeftBehind(i)
		}
	}
	for _, change := range d.Intents {
		if change.Intent == policy.Run {
			w.started[change.ID] = true
		}
	}
	store(&w.fleet, d, w.now)
}

// store applies a decision as the hub does, with NotAfter truncated to seconds.
func store(f *policy.Fleet, d policy.Decision, now time.Time) {
	for _, change := range d.Intents {
		c := &f.Clusters[slices.IndexFunc(f.Clusters, func(c policy.Cluster) bool { return c.ID == change.ID })]
		c.ReleasingSlot = c.Intent != policy.Wait && change.Intent == policy.Wait
		c.Intent, c.NotAfter = change.Intent, change.NotAfter.Truncate(time.Second)
	}
	f.Waves = slices.Clone(f.Waves)
	for i, state := range d.Waves {
		wave, until := &f.Waves[i], now
		if !state.DeadlineStoppedAt.IsZero() {
			until = state.DeadlineStoppedAt
		}
		wave.SoakClock, wave.DeadlineClock = state.SoakClock, wave.DeadlineClock.Run(state.DeadlineRuns, until)
		if wave.StartedAt.IsZero() && state.Phase != policy.WaveWaiting {
			wave.StartedAt = now
		}
		if wave.ClosedAt.IsZero() && state.Closed {
			wave.ClosedAt = now
		}
	}
	f.Verified = d.Verified
	if d.Phase == policy.PhaseHalted || d.Phase == policy.PhaseCancelled || d.Phase == policy.PhaseSuperseded {
		f.Stopped, f.StoppedReason, f.StoppedMessage = d.Phase, d.Reason, d.Message
	}
	if before := f.LastWaiting; d.Waiting == nil {
		f.LastWaiting = nil
	} else {
		f.LastWaiting = new(d.Waiting.Carry(before, now))
	}
}

// noteLeftBehind records the unfinished clusters of a wave that closes.
func (w *simulation) noteLeftBehind(wave int) {
	for _, c := range w.fleet.Clusters {
		if c.Wave == wave && (!c.Phase.Ended() || c.Phase == policy.Deferred) {
			if w.left == nil {
				w.left = map[string]bool{}
			}
			w.left[c.ID] = true
		}
	}
}

// countsIn is the wave that a cluster counts in: its own, or catch-up once it was left behind.
func (w *simulation) countsIn(c policy.Cluster) int {
	if last := len(w.fleet.Waves) - 1; w.left[c.ID] && w.fleet.Waves[last].CatchUp {
		return last
	}
	return c.Wave
}

func (w *simulation) cluster(id string) *policy.Cluster {
	i := slices.IndexFunc(w.fleet.Clusters, func(c policy.Cluster) bool { return c.ID == id })
	return &w.fleet.Clusters[i]
}

// inFlight counts the clusters that may have hub annotations, in the given management cluster or, if the name is empty, in
// all that are not unreachable beyond the grace period.
func (w *simulation) inFlight(member string) int {
	count := 0
	for _, c := range w.fleet.Clusters {
		if member == "" && w.unreachableBeyondGrace(c.Member) || member != "" && c.Member != member {
			continue
		}
		if (c.Intent != policy.Wait || c.ReleasingSlot) && !c.Settled {
			count++
		}
	}
	return count
}

// unreachableBeyondGrace reports whether a management cluster is unknown or has been unreachable for the grace period.
func (w *simulation) unreachableBeyondGrace(member string) bool {
	m, known := w.fleet.Members[member]
	return !known || !m.Ready && w.now.Sub(m.Since) >= w.fleet.Unreachable.Grace
}

// advance simulates one step of the upgrade controller. The event is "ok", "fail", "claimed", "gone", "stuck", "deferred" or
// "other", which ends on another version.
func advance(c *policy.Cluster, event string, now time.Time) {
	before := c.Phase
	c.ReleasingSlot = false
	switch {
	case c.Phase == policy.Deferred && event != "deferred":
		c.Phase, c.Reason, c.Message = policy.Pending, "", ""
	case (c.Phase == policy.Pending || c.Phase == policy.Deferred) && c.Intent != policy.Withdraw && event == "deferred":
		c.Phase, c.Reason, c.Message = policy.Deferred, policy.ReasonDeferredByOwner, "deferred until Friday by its owner"
	case c.Phase.Ended():
		c.Settled = c.Settled || c.Phase != policy.Failed || c.Intent == policy.Withdraw
	case c.Intent == policy.Wait && event == "claimed":
		c.Phase, c.Reason, c.Message = policy.Pending, policy.ReasonClaimedByOther, "driven by shop/other-1"
	case c.Intent == policy.Wait:
		c.Phase, c.Reason = policy.Pending, ""
	case c.Intent == policy.Withdraw:
		c.Phase, c.Settled = policy.Skipped, true
	case event == "gone":
		c.Phase, c.Settled = policy.Removed, true
	case c.Intent == policy.Hold:
		c.Phase = policy.Holding
	case c.Phase == policy.Pending && event == "claimed":
		c.Reason, c.Message = policy.ReasonClaimedByOther, "driven by shop/other-1"
	case c.Phase == policy.Pending, c.Phase == policy.Holding:
		c.Phase, c.Reason = policy.Progressing, ""
	case event == "stuck":
	case event == "fail":
		c.Phase, c.LastError = policy.Failed, "machine "+c.ID+"-cp-1: Download snap k8s: refused"
	case c.Phase == policy.Progressing:
		c.Phase = policy.Verifying
	case c.Phase == policy.Verifying:
		c.Phase, c.Settled = policy.Succeeded, true
		c.Versions = map[string]string{"amd64": "v1.33.9"}
		if event == "other" {
			c.Versions["amd64"] = "v1.33.10"
		}
	}
	if c.Phase != before && c.Phase.Ended() {
		c.EndedAt = now
		c.Health, c.HealthSince = policy.Healthy, now
	}
}

// line formats a decision for a timeline.
func line(d policy.Decision) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s(%s)", d.Phase, d.Reason)
	for _, w := range d.Waves {
		fmt.Fprintf(&b, "  %s %s %d/%d", w.Name, w.Phase, w.Succeeded, w.Planned)
		if w.Failed > 0 {
			fmt.Fprintf(&b, " failed=%d", w.Failed)
		}
		if w.Deferred > 0 {
			fmt.Fprintf(&b, " deferred=%d", w.Deferred)
		}
	}
	for _, change := range d.Intents {
		fmt.Fprintf(&b, "\n            %s -> %s", padded(change.ID), change.Intent)
	}
	if d.Waiting != nil {
		fmt.Fprintf(&b, "\n            waits: %s: %s", d.Waiting.Reason, d.Waiting.Message)
	}
	return b.String()
}

func padded(id string) string { return fmt.Sprintf("%-12s", id) }

// hub makes and stores decisions at the times that a test chooses.
type hub struct {
	*simulation
	t    *testing.T
	last policy.Decision
}

// newHub returns a hub that has made its first decision at noon.
func newHub(t *testing.T, f policy.Fleet) *hub {
	t.Helper()
	s := &hub{t: t, simulation: &simulation{fleet: f, now: noon, started: map[string]bool{}}}
	s.last = s.decide()
	return s
}

// at applies the events and decides at the given offset from noon.
func (s *hub) at(after time.Duration, events ...func(*policy.Fleet)) *hub {
	s.now = noon.Add(after)
	for _, happens := range events {
		happens(&s.fleet)
	}
	s.last = s.decide()
	return s
}

// wants checks phase, reason and the reason of the wait of the last decision, "" for none.
func (s *hub) wants(phase policy.Phase, reason, waits string) {
	s.t.Helper()
	got := summary(s.last)
	if got.Phase != phase || got.Reason != reason || got.Waiting != waits {
		s.t.Errorf("at %s: %s(%s) waiting for %q, want %s(%s) waiting for %q\n%+v", s.now.Format("15:04"), got.Phase, got.Reason,
			got.Waiting, phase, reason, waits, s.last.Waiting)
	}
}

// writes checks which intents the last decision writes.
func (s *hub) writes(intents string) {
	s.t.Helper()
	if got := summary(s.last).Intents; got != intents {
		s.t.Errorf("at %s: writes %q, want %q (%s)", s.now.Format("15:04"), got, intents, s.last)
	}
}

// decideIfDue decides when a hub does: when something has changed, and at Recheck. It stores the decision and decides
// again, as a hub does that sees its own write.
func (w *simulation) decideIfDue(changed bool, last *policy.Decision) {
	if changed || !last.Recheck.IsZero() && !w.now.Before(last.Recheck) {
		w.decide()
		*last = w.decide()
	}
}

// longestSoak is in minutes.
const longestSoak = 6

func drawSimulation(t *rapid.T) *simulation {
	w := &simulation{now: noon, started: map[string]bool{}}
	f := &w.fleet
	f.Committed, f.HasCanaries = true, rapid.Bool().Draw(t, "canaries")
	f.OnMovedHalt = rapid.Bool().Draw(t, "onMovedHalt")
	f.OtherActive = rapid.IntRange(0, 1).Draw(t, "otherActive")
	f.Unreachable.Grace = time.Duration(rapid.IntRange(0, 4).Draw(t, "grace")) * time.Minute
	f.Unreachable.MaxUnknown = rapid.IntRange(-1, 2).Draw(t, "maxUnknown")
	f.CatchUpFor = time.Duration(rapid.SampledFrom([]int{0, 0, 10, 30}).Draw(t, "catchUpFor")) * time.Minute
	f.Members = map[string]policy.Member{}
	for m := range 3 {
		f.Members[fmt.Sprintf("m%d", m)] = policy.Member{
			Ready: true, Upgrade: true, MaxConcurrentClusters: rapid.IntRange(0, 3).Draw(t, "memberLimit"),
		}
	}
	for i := range rapid.IntRange(1, 4).Draw(t, "waves") {
		f.Waves = append(f.Waves, drawWave(t, i, f.HasCanaries))
		for range f.Waves[i].Planned {
			id := fmt.Sprintf("c%d", len(f.Clusters))
			f.Clusters = append(f.Clusters, policy.Cluster{
				ID: id, Path: "ns/" + id, Member: fmt.Sprintf("m%d", rapid.IntRange(0, 2).Draw(t, "member")), Wave: i,
				Intent: policy.Wait, Phase: policy.Pending,
			})
		}
	}
	last := f.Waves[len(f.Waves)-1]
	f.Waves = append(f.Waves, policy.Wave{
		Name: "catch-up", CatchUp: true, MaxConcurrency: last.MaxConcurrency, MaxFailures: last.MaxFailures,
	})
	return w
}

func drawWave(t *rapid.T, i int, canaries bool) policy.Wave {
	minutes := func(name string, of ...int) time.Duration {
		return time.Duration(rapid.SampledFrom(of).Draw(t, name)) * time.Minute
	}
	wave := policy.Wave{
		Name: fmt.Sprintf("w%d", i), Canary: i == 0 && canaries, Planned: rapid.IntRange(0, 6).Draw(t, "planned"),
		MaxConcurrency: rapid.IntRange(1, 4).Draw(t, "maxConcurrency"),
		Soak:           minutes("soak", 0, 0, 1, longestSoak), Deadline: minutes("deadline", 0, 0, 0, 5, 20),
		DeadlineContinue: rapid.Bool().Draw(t, "onDeadline"),
	}
	if !wave.Canary {
		wave.MaxFailures = rapid.IntRange(0, 2).Draw(t, "maxFailures")
	}
	return wave
}

// drawEvents advances the simulation by one minute with random events.
func (w *simulation) drawEvents(t *rapid.T) {
	w.now = w.now.Add(time.Minute)
	events := rapid.SampledFrom([]string{
		"ok", "ok", "ok", "ok", "ok", "ok", "ok", "ok", "fail", "claimed", "gone", "other", "deferred",
	})
	healths := rapid.SampledFrom([]policy.Health{
		policy.Healthy, policy.Healthy, policy.Healthy, policy.Healthy, policy.Unhealthy, policy.HealthUnknown,
	})
	for i := range w.fleet.Clusters {
		c := &w.fleet.Clusters[i]
		if rapid.IntRange(0, 2).Draw(t, "moves") > 0 {
			advance(c, events.Draw(t, "event"), w.now)
		}
		if rapid.IntRange(0, 9).Draw(t, "health moves") > 0 {
			continue
		}
		if health := healths.Draw(t, "health"); health != c.Health {
			c.Health, c.HealthSince = health, w.now
		}
	}
	w.fleet.Paused = rapid.IntRange(0, 9).Draw(t, "paused") == 0
	w.fleet.UnknownField = ""
	if rapid.IntRange(0, 9).Draw(t, "unknownField") == 0 {
		w.fleet.UnknownField = "unknown field spec.puased"
	}
	w.fleet.Cancelled = rapid.IntRange(0, 99).Draw(t, "cancelled") == 0
	members := map[string]policy.Member{}
	for i := range 3 {
		name := fmt.Sprintf("m%d", i)
		m := w.fleet.Members[name]
		if ready := rapid.IntRange(0, 9).Draw(t, "ready "+name) > 0; ready != m.Ready {
			m.Ready, m.Since = ready, w.now
		}
		members[name] = m
	}
	w.fleet.Members = members
}

// sampleCalendars are the calendars of random fleets. Clusters may also refer to "gone", which does not exist.
var sampleCalendars = []policy.Calendar{
	opens("nights", "0 2 * * *", 4*time.Hour), opens("weekly", "0 1 * * 3", 9*time.Hour), opens("always", "0 0 * * *", 24*time.Hour),
	calendarOf("berlin", window.Spec{
		TimeZone:   "Europe/Berlin",
		Windows:    []window.Recurrence{{Schedule: "30 2 * * *", Duration: 3 * time.Hour}},
		Exclusions: []window.Exclusion{{From: "2026-12-03", To: "2026-12-03"}},
	}),
	{Name: "broken", Message: "windows[0].schedule"},
}

// drawStarts generates a simulation with start conditions: calendars, Freezes, approvals, limits, competing rollouts and
// reserved budgets.
func drawStarts(t *rapid.T) *simulation {
	w := drawSimulation(t)
	f := &w.fleet
	f.Calendars = map[string]policy.Calendar{}
	for _, c := range sampleCalendars {
		f.Calendars[c.Name] = c
	}
	kinds := rapid.SampledFrom([][]string{
		nil, nil, {"nights"}, {"nights"}, {"always"}, {"weekly"}, {"berlin"}, {"nights", "berlin"}, {"weekly", "nights"}, {"broken"}, {"gone"},
	})
	for i := range f.Clusters {
		c := &f.Clusters[i]
		c.Calendars = kinds.Draw(t, "calendars")
		c.Groups = []string{c.Member, rapid.SampledFrom([]string{"", "ulm", "bonn"}).Draw(t, "site")}
		c.Work = drawWork(t)
		if rapid.IntRange(0, 19).Draw(t, "rival") == 0 {
			c.Rival = &policy.Rival{Rollout: "shop/other-1", Priority: 1}
		}
	}
	f.Limits = []policy.Limit{
		{Max: rapid.IntRange(0, 3).Draw(t, "perMember"), Elsewhere: map[string]int{"m0": rapid.IntRange(0, 1).Draw(t, "elsewhere")}},
		{Label: "site", Max: rapid.IntRange(0, 3).Draw(t, "perSite"), Elsewhere: map[string]int{"ulm": rapid.IntRange(0, 1).Draw(t, "ulm")}},
	}
	f.ReserveBudget = rapid.Bool().Draw(t, "reserved")
	f.Digest, f.RequestedBy = "d1", "carol"
	for i := range f.Waves[:len(f.Waves)-1] { // The catch-up wave requires no approvals of its own.
		f.Waves[i].Approvals = max(0, rapid.IntRange(-3, 2).Draw(t, "approvals"))
	}
	w.drawStops(t)
	return w
}

func drawWork(t *rapid.T) []policy.Work {
	var work []policy.Work
	for range rapid.IntRange(0, 2).Draw(t, "roles") {
		work = append(work, policy.Work{
			Machines: rapid.IntRange(1, 6).Draw(t, "machines"), AtOnce: rapid.IntRange(0, 2).Draw(t, "atOnce"),
			Each: time.Duration(rapid.IntRange(1, 5*60).Draw(t, "each")) * 47 * time.Second,
		})
	}
	if len(work) == 2 && rapid.Bool().Draw(t, "replaced") { // Cluster API replaces the machines.
		work[0].Machines, work[0].Whole = 1, true
		work[0].WorkersWithin = time.Duration(rapid.IntRange(0, 30).Draw(t, "workersWithin")) * time.Hour
	}
	return work
}

// drawStops generates Freezes and Approvals near the current time.
func (w *simulation) drawStops(t *rapid.T) {
	about := func(label string) time.Time {
		return w.now.Add(time.Duration(rapid.IntRange(-2*24*60, 4*24*60).Draw(t, label)) * time.Minute)
	}
	w.fleet.Freezes, w.fleet.Approvals = nil, nil
	for range max(0, rapid.IntRange(-2, 2).Draw(t, "freezes")) {
		f := policy.Freeze{Name: "f", From: about("from"), Until: about("until"), All: rapid.Bool().Draw(t, "all")}
		f.NewClustersOnly = rapid.Bool().Draw(t, "newClustersOnly")
		if rapid.IntRange(0, 5).Draw(t, "endless") == 0 {
			f.Until = time.Time{}
		}
		if !f.All {
			f.Clusters = only(rapid.SliceOfN(rapid.SampledFrom([]string{"c0", "c1", "c2", "c3", "c4"}), 0, 4).Draw(t, "frozen")...)
		}
		w.fleet.Freezes = append(w.fleet.Freezes, f)
	}
	for range rapid.IntRange(0, 8).Draw(t, "words") {
		a := policy.Approval{
			By: rapid.SampledFrom([]string{"alice", "bob", "carol", "dave"}).Draw(t, "by"), At: about("at"),
			Wave: fmt.Sprintf("w%d", rapid.IntRange(0, 3).Draw(t, "wave")), Verified: rapid.IntRange(0, 5).Draw(t, "verified") > 0,
			Digest: rapid.SampledFrom([]string{"d1", "d1", "d1", "d0"}).Draw(t, "digest"), Rejected: rapid.IntRange(0, 9).Draw(t, "no") == 0,
		}
		if rapid.Bool().Draw(t, "expires") {
			a.ExpiresAt = about("expiresAt")
		}
		w.fleet.Approvals = append(w.fleet.Approvals, a)
	}
}

// advance moves time to Recheck or forward by some hours, and advances random clusters.
func (w *simulation) advance(t *rapid.T, recheck time.Time) {
	hours := rapid.IntRange(0, 30).Draw(t, "hours")
	w.now = w.now.Add(time.Duration(hours)*time.Hour + time.Minute)
	if !recheck.IsZero() && rapid.Bool().Draw(t, "atRecheck") {
		w.now = recheck
	}
	for i := range w.fleet.Clusters {
		if rapid.Bool().Draw(t, "moves") {
			advance(&w.fleet.Clusters[i], rapid.SampledFrom([]string{"ok", "ok", "ok", "ok", "fail", "claimed"}).Draw(t, "event"), w.now)
		}
	}
	if rapid.IntRange(0, 3).Draw(t, "newStops") == 0 {
		w.drawStops(t)
	}
}
