// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy/window"
)

// A wave has its window on Saturday night, and still lacks an approval then. On Monday its status shows only the current wait, so no one
// would learn that a week was lost, or why. This file finds such a window after it has closed, and takes the cause from the last reported
// wait. The result is only reported, and changes no start.

// missed returns the last maintenance window in which a wave had waiting clusters but could start no machine. The reason is
// taken from the last reported wait. If that wait was for this same window, the hub was not running. If several waves missed
// the window, the first is reported.
func (s *rolloutSnapshot) missed(schedules [][]*schedule, used func(*wave, window.Span) bool) *Missed {
	var last *Missed
	for i, waiting := range schedules {
		if len(waiting) == 0 {
			continue
		}
		reported := s.lastWaiting(i)
		if reported == nil {
			continue
		}
		h, span := lastClosedWindow(waiting, reported)
		if h != nil && (last == nil || span.End.After(last.Span.End)) && !used(&s.waves[i], span) {
			last = h.missed(span, s.waves[i].Name, reported)
		}
	}
	return last
}

// waitingSchedules returns the schedules of the clusters that have not started, by wave.
func (s *rolloutSnapshot) waitingSchedules() [][]*schedule {
	waiting := make([][]*schedule, len(s.waves))
	for i := range s.Clusters {
		c, wave := &s.Clusters[i], s.assignment.wave[i]
		if !s.awaitsWindow(i) {
			continue
		}
		if h := s.schedules.of(c); !slices.Contains(waiting[wave], h) {
			waiting[wave] = append(waiting[wave], h)
		}
	}
	return waiting
}

// awaitsWindow reports whether a cluster of an incomplete wave has calendars and has not started.
func (s *rolloutSnapshot) awaitsWindow(i int) bool {
	return len(s.Clusters[i].Calendars) > 0 && s.assignment.wave[i] >= s.current && s.Clusters[i].notStarted()
}

// lastWaiting returns the last reported wait of a wave. For the current wave, that is the rollout's wait. Later waves have
// been waiting since the first wave started.
func (s *rolloutSnapshot) lastWaiting(wave int) *Waiting {
	if wave == s.current {
		return s.LastWaiting
	}
	why := s.wave().waitForWave()
	if s.LastWaiting != nil {
		why.Since = s.LastWaiting.Since
	}
	for i := range s.waves {
		why.Since = Earlier(why.Since, s.waves[i].StartedAt)
	}
	if why.Since.IsZero() {
		return nil
	}
	return why
}

// used reports whether a started cluster of the wave was allowed to start machines during a window.
func (w *wave) used(span window.Span) bool {
	for _, c := range w.all() {
		if c.used(span) {
			return true
		}
	}
	return false
}

func (c *Cluster) used(span window.Span) bool {
	return !c.pending() && !c.NotAfter.IsZero() && !c.NotAfter.Before(span.Start) && !c.NotAfter.After(span.End)
}

// lastClosedWindow returns the last window that has closed since a wait was reported, and the schedule that it belongs to. The
// schedule is nil if there is no such window.
func lastClosedWindow(waiting []*schedule, reported *Waiting) (*schedule, window.Span) {
	for _, h := range waiting {
		h.recheckAt(h.closes, h.next.Start, h.next.End)
	}
	from, exact := reported.Since, reported.awaitsWindow()
	if exact {
		from = reported.Until
	}
	for _, h := range waiting {
		if h.open && !exact {
			// A cluster that used the previous window may already have its NotAfter in this one.
			continue
		}
		_, span, ok := h.set.Fits(from, 0)
		if from.IsZero() || !ok || exact && !span.Start.Equal(from) {
			// The wait was for another cluster, or the calendar has been edited.
			continue
		}
		var last window.Span
		for ok && !span.End.IsZero() && !span.End.After(h.now) {
			last = span
			span, ok = h.set.Next(span.Start)
		}
		if last.End.IsZero() {
			return nil, last
		}
		return h, last
	}
	return nil, window.Span{}
}

// awaitsWindow reports whether the wait is for a maintenance window with a known start.
func (w *Waiting) awaitsWindow() bool {
	return ReasonIs(w.Reason, ForWindow) && !w.Until.IsZero()
}

func (h *schedule) missed(span window.Span, wave string, reported *Waiting) *Missed {
	missed := &Missed{Span: span, Reason: reported.Reason}
	why := Phrase(reported.Reason)
	switch {
	case reported.awaitsWindow():
		// A running hub would have started a cluster or reported another wait when the window opened.
		missed.Reason = ReasonHubDown
		why = "the hub was not running"
	case reported.Message != "":
		why = reported.Message
	}
	missed.Message = fmt.Sprintf("no cluster of wave %s started in the window from %s to %s: %s", wave,
		formatTime(span.Start), formatTime(span.End), why)
	if h.reopens {
		missed.Message += "; the next one opens at " + h.withNames(h.format(h.next.Start))
	}
	return missed
}
