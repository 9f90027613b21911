// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// A wave has a deadline of six hours, and its clusters have a window of four hours each Saturday. By the wall clock, it would miss that
// deadline two hours after its first window, although nothing is wrong. Only the time in which work is allowed therefore counts, and the
// wave has two more hours on the next Saturday.
//
// The hub may be down when a window closes or a Freeze starts. The time at which the clock stopped is therefore computed from the
// calendars and the Freezes, and is not that of the next decision.

// deadlineClock indicates whether time counts toward the deadline of a wave (invariant "Every level has a deadline").
type deadlineClock struct {
	runs bool
	// stopped is set if time stopped counting between two decisions, while the stored clock kept running.
	stopped time.Time
}

// deadlineClock caches the result of measureDeadline. The wave must be the current one.
func (w *wave) deadlineClock(sc *scheduleCache) deadlineClock {
	if w.deadline == nil {
		clock := w.measureDeadline(sc)
		w.deadline = &clock
	}
	return *w.deadline
}

// measureDeadline determines whether time counts toward the deadline. It counts from the first start in the wave, while work
// is allowed on at least one unfinished cluster and the wave does not only wait for the soak of a trial or for merges. waveState also
// stops the clock if the whole rollout is stopped.
func (w *wave) measureDeadline(sc *scheduleCache) deadlineClock {
	if w.Deadline <= 0 || w.isCatchUp || !w.started() {
		return deadlineClock{}
	}
	clock := w.measureWorkTime(sc)
	idleSince := Earlier(w.trialSoaksSince, w.reviewsSince())
	if idleSince.IsZero() {
		return clock
	}
	if w.DeadlineClock.Since.IsZero() {
		return deadlineClock{}
	}
	return deadlineClock{stopped: Earlier(clock.stopped, Later(w.DeadlineClock.Since, idleSince))}
}

func (w *wave) measureWorkTime(sc *scheduleCache) deadlineClock {
	since := w.DeadlineClock.Since
	runs := false
	var times []workTime
	for _, c := range w.all() {
		if c.Phase.Ended() && (since.IsZero() || !c.EndedAt.After(since)) {
			continue // The cluster finished before the clock started.
		}
		t, now := sc.workTime(c)
		runs = runs || now
		times = t.mergeInto(times)
	}
	if since.IsZero() || len(times) == 0 {
		return deadlineClock{runs: runs}
	}
	stopped := firstIdle(times, since, sc.now)
	sc.recheckAt(since, stopped)
	if !stopped.IsZero() && !stopped.After(sc.now) {
		return deadlineClock{stopped: stopped}
	}
	return deadlineClock{runs: runs}
}

// workTime describes when work on a cluster is allowed: while its calendars are open and it is not frozen, until end if that
// is set. isNew means that the cluster has not started, so NoNewClusters Freezes also apply.
type workTime struct {
	schedule *schedule
	isNew    bool
	end      time.Time
}

// workTime returns when work on a cluster is allowed, and whether it is allowed now. That requires a reachable and writable
// management cluster, open calendars, no Freeze and no pause.
func (sc *scheduleCache) workTime(c *Cluster) (t workTime, now bool) {
	h, m := sc.of(c), sc.fleet.Members[c.Member]
	h.recheckBoundaries()
	t = workTime{schedule: h, isNew: c.notStarted()}
	switch {
	case c.Phase.Ended():
		t.end = c.EndedAt
		if !m.Ready {
			t.end = Earlier(t.end, m.Since)
		}
	case !m.Ready:
		t.end = m.Since
	case c.Reason == ReasonClusterPaused, c.Reason == ReasonOwnerPaused:
		t.end = c.Since
	default:
		now = m.Upgrade && h.open && (h.noStart == nil || !t.isNew)
	}
	return t, now
}

// mergeInto adds t to times. Of the entries that differ only in their end, it keeps the one that ends last.
func (t workTime) mergeInto(times []workTime) []workTime {
	i := slices.IndexFunc(times, func(o workTime) bool { return o.schedule == t.schedule && o.isNew == t.isNew })
	if i < 0 {
		return append(times, t)
	}
	if end := times[i].end; !end.IsZero() && (t.end.IsZero() || t.end.After(end)) {
		times[i] = t
	}
	return times
}

// allowed returns the past and future periods in which calendars and Freezes allow work.
func (t workTime) allowed() window.Set {
	set := t.schedule.calendar.Except(t.schedule.noMachines...)
	if t.isNew {
		set = set.Except(t.schedule.noStarts...)
	}
	return set
}

// firstIdle returns the first time, starting at from, at which work was allowed on no cluster. If that has not happened by
// now, it returns a lower bound in the future, or zero if it will never happen.
func firstIdle(times []workTime, from, now time.Time) time.Time {
	sets := make([]window.Set, len(times))
	for i, t := range times {
		sets[i] = t.allowed()
	}
	// The periods of different clusters can overlap, so each round advances to the latest end among those that are open.
	for at := from; ; {
		reached := at
		for i, t := range times {
			if !sets[i].Open(at) || !t.end.IsZero() && !at.Before(t.end) {
				continue
			}
			closes, _ := sets[i].ClosesAt(at)
			end := Earlier(closes, t.end)
			if end.IsZero() {
				return time.Time{}
			}
			reached = Later(reached, end)
		}
		if !reached.After(at) || reached.After(now) {
			return reached
		}
		at = reached
	}
}

// overdue reports whether the deadline of the wave has passed. The wave must be the current one.
func (w *wave) overdue(sc *scheduleCache) bool {
	if w.Deadline <= 0 || w.isCatchUp || w.final()+w.deferred+w.setAside == w.clusters {
		return false
	}
	if clock := w.deadlineClock(sc); !clock.stopped.IsZero() {
		return w.DeadlineClock.At(clock.stopped) >= w.Deadline
	}
	sc.recheckAt(w.deadlineExpiry())
	return w.DeadlineClock.At(sc.now) >= w.Deadline
}

// deadlineExpiry returns when the deadline expires if its clock keeps running, or zero if the clock is stopped.
func (w *wave) deadlineExpiry() time.Time {
	if w.DeadlineClock.Since.IsZero() {
		return time.Time{}
	}
	return w.DeadlineClock.Since.Add(w.Deadline - w.DeadlineClock.Elapsed)
}

// canaryTimedOut halts the rollout if the canaries have missed their deadline (invariant "Canaries go first").
func canaryTimedOut(s *rolloutSnapshot) *state {
	w := s.wave()
	if w == nil || !w.overdue(s.schedules) || !w.Canary {
		return nil
	}
	return s.halt(ReasonCanaryTimedOut, "canaries %s did not finish within %s of allowed time",
		w.paths((*Cluster).unfinished), text.Duration(w.Deadline))
}

// deadlineExceeded halts the rollout if a wave has missed its deadline, unless DeadlineContinue is set.
func deadlineExceeded(s *rolloutSnapshot) *state {
	w := s.wave()
	if w == nil || !w.overdue(s.schedules) || w.DeadlineContinue {
		return nil
	}
	return s.halt(ReasonDeadlineExceeded, "wave %s did not finish within %s of allowed time: %d of %d clusters "+
		"succeeded, these did not finish: %s", w.Name, text.Duration(w.Deadline), w.succeeded, w.Planned, w.paths((*Cluster).unfinished))
}

func (c *Cluster) unfinished() bool { return !c.Phase.Ended() }

// waitForFirstSuccess returns a wait if an overdue wave with DeadlineContinue still blocks later waves because none of its clusters has
// succeeded (invariant "Fixed membership").
func (w *wave) waitForFirstSuccess(sc *scheduleCache) *Waiting {
	if !w.DeadlineContinue || w.Canary || w.verified > 0 || !w.overdue(sc) {
		return nil
	}
	return wait(ReasonNoSuccessYet, "wave %s did not finish within %s of allowed time, and none of its clusters has succeeded: the "+
		"next wave waits for the first success; check %s", w.Name, text.Duration(w.Deadline),
		w.paths(func(c *Cluster) bool { return !c.final() }))
}
