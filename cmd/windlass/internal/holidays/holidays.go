// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package holidays converts the events of an iCalendar file to the exclusions of a MaintenanceCalendar.
package holidays

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	ics "github.com/arran4/golang-ical"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/manifest"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// Limits of the MaintenanceCalendar CRD, and of the file.
const (
	maxExclusions = 100
	maxReason     = 256
	maxRRule      = 2048
	maxBytes      = 16 << 20
)

// Scope selects the events to convert.
type Scope struct {
	// Zone is the time zone of the calendar, or nil if it is not known.
	Zone *time.Location
	// From and Until limit the events by time. A zero Until sets no limit.
	From, Until time.Time
}

// Exclusion is an exclusion of a MaintenanceCalendar, with its duration formatted as users write it.
type Exclusion struct {
	fleetv1.CalendarExclusion `json:",inline"`
	Duration                  string `json:"duration,omitempty"`
}

// Result has the exclusions in the order of their first start.
type Result struct {
	Exclusions []Exclusion `json:"exclusions"`
	// Failed names each event that could not be converted, with the cause. Notes are about events that were skipped on purpose.
	Failed []string `json:"-"`
	Notes  []string `json:"-"`
}

// Import converts a file, which may contain several calendars.
func Import(data []byte, scope Scope) (Result, error) {
	events, err := parse(data)
	if err != nil {
		return Result{}, err
	}
	moved := map[string][]*ics.IANAProperty{}
	for _, e := range events {
		moved[e.Id()] = append(moved[e.Id()], e.GetProperties(ics.ComponentPropertyRecurrenceId)...)
	}
	result, outside := Result{Exclusions: []Exclusion{}}, 0
	var kept []converted
	for i, e := range events {
		name := fmt.Sprintf("event %d (%s)", i+1, describe(e))
		switch c, err := convert(e, moved[e.Id()], scope); {
		case strings.EqualFold(value(e, ics.ComponentPropertyStatus), "CANCELLED"):
			result.Notes = append(result.Notes, name+" was skipped, because it is cancelled")
		case err != nil:
			result.Failed = append(result.Failed, name+" cannot be converted: "+err.Error())
		case c.over || !scope.Until.IsZero() && !c.start.Before(scope.Until):
			outside++
		default:
			kept = append(kept, c)
		}
	}
	if outside > 0 {
		result.Notes = append(result.Notes, "skipped "+text.Count(outside, "event")+" before --from or after --until")
	}
	slices.SortStableFunc(kept, func(a, b converted) int { return a.start.Compare(b.start) })
	if len(kept) > maxExclusions {
		return Result{}, fmt.Errorf("%d events exceed the limit of %d exclusions per calendar; select fewer, for example with --until %s",
			len(kept), maxExclusions, kept[maxExclusions].start.Format(time.DateOnly))
	}
	for _, c := range kept {
		result.Exclusions = append(result.Exclusions, c.Exclusion)
	}
	return result, nil
}

var (
	calendarStart = regexp.MustCompile(`(?mi)^BEGIN:VCALENDAR`)
	// trailingSpace is at the end of a line that is not continued.
	trailingSpace = regexp.MustCompile(`[ \t]+(\r?\n[^ \t])`)
)

func parse(data []byte) ([]*ics.VEvent, error) {
	if len(data) > maxBytes {
		return nil, fmt.Errorf("the file exceeds the limit of %d MiB", maxBytes>>20)
	}
	if !utf8.Valid(data) && !bytes.Contains(data, []byte{0}) { // a line may be folded inside a character
		data = []byte(strings.NewReplacer("\r\n ", "", "\r\n\t", "", "\n ", "", "\n\t", "").Replace(string(data)))
	}
	data, err := manifest.ToUTF8(data)
	if err != nil {
		return nil, err
	}
	data = trailingSpace.ReplaceAll(data, []byte("$1"))
	starts := calendarStart.FindAllIndex(data, -1)
	if len(starts) == 0 {
		return nil, errors.New("it is not an iCalendar file: BEGIN:VCALENDAR is missing")
	}
	var events []*ics.VEvent
	for i, start := range starts {
		end := len(data)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		one := bytes.TrimSpace(data[start[0]:end])
		if !bytes.HasSuffix(bytes.ToUpper(one), []byte("END:VCALENDAR")) {
			return nil, errors.New("the file is incomplete: it must end with END:VCALENDAR")
		}
		calendar, err := ics.ParseCalendar(bytes.NewReader(one))
		if err != nil {
			return nil, fmt.Errorf("parsing the iCalendar file: %w", err)
		}
		events = append(events, calendar.Events()...)
	}
	if len(events) == 0 {
		return nil, errors.New("the file has no VEVENT")
	}
	return events, nil
}

func value(e *ics.VEvent, name ics.ComponentProperty) string {
	return cmp.Or(e.GetProperty(name), &ics.IANAProperty{}).Value
}

// describe returns the summary and the start of an event, as far as it has them.
func describe(e *ics.VEvent) string {
	summary, start := value(e, ics.ComponentPropertySummary), value(e, ics.ComponentPropertyDtStart)
	if summary == "" {
		return cmp.Or(start, e.Id())
	}
	return strings.TrimSuffix(fmt.Sprintf("%q, %s", summary, start), ", ")
}
