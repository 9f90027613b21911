// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// Timetable says when the clusters of a rollout may start, apart from their order and the limits. It is not safe for concurrent use.
type Timetable struct{ s *rolloutSnapshot }

// NewTimetable returns the timetable of a rollout.
func NewTimetable(f Fleet, now time.Time) Timetable { return Timetable{newRolloutSnapshot(f, now)} }

// NotBefore returns the first time, from a given one on, at which the running soaks, the windows and the Freezes let a cluster start.
// It is zero if they never do. It counts nothing that can turn out shorter: no estimate, and no soak that has yet to start.
func (t Timetable) NotBefore(c *Cluster, from time.Time) time.Time {
	if !c.urgent(t.s.now) {
		for i := range max(0, min(c.Wave, t.s.current)) {
			// With automatic recovery, any cluster may take the place of a canary that is lost during its soak.
			if w := &t.s.waves[i]; !w.Canary || !t.s.Recovers {
				from = Later(from, w.earliestSoakEnd())
			}
		}
	}
	return t.s.schedules.of(c).earliestStart(nil, from)
}

// earliestSoakEnd is zero unless the soak runs. To a view that has not read the CheckRuns, a soak with checks seems stopped, but
// the stored clock shows that it runs.
func (w *wave) earliestSoakEnd() time.Time {
	if w.soak.stoppedBy == nil || w.SoakClock.Since.IsZero() {
		return w.soak.until
	}
	return w.SoakClock.Since.Add(w.Soak - w.SoakClock.Elapsed)
}

// Window returns the maintenance window of a cluster that contains a time, or else the next one. It is zero without a calendar.
func (t Timetable) Window(c *Cluster, at time.Time) window.Span {
	_, span, _ := t.s.schedules.of(c).calendar.Fits(at, 0)
	return span
}

// Closed returns why the calendars and Freezes of a cluster do not let it start now, or nil.
func (t Timetable) Closed(c *Cluster) *Waiting {
	return cmp.Or(t.s.schedules.frozen(c), t.s.schedules.closed(c))
}

// longSkip is the delay from which finishInWindow is reported. It takes a fleet with a long quarterly window 90 days.
const longSkip = 14 * oneDay

// SkipsWindowsUntil returns when a cluster starts, if finishInWindow delays that by more than two weeks after a window in which its
// first machine would fit. Otherwise it returns zero.
func (t Timetable) SkipsWindowsUntil(c *Cluster) time.Time {
	if len(c.Work) == 0 || !c.Work[0].InOneWindow || !c.notStarted() {
		return time.Time{}
	}
	h := t.s.schedules.of(c)
	start := func(unit workUnit) time.Time {
		if why, _ := h.mayStart(unit); why != nil {
			return why.Until
		}
		return t.s.now
	}
	first, whole := start(nextUnit(c.Work)), start(h.startUnit(c.Work))
	if first.IsZero() || whole.Sub(first) <= longSkip {
		return time.Time{}
	}
	return whole
}
