// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	ics "github.com/arran4/golang-ical"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// The code in holidays*.go converts the events of an iCalendar file to the exclusions of a MaintenanceCalendar.

// Limits of the MaintenanceCalendar CRD, and of the file.
const (
	maxExclusions = 100
	maxReason     = 256
	maxRRule      = 2048
	maxBytes      = 16 << 20
)

// ImportScope selects the events to convert.
type ImportScope struct {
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

// CalendarImport has the exclusions in the order of their first start.
type CalendarImport struct {
	Exclusions []Exclusion `json:"exclusions"`
	// Failed names each event that could not be converted, with the cause. Notes are about events that were skipped or adjusted.
	Failed []string `json:"-"`
	Notes  []string `json:"-"`
}

// ImportCalendar converts a file, which may contain several calendars.
func ImportCalendar(data []byte, scope ImportScope) (CalendarImport, error) {
	f, err := parse(data)
	if err != nil {
		return CalendarImport{}, err
	}
	result, outside := CalendarImport{Exclusions: []Exclusion{}}, 0
	type dated struct {
		Exclusion
		start time.Time
	}
	var kept []dated
	for i, e := range f.events {
		name := fmt.Sprintf("event %d (%s)", i+1, describe(e.ComponentBase))
		switch exclusions, notes, err := convert(e, f.movedFrom(e), scope); {
		case err == nil && len(exclusions) == 0:
			outside++
		case strings.EqualFold(value(e.ComponentBase, ics.ComponentPropertyStatus), "CANCELLED"):
			result.Notes = append(result.Notes, name+" was skipped, because it is cancelled")
		case err != nil:
			result.Failed = append(result.Failed, name+" cannot be converted: "+err.Error())
		default:
			reason := fleetv1.BoundTo(maxReason, oneLine(value(e.ComponentBase, ics.ComponentPropertySummary)))
			for _, c := range exclusions {
				kept = append(kept, dated{c.withReason(reason), c.start})
			}
			for _, note := range notes {
				result.Notes = append(result.Notes, name+" "+note)
			}
		}
	}
	if outside > 0 {
		result.Notes = append(result.Notes, "skipped "+text.Count(outside, "event")+" before --from or after --until")
	}
	if f.others > 0 {
		result.Notes = append(result.Notes, "skipped "+text.Count(f.others, "component")+" other than VEVENT, such as tasks")
	}
	slices.SortStableFunc(kept, func(a, b dated) int { return a.start.Compare(b.start) })
	if len(kept) > maxExclusions {
		return CalendarImport{}, fmt.Errorf("%d events exceed the limit of %d exclusions per calendar; select fewer, for example with --until %s",
			len(kept), maxExclusions, kept[maxExclusions].start.Format(time.DateOnly))
	}
	for _, c := range kept {
		result.Exclusions = append(result.Exclusions, c.Exclusion)
	}
	return result, nil
}

// describe returns the summary and the start of an event, as far as it has them.
func describe(e *ics.ComponentBase) string {
	summary, start := value(e, ics.ComponentPropertySummary), value(e, ics.ComponentPropertyDtStart)
	if summary == "" {
		return cmp.Or(start, e.Id())
	}
	return strings.TrimSuffix(fmt.Sprintf("%q, %s", summary, start), ", ")
}

// oneLine removes control characters and collapses whitespace. Unlike term.Line it keeps invisible characters, since the result is stored.
func oneLine(summary string) string {
	summary = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, summary)
	return strings.Join(strings.Fields(summary), " ")
}
