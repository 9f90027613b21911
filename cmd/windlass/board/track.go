// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/window"
)

// timeline is some rows over the same time.
type timeline struct {
	window.Span

	Rows []track
	// Days are marks at midnight, and Now is that of this moment, as percentages of the width.
	Days []mark
	Now  float64
}

// track is one row.
type track struct {
	Name, Note string
	Bars       []bar
}

// bar is a part of a row, in percent of its width.
type bar struct {
	// Kind is the CSS class: open, frozen, done, busy, bad, planned or soak. Text says it to people.
	Kind, Text  string
	Left, Width float64
}

type mark struct {
	Left float64
	Text string
}

// newTimeline makes an empty time line with a mark for each day, or for fewer if there are many.
func (b *board) newTimeline(span window.Span) timeline {
	t := timeline{Span: span}
	t.Now = t.at(b.Now())
	first := span.Start.In(b.Zone)
	day := time.Date(first.Year(), first.Month(), first.Day(), 0, 0, 0, 0, b.Zone)
	const marks = 7
	length, format := span.End.Sub(span.Start), "Mon 2 Jan"
	next := func(at time.Time) time.Time { return at.AddDate(0, 0, max(1, int(length.Hours()/24+marks-1)/marks)) }
	if length < 2*24*time.Hour {
		format, next = "15:04", func(at time.Time) time.Time { return at.Add(max(time.Hour, (length / marks).Round(time.Hour))) }
	}
	for ; day.Before(span.End.Add(-length / (3 * marks))); day = next(day) { // there must be room for the text
		if !day.Before(span.Start) {
			t.Days = append(t.Days, mark{t.at(day), day.Format(format)})
		}
	}
	return t
}

// at is where an instant is, in percent of the width.
func (t *timeline) at(instant time.Time) float64 {
	whole := t.End.Sub(t.Start)
	return 100 * min(1, max(0, float64(instant.Sub(t.Start))/float64(max(1, whole))))
}

// bar is a span on the time line; it is nothing outside of it.
func (t *timeline) bar(kind, text string, s window.Span) []bar {
	s.End = cmp.Or(s.End, t.End)
	if !s.End.After(t.Start) || !s.Start.Before(t.End) {
		return nil
	}
	const least = 0.4 // else it cannot be seen
	left := t.at(s.Start)
	return []bar{{kind, text, min(left, 100-least), max(least, t.at(s.End)-left)}}
}

// hours are the calendars and Freezes of the hub.
type hours struct {
	calendars []*fleetv1.MaintenanceCalendar
	freezes   []*fleetv1.Freeze
}

func (b *board) hours(ctx context.Context, namespace string) (hours, error) {
	var h hours
	var err error
	if h.calendars, err = objects.List[fleetv1.MaintenanceCalendar](ctx, b.Hub, client.InNamespace(namespace)); err != nil {
		return h, fmt.Errorf("listing MaintenanceCalendars: %w", err)
	}
	for _, from := range slices.Compact([]string{namespace, b.HubNamespace}) {
		freezes, err := objects.List[fleetv1.Freeze](ctx, b.Hub, client.InNamespace(from))
		if err != nil && (from == namespace || !apierrors.IsForbidden(err)) { // a team may have rights in its own namespace only
			return h, fmt.Errorf("listing Freezes: %w", err)
		}
		h.freezes = append(h.freezes, freezes...)
		if from == "" {
			break // that was all
		}
	}
	return h, nil
}

// maxZones is how many time zones of one calendar are shown.
const maxZones = 5

// tracks are the openings of a calendar, a row for each of its time zones.
func (b *board) tracks(t *timeline, cal *fleetv1.MaintenanceCalendar) []track {
	zones := []string{""}
	if cal.Spec.TimeZoneFrom == fleetv1.TimeZoneFromCluster {
		zones = nil
		for _, z := range cal.Status.Zones[:min(maxZones, len(cal.Status.Zones))] {
			zones = append(zones, z.TimeZone)
		}
	}
	rows := make([]track, 0, len(zones))
	for _, zone := range zones {
		row := track{Name: cal.Name}
		compiled, err := b.compiled.Compile(cal, zone)
		if err != nil {
			row.Note = "closed: " + err.Error()
			rows = append(rows, row)
			continue
		}
		open := openings(window.NewSet(compiled), t.Span)
		row.Note = "closed for the whole period"
		for i, s := range open {
			text := "open " + b.span(s, compiled.Location())
			if !s.Start.After(t.Start) && !s.End.Before(t.End) {
				text = "open for the whole period"
			}
			if i == 0 {
				row.Note = text
			}
			row.Bars = append(row.Bars, t.bar("open", text, s)...)
		}
		rows = append(rows, row)
	}
	return rows
}

// openings are the times within a span in which a set is open.
func openings(set window.Set, within window.Span) []window.Span {
	var open []window.Span
	if set.Open(within.Start) {
		until, closes := set.ClosesAt(within.Start)
		if !closes {
			until = within.End
		}
		open = append(open, window.Span{Start: within.Start, End: until})
	}
	const most = 100
	for _, s := range set.Openings(within.Start, most) {
		if s.Start.Before(within.End) {
			open = append(open, s)
		}
	}
	return open
}

// freeze is the bar of a Freeze.
func (b *board) freeze(t *timeline, f *fleetv1.Freeze) []bar {
	from, until := observe.FreezeSpan(&f.Spec)
	text := fmt.Sprintf("frozen by %s: %s", f.Name, f.Spec.Reason)
	return t.bar("frozen", text, window.Span{Start: cmp.Or(from, t.Start), End: until})
}

// span is a time as the person who looks reads it and, if that is another, in the time zone of its calendar.
func (b *board) span(s window.Span, zone *time.Location) string {
	text := observe.WindowText(s, b.Zone)
	if own := observe.WindowText(s, zone); own != text {
		text += " (" + own + ")"
	}
	return text
}
