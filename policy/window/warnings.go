// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// These constants limit the search for a window that overlaps its next occurrence.
const (
	maxCheckedStarts = 100
	checkedSeconds   = 2 * 366 * daySeconds
)

// defaultCheckFrom is used for schedules without a first start. It is a year before a leap day.
var defaultCheckFrom = dayOf(2027, 1, 1) * daySeconds

// each calls visit with each start from a local time on, until visit returns false. RDATEs come last.
func (s *starts) each(location *time.Location, from int64, visit func(wall int64) bool) {
	from = max(from, s.first)
	last := min(lastDay, floorDiv(s.last, daySeconds), floorDiv(s.lastInstant, daySeconds)+2)
	for day, times := range s.rule.dates(max(firstDay, floorDiv(from, daySeconds)), last) {
		for _, time := range times {
			wall := day*daySeconds + time
			at := earliestInstant(location, wall)
			if wall >= from && wall <= s.last && at <= s.lastInstant && !s.isExcluded(wall, at) && !visit(wall) {
				return
			}
		}
	}
	for _, wall := range s.rdates {
		if !s.isExcluded(wall, earliestInstant(location, wall)) && !visit(wall) {
			return
		}
	}
	for _, at := range s.rdateInstants {
		if wall := at + offsetPeriodAt(location, at).offset; !s.isExcluded(wall, at) && !visit(wall) {
			return
		}
	}
}

// checkStarts rejects a schedule without any start, and warns about a DTSTART or EXDATE that has no effect.
func (c *compiler) checkStarts(field string, spec Recurrence, s *starts) {
	name, text := ".schedule", spec.Schedule
	if spec.RRule != "" {
		name, text = ".rrule", spec.RRule
	}
	found := false
	s.each(c.zone, math.MinInt64, func(int64) bool {
		found = true
		return false
	})
	if !found {
		c.addProblem(field+name, problemf(text, "check DTSTART, UNTIL and EXDATE", "never starts"))
		return
	}
	if s.first != math.MinInt64 && !s.includes(s.first) {
		c.addWarning(field+name, problemf(text, "write a DTSTART that matches its RRULE",
			"has DTSTART at %s, which its RRULE does not match, so no window starts then", formatWall(s.first)))
	}
	for _, wall := range slices.Sorted(maps.Keys(s.exdates)) {
		if len(s.rdateInstants) == 0 && !s.includes(wall) {
			c.addWarning(field+name, problemf(text, "write the start time of an occurrence",
				"has EXDATE at %s, which matches no occurrence", formatWall(wall)))
		}
	}
}

// includes reports whether a local time is a start, if EXDATE is ignored.
func (s *starts) includes(wall int64) bool {
	if slices.Contains(s.rdates, wall) {
		return true
	}
	day := floorDiv(wall, daySeconds)
	for _, times := range s.rule.dates(day, day) {
		return slices.Contains(times, wall-day*daySeconds) && wall >= s.first && wall <= s.last
	}
	return false
}

// warnIfOverlapping warns if a window is longer than the time to its next start.
func (c *compiler) warnIfOverlapping(field string, r *recurrence) {
	duration := time.Duration(r.duration)
	seen := 0
	var first, before int64
	r.each(c.zone, r.checkFrom(), func(wall int64) bool {
		apart := time.Duration(wall-before) * time.Second
		if seen > 0 && apart > 0 && apart < duration {
			c.addWarning(field+".duration", problemf(text.Setting(duration), "write at most "+text.Setting(apart),
				"is longer than the %s from one start (%s) to the next (%s), so the occurrences merge",
				text.Setting(apart), formatWall(before), formatWall(wall)))
			return false
		}
		if seen == 0 {
			first = wall
		}
		before = wall
		seen++
		return seen < maxCheckedStarts && wall-first < checkedSeconds
	})
}

// checkFrom returns the local time from which starts are checked.
func (s *starts) checkFrom() int64 {
	switch end := min(s.last, s.lastInstant); {
	case s.first != math.MinInt64:
		return s.first
	case end < defaultCheckFrom:
		return end - 9*366*daySeconds
	default:
		return defaultCheckFrom
	}
}

// warnIfNeverOpen warns if the exclusions cover all windows.
func (c *compiler) warnIfNeverOpen(calendar *Calendar) {
	if len(calendar.exclusions)+len(calendar.excluded) == 0 {
		return
	}
	for i := range calendar.windows {
		// Leap days are at most eight years apart.
		from := (calendar.windows[i].checkFrom() - 2*daySeconds) * second
		for at := from; at < from+9*366*daySeconds*second; {
			state := calendar.stateAt(at)
			if state.open {
				return
			}
			at = state.until
		}
	}
	c.addWarning("exclusions", problemf("", "shorten or remove one of them",
		"cover all windows, so the calendar never opens"))
}
