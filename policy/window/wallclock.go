// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"math"
	"time"
)

// Local times, in variables called wall, are numbers here: seconds since 1970-01-01 00:00 on the local clock, as if
// there were no time zones. Local dates are days since then. This file converts between local times and UTC times,
// which are in seconds too.

const daySeconds = 24 * 60 * 60

// maxOffset is more than the offset of any time zone from UTC, in seconds.
const maxOffset = 26 * 60 * 60

// offsetPeriod is the time from start until before end, in UTC, during which a time zone has one offset. The next
// period can have the same offset.
type offsetPeriod struct{ start, end, offset int64 }

// offsetPeriodAt returns the period that contains a UTC time.
func offsetPeriodAt(location *time.Location, at int64) offsetPeriod {
	t := time.Unix(at, 0).In(location)
	_, offset := t.Zone()
	p := offsetPeriod{start: math.MinInt64, end: math.MaxInt64, offset: int64(offset)}
	start, end := t.ZoneBounds()
	if !start.IsZero() {
		p.start = start.Unix()
	}
	if !end.IsZero() {
		p.end = end.Unix()
	}
	if p.end <= at {
		// For years that are not in the time zone data ZoneBounds assumes 365 days. On the last day of a leap year
		// it returns an end that has passed.
		p.end = (floorDiv(at, daySeconds) + 1) * daySeconds
	}
	return p
}

// offsetPeriods are consecutive periods with different offsets.
type offsetPeriods []offsetPeriod

// offsetPeriodsAround returns the periods that are needed to convert local times from first to last.
func offsetPeriodsAround(location *time.Location, first, last int64) offsetPeriods {
	var periods offsetPeriods
	p := offsetPeriodAt(location, first-maxOffset)
	for p.end < last+maxOffset {
		next := offsetPeriodAt(location, p.end)
		if next.offset == p.offset {
			p.end = next.end
			continue
		}
		periods, p = append(periods, p), next
	}
	return append(periods, p)
}

// earliest returns the first UTC time at which the clock shows a local time. For a local time that the clock skips,
// it uses the offset before the gap, so that 02:30 becomes 03:30 (RFC 5545, 3.3.5).
func (c offsetPeriods) earliest(wall int64) int64 {
	for i, p := range c {
		at := wall - p.offset
		// A time before the period is in the gap before it, and the previous period has handled that.
		if at < p.end || i+1 < len(c) && wall-c[i+1].offset < p.end {
			return at
		}
	}
	return wall - c[len(c)-1].offset
}

// latest returns the last UTC time at which the clock shows a local time, or the end of the gap that skips it.
func (c offsetPeriods) latest(wall int64) int64 {
	for i := len(c) - 1; i > 0; i-- {
		switch p := c[i]; {
		case wall-p.offset >= p.start:
			return wall - p.offset
		case wall-c[i-1].offset >= p.start:
			return p.start
		}
	}
	return wall - c[0].offset
}

func earliestInstant(location *time.Location, wall int64) int64 {
	return offsetPeriodsAround(location, wall, wall).earliest(wall)
}

// dayStart returns when a local date starts, even if the clock skips midnight.
func dayStart(location *time.Location, day int64) int64 {
	at := earliestInstant(location, day*daySeconds)
	if p := offsetPeriodAt(location, at); at+p.offset > day*daySeconds {
		return p.start
	}
	return at
}

// dayEnd returns when a local date has ended, even if the clock shows midnight twice.
func dayEnd(location *time.Location, day int64) int64 {
	midnight := (day + 1) * daySeconds
	return offsetPeriodsAround(location, midnight, midnight).latest(midnight)
}

// weekdayOf returns the weekday of a day. 0 is Sunday.
func weekdayOf(day int64) int { return int(((day+4)%7 + 7) % 7) }

// date is a local date with the numbers that rules need.
type date struct {
	year, month, day int
	// yearDay is 1 on January 1.
	yearDay                 int
	monthLength, yearLength int
	weekday                 int
}

func dateOf(day int64) date {
	t := time.Unix(day*daySeconds, 0).UTC()
	year, month, dayOfMonth := t.Date()
	return date{
		year: year, month: int(month), day: dayOfMonth, yearDay: t.YearDay(), weekday: weekdayOf(day),
		monthLength: monthLength(year, int(month)), yearLength: yearLength(year),
	}
}

func dayOf(year, month, day int) int64 {
	return floorDiv(time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC).Unix(), daySeconds)
}

func isLeapYear(year int) bool { return year%4 == 0 && (year%100 != 0 || year%400 == 0) }

func yearLength(year int) int {
	if isLeapYear(year) {
		return 366
	}
	return 365
}

func monthLength(year, month int) int {
	switch month {
	case 2:
		return yearLength(year) - 337
	case 4, 6, 9, 11:
		return 30
	default:
		return 31
	}
}

func floorDiv(a, b int64) int64 {
	q := a / b
	if a%b != 0 && (a < 0) != (b < 0) {
		q--
	}
	return q
}

// formatWall formats a local time for messages.
func formatWall(wall int64) string {
	layout := "Mon 2006-01-02 15:04"
	if wall%60 != 0 {
		layout += ":05"
	}
	return time.Unix(wall, 0).UTC().Format(layout)
}
