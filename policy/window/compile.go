// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Compile validates a Spec and builds its Calendar. The error is of type Problems and lists every problem. Warnings describe
// settings that are valid but probably unintended, such as a window that overlaps its next occurrence.
func Compile(s Spec) (c *Calendar, warnings Problems, err error) {
	compiler := compiler{}
	location, problem := loadZone(s.TimeZone)
	if problem != nil {
		compiler.addProblem("timeZone", problem)
		location = time.UTC
	}
	compiler.zone = location
	c = &Calendar{location: location}
	if len(s.Windows) == 0 {
		compiler.addProblem("windows", problemf("", `add a window, for example {schedule: "0 2 * * 6", duration: 4h}`,
			"has no window, so the calendar would never open"))
	}
	for i, window := range s.Windows {
		field := fmt.Sprintf("windows[%d]", i)
		if r, ok := compiler.recurrence(field, window, false); ok {
			c.windows = append(c.windows, r)
			compiler.warnIfOverlapping(field, &r)
		}
	}
	for i, exclusion := range s.Exclusions {
		compiler.exclusion(c, fmt.Sprintf("exclusions[%d]", i), exclusion)
	}
	if len(compiler.problems) > 0 {
		return nil, compiler.warnings, compiler.problems
	}
	c.excluded = union(c.excluded)
	compiler.warnIfNeverOpen(c)
	return c, compiler.warnings, nil
}

// compiler collects the problems and warnings of a Spec.
type compiler struct {
	zone               *time.Location
	problems, warnings Problems
}

// addProblem records a problem, unless it is nil.
func (c *compiler) addProblem(field string, problem *Problem) {
	if problem != nil {
		c.problems = append(c.problems, problem.at(field))
	}
}

func (c *compiler) addWarning(field string, problem *Problem) {
	c.warnings = append(c.warnings, problem.at(field))
}

// recurrence reads a Recurrence, and reports whether it is valid.
func (c *compiler) recurrence(field string, spec Recurrence, exclusion bool) (recurrence, bool) {
	before := len(c.problems)
	s := c.starts(field, spec, exclusion)
	c.addProblem(field+".duration", checkDuration(spec.Duration))
	if len(c.problems) > before {
		return recurrence{}, false
	}
	if c.checkStarts(field, spec, &s); len(c.problems) > before {
		return recurrence{}, false
	}
	return newRecurrence(s, c.zone, spec.Duration), true
}

func (c *compiler) starts(field string, spec Recurrence, exclusion bool) starts {
	switch {
	case spec.Schedule != "" && spec.RRule != "":
		c.addProblem(field, problemf("", "remove one of them", "has both schedule and rrule"))
	case spec.RRule != "":
		s, problem := parseRRule(spec.RRule, c.zone, exclusion)
		c.addProblem(field+".rrule", problem)
		return s
	case spec.Schedule != "":
		r, problem := parseCron(spec.Schedule)
		c.addProblem(field+".schedule", problem)
		return unbounded(r)
	default:
		c.addProblem(field, problemf("", `write for example schedule: "0 2 * * 6"`, "has neither schedule nor rrule"))
	}
	return starts{}
}

func checkDuration(d time.Duration) *Problem {
	least, most := text.Setting(MinDuration), text.Setting(MaxDuration)
	fix := fmt.Sprintf("write a duration from %s to %s, for example 4h", least, most)
	switch {
	case d == 0:
		return problemf("", fix, "is missing")
	case d < 0:
		return problemf(text.Setting(d), fix, "is negative")
	case d < MinDuration:
		return problemf(text.Setting(d), fix, "is shorter than %s", least)
	case d > MaxDuration:
		return problemf(text.Setting(d), fix, "is longer than %s", most)
	}
	return nil
}
