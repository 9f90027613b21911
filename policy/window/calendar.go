// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"sync"
	"time"
)

// MinDuration and MaxDuration limit the duration of a window or exclusion.
const (
	MinDuration = 15 * time.Minute
	MaxDuration = 31 * 24 * time.Hour
)

// Spec is the user-provided definition of a calendar.
type Spec struct {
	// TimeZone is the name of a region, such as Europe/Berlin. Empty means UTC.
	TimeZone string
	// Windows define when maintenance is allowed. There must be at least one.
	Windows []Recurrence
	// Exclusions define when maintenance is not allowed, even during a window.
	Exclusions []Exclusion
}

// Recurrence defines when a window or exclusion starts, in the time zone of the calendar, and how long it lasts. Exactly one of
// Schedule and RRule is set.
type Recurrence struct {
	// Schedule is a cron expression with five fields.
	Schedule string
	// RRule is a recurrence of RFC 5545: an RRULE line, with optional lines DTSTART, EXDATE and RDATE, for example
	//
	//	DTSTART;TZID=Europe/Berlin:20261018T023000
	//	RRULE:FREQ=WEEKLY;BYDAY=SU
	//
	// DTSTART can be omitted if the rule has BYHOUR and the day, and neither COUNT nor INTERVAL.
	RRule string
	// Duration is elapsed time, from MinDuration to MaxDuration.
	Duration time.Duration
}

// Exclusion either recurs or has fixed dates.
type Exclusion struct {
	Recurrence
	// From and To are for fixed dates. They are two times such as 2026-12-24T18:00:00Z, and the exclusion ends at
	// To, or two local dates such as 2026-12-24, and the exclusion ends with the day To.
	From, To string
}

// Calendar is a compiled Spec. It is immutable and safe for concurrent use. It is closed before 1900 and from 2200 on.
type Calendar struct {
	location   *time.Location
	windows    []recurrence
	exclusions []recurrence
	// excluded are the exclusions with fixed dates.
	excluded []span

	mu        sync.RWMutex
	blocks    map[int64][]span
	cacheUsed int
	// closedPeriods are cached for sets of this calendar and others. If there are too many, nextReplaced is overwritten.
	closedPeriods []closedPeriod
	nextReplaced  int
}

// Location returns the time zone of the calendar.
func (c *Calendar) Location() *time.Location { return c.location }

// Open reports whether maintenance is allowed at t.
func (c *Calendar) Open(t time.Time) bool { return c.stateAt(instantOf(t)).open }

// ClosesAt returns when the calendar closes, if it is open at t. Windows that touch or overlap count as one. It
// returns false if the calendar is closed at t, or does not close within 45 years.
func (c *Calendar) ClosesAt(t time.Time) (time.Time, bool) { return closesAt(c, t) }

// Next returns when the calendar opens next after t, and when it closes after that. End is zero if it never closes
// again. It returns false if the calendar does not open within 45 years.
func (c *Calendar) Next(t time.Time) (Span, bool) { return next(c, t) }

// A calendar is computed in blocks of this length, when they are needed.
const blockLength = 32 * 24 * int64(time.Hour)

// maxCacheUsed limits the number of computed blocks plus the number of spans in them.
const maxCacheUsed = 1 << 16

// stateAt returns the state at a time. It ends at the latest where the block ends.
func (c *Calendar) stateAt(at int64) state {
	switch {
	case at < minInstant:
		return state{from: noStart, until: minInstant}
	case at >= endInstant:
		return state{from: endInstant, until: noEnd}
	}
	number := floorDiv(at, blockLength)
	within := span{max(minInstant, number*blockLength), min(endInstant, (number+1)*blockLength)}
	return stateWithin(at, c.block(number, within), within)
}

// block returns when the calendar is open within a span, from the cache if possible.
func (c *Calendar) block(number int64, within span) []span {
	c.mu.RLock()
	spans, found := c.blocks[number]
	c.mu.RUnlock()
	if found {
		return spans
	}
	spans = c.expand(within)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blocks == nil || c.cacheUsed > maxCacheUsed {
		c.blocks, c.cacheUsed = map[int64][]span{}, 0
	}
	c.blocks[number] = spans
	c.cacheUsed += len(spans) + 1
	return spans
}

// expand computes when the calendar is open within a span. The result can contain more than that.
func (c *Calendar) expand(within span) []span {
	var open []span
	for i := range c.windows {
		open = c.windows[i].appendSpans(open, within)
	}
	open = union(open)
	if len(open) == 0 {
		return nil
	}
	excluded := append([]span(nil), c.excluded...)
	for i := range c.exclusions {
		excluded = c.exclusions[i].appendSpans(excluded, within)
	}
	return subtract(open, union(excluded))
}
