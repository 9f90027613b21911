// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"strings"
	"time"
)

// Cron cannot express every other Saturday, so a calendar also takes the lines of RFC 5545, such as DTSTART:20261205T020000 with
// RRULE:FREQ=WEEKLY;INTERVAL=2. These cases are easy to misread:
//
//   - DTSTART supplies the parts that the rule omits, and the origin of INTERVAL and COUNT. It opens a window only if it matches the rule.
//   - Times are in the zone of the calendar, which TZID can only repeat. RDATE, EXDATE and UNTIL may be in UTC.
//   - UNTIL is inclusive. An EXDATE without a time removes all starts on that date, and COUNT includes the removed starts.
//   - BYWEEKNO without BYDAY uses the weekday of DTSTART. BYSETPOS counts in the whole first period, also before DTSTART.

// rruleWeekdays are the weekdays of RFC 5545, from Sunday on.
var rruleWeekdays = []string{"SU", "MO", "TU", "WE", "TH", "FR", "SA"}

// parseRRule reads the lines of a recurrence of RFC 5545. Only an exclusion may have dates without a time of day.
func parseRRule(text string, zone *time.Location, exclusion bool) (starts, *Problem) {
	reader := rruleReader{zone: zone, exclusion: exclusion}
	for line := range strings.SplitSeq(text, "\n") {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if problem := reader.readLine(line); problem != nil {
			return starts{}, problem
		}
	}
	if reader.rule == "" {
		return starts{}, problemf(text, fixRRule, "has no line RRULE")
	}
	return reader.starts()
}

// rruleReader collects the values of the lines.
type rruleReader struct {
	zone *time.Location
	rule string
	// exclusion allows dates as starts, and allDay is set if there is one.
	exclusion, allDay bool
	// dtstart is a local time in seconds, or nil.
	dtstart         *int64
	rdates, exdates []dateTime
}

const (
	fixLine  = "write DTSTART, RRULE, EXDATE or RDATE"
	fixRRule = "write for example RRULE:FREQ=WEEKLY;BYDAY=SU;BYHOUR=2"
)

func (r *rruleReader) readLine(line string) *Problem {
	head, value, found := strings.Cut(line, ":")
	if !found && strings.HasPrefix(strings.ToUpper(line), "FREQ=") {
		head, value, found = "RRULE", line, true
	}
	if !found {
		return problemf(line, fixLine, "is not supported in rrule")
	}
	name, params, _ := strings.Cut(head, ";")
	switch strings.ToUpper(name) {
	case "RRULE":
		switch {
		case r.rule != "":
			return problemf(line, "add a window for each rule", "is a second RRULE")
		case params != "" || value == "":
			return problemf(line, fixRRule, "has parameters or no rule")
		}
		r.rule = value
		return nil
	case "DTSTART":
		return r.readDTStart(line, params, value)
	case "EXDATE":
		return r.readDates(line, params, value, &r.exdates)
	case "RDATE":
		return r.readDates(line, params, value, &r.rdates)
	case "EXRULE":
		return problemf(line, "add an exclusion with its own rrule", "is not supported in rrule")
	case "DTEND", "DURATION":
		return problemf(line, "write duration next to rrule", "is not supported in rrule")
	}
	return problemf(line, fixLine, "is not supported in rrule")
}

func (r *rruleReader) readDTStart(line, params, value string) *Problem {
	if r.dtstart != nil {
		return problemf(line, "remove one of them", "is a second DTSTART")
	}
	format, problem := r.parseParams(line, params)
	if problem != nil {
		return problem
	}
	start, problem := r.parseValue(value, format)
	switch {
	case problem != nil:
		return problem
	case start.dateOnly && r.exclusion:
		r.allDay = true
	case start.dateOnly:
		return problemf(line, "write DTSTART:"+value+"T020000", "has no time of day")
	case start.utc:
		p := offsetPeriodAt(r.zone, start.seconds)
		local := time.Unix(start.seconds+p.offset, 0).UTC().Format(localLayout)
		return problemf(line, "write DTSTART:"+local, "is in UTC, but the calendar is in %s", r.zone)
	}
	r.dtstart = &start.seconds
	return nil
}

// readDates reads the values of EXDATE or RDATE.
func (r *rruleReader) readDates(line, params, value string, into *[]dateTime) *Problem {
	format, problem := r.parseParams(line, params)
	if problem != nil {
		return problem
	}
	for text := range strings.SplitSeq(value, ",") {
		date, problem := r.parseValue(text, format)
		if problem != nil {
			return problem
		}
		if date.dateOnly && into == &r.rdates {
			if !r.exclusion {
				return problemf(text, "write "+text+"T020000", "has no time of day")
			}
			r.allDay = true
		}
		*into = append(*into, date)
	}
	return nil
}

// valueFormat holds the parameters that determine how the values of a line are parsed.
type valueFormat struct {
	hasTZID bool
	// kind is DATE, DATE-TIME or empty.
	kind string
}

func (r *rruleReader) parseParams(line, params string) (valueFormat, *Problem) {
	var format valueFormat
	if params == "" {
		return format, nil
	}
	for param := range strings.SplitSeq(params, ";") {
		name, value, _ := strings.Cut(param, "=")
		value = strings.Trim(value, `"`)
		switch strings.ToUpper(name) {
		case "TZID":
			if value == "Etc/UTC" {
				value = "UTC"
			}
			if value != r.zone.String() {
				fix := "remove TZID"
				if _, problem := loadZone(value); problem == nil {
					fix += ", or set timeZone: " + value
				}
				return format, problemf(line, fix, "has another time zone than the calendar, which is in %s", r.zone)
			}
			format.hasTZID = true
		case "VALUE":
			format.kind = strings.ToUpper(value)
			if format.kind != "DATE" && format.kind != "DATE-TIME" {
				return format, problemf(line, "write VALUE=DATE or VALUE=DATE-TIME", "has a VALUE that is not supported")
			}
		default:
			return format, problemf(line, "write only TZID or VALUE", "has a parameter that is not supported")
		}
	}
	return format, nil
}

// dateTime is a date, or a date with a time.
type dateTime struct {
	// seconds are in local time, or in UTC if utc is true. For a date they are its midnight.
	seconds       int64
	utc, dateOnly bool
}

// These are the date and time formats of RFC 5545.
const (
	dateLayout  = "20060102"
	localLayout = "20060102T150405"
	utcLayout   = "20060102T150405Z"
)

func (r *rruleReader) parseValue(text string, format valueFormat) (dateTime, *Problem) {
	const fix = "write a local time such as 20261018T023000"
	layouts := map[int]string{len(dateLayout): dateLayout, len(localLayout): localLayout, len(utcLayout): utcLayout}
	t, err := time.Parse(layouts[len(text)], text)
	if err != nil || layouts[len(text)] == "" {
		return dateTime{}, problemf(text, fix, "is not a date or time in the format of RFC 5545")
	}
	if t.Year() < 1900 || t.Year() > 2199 {
		return dateTime{}, problemf(text, "write a year from 1900 to 2199", "is too far away")
	}
	result := dateTime{seconds: t.Unix(), utc: len(text) == len(utcLayout), dateOnly: len(text) == len(dateLayout)}
	if result.dateOnly && format.kind == "DATE-TIME" || !result.dateOnly && format.kind == "DATE" ||
		result.utc && format.hasTZID {
		return dateTime{}, problemf(text, fix, "does not match the parameters of its line")
	}
	if r.zone == time.UTC {
		result.utc = false
	}
	return result, nil
}

func (r *rruleReader) starts() (starts, *Problem) {
	parts, problem := parseParts(r.rule)
	if problem != nil {
		return starts{}, problem
	}
	rule, problem := parts.rule(r.dtstart)
	if problem != nil {
		return starts{}, problem
	}
	s := unbounded(rule)
	s.allDay = r.allDay
	if r.dtstart != nil {
		s.first = *r.dtstart
	}
	if problem := r.readEnd(&s, parts); problem != nil {
		return starts{}, problem
	}
	for _, date := range r.rdates {
		if date.utc {
			s.rdateInstants = append(s.rdateInstants, date.seconds)
		} else {
			s.rdates = append(s.rdates, date.seconds)
		}
	}
	for _, date := range r.exdates {
		s.addExdate(date)
	}
	return s, nil
}

// readEnd reads UNTIL and COUNT.
func (r *rruleReader) readEnd(s *starts, parts ruleParts) *Problem {
	until, count := parts.text["UNTIL"], parts.count
	switch {
	case until != "" && count > 0:
		return problemf(r.rule, "remove one of them", "has both UNTIL and COUNT")
	case count > 0:
		s.last = s.rule.nthStart(s.first, count)
	case until != "":
		last, problem := r.parseValue(until, valueFormat{})
		switch {
		case problem != nil:
			return problem
		case last.utc:
			s.lastInstant = last.seconds
		case last.dateOnly:
			s.last = last.seconds + daySeconds - 1
		default:
			s.last = last.seconds
		}
	}
	return nil
}

// addExdate excludes a start, or all starts of a date.
func (s *starts) addExdate(date dateTime) {
	if s.daysNearExdates == nil {
		s.exdates, s.exdateDays, s.exdateInstants = map[int64]bool{}, map[int64]bool{}, map[int64]bool{}
		s.daysNearExdates = map[int64]bool{}
	}
	day := floorDiv(date.seconds, daySeconds)
	s.daysNearExdates[day] = true
	switch {
	case date.dateOnly:
		s.exdateDays[day] = true
	case date.utc:
		s.exdateInstants[date.seconds] = true
		s.daysNearExdates[day-1], s.daysNearExdates[day+1] = true, true
	default:
		s.exdates[date.seconds] = true
	}
}
