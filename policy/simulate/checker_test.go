// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// checker inspects every step and records invariant violations. It keeps its own counts, independently of the code under test.
type checker struct {
	in         simulate.Input
	found      []string
	finalPhase policy.Phase
	// work, done and workIndex hold each cluster's initial work, its number of finished machines and its last work index.
	work      map[string][]policy.Work
	done      map[string]int
	workIndex map[string]int
	// unhealthyAt is when a cluster was last unhealthy.
	unhealthyAt map[string]time.Time
	// running holds the batches of all rollouts, by cluster path.
	running map[string][]simulate.Batch
}

// newChecker returns a checker that watches the input.
func newChecker(in *simulate.Input, running map[string][]simulate.Batch) *checker {
	ch := &checker{
		in: *in, work: map[string][]policy.Work{}, done: map[string]int{}, workIndex: map[string]int{},
		unhealthyAt: map[string]time.Time{}, running: running,
	}
	in.Watch = ch.check
	return ch
}

func (ch *checker) require(holds bool, at time.Time, format string, args ...any) {
	if !holds && len(ch.found) < 20 {
		ch.found = append(ch.found, at.Format("Mon 02 Jan 15:04:05 ")+fmt.Sprintf(format, args...))
	}
}

func (ch *checker) check(s simulate.Step) {
	for _, c := range s.Before.Clusters {
		if c.Health == policy.Unhealthy {
			ch.unhealthyAt[c.ID] = s.At
		}
		if ch.work[c.ID] == nil {
			ch.work[c.ID] = c.Work
		}
	}
	for _, batch := range s.Began {
		ch.checkMachines(s, batch)
	}
	if !s.Decided {
		return
	}
	for _, change := range s.Decision.Intents {
		before, after := find(s.Before, change.ID), find(s.After, change.ID)
		if change.Intent == policy.Run && (before.Intent == policy.Wait || before.Intent == "") {
			ch.checkStart(s, before)
			ch.checkLimits(s, after)
		}
	}
	ch.checkWaits(s)
	ch.checkCounts(s)
}

// checkMachines checks that these machines were allowed to start.
func (ch *checker) checkMachines(s simulate.Step, batch simulate.Batch) {
	c := find(s.Before, batch.ID)
	ch.require(batch.Claimed, batch.At, "a machine of %s begins without a claim", c.Path)
	work := ch.work[batch.ID]
	each := work[batch.Work].Each
	if batch.Work > ch.workIndex[c.ID] && ch.in.Lag > 0 {
		each = min(each, work[ch.workIndex[c.ID]].Each) // the hub may not have seen yet that the next role takes longer
	}
	set := ch.calendar(s.Before, c)
	closes, ends := set.ClosesAt(batch.At)
	ch.require(set.Open(batch.At), batch.At, "a machine of %s begins while it is closed", c.Path)
	ch.require(!ends || !batch.At.Add(each).After(closes), batch.At,
		"a machine of %s takes %s and begins, closing is at %s",
		c.Path, each, closes)
	for _, event := range ch.in.Events {
		if event.Kind == simulate.Frozen && ch.frozen(event, s.Before, c, batch) {
			ch.require(false, batch.At, "a machine of %s begins in freeze %s", c.Path, event.Name)
		}
	}
	ch.require(batch.Work >= ch.workIndex[c.ID], batch.At, "%s: workers before the control plane", c.Path)
	before := 0
	for _, w := range work[:batch.Work] {
		before += w.Machines
	}
	ch.require(ch.done[c.ID] >= before, batch.At, "%s: %d of %d machines are done and the next role begins", c.Path,
		ch.done[c.ID], before)
	ch.require(batch.Count <= max(1, work[batch.Work].AtOnce), batch.At, "%s: %d machines at once", c.Path, batch.Count)
	ch.done[c.ID] += batch.Count
	ch.workIndex[c.ID] = batch.Work
	for _, other := range ch.running[c.Path] {
		ch.require(!batch.At.Before(other.Until), batch.At, "two batches of machines are at work in %s", c.Path)
	}
	ch.running[c.Path] = append(ch.running[c.Path], batch)
}

// maxDelay is the longest time until a cluster knows about a change.
func (ch *checker) maxDelay() time.Duration { return 2 * ch.in.Lag }

// frozen reports whether the batch started during a freeze that had already propagated to the cluster.
func (ch *checker) frozen(e simulate.Event, f policy.Fleet, c policy.Cluster, batch simulate.Batch) bool {
	covered := e.Cluster == "" || e.Cluster == c.Path
	inside := !batch.At.Before(e.From) && (e.Until.IsZero() || batch.At.Before(e.Until))
	there := slices.ContainsFunc(f.Freezes, func(z policy.Freeze) bool { return z.Name == e.Name })
	heard := !batch.LastContact.Before(e.At.Add(ch.maxDelay()))
	return covered && inside && there && heard && !(e.NewClustersOnly && ch.done[c.ID] > 0)
}

func find(f policy.Fleet, id string) policy.Cluster {
	for _, c := range f.Clusters {
		if c.ID == id {
			return c
		}
	}
	return policy.Cluster{}
}

// calendar returns when a cluster may be upgraded.
func (ch *checker) calendar(f policy.Fleet, c policy.Cluster) window.Set {
	var calendars []*window.Calendar
	for _, key := range c.Calendars {
		calendars = append(calendars, f.Calendars[key].Hours)
	}
	return window.NewSet(calendars...)
}

func isFinal(c policy.Cluster) bool { return c.Phase.Ended() && c.Phase != policy.Deferred }

// wave is the current wave of a cluster: its own, or catch-up after its own was closed.
func wave(f policy.Fleet, c policy.Cluster) int {
	last := len(f.Waves) - 1
	if !f.Waves[c.Wave].ClosedAt.IsZero() && f.Waves[last].CatchUp && !isFinal(c) {
		return last
	}
	return c.Wave
}

// checkStart checks the conditions for the start of a cluster.
func (ch *checker) checkStart(s simulate.Step, c policy.Cluster) {
	f, at := s.Before, s.At
	member := f.Members[c.Member]
	ch.require(member.Ready && member.Upgrade, at, "%s begins, and %s is unreachable or is read only", c.Path, c.Member)
	ch.require(!f.Paused && !f.Cancelled && !f.Superseded && f.Stopped == "", at,
		"%s begins in a rollout that is stopped", c.Path)
	free := c.Phase == policy.Pending && !policy.ReasonIs(c.Reason, policy.ReleasesSlot)
	ch.require(free, at, "%s begins and is %s(%s)", c.Path, c.Phase, c.Reason)
	ch.require(ch.calendar(f, c).Open(at), at, "%s begins while it is closed", c.Path)
	for _, z := range f.Freezes {
		inside := !at.Before(z.From) && (z.Until.IsZero() || at.Before(z.Until))
		ch.require(!inside || !z.All && !z.Clusters[c.ID], at, "%s begins in freeze %s", c.Path, z.Name)
	}
	own := wave(f, c)
	ch.checkApprovals(s, own)
	for i, w := range f.Waves[:own] {
		ch.require(!s.After.Waves[i].ClosedAt.IsZero(), at, "%s of wave %s begins before wave %s is closed", c.Path,
			f.Waves[own].Name, w.Name)
		ch.checkClosed(s, i)
		if w.Canary {
			for _, canary := range f.Clusters {
				ch.require(canary.Wave != i || canary.Phase == policy.Succeeded || canary.Phase == policy.Skipped, at,
					"%s begins, and canary %s is %s", c.Path, canary.Path, canary.Phase)
			}
		}
	}
	if own > 0 && f.Waves[own].StartedAt.IsZero() {
		ch.checkSoak(s, own-1)
	}
	for i, w := range f.Waves {
		failed := 0
		for _, other := range f.Clusters {
			if other.Wave == i && other.Phase == policy.Failed {
				failed++
			}
		}
		ch.require(failed <= w.MaxFailures, at, "%s begins, and %d failed in wave %s", c.Path, failed, w.Name)
	}
}

// checkClosed checks that a wave that closes now is complete or past its deadline.
func (ch *checker) checkClosed(s simulate.Step, i int) {
	w := s.Before.Waves[i]
	if !w.ClosedAt.IsZero() || w.DeadlineContinue && w.DeadlineClock.At(s.At) >= w.Deadline {
		return
	}
	for _, c := range s.Before.Clusters {
		frozen := slices.ContainsFunc(s.Before.Freezes, func(z policy.Freeze) bool { return z.All || z.Clusters[c.ID] })
		ch.require(c.Wave != i || isFinal(c) || c.Phase == policy.Deferred || frozen, s.At,
			"wave %s closes and %s is %s", w.Name, c.Path, c.Phase)
	}
}

// checkApprovals checks that enough users approved and nobody rejected.
func (ch *checker) checkApprovals(s simulate.Step, own int) {
	w := s.Before.Waves[own]
	if w.Approvals == 0 {
		return
	}
	newest := map[string]policy.Approval{}
	for _, a := range s.Before.Approvals {
		valid := a.Wave == w.Name && a.Digest == s.Before.Digest && a.Verified && a.By != s.Before.RequestedBy &&
			(a.ExpiresAt.IsZero() || s.At.Before(a.ExpiresAt))
		if valid && !a.At.Before(newest[a.By].At) {
			newest[a.By] = a
		}
	}
	yes := 0
	for _, a := range newest {
		ch.require(!a.Rejected, s.At, "wave %s goes on, and %s said no", w.Name, a.By)
		if !a.Rejected {
			yes++
		}
	}
	ch.require(yes >= w.Approvals, s.At, "wave %s goes on with %d of %d approvals", w.Name, yes, w.Approvals)
}

// checkSoak checks that a wave soaked for its whole time.
func (ch *checker) checkSoak(s simulate.Step, i int) {
	w := s.Before.Waves[i]
	if w.Promoted || w.Soak == 0 || w.CatchUp {
		return
	}
	var from time.Time
	for _, c := range s.Before.Clusters {
		if c.Wave != i || c.Phase != policy.Succeeded {
			continue
		}
		if c.EndedAt.After(from) {
			from = c.EndedAt
		}
		if unhealthyAt := ch.unhealthyAt[c.ID]; unhealthyAt.After(from) {
			from = unhealthyAt
		}
	}
	ch.require(from.IsZero() || !s.At.Before(from.Add(w.Soak)), s.At, "wave %s soaks from %s for %s, and the next begins",
		w.Name, from, w.Soak)
}

// checkLimits checks the number of clusters in progress after a start. A wave that closes with the same decision has passed its clusters on.
func (ch *checker) checkLimits(s simulate.Step, started policy.Cluster) {
	f, at := s.After, s.At
	own := wave(f, started)
	inWave, inMember, unseen, failed, risk := 0, 0, 0, 0, 0
	groups := make([]int, len(f.Limits))
	for _, c := range f.Clusters {
		if c.Wave == own && c.Phase == policy.Failed {
			failed++
		}
		if !usesSlot(c) {
			continue
		}
		member := f.Members[c.Member]
		silent := !member.Ready && at.Sub(member.Since) >= f.Unreachable.Grace
		if silent {
			unseen++
		}
		if c.Member == started.Member {
			inMember++
		}
		if wave(f, c) == own && !silent {
			inWave++
		}
		if wave(f, c) == own && !c.Phase.Ended() {
			risk++
		}
		for i := range f.Limits {
			if i < len(c.Groups) && c.Groups[i] == started.Groups[i] {
				groups[i]++
			}
		}
	}
	w := f.Waves[own]
	ch.require(inWave <= max(1, w.MaxConcurrency), at,
		"%s is one of %d in flight in wave %s, and %d may be", started.Path, inWave, w.Name, w.MaxConcurrency)
	most := f.Members[started.Member].MaxConcurrentClusters
	inMember = max(inMember, s.Before.Members[started.Member].Active+1) // those of other rollouts, too
	ch.require(most == 0 || inMember <= most, at, "%s is one of %d in flight in %s, and %d may be", started.Path, inMember,
		started.Member, most)
	for i, limit := range f.Limits {
		count := groups[i] + limit.Elsewhere[started.Groups[i]]
		ch.require(count <= max(1, limit.Max), at, "%s is one of %d in flight with %s=%s, and %d may be", started.Path, count,
			limit.Label, started.Groups[i], limit.Max)
	}
	if f.ReserveBudget && !w.CatchUp {
		ch.require(failed+risk <= w.MaxFailures || risk == 1 && failed <= w.MaxFailures, at,
			"%s begins with %d failed and %d in flight, and %d may fail", started.Path, failed, risk, w.MaxFailures)
	}
	known := f.Unreachable.MaxUnknown
	if known < 0 {
		known = max(1, w.MaxConcurrency)
	}
	ch.require(unseen <= known, at, "%s begins, and %d in flight cannot be seen", started.Path, unseen)
}

// checkWaits checks that every wait has a reason, and an end that is not in the past.
func (ch *checker) checkWaits(s simulate.Step) {
	d := s.Decision
	ch.require(d.Reason != "" && d.Message != "", s.At, "%s without a reason", d.Phase)
	waits := []policy.Waiting{}
	if d.Waiting != nil {
		waits = append(waits, *d.Waiting)
	}
	for _, hold := range d.ClusterWaits {
		waits = append(waits, hold.Waiting)
	}
	for _, w := range d.Waves {
		if w.Waiting != nil {
			waits = append(waits, *w.Waiting)
		}
	}
	for _, w := range waits {
		ch.require(w.Reason != "" && w.Message != "", s.At, "a wait without a reason: %+v", w)
		ch.require(w.Until.IsZero() || w.Until.After(s.At), s.At, "a wait until an instant that has passed: %+v", w)
		ch.require(w.Until.IsZero() || !d.Recheck.IsZero() && !d.Recheck.After(w.Until), s.At,
			"waits until %s and looks again at %s: %+v", w.Until, d.Recheck, w)
	}
	pending, inFlight := 0, 0
	for _, c := range s.After.Clusters {
		if usesSlot(c) {
			inFlight++
		} else if !isFinal(c) {
			pending++
		}
	}
	live := d.Phase == policy.PhaseProgressing || d.Phase == policy.PhaseCatchingUp ||
		d.Phase == policy.PhaseAwaitingApproval || d.Phase == policy.PhasePaused
	ch.require(!live || pending == 0 || inFlight > 0 || len(waits) > 0 || len(d.Intents) > 0, s.At,
		"%d clusters wait and nothing says why: %s", pending, d)
}

// checkCounts checks phases and sums.
func (ch *checker) checkCounts(s simulate.Step) {
	succeeded, failed := 0, 0
	for _, c := range s.Before.Clusters {
		switch c.Phase {
		case policy.Succeeded:
			succeeded++
		case policy.Failed:
			failed++
		}
	}
	sum := 0
	for _, w := range s.Decision.Waves {
		sum += w.Succeeded
	}
	ch.require(sum == succeeded, s.At, "%d clusters succeeded, the waves say %d", succeeded, sum)
	if s.Decision.Phase == policy.PhaseSucceeded {
		ch.require(failed == 0 && (succeeded > 0 || len(s.Before.Clusters) == 0), s.At,
			"Succeeded with %d failures and %d successes", failed, succeeded)
	}
	if ch.finalPhase != "" {
		ch.require(s.Decision.Phase == ch.finalPhase || s.Decision.Phase == policy.PhaseCancelled ||
			s.Decision.Phase == policy.PhaseSuperseded, s.At, "%s was for good, now %s", ch.finalPhase, s.Decision)
	}
	switch s.Decision.Phase {
	case policy.PhaseHalted, policy.PhaseCancelled, policy.PhaseSuperseded:
		ch.finalPhase = s.Decision.Phase
	}
}

// violations returns the recorded violations, and those in the final result.
func (ch *checker) violations(r simulate.Result) []string {
	found := slices.Clone(ch.found)
	if r.Stopped == "" && r.EndedAt.IsZero() {
		found = append(found, "it did not end and gives no reason")
	}
	for _, broken := range []string{"the decisions do", "the next decision is due"} {
		if strings.HasPrefix(r.Stopped, broken) {
			found = append(found, r.Stopped)
		}
	}
	return found
}

// usesSlot reports whether a cluster uses a slot: a written intent counts even if no status was reported yet
// (invariant "Intent before effect"). It does not call package policy, so that it detects bugs there.
func usesSlot(c policy.Cluster) bool {
	hasIntent := c.Intent != policy.Wait && c.Intent != "" || c.ReleasingSlot
	switch c.Phase {
	case policy.Removed:
		return false
	case policy.Succeeded, policy.Failed, policy.Ineligible, policy.Skipped:
		return hasIntent && !c.Settled
	case policy.Progressing, policy.Verifying, policy.Holding:
		return true
	case policy.Pending, policy.Deferred, "":
	}
	return hasIntent
}
