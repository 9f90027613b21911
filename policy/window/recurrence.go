// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"math"
	"time"
)

// firstDay and lastDay limit the dates of rules.
var (
	firstDay = dayOf(1900, 1, 1)
	lastDay  = dayOf(2199, 12, 31)
)

// occurs reports whether a rule has a date from a day on.
func (r *rule) occurs(day int64) bool {
	for range r.dates(day, lastDay) {
		return true
	}
	return false
}

// starts are the local times at which a window or exclusion starts: those of a rule, with RDATE and without EXDATE.
type starts struct {
	rule *rule
	// first and last limit the rule by local time, lastInstant limits it by UTC time in seconds. All three are
	// included.
	first, last, lastInstant int64
	// rdates are local times, rdateInstants are UTC times.
	rdates, rdateInstants []int64
	// exdates are local times, exdateDays whole days, exdateInstants UTC times. daysNearExdates are all days on
	// which one of them may fall.
	exdates, exdateDays, exdateInstants, daysNearExdates map[int64]bool
	// allDay means that each occurrence covers whole local days, however long they are.
	allDay bool
}

// unbounded returns all starts of a rule.
func unbounded(r *rule) starts {
	return starts{rule: r, first: math.MinInt64, last: math.MaxInt64, lastInstant: math.MaxInt64}
}

// recurrence is a repeated span, in a time zone.
type recurrence struct {
	starts

	location *time.Location
	// duration is in nanoseconds.
	duration int64
	// pattern holds the spans of a normal day, in nanoseconds from its midnight. It is nil if days differ.
	pattern []span
}

func newRecurrence(s starts, location *time.Location, duration time.Duration) recurrence {
	r := recurrence{starts: s, location: location, duration: int64(duration)}
	if len(s.rule.positions) == 0 {
		r.pattern = r.patternOf(s.rule.times)
	}
	return r
}

// patternOf returns the spans of a day that start at the given times, in nanoseconds from its midnight.
func (r *recurrence) patternOf(times []int64) []span {
	spans := make([]span, len(times))
	for i, time := range times {
		spans[i] = span{time * second, time*second + r.duration}
	}
	return union(spans)
}

// appendSpans appends the spans that overlap within, and some spans near it.
func (r *recurrence) appendSpans(spans []span, within span) []span {
	// A time zone and a clock change move a start by less than two days.
	first := max(firstDay, floorDiv(within.start-r.duration, daySeconds*second)-2)
	last := min(lastDay, floorDiv(within.end, daySeconds*second)+2)
	offsets := offsetCache{location: r.location}
	from, to := max(first, floorDiv(r.first, daySeconds)), min(last, floorDiv(r.last, daySeconds))
	for day, times := range r.rule.dates(from, to) {
		spans = r.appendDay(spans, day, times, &offsets)
	}
	for _, wall := range r.rdates {
		day := floorDiv(wall, daySeconds)
		if day < first || day > last {
			continue
		}
		if at := earliestInstant(r.location, wall); !r.isExcluded(wall, at) {
			spans = append(spans, r.from(at))
		}
	}
	for _, at := range r.rdateInstants {
		if !r.isExcluded(at+offsetPeriodAt(r.location, at).offset, at) {
			spans = append(spans, r.from(at))
		}
	}
	return spans
}

// appendDay appends the spans that start on a day at the given times.
func (r *recurrence) appendDay(spans []span, day int64, times []int64, offsets *offsetCache) []span {
	midnight := day * daySeconds
	periods := offsets.aroundDay(day)
	offset := periods[0].offset
	inside := midnight >= r.first && midnight+daySeconds <= r.last && midnight-offset+daySeconds <= r.lastInstant
	if r.allDay || len(periods) > 1 || !inside || r.daysNearExdates[day] {
		for _, time := range times {
			wall := midnight + time
			at := periods.earliest(wall)
			if wall >= r.first && wall <= r.last && at <= r.lastInstant && !r.isExcluded(wall, at) {
				spans = append(spans, r.from(at))
			}
		}
		return spans
	}
	pattern := r.pattern
	if pattern == nil {
		pattern = r.patternOf(times)
	}
	shift := (midnight - offset) * second
	for _, s := range pattern {
		spans = append(spans, span{s.start + shift, s.end + shift})
	}
	return spans
}

// from returns the span that starts at a UTC time in seconds.
func (r *recurrence) from(at int64) span {
	if !r.allDay {
		return span{at * second, at*second + r.duration}
	}
	first := floorDiv(at+offsetPeriodAt(r.location, at).offset, daySeconds)
	last := first + (r.duration-1)/(daySeconds*second)
	return span{dayStart(r.location, first) * second, dayEnd(r.location, last) * second}
}

// isExcluded reports whether EXDATE removes a start.
func (s *starts) isExcluded(wall, at int64) bool {
	return s.exdates[wall] || s.exdateDays[floorDiv(wall, daySeconds)] || s.exdateInstants[at]
}

// offsetCache returns the UTC offsets of days. It is fast if days are queried in order, since most days have one offset.
type offsetCache struct {
	location *time.Location
	periods  offsetPeriods
}

func (c *offsetCache) aroundDay(day int64) offsetPeriods {
	first, last := day*daySeconds, (day+1)*daySeconds
	if len(c.periods) == 1 && first-maxOffset >= c.periods[0].start && last+maxOffset <= c.periods[0].end {
		return c.periods
	}
	c.periods = offsetPeriodsAround(c.location, first, last)
	return c.periods
}
