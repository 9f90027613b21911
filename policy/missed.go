// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy/window"
)

// missed is the last opening that has passed although clusters of a wave were waiting, and in which no cluster of that
// wave could begin machines. The reason is what was shown as the wait meanwhile. If that is still the wait for this
// very opening, the hub did not run. If several waves missed the same opening the first one is reported.
func (s *snapshot) missed() *Missed {
	var last *Missed
	for i, waiting := range s.waitingHours() {
		if len(waiting) == 0 {
			continue
		}
		shown := s.lastWaiting(i)
		if shown == nil {
			continue
		}
		h, span := lastPassed(waiting, shown)
		if h != nil && (last == nil || span.End.After(last.Span.End)) && !s.waves[i].used(span) {
			last = h.missed(span, s.waves[i].Name, shown)
		}
	}
	return last
}

// waitingHours are the hours of the clusters that have not begun, by wave.
func (s *snapshot) waitingHours() [][]*hours {
	waiting := make([][]*hours, len(s.waves))
	for i := range s.Clusters {
		c, wave := &s.Clusters[i], s.places.wave[i]
		if len(c.Calendars) == 0 || wave < s.current || !c.notStarted() {
			continue
		}
		if h := s.hours.of(c); !slices.Contains(waiting[wave], h) {
			waiting[wave] = append(waiting[wave], h)
		}
	}
	return waiting
}

// lastWaiting is what was last reported as the wait of a wave: that of the rollout for the current one; later ones have
// waited for their turn since the first wave began.
func (s *snapshot) lastWaiting(wave int) *Waiting {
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

// used: a cluster of the wave that has begun was allowed to begin machines within an opening.
func (w *wave) used(span window.Span) bool {
	for _, c := range w.all() {
		if !c.pending() && !c.NotAfter.IsZero() && !c.NotAfter.Before(span.Start) && !c.NotAfter.After(span.End) {
			return true
		}
	}
	return false
}

// lastPassed is the last opening that has passed since a wait was shown, with the hours that have it; nil: there is
// none.
func lastPassed(waiting []*hours, shown *Waiting) (*hours, window.Span) {
	for _, h := range waiting {
		h.recheckAt(h.closes, h.next.Start, h.next.End)
	}
	from, exact := shown.Since, shown.awaitsOpening()
	if exact {
		from = shown.Until
	}
	for _, h := range waiting {
		if h.open && !exact {
			continue // NotAfter of a cluster that used the last opening may lie in this one already
		}
		_, opening, ok := h.set.Fits(from, 0)
		if from.IsZero() || !ok || exact && !opening.Start.Equal(from) {
			continue // of another cluster, or the calendar was edited since
		}
		var last window.Span
		for ok && !opening.End.IsZero() && !opening.End.After(h.now) {
			last = opening
			opening, ok = h.set.Next(opening.Start)
		}
		if last.End.IsZero() {
			return nil, last
		}
		return h, last
	}
	return nil, window.Span{}
}

// awaitsOpening: it waits for an opening that begins at a known time.
func (w *Waiting) awaitsOpening() bool {
	return (w.Reason == ReasonWindowClosed || w.Reason == ReasonNotEnoughTimeLeft) && !w.Until.IsZero()
}

func (h *hours) missed(span window.Span, wave string, shown *Waiting) *Missed {
	missed := &Missed{Span: span, Reason: shown.Reason}
	why := shown.Reason
	switch {
	case shown.awaitsOpening():
		missed.Reason = ReasonHubDown
		why = "the hub was not running"
	case shown.Message != "":
		why += ": " + shown.Message
	}
	missed.Message = fmt.Sprintf("no cluster of wave %s started in the window from %s to %s: %s", wave,
		stamp(span.Start), stamp(span.End), why)
	if h.reopens {
		missed.Message += "; the next one opens at " + h.withNames(h.format(h.next.Start))
	}
	return missed
}
