// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package holidays

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

const (
	day         = 24 * time.Hour
	dateLayout  = "20060102"
	localLayout = "20060102T150405"
)

// converted is an event as an exclusion.
type converted struct {
	Exclusion
	start time.Time
	// over is set if it ends before Scope.From.
	over bool
}

// moment is a time, or a date at midnight UTC.
type moment struct {
	time.Time
	allDay bool
}

// convert converts an event. moved are the occurrences that other events of the same UID replace.
func convert(e *ics.VEvent, moved []*ics.IANAProperty, scope Scope) (converted, error) {
	first := e.GetProperty(ics.ComponentPropertyDtStart)
	if first == nil {
		return converted{}, errors.New("it has no DTSTART")
	}
	start, err := momentOf(first, first.Value, scope.Zone)
	if err != nil {
		return converted{}, err
	}
	end, err := endOf(e, start, scope.Zone)
	if err != nil {
		return converted{}, err
	}
	c := converted{start: start.Time}
	c.Reason = fleetv1.BoundTo(maxReason, format.Line(value(e, ics.ComponentPropertySummary)))
	spec := window.Exclusion{From: start.Format(time.RFC3339), To: end.Format(time.RFC3339)}
	switch {
	case !end.After(start.Time):
		return c, errors.New("it has no duration; it needs a DTEND after its DTSTART")
	case e.HasProperty(ics.ComponentPropertyExrule):
		return c, errors.New("EXRULE is not supported")
	case e.HasProperty(ics.ComponentPropertyRrule):
		spec = window.Exclusion{Recurrence: window.Recurrence{Duration: end.Sub(start.Time)}}
		if spec.RRule, err = ruleOf(e, start, moved, scope.Zone); err != nil {
			return c, err
		}
		c.RRule, c.Duration = new(fleetv1.RRule(spec.RRule)), text.Setting(spec.Duration)
		return c, check(spec, scope.Zone)
	case e.HasProperty(ics.ComponentPropertyRdate):
		return c, errors.New("RDATE without RRULE is not supported")
	case slices.ContainsFunc(e.GetProperties(ics.ComponentPropertyRecurrenceId), func(p *ics.IANAProperty) bool { return parameter(p, "RANGE") != "" }):
		return c, errors.New("RECURRENCE-ID with RANGE is not supported")
	case start.allDay:
		spec.From, spec.To = start.Format(time.DateOnly), end.Add(-day).Format(time.DateOnly) // DTEND is exclusive
		end = end.Add(day / 2)                                                                // the date has ended in every time zone
	}
	c.From, c.To, c.over = new(fleetv1.CalendarMoment(spec.From)), new(fleetv1.CalendarMoment(spec.To)), !end.After(scope.From)
	if c.over {
		return c, nil
	}
	return c, check(spec, scope.Zone)
}

// check returns the error that the hub would report for the exclusion.
func check(exclusion window.Exclusion, zone *time.Location) error {
	if len(exclusion.RRule) > maxRRule {
		return fmt.Errorf("its rule exceeds the limit of %d characters", maxRRule)
	}
	_, _, err := window.Compile(window.Spec{
		TimeZone: cmp.Or(zone, time.UTC).String(), Windows: []window.Recurrence{{Schedule: "0 0 * * *", Duration: time.Hour}},
		Exclusions: []window.Exclusion{exclusion},
	})
	if err != nil {
		return errors.New(strings.ReplaceAll(err.Error(), "exclusions[0].", ""))
	}
	return nil
}

func parameter(p *ics.IANAProperty, name string) string {
	return strings.Join(p.ICalParameters[name], ",")
}

// momentOf reads one value of a property. A time without a zone is in that of the calendar.
func momentOf(p *ics.IANAProperty, value string, zone *time.Location) (moment, error) {
	layout, id := localLayout, parameter(p, "TZID")
	switch {
	case len(value) == len(dateLayout):
		layout, zone = dateLayout, time.UTC
	case strings.HasSuffix(value, "Z"):
		layout, zone = localLayout+"Z", time.UTC
	case id != "":
		var err error
		if zone, err = time.LoadLocation(id); err != nil || id == "Local" {
			zone = ics.WindowsTimezoneToIANA(id)
		}
		if zone == nil {
			return moment{}, fmt.Errorf("the time zone %q of %s is not known", id, p.IANAToken)
		}
	case zone == nil:
		return moment{}, fmt.Errorf("%s has no time zone; specify one with --zone", p.IANAToken)
	}
	t, err := time.ParseInLocation(layout, value, zone)
	if err != nil {
		return moment{}, fmt.Errorf("%s %q is not a date or time such as 20261224 or 20261224T180000Z", p.IANAToken, value)
	}
	return moment{t, layout == dateLayout}, nil
}

var duration = regexp.MustCompile(`^\+?P(?:(\d{1,4})W)?(?:(\d{1,4})D)?(?:T(?:(\d{1,5})H)?(?:(\d{1,6})M)?(?:(\d{1,8})S)?)?$`)

// endOf returns the exclusive end of an event. One with only a date lasts that day.
func endOf(e *ics.VEvent, start moment, zone *time.Location) (time.Time, error) {
	end := start
	switch p, length := e.GetProperty(ics.ComponentPropertyDtEnd), value(e, ics.ComponentPropertyDuration); {
	case p != nil:
		var err error
		if end, err = momentOf(p, p.Value, zone); err != nil {
			return time.Time{}, err
		}
		if end.allDay != start.allDay {
			return time.Time{}, errors.New("DTSTART and DTEND must both be dates, or both be times")
		}
	case length != "":
		parts := duration.FindStringSubmatch(length)
		if parts == nil {
			return time.Time{}, fmt.Errorf("DURATION %q is not a duration such as P1D or PT2H", length)
		}
		n := func(i int) int { number, _ := strconv.Atoi(parts[i]); return number }
		end.Time = start.AddDate(0, 0, 7*n(1)+n(2)).Add(time.Duration(3600*n(3)+60*n(4)+n(5)) * time.Second)
	}
	if start.allDay && !end.Before(start.Time) {
		return start.Add(max(day, (end.Sub(start.Time) + day - 1).Truncate(day))), nil
	}
	return end.Time, nil
}

// ruleOf returns the lines of a recurring event, in the time zone of the calendar.
func ruleOf(e *ics.VEvent, start moment, moved []*ics.IANAProperty, zone *time.Location) (string, error) {
	if !start.allDay && (zone == nil || zone.String() != start.Location().String()) {
		return "", fmt.Errorf("it repeats in the time zone %s, so the calendar needs that zone and --zone %[1]s", start.Location())
	}
	line := func(name string, m moment) string {
		if m.allDay {
			return name + ";VALUE=DATE:" + m.Format(dateLayout)
		}
		return name + ":" + m.In(cmp.Or(zone, m.Location())).Format(localLayout)
	}
	lines := []string{line("DTSTART", start)}
	for _, p := range e.GetProperties(ics.ComponentPropertyRrule) {
		lines = append(lines, "RRULE:"+p.Value)
	}
	for _, p := range slices.Concat(e.GetProperties(ics.ComponentPropertyRdate), e.GetProperties(ics.ComponentPropertyExdate), moved) {
		for one := range strings.SplitSeq(p.Value, ",") {
			m, err := momentOf(p, one, cmp.Or(zone, time.UTC))
			if err != nil {
				return "", err
			}
			if start.allDay {
				m.allDay = true
			}
			lines = append(lines, line(strings.Replace(p.IANAToken, "RECURRENCE-ID", "EXDATE", 1), m))
		}
	}
	return strings.Join(lines, "\n"), nil
}
