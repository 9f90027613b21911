// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import "time"

// searchRange is how far a search looks. Leap days that fall on a given weekday can be 40 years apart.
const searchRange = 45 * 366 * 24 * int64(time.Hour)

// maxSteps limits a search. It is enough for several years of calendars that open every few minutes and never
// together.
const maxSteps = 1 << 18

// stepsPerCacheLookup is the number of search steps between two cache lookups.
const stepsPerCacheLookup = 16

// stateSource is a Calendar or a Set.
type stateSource interface{ stateAt(at int64) state }

// stateEnd returns when the state at a time ends, or noEnd if it does not end within the searchRange.
func stateEnd(s stateSource, at int64) int64 {
	bound, found := addClamped(at, searchRange), int64(noEnd)
	current := s.stateAt(at)
	cache, cached := s.(closedPeriodCache)
	cached = cached && !current.open
	steps := 0
	for ; current.until < bound && steps < maxSteps; steps++ {
		if cached && steps%stepsPerCacheLookup == 0 {
			if current.until = cache.skipClosed(current.until); current.until >= bound {
				break
			}
		}
		next := s.stateAt(current.until)
		if next.open != current.open {
			found = current.until
			break
		}
		current.until = next.until
	}
	if cached && steps >= minCachedSteps {
		cache.cacheClosed(span{at, current.until})
	}
	return found
}

// stateStart returns when the state at a time started, or noStart if it did not start within the searchRange.
func stateStart(s stateSource, at int64) int64 {
	bound := addClamped(at, -searchRange)
	current := s.stateAt(at)
	for steps := 0; current.from > bound && steps < maxSteps; steps++ {
		before := s.stateAt(current.from - 1)
		if before.open != current.open {
			return current.from
		}
		current.from = before.from
	}
	return noStart
}

// addClamped adds without overflow.
func addClamped(at, by int64) int64 {
	switch {
	case by > 0 && at > noEnd-by:
		return noEnd
	case by < 0 && at < noStart-by:
		return noStart
	}
	return at + by
}

func closesAt(s stateSource, t time.Time) (time.Time, bool) {
	at := instantOf(t)
	if !s.stateAt(at).open {
		return time.Time{}, false
	}
	closes := stateEnd(s, at)
	return timeOf(closes), closes != noEnd
}

func next(s stateSource, t time.Time) (Span, bool) {
	opening, found := nextWindow(s, instantOf(t))
	if !found {
		return Span{}, false
	}
	return opening.times(), true
}

// nextWindow returns the first window that starts after a time.
func nextWindow(s stateSource, at int64) (span, bool) {
	if s.stateAt(at).open {
		at = stateEnd(s, at)
	}
	if at == noEnd {
		return span{}, false
	}
	opens := stateEnd(s, at)
	if opens == noEnd {
		return span{}, false
	}
	return span{opens, stateEnd(s, opens)}, true
}
