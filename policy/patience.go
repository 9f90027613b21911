// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// A cluster of the previous wave becomes unhealthy, which stops the soak. That usually clears by itself, so it requires no action. But if
// the cluster never recovers, the rollout would wait for ever, and call no one. This file therefore times the waits for an event, and
// makes one require action once it has exceeded its Patience. A clock keeps its time while the wait is interrupted, or a cluster that
// recovers for a minute every hour would never reach the limit.

const (
	// waitCountsAfter is how long a cluster has one reason before that is timed. Each upgrade passes through shorter waits.
	waitCountsAfter = 10 * time.Minute
	// soakAttempts is how many times its duration a soak may run, over all its restarts.
	soakAttempts = 3
	// outagePatience is how long the outage of a management cluster may suspend a soak. That outage requires action itself, but a
	// newer release supersedes only a rollout that does.
	outagePatience = 24 * time.Hour
)

// WaitClock measures how long a rollout has waited for one reason (invariant "Every wait has a reason"). It runs while work is allowed,
// and keeps its time when the wait is interrupted. Only progress of the rollout resets it.
type WaitClock struct {
	Reason string
	Clock  Clock
	// Overdue means that the wait has exceeded its patience, and requires action whenever it applies.
	Overdue bool
}

// WaitCountsAt returns from when the wait of a cluster counts toward its Patience, or zero if it never does.
func WaitCountsAt(phase ClusterPhase, reason string, since time.Time) time.Time {
	switch {
	case Patience(reason) == 0:
		return time.Time{}
	case phase == Deferred, phase == Holding && ReasonIs(reason, ReleasesSlot): // Two rollouts can take turns with a blocked cluster.
		return since
	case phase.Ended(), phase == Progressing && ReasonIs(reason, ReleasesSlot): // The progress deadline or a deferral ends that wait.
		return time.Time{}
	}
	return since.Add(waitCountsAfter)
}

// currentWait combines all waits of a rollout that have one reason.
type currentWait struct {
	// since is the earliest start that is known. allowed means that nothing else forbids the work that they delay.
	since   time.Time
	allowed bool
}

// TimeWaits updates the stored clocks of a rollout after a decision, and returns the decision with its wait as requiring action if that
// is overdue. covered reports whether the wait of a cluster is already reported for another object.
func TimeWaits(f Fleet, d Decision, stored []WaitClock, covered func(*Cluster) bool, now time.Time) (Decision, []WaitClock) {
	if d.Ended {
		return d, nil
	}
	m := &decisionTime{now: now}
	current := m.clustersWaiting(&f, &d, covered)
	pause := m.soakPause(&f, d.Waiting)
	if w := d.Waiting; w != nil && isRolloutWait(w.Reason) && d.patience(&f, w.Reason) > 0 {
		current[w.Reason] = currentWait{since: w.Since, allowed: pause.overdueAt.IsZero() && !m.frozenAsAWhole(&f)}
	}
	clocks := advanceClocks(stored, current, f.lastProgress(), now)
	for i, c := range clocks {
		patience := d.patience(&f, c.Reason)
		if clocks[i].Overdue = patience > 0 && c.Clock.At(now) >= patience; !c.Clock.Since.IsZero() {
			m.recheckAt(c.Clock.Since.Add(patience - c.Clock.Elapsed))
		}
	}
	d.Waiting = cmp.Or(f.failedStop(d.Phase), f.ownerStop(&d), m.longPause(d.Waiting, pause), escalate(d.Waiting, clocks))
	d.Recheck = Earlier(d.Recheck, m.recheck)
	return d, clocks
}

// soakPause is an interruption of a soak that has a patience of its own. The zero value stands for none.
type soakPause struct {
	overdueAt time.Time
	// overdue completes the message from then on.
	overdue string
}

// soakPause returns the pause of a soak that is suspended only because the hub cannot reach its clusters, or their pools are empty.
func (m *decisionTime) soakPause(f *Fleet, w *Waiting) (first soakPause) {
	if w == nil || w.Reason != ReasonSoakStopped || w.RequiresAction {
		return soakPause{}
	}
	s := newRolloutSnapshot(*f, m.now)
	for i := range s.Clusters {
		c := &s.Clusters[i]
		health, _ := c.soakHealth()
		if c.Phase != Succeeded || health == Healthy || !s.soaks(c) {
			continue
		}
		var own soakPause
		switch {
		case s.isInOutage(c):
			own.overdueAt = f.Members[c.Member].Since.Add(outagePatience)
			own.overdue = "its management cluster has not been ready for more than " + text.Duration(outagePatience)
		case c.EmptyPool.Name != "" && health != Unhealthy:
			own.overdueAt = c.EmptyPool.Since.Add(EmptyPoolPatience)
			own.overdue = "this has lasted for more than " + text.Duration(EmptyPoolPatience)
		default:
			return soakPause{}
		}
		if first.overdueAt.IsZero() || own.overdueAt.Before(first.overdueAt) {
			first = own
		}
	}
	return first
}

// longPause returns the wait of a soak as one that requires action if its pause has lasted too long, and otherwise nil.
func (m *decisionTime) longPause(w *Waiting, pause soakPause) *Waiting {
	if m.recheckAt(pause.overdueAt); pause.overdueAt.IsZero() || m.now.Before(pause.overdueAt) {
		return nil
	}
	late := *w
	late.Message += "; " + pause.overdue
	late.RequiresAction = true
	return &late
}

// ownerStop returns the wait of a rollout as one that requires no action, if it recovers automatically and waits only for clusters that
// their owners have stopped. Otherwise it returns nil. The patch lag reports those clusters.
func (f *Fleet) ownerStop(d *Decision) *Waiting {
	if !f.Recovers || d.Waiting == nil || !d.Waiting.RequiresAction || !d.Phase.continues() {
		return nil
	}
	if f.RaisesMinor && d.Waiting.Reason == ReasonCanaryDeferred { // No patch lag shows a minor upgrade that waits.
		return nil
	}
	isStop := func(reason string) bool { return ReasonIs(reason, UserStop) && ReasonIs(reason, ReleasesSlot) }
	// After a success, a newer release supersedes a rollout before its catch-up only if that requires action.
	isAffected := func(c *Cluster) bool {
		if c.Phase == Succeeded {
			return d.Phase != PhaseCatchingUp
		}
		return !c.final() && (c.Phase != Deferred || !isStop(c.Reason))
	}
	onlyStopped := ReasonIs(d.Waiting.Reason, CausedByCluster) && f.findCluster(isAffected) == nil
	if !onlyStopped && !isStop(d.Waiting.Reason) {
		return nil
	}
	w := *d.Waiting
	w.RequiresAction = false
	return &w
}

// isRolloutWait reports whether a reason applies to a rollout as a whole. Other reasons are timed by the clusters that have them.
func isRolloutWait(reason string) bool { return isOf(reason, OfRollout) || isOf(reason, OfPlanning) }

func isOf(reason string, of Subject) bool {
	i, found := declared.index[reason]
	return found && declared.all[i].Of == of
}

// patience returns how long a wait may last before it requires action. The end of a soak moves with each restart, so that gets the time of
// several attempts.
func (d *Decision) patience(f *Fleet, reason string) time.Duration {
	if i := slices.IndexFunc(d.Waves, func(w WaveState) bool { return w.Soaking }); reason == ReasonSoaking && i >= 0 {
		return soakAttempts*f.Waves[i].Soak + Patience(ReasonSoakStopped)
	}
	if reason == ReasonSoaking && f.Trials.Enabled {
		return soakAttempts*f.Trials.Soak + Patience(ReasonSoakStopped)
	}
	return Patience(reason)
}

func (m *decisionTime) frozenAsAWhole(f *Fleet) bool {
	return stopsClocks((&scheduleCache{fleet: f, decisionTime: m}).allFrozen())
}

// stopsClocks reports whether a Freeze applies and has an end. One without an end could hide behind another wait for ever.
func stopsClocks(frozen *Waiting) bool { return frozen != nil && !frozen.Until.IsZero() }

// clustersWaiting returns the waits of the clusters that are in progress, or whose turn it is.
func (m *decisionTime) clustersWaiting(f *Fleet, d *Decision, covered func(*Cluster) bool) map[string]currentWait {
	all := map[string]currentWait{}
	snapshot := sync.OnceValue(func() *rolloutSnapshot { return newRolloutSnapshot(*f, m.now) }) // Most decisions need none.
	for i := range f.Clusters {
		c := &f.Clusters[i]
		from := WaitCountsAt(c.Phase, c.Reason, c.Since)
		if m.recheckAt(from); from.IsZero() || from.After(m.now) || covered(c) {
			continue
		}
		if s := snapshot(); c.InFlight() || s.assignment.wave[i] == s.current || c.Retries > 0 {
			all[c.Reason] = currentWait{Earlier(all[c.Reason].since, c.Since), all[c.Reason].allowed || s.mayWorkOn(c, d)}
			m.recheckAt(s.recheck)
		}
	}
	return all
}

// mayWorkOn reports whether the rollout, its calendars and the Freezes allow work on a cluster now.
func (s *rolloutSnapshot) mayWorkOn(c *Cluster, d *Decision) bool {
	if c.InFlight() {
		return c.intent() != Hold
	}
	starts := d.Phase == PhaseProgressing || d.Phase == PhaseCatchingUp || d.Reason == ReasonRetrying
	return s.schedules.of(c).runsClocks() && starts && s.soaking() == nil
}

// runsClocks reports whether the calendars are open, and no Freeze with an end applies.
func (h *schedule) runsClocks() bool {
	if h.recheckBoundaries(); h.noMachine == nil || stopsClocks(h.noMachine) {
		return h.open && !stopsClocks(h.noStart)
	}
	closes, _ := h.calendar.ClosesAt(h.now)
	next, _ := h.calendar.Next(h.now)
	h.recheckAt(closes, next.Start)
	return h.calendar.Open(h.now)
}

// lastProgress returns when a machine or a cluster of the rollout last finished.
func (f *Fleet) lastProgress() (last time.Time) {
	for i := range f.Clusters {
		last = Later(last, Later(f.Clusters[i].LastProgressAt, f.Clusters[i].EndedAt))
	}
	return last
}

// advanceClocks starts and stops the clocks. Time from before the last progress counts only for a wait that has lasted through it.
func advanceClocks(stored []WaitClock, current map[string]currentWait, progress, now time.Time) (all []WaitClock) {
	clocks := map[string]Clock{}
	for reason := range current {
		clocks[reason] = Clock{}
	}
	for _, c := range stored {
		clocks[c.Reason] = c.Clock
	}
	for _, reason := range slices.Sorted(maps.Keys(clocks)) {
		clock := clocks[reason]
		wait, applies := current[reason]
		if !applies && isOf(reason, OfPlanning) {
			continue
		}
		if !progress.IsZero() && clock.At(now) > max(0, now.Sub(Earlier(wait.since, progress))) {
			clock = Clock{}
		}
		if clock = clock.Run(wait.allowed, now.Truncate(time.Second)); clock != (Clock{}) {
			all = append(all, WaitClock{Reason: reason, Clock: clock})
		}
	}
	return all
}

// failedStop returns the wait of a rollout that would otherwise report a stop which one of its clusters lacks. A halt keeps its reason.
func (f *Fleet) failedStop(phase Phase) *Waiting {
	for i := range f.Clusters {
		if c := &f.Clusters[i]; c.Reason == ReasonStopFailed && phase != PhaseHalted && !phase.final() {
			return wait(c.Reason, "%s", c.Message).withCluster(c.Path)
		}
	}
	return nil
}

// escalate returns the wait of a rollout as one that requires action if it is overdue.
func escalate(w *Waiting, clocks []WaitClock) *Waiting {
	if w == nil || w.RequiresAction {
		return w
	}
	overdue := func(reason string) bool {
		return slices.ContainsFunc(clocks, func(c WaitClock) bool { return c.Reason == reason && c.Overdue })
	}
	late := *w
	soaks := ReasonIs(w.Reason, InSoak) && !RequiresAction(w.Reason)
	switch {
	case soaks && overdue(ReasonSoaking):
		late.Message += fmt.Sprintf("; the soak keeps restarting, and has taken more than %d times as long as planned", soakAttempts)
	case overdue(w.Reason):
		late.Message += "; this has lasted for more than " + text.Duration(Patience(w.Reason))
	default:
		return w
	}
	late.RequiresAction, late.Until = true, time.Time{}
	return &late
}
