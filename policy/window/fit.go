// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import "time"

// Packing describes how a sequence of tasks fits into maintenance windows.
type Packing struct {
	// Start is when the first task starts, and End is when the last one ends.
	Start, End time.Time
	// Openings is the number of windows that are needed.
	Openings int
}

// Fits returns the first time from t on at which work of duration d can start and finish before the set closes, and the window
// that contains it. It returns false if there is no such time within the Horizon.
func (s Set) Fits(t time.Time, d time.Duration) (at time.Time, in Span, ok bool) {
	if s.Always() {
		return t, Span{}, true
	}
	now := instantOf(t)
	fits, opening, ok := s.fits(now, int64(d))
	switch {
	case !ok:
		return time.Time{}, Span{}, false
	case fits == now:
		return t, opening.times(), true
	default:
		return timeOf(fits), opening.times(), true
	}
}

func (s Set) fits(from, d int64) (at int64, in span, ok bool) {
	if s.stateAt(from).open {
		if left := (span{from, stateEnd(s, from)}); d <= left.length() {
			return from, span{stateStart(s, from), left.end}, true
		}
	}
	at = from
	for range maxSteps {
		opening, found := nextWindow(s, at)
		if !found || opening.start > addClamped(from, int64(Horizon)) {
			break
		}
		if d <= opening.length() {
			return opening.start, opening, true
		}
		at = opening.start
	}
	return 0, span{}, false
}

// Longest returns the length of the longest window that starts after t, within the Horizon. It is zero if there is no window,
// and the longest Duration if one never closes.
func (s Set) Longest(t time.Time) time.Duration {
	from := instantOf(t)
	bound, longest := addClamped(from, int64(Horizon)), int64(0)
	for at, steps := from, 0; steps < maxSteps; steps++ {
		opening, found := nextWindow(s, at)
		if !found || opening.start > bound {
			break
		}
		longest, at = max(longest, opening.length()), opening.start
	}
	return time.Duration(longest)
}

// Pack schedules n consecutive tasks of duration d, each within one window. It returns false if no window within the Horizon is
// long enough, or if the tasks would take more than 45 years. If n or d is zero, the result starts and ends at t.
func (s Set) Pack(t time.Time, d time.Duration, n int) (Packing, bool) {
	if n <= 0 || d <= 0 {
		return Packing{Start: t, End: t}, true
	}
	now := instantOf(t)
	bound := addClamped(now, searchRange)
	var packing Packing
	for at, left := now, int64(n); left > 0; {
		begin, opening, found := s.fits(at, int64(d))
		if !found || packing.Openings >= maxSteps {
			return Packing{}, false
		}
		if packing.Openings == 0 {
			packing.Start = timeOf(begin)
		}
		packing.Openings++
		here := min(left, span{begin, opening.end}.length()/int64(d))
		if here > (bound-begin)/int64(d) {
			return Packing{}, false
		}
		at, left = begin+here*int64(d), left-here
		packing.End = timeOf(at)
	}
	return packing, true
}
