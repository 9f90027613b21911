// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/window"
)

// Limits of the timeline of the fleet page.
const (
	lookAhead = 14 * 24 * time.Hour
	maxTracks = 40
	maxZones  = 6
	// maxTitledWindows is the number of windows up to which each is drawn with its times.
	maxTitledWindows = 15
)

// fleetView is the page with the fleet by management cluster or label, and the maintenance windows and freezes ahead.
type fleetView struct {
	totals
	Fleet show.Fleet
	// By is the label by which Groups are made; empty for the management cluster.
	By       string
	Field    field
	Groups   []groupRow
	Pager    pager
	Timeline timeline
	Unread   unread
}

// groupRow is the clusters with the same management cluster or label.
type groupRow struct {
	Name, Link string
	Clusters   int
	States     []share
	Versions   truncatedList[share]
}

func (b *board) fleetPage(r *http.Request, s *hubView) (string, any, error) {
	const size, mostVersions = 25, 6
	q := r.URL.Query()
	page := fleetView{totals: totals(s.report.Totals), Fleet: s.report.Fleet, By: q.Get("by")}
	by := ""
	if page.By != "" {
		by = groupByLabel + page.By
	}
	page.Field = s.fleet().groupField(by, false)
	page.Field.Name = "by"
	for i, o := range page.Field.Options {
		page.Field.Options[i].Value = strings.TrimPrefix(o.Value, groupByLabel)
	}
	groups, err := s.groups(by)
	if err == nil {
		groups, page.Pager, err = paged(r, groups, size)
	}
	if err != nil {
		return "", nil, err
	}
	byVersion := s.fleet().byVersion()
	for _, g := range groups {
		states, versions := sharesOf(g.clusters, byState, g.query), first(sharesOf(g.clusters, byVersion, g.query), mostVersions)
		page.Groups = append(page.Groups, groupRow{g.name, link("/clusters", g.query), len(g.clusters), states, versions})
	}
	page.Unread = s.Warnings()
	page.Timeline = b.windowsAhead(s)
	return "Fleet", page, nil
}

// unread are the errors of reads without which a page is incomplete, but still useful.
type unread []string

func (u *unread) add(err error) {
	if err != nil {
		*u = append(*u, err.Error())
	}
}

func byName[T client.Object](a, b T) int {
	return cmp.Or(cmp.Compare(a.GetName(), b.GetName()), cmp.Compare(a.GetNamespace(), b.GetNamespace()))
}

// windowsAhead has a row for each Freeze, and for each calendar and time zone.
func (b *board) windowsAhead(s *hubView) timeline {
	now := b.Now()
	t := timeline{axis: newAxis(window.Span{Start: now, End: now.Add(lookAhead)}, now, b.Zone)}
	for _, f := range s.status.Freezes {
		if row := b.freezeTrack(&t.axis, f.Name, f.Reason, window.Span{Start: f.From, End: f.Until}); len(row.Bars) > 0 {
			t.Rows = append(t.Rows, row)
		}
	}
	for _, cal := range slices.SortedFunc(slices.Values(s.Calendars), byName) {
		zones := first(s.zonesOf(cal), min(maxZones, max(0, maxTracks-len(t.Rows))))
		for _, zone := range zones.List {
			t.Rows = append(t.Rows, b.calendarTrack(&t.axis, cal, zone))
		}
		t.More += zones.More
	}
	rows := first(t.Rows, maxTracks)
	t.Rows, t.More = rows.List, t.More+rows.More
	return t
}

// zonesOf returns the time zones in which a calendar applies, or one empty name if it has its own.
func (s *hubView) zonesOf(cal *fleetv1.MaintenanceCalendar) []string {
	if cal.Spec.TimeZoneFrom != fleetv1.TimeZoneFromCluster {
		return []string{""}
	}
	zones := map[string]bool{}
	for _, z := range cal.Status.Zones {
		zones[z.TimeZone] = true
	}
	if s.simulated != nil {
		for _, c := range s.fleet().clusters {
			zones[c.Object.Status.TimeZone] = true
		}
		for _, mc := range s.ManagementClusters {
			zones[mc.Annotations[fleetv1.TimeZoneAnnotation]] = true
		}
		delete(zones, "")
	}
	return slices.Sorted(maps.Keys(zones))
}

func (b *board) calendarTrack(a *axis, cal *fleetv1.MaintenanceCalendar, zone string) track {
	row := track{Name: cal.Name}
	if zone != "" {
		row.Name += " in " + zone
	}
	compiled, err := b.compiled.Compile(cal, zone)
	if err != nil {
		row.Note = "Closed: " + err.Error()
		return row
	}
	windows := openWindows(window.NewSet(compiled), a.Span)
	switch {
	case len(windows) == 0:
		row.Note = "Closed for the whole period"
	case windows[0].Start.After(a.Start):
		row.Note, row.At = "Opens", windows[0].Start
	case windows[0].End.Before(a.End):
		row.Note, row.At = "Open, closes", windows[0].End
	default:
		row.Note = "Open for the whole period"
	}
	var open raster
	for _, s := range windows {
		if open.mark(a, s); len(windows) <= maxTitledWindows {
			row.Bars = append(row.Bars, a.bar("open", "open "+model.WindowText(s, b.Zone), s)...)
		}
	}
	if len(row.Bars) == 0 {
		row.ShadeKind = "open"
		row.Shade, _ = open.path(true)
	}
	return row
}

// openWindows returns the windows that overlap a span. Beyond one for each position of an axis, the rest counts as open.
func openWindows(set window.Set, within window.Span) (open []window.Span) {
	if set.Open(within.Start) {
		until, _ := set.ClosesAt(within.Start)
		open = append(open, window.Span{Start: within.Start, End: cmp.Or(until, within.End)})
	}
	for next, found := set.Next(within.Start); found && next.Start.Before(within.End); next, found = set.Next(next.Start) {
		if len(open) == width {
			return append(open, window.Span{Start: next.Start, End: within.End})
		}
		open = append(open, window.Span{Start: next.Start, End: cmp.Or(next.End, within.End)})
	}
	return open
}

// freezeTrack is the row of a Freeze. It has no bar if the Freeze is outside of the axis.
func (b *board) freezeTrack(a *axis, name, reason string, s window.Span) track {
	text := "frozen"
	if !s.Start.IsZero() {
		text += " from " + b.exact(s.Start)
	}
	if !s.End.IsZero() {
		text += " until " + b.exact(s.End)
	}
	return track{Name: "Freeze " + name, Note: reason, Bars: a.bar("frozen", text, s)}
}
