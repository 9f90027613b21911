// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"slices"
	"time"
)

// Horizon is how far ahead Fits, Longest and Pack search for a window.
const Horizon = 366 * 24 * time.Hour

// Set combines calendars. It is open if all of them are open. The zero value is always open.
type Set struct {
	calendars []*Calendar
	// closed are spans during which the set is closed, regardless of its calendars.
	closed []span
}

// NewSet combines calendars. Without calendars the set is always open. With a nil calendar it is always closed,
// since a calendar that is missing or invalid must not open anything.
func NewSet(calendars ...*Calendar) Set {
	if slices.Contains(calendars, nil) {
		return Set{closed: []span{{noStart, noEnd}}}
	}
	return Set{calendars: slices.Clone(calendars)}
}

// Except returns the set without some spans, for example without freezes. A span without Start or End is unlimited
// on that side. A span that ends before it starts is ignored.
func (s Set) Except(spans ...Span) Set {
	closed := slices.Clone(s.closed)
	for _, span := range spans {
		closed = append(closed, spanOf(span))
	}
	s.closed = union(closed)
	return s
}

// Always reports whether the set is open at all times.
func (s Set) Always() bool { return len(s.calendars) == 0 && len(s.closed) == 0 }

// Open reports whether maintenance is allowed at t.
func (s Set) Open(t time.Time) bool { return s.stateAt(instantOf(t)).open }

// ClosesAt returns when the set closes, as Calendar.ClosesAt does.
func (s Set) ClosesAt(t time.Time) (time.Time, bool) { return closesAt(s, t) }

// Next returns when the set opens next, as Calendar.Next does.
func (s Set) Next(t time.Time) (Span, bool) { return next(s, t) }

// Openings returns the next n windows that start after t, or fewer if there are no more.
func (s Set) Openings(t time.Time, n int) []Span {
	var openings []Span
	for at := instantOf(t); len(openings) < n; {
		opening, found := nextWindow(s, at)
		if !found {
			break
		}
		openings = append(openings, opening.times())
		at = opening.start
	}
	return openings
}

// OpenTime returns for how long the set is open between two times. It looks at most 45 years ahead.
func (s Set) OpenTime(from, to time.Time) time.Duration {
	if s.Always() {
		return max(0, to.Sub(from))
	}
	var open int64
	at, last := instantOf(from), instantOf(to)
	last = min(last, addClamped(at, searchRange))
	for steps := 0; at < last && steps < maxSteps; steps++ {
		state := s.stateAt(at)
		until := min(state.until, last)
		if state.open {
			open += until - at
		}
		at = until
	}
	return time.Duration(open)
}

// stateAt returns the state at a time, as far as it is known without a search.
func (s Set) stateAt(at int64) state {
	current := state{open: true, from: noStart, until: noEnd}
	if len(s.closed) > 0 {
		current = stateWithin(at, s.closed, span{noStart, noEnd})
		current.open = !current.open
	}
	for _, calendar := range s.calendars {
		current = current.intersect(calendar.stateAt(at))
	}
	return current
}

// intersect returns the common state of two sources: open if both are open.
func (s state) intersect(other state) state {
	switch {
	case s.open && other.open:
		return state{open: true, from: max(s.from, other.from), until: min(s.until, other.until)}
	case s.open:
		return other
	case other.open:
		return s
	default:
		return state{from: min(s.from, other.from), until: max(s.until, other.until)}
	}
}
