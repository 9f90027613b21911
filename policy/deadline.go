// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// deadlineClock says whether time counts for the deadline of a wave (law 13).
type deadlineClock struct {
	runs bool
	// stopped is when time stopped counting, if that was while nobody decided and the stored clock went on; zero: it was
	// not.
	stopped time.Time
}

// deadlineClock of the wave, which must be the current one.
func (w *wave) deadlineClock(hc *hoursCache) deadlineClock {
	if w.deadline == nil {
		clock := w.measureDeadline(hc)
		w.deadline = &clock
	}
	return *w.deadline
}

// measureDeadline: time counts from the first start in the wave on, while work on at least one unfinished cluster is
// allowed and nothing stops the rollout as a whole.
func (w *wave) measureDeadline(hc *hoursCache) deadlineClock {
	if w.Deadline <= 0 || w.isCatchUp || !w.begun() {
		return deadlineClock{}
	}
	since := w.DeadlineClock.Since
	runs := false
	var times []workTime
	for _, c := range w.all() {
		if c.Phase.Ended() && (since.IsZero() || !c.EndedAt.After(since)) {
			continue // it ended before the clock was started
		}
		t, now := hc.workTime(c)
		runs = runs || now
		if !slices.Contains(times, t) {
			times = append(times, t)
		}
	}
	if since.IsZero() || len(times) == 0 {
		return deadlineClock{runs: runs}
	}
	stopped := firstIdle(times, since, hc.now)
	hc.recheckAt(since, stopped)
	if !stopped.IsZero() && !stopped.After(hc.now) {
		return deadlineClock{stopped: stopped}
	}
	return deadlineClock{runs: runs}
}

// workTime is when work on a cluster is allowed: while its calendars are open and it is not frozen, until end if that
// is set. isNew: it has not begun, so that more Freezes count.
type workTime struct {
	hours *hours
	isNew bool
	end   time.Time
}

// workTime also says whether work is allowed now: the member answers and may be written to, no calendar and no Freeze
// forbids it, and the cluster is not paused.
func (hc *hoursCache) workTime(c *Cluster) (t workTime, now bool) {
	h, m := hc.of(c), hc.fleet.Members[c.Member]
	h.recheckFreezes()
	h.recheckAt(h.closes, h.next.Start)
	t = workTime{hours: h, isNew: c.notStarted()}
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

// allowed is when work was and will be allowed, by calendars and Freezes.
func (t workTime) allowed() window.Set {
	set := t.hours.calendar.Except(t.hours.noMachines...)
	if t.isNew {
		set = set.Except(t.hours.noStarts...)
	}
	return set
}

// firstIdle is the first instant after from at which work on no cluster was allowed. If there was none until now it is
// a later instant before which there is none either; zero: there never will be.
func firstIdle(times []workTime, from, now time.Time) time.Time {
	sets := make([]window.Set, len(times))
	for i, t := range times {
		sets[i] = t.allowed()
	}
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

// overdue: the deadline of the wave, which must be the current one, has passed.
func (w *wave) overdue(hc *hoursCache) bool {
	if w.Deadline <= 0 || w.isCatchUp || w.final()+w.deferred == w.clusters {
		return false
	}
	if clock := w.deadlineClock(hc); !clock.stopped.IsZero() {
		return w.DeadlineClock.At(clock.stopped) >= w.Deadline
	}
	hc.recheckAt(w.deadlinePasses())
	return w.DeadlineClock.At(hc.now) >= w.Deadline
}

// deadlinePasses is when the deadline passes if its clock goes on running; zero: it does not run.
func (w *wave) deadlinePasses() time.Time {
	if w.DeadlineClock.Since.IsZero() {
		return time.Time{}
	}
	return w.DeadlineClock.Since.Add(w.Deadline - w.DeadlineClock.Elapsed)
}

// canaryTimedOut halts when the canaries have not finished before their deadline (law 7).
func canaryTimedOut(s *snapshot) *state {
	w := s.wave()
	if w == nil || !w.overdue(s.hours) || !w.Canary {
		return nil
	}
	return s.halt(ReasonCanaryTimedOut, "canaries %s did not finish within %s of allowed time",
		w.paths((*Cluster).unfinished), text.Duration(w.Deadline))
}

// deadlineExceeded halts when a wave has not finished before its deadline, unless the policy says Continue.
func deadlineExceeded(s *snapshot) *state {
	w := s.wave()
	if w == nil || !w.overdue(s.hours) || w.DeadlineContinue {
		return nil
	}
	return s.halt(ReasonDeadlineExceeded, "wave %s did not finish within %s of allowed time: %d of %d clusters "+
		"succeeded, these did not finish: %s", w.Name, text.Duration(w.Deadline), w.succeeded, w.Planned, w.paths((*Cluster).unfinished))
}

func (c *Cluster) unfinished() bool { return !c.Phase.Ended() }

// unproven is why no later wave begins although the deadline has passed and the policy says Continue: no cluster of the
// current wave has succeeded (law 15). nil: it is not so.
func (w *wave) unproven(hc *hoursCache) *Waiting {
	if !w.DeadlineContinue || w.Canary || w.proven > 0 || !w.overdue(hc) {
		return nil
	}
	return wait(ReasonNoSuccessYet, "wave %s did not finish within %s of allowed time, and none of its clusters has succeeded: the "+
		"next wave waits for the first success; check %s", w.Name, text.Duration(w.Deadline),
		w.paths(func(c *Cluster) bool { return !c.final() }))
}
