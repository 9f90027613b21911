// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// Span is the time from Start to before End. A zero Start or End means that it is unlimited on that side.
type Span struct{ Start, End time.Time }

// Contains reports whether t is in the span.
func (s Span) Contains(t time.Time) bool {
	return (s.Start.IsZero() || !t.Before(s.Start)) && (s.End.IsZero() || t.Before(s.End))
}

// Times are numbers in this package: nanoseconds since 1970, from minInstant to before endInstant.
var (
	minInstant = time.Date(1900, 1, 1, 0, 0, 0, 0, time.UTC).UnixNano()
	endInstant = time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC).UnixNano()
)

// noStart and noEnd are the limits of spans that are unlimited.
const (
	noStart = math.MinInt64
	noEnd   = math.MaxInt64
)

const second = int64(time.Second)

// instantOf converts a time. Times before 1900 and after 2200 are converted to the nearest number outside of the
// limits.
func instantOf(t time.Time) int64 {
	switch seconds := t.Unix(); {
	case seconds < minInstant/second:
		return minInstant - 1
	case seconds >= endInstant/second:
		return endInstant
	default:
		return t.UnixNano()
	}
}

// timeOf converts a number back. noStart and noEnd become the zero time.
func timeOf(at int64) time.Time {
	if at == noStart || at == noEnd {
		return time.Time{}
	}
	return time.Unix(0, at).UTC()
}

// span is a Span with numbers for times.
type span struct{ start, end int64 }

// length is math.MaxInt64 if the span is unlimited.
func (s span) length() int64 {
	if s.start == noStart || s.end == noEnd {
		return math.MaxInt64
	}
	return s.end - s.start
}

func (s span) times() Span { return Span{Start: timeOf(s.start), End: timeOf(s.end)} }

func spanOf(s Span) span {
	result := span{start: noStart, end: noEnd}
	if !s.Start.IsZero() {
		result.start = instantOf(s.Start)
	}
	if !s.End.IsZero() {
		result.end = instantOf(s.End)
	}
	return result
}

// union sorts spans, joins those that touch or overlap, and drops empty ones. It changes the slice.
func union(spans []span) []span {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	merged := spans[:0]
	for _, s := range spans {
		if s.start >= s.end {
			continue
		}
		if last := len(merged) - 1; last >= 0 && s.start <= merged[last].end {
			merged[last].end = max(merged[last].end, s.end)
			continue
		}
		merged = append(merged, s)
	}
	return merged
}

// subtract takes the removed spans away from others. Both must be results of union.
func subtract(from, removed []span) []span {
	if len(removed) == 0 {
		return from
	}
	left := make([]span, 0, len(from))
	for _, s := range from {
		for len(removed) > 0 && removed[0].end <= s.start {
			removed = removed[1:]
		}
		for _, r := range removed {
			if r.start >= s.end {
				break
			}
			if s.start < r.start {
				left = append(left, span{s.start, r.start})
			}
			s.start = max(s.start, r.end)
		}
		if s.start < s.end {
			left = append(left, s)
		}
	}
	return left
}

// state records whether a calendar is open. It is valid at least for the interval [from, until).
type state struct {
	open        bool
	from, until int64
}

// stateWithin returns the state at a time, where spans are the windows within a span. They must be a result of union.
func stateWithin(at int64, spans []span, within span) state {
	i, _ := slices.BinarySearchFunc(spans, at, func(s span, at int64) int {
		if s.end <= at {
			return -1
		}
		return 1
	})
	// spans[i] is the first span that ends after the time.
	closed := state{from: within.start, until: within.end}
	if i > 0 {
		closed.from = max(closed.from, spans[i-1].end)
	}
	if i == len(spans) {
		return closed
	}
	if spans[i].start > at {
		closed.until = min(closed.until, spans[i].start)
		return closed
	}
	return state{open: true, from: max(within.start, spans[i].start), until: min(within.end, spans[i].end)}
}
