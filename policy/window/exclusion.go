// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"regexp"
	"time"
)

const fixFromTo = "write a time such as 2026-12-24T18:00:00Z, or a date such as 2026-12-24"

var (
	instantText = regexp.MustCompile(`^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$`)
	dateText    = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`)
)

// exclusion adds an exclusion to the calendar.
func (c *compiler) exclusion(calendar *Calendar, field string, spec Exclusion) {
	if spec.From == "" && spec.To == "" {
		if spec.Schedule == "" && spec.RRule == "" {
			c.addProblem(field, problemf("", "write schedule or rrule with duration, or from and to",
				"has neither a schedule nor a date"))
			return
		}
		if r, ok := c.recurrence(field, spec.Recurrence, true); ok {
			calendar.exclusions = append(calendar.exclusions, r)
		}
		return
	}
	if spec.Recurrence != (Recurrence{}) {
		c.addProblem(field, problemf("", "remove one of them", "has both a schedule and a date"))
		return
	}
	if excluded, ok := c.fixedExclusion(field, spec.From, spec.To); ok {
		calendar.excluded = append(calendar.excluded, excluded)
	}
}

// fixedExclusion reads an exclusion with fixed dates.
func (c *compiler) fixedExclusion(field, from, to string) (span, bool) {
	start, startDate, problem := c.parseEnd(from)
	c.addProblem(field+".from", problem)
	stop, stopDate, stopProblem := c.parseEnd(to)
	c.addProblem(field+".to", stopProblem)
	switch {
	case problem != nil || stopProblem != nil:
		return span{}, false
	case startDate != stopDate:
		c.addProblem(field, problemf(from+", "+to, "write two times or two dates",
			"is a time and a date"))
		return span{}, false
	case startDate && stop.start < start.start || !startDate && stop.start <= start.start:
		c.addProblem(field+".to", problemf(to, "write one after "+from, "is not after from"))
		return span{}, false
	}
	return span{start.start, stop.end}, true
}

// parseEnd reads From or To: a time, or a date, which is returned from its first moment to its last.
func (c *compiler) parseEnd(text string) (at span, date bool, problem *Problem) {
	switch {
	case text == "":
		return span{}, false, problemf("", fixFromTo, "is missing, but from and to are needed together")
	case dateText.MatchString(text):
		t, err := time.Parse(time.DateOnly, text)
		if err != nil || t.Year() < 1900 || t.Year() > 2199 {
			return span{}, false, problemf(text, fixFromTo, "is not a date from 1900 to 2199")
		}
		day := floorDiv(t.Unix(), daySeconds)
		return span{dayStart(c.zone, day) * second, dayEnd(c.zone, day) * second}, true, nil
	case instantText.MatchString(text):
		t, err := time.Parse(time.RFC3339, text)
		if err != nil || t.Year() < 1900 || t.Year() > 2199 {
			return span{}, false, problemf(text, fixFromTo, "is not a time from 1900 to 2199")
		}
		at := instantOf(t)
		return span{at, at}, false, nil
	}
	return span{}, false, problemf(text, fixFromTo, "is neither a time with its zone nor a date")
}
