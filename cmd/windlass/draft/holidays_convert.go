// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// horizonYears is how far rules are expanded. The hub searches as far for windows.
const horizonYears = 45

// converted is an exclusion with its first start.
type converted struct {
	window.Exclusion
	start time.Time
}

func (c converted) withReason(reason string) (e Exclusion) {
	if e.Reason = reason; c.RRule != "" {
		e.RRule, e.Duration = new(fleetv1.RRule(c.RRule)), text.Setting(c.Duration)
	} else {
		e.From, e.To = new(fleetv1.CalendarMoment(c.From)), new(fleetv1.CalendarMoment(c.To))
	}
	return e
}

// convert returns the exclusions for an event, with notes on them. There are none if it is outside the scope.
func convert(e entry, moved []*ics.IANAProperty, scope ImportScope) ([]converted, []string, error) {
	r := &reader{find: e.zones.find, calendar: zoneOf(scope.Zone), floating: zoneOf(scope.Zone)}
	s, selected, err := scope.read(r, e, moved)
	switch {
	case err != nil && !scope.outsideInAnyZone(e):
		return nil, nil, err
	case len(selected) == 0:
		return nil, nil, nil
	case e.HasProperty(ics.ComponentPropertyExrule):
		return nil, nil, errors.New("EXRULE is not supported")
	case slices.ContainsFunc(selected, func(o occurrence) bool { return o.length() <= 0 }):
		return nil, nil, errors.New("it has no duration; it needs a DTEND after its DTSTART")
	}
	exclusions, notes, err := s.exclusions(selected, r.calendar)
	return exclusions, append(r.notes, notes...), cmp.Or(err, check(exclusions, scope.Zone))
}

// exclusions returns recurring exclusions if possible, and otherwise one for each selected occurrence.
func (s series) exclusions(selected []occurrence, calendar *zone) ([]converted, []string, error) {
	if len(s.regular) == 0 {
		return s.asDates(selected), nil, nil
	}
	rules, notes, err := s.asRules(calendar)
	switch limited := len(selected) < len(s.regular)+len(s.extra); {
	case err == nil:
		return rules, notes, nil
	case s.endless && !limited, len(selected) > maxExclusions:
		return nil, nil, fmt.Errorf("%w; to convert each occurrence separately, select at most %d with --until", err, maxExclusions)
	case limited:
		notes = []string{"repeats after --until, but only its earlier occurrences were converted"}
	}
	return s.asDates(selected), notes, nil
}

// read returns the series of an event, and its occurrences within the scope.
func (s ImportScope) read(r *reader, from entry, moved []*ics.IANAProperty) (series, []occurrence, error) {
	e, err := r.event(from.ComponentBase, moved)
	switch {
	case err != nil:
		return series{}, nil, err
	case e.start.allDay && s.Zone == nil:
		s.From = s.From.Add(-day / 2) // a date must have ended in every time zone
	case e.start.allDay:
		if s.From = zoneOf(s.Zone).wall(s.From); !s.Until.IsZero() {
			s.Until = zoneOf(s.Zone).wall(s.Until)
		}
	}
	expanded, err := e.expand(s.From, s.From.AddDate(horizonYears, 0, 0))
	if err != nil {
		return series{}, nil, err
	}
	return expanded, slices.DeleteFunc(expanded.all(), func(o occurrence) bool { return !s.Until.IsZero() && !o.start.Before(s.Until) }), nil
}

// outsideInAnyZone reports whether an event can be skipped although its time zone is not known.
func (s ImportScope) outsideInAnyZone(e entry) bool {
	if s.From = s.From.Add(-day); !s.Until.IsZero() {
		s.Until = s.Until.Add(day)
	}
	_, selected, err := s.read(readerIn(zoneOf(time.UTC)), e, nil)
	return err == nil && len(selected) == 0
}

func (e *event) asDates(occurrences []occurrence) (all []converted) {
	for _, o := range occurrences {
		spec := window.Exclusion{From: o.start.Format(time.RFC3339), To: o.end.Format(time.RFC3339)}
		if e.start.allDay {
			spec.From, spec.To = o.start.Format(time.DateOnly), o.end.Add(-day).Format(time.DateOnly)
		}
		all = append(all, converted{spec, o.start})
	}
	return all
}

// asRules returns recurring exclusions for a calendar in a zone, or the reason why they cannot express the series.
func (s series) asRules(calendar *zone) (all []converted, notes []string, err error) {
	differs := func(o occurrence) bool { return !calendar.instant(o.wall).Equal(o.start) }
	if !s.start.allDay && (calendar == nil || slices.ContainsFunc(s.regular, differs)) {
		return nil, nil, fmt.Errorf("it repeats in the time zone %s, so the calendar and --zone need a zone with the same offsets", s.start.zone.name)
	}
	byLength := func(a, b occurrence) int { return cmp.Compare(a.length(), b.length()) }
	longest := max(window.MinDuration, slices.MaxFunc(s.regular, byLength).length())
	if slices.MinFunc(s.regular, byLength).length() < longest {
		notes = append(notes, "has occurrences that were extended to "+text.Setting(longest)+", since a recurring exclusion has one duration of at least 15m")
	}
	if longest <= window.MaxDuration {
		all = s.asRule(longest)
	} else if all = s.asParts(longest); all == nil {
		return nil, nil, errors.New("it repeats and lasts more than 31 days")
	}
	if slices.ContainsFunc(all, func(c converted) bool { return len(c.RRule) > maxRRule }) {
		return nil, nil, fmt.Errorf("its rule exceeds the limit of %d characters", maxRRule)
	}
	return all, notes, nil
}

// asRule returns one recurring exclusion, followed by the extra occurrences that have another duration.
func (s series) asRule(duration time.Duration) []converted {
	kind, local, absolute := ":", localLayout, utcLayout
	if s.start.allDay {
		kind, local, absolute = ";VALUE=DATE:", dateLayout, dateLayout
	}
	lines := []string{"DTSTART" + kind + s.start.wall.Format(local), "RRULE:" + strings.Join(s.rule, ";")}
	if !s.until.IsZero() {
		lines[1] += ";UNTIL=" + s.until.UTC().Format(absolute)
	}
	var others []occurrence
	for _, o := range s.extra {
		if o.length() == duration {
			lines = append(lines, "RDATE"+kind+o.start.UTC().Format(absolute))
		} else {
			others = append(others, o)
		}
	}
	for _, o := range s.skipped {
		lines = append(lines, "EXDATE"+kind+o.wall.Format(local))
	}
	rule := window.Exclusion{RRule: strings.Join(lines, "\n"), Duration: duration}
	return append([]converted{{rule, s.start.instant()}}, s.asDates(others)...)
}

// check returns the error that the hub would report for the first invalid exclusion.
func check(exclusions []converted, location *time.Location) error {
	for _, c := range exclusions {
		if _, err := compile(window.Spec{
			TimeZone: cmp.Or(location, time.UTC).String(), Windows: []window.Recurrence{{Schedule: "0 0 * * *", Duration: time.Hour}},
			Exclusions: []window.Exclusion{c.Exclusion},
		}); err != nil {
			return err
		}
	}
	return nil
}
