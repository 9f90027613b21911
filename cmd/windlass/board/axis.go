// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// width is the width of the coordinate system of timelines and charts.
const width = 1000

// axis is a time axis.
type axis struct {
	window.Span

	Ticks []tick
	// Now is the position of the present; negative if it is not on the axis.
	Now float64
}

// tick is a labeled position on an axis.
type tick struct {
	X    float64
	Text string
}

// scale is a distance between ticks, in one unit.
type scale struct {
	step         time.Duration
	days, months int
	layout       string
}

func (s scale) length() time.Duration {
	return s.step + time.Duration(s.days*24+s.months*730)*time.Hour
}

// after returns the n-th tick after midnight. Ticks follow wall-clock time across daylight saving changes.
func (s scale) after(midnight time.Time, n int) time.Time {
	year, month, day := midnight.Date()
	return time.Date(year, month+time.Month(n*s.months), day+n*s.days, 0, 0, n*int(s.step/time.Second), 0, midnight.Location())
}

// scaleFor returns the finest scale that divides length into at most the given number of steps.
func scaleFor(length time.Duration, steps int) scale {
	var all []scale
	for _, n := range []int{1, 2, 5, 10, 15, 30} {
		all = append(all, scale{step: time.Duration(n) * time.Second, layout: time.TimeOnly})
	}
	for _, n := range []int{1, 2, 5, 10, 15, 30, 60, 120, 180} {
		all = append(all, scale{step: time.Duration(n) * time.Minute, layout: "15:04"})
	}
	all = append(all, scale{step: 6 * time.Hour, layout: "Mon 15:04"}, scale{step: 12 * time.Hour, layout: "Mon 15:04"})
	for _, n := range []int{1, 2, 4, 7, 14} {
		all = append(all, scale{days: n, layout: "Mon 2 Jan"})
	}
	for _, n := range []int{1, 2, 3, 6, 12} {
		all = append(all, scale{months: n, layout: "Jan 2006"})
	}
	for _, s := range all {
		if length/s.length() < time.Duration(steps) {
			return s
		}
	}
	return scale{months: 12 * (1 + int(length.Hours())/(8760*steps)), layout: "2006"}
}

// newAxis returns an axis with ticks at round times of a time zone.
func newAxis(span window.Span, now time.Time, zone *time.Location) axis {
	const steps, lastLabel = 9, 0.93 * width // a label needs room on its right
	a := axis{Span: span, Now: -1}
	if !now.Before(span.Start) && !now.After(span.End) {
		a.Now = a.x(now)
	}
	s := scaleFor(span.End.Sub(span.Start), steps)
	year, month, day := span.Start.In(zone).Date()
	if s.months > 0 {
		month, day = 1, 1
	}
	midnight := time.Date(year, month, day, 0, 0, 0, 0, zone)
	for n := max(0, int((span.Start.Sub(midnight)-time.Hour)/s.length())-1); a.x(s.after(midnight, n)) < lastLabel; n++ {
		if at := s.after(midnight, n); !at.Before(span.Start) && (len(a.Ticks) == 0 || a.x(at) > a.Ticks[len(a.Ticks)-1].X) {
			a.Ticks = append(a.Ticks, tick{a.x(at), at.Format(s.layout)})
		}
	}
	return a
}

// fit returns the span between two instants with a margin. It lasts at least ten seconds.
func fit(from, to time.Time) window.Span {
	length := max(to.Sub(from), 10*time.Second)
	return window.Span{Start: from.Add(-length / 50), End: from.Add(length + length/30)}
}

// x is the position of an instant, limited to the axis.
func (a *axis) x(instant time.Time) float64 {
	share := float64(instant.Sub(a.Start)) / float64(max(1, a.End.Sub(a.Start)))
	return math.Round(10*width*min(1, max(0, share))) / 10
}

// bar is a span on an axis.
type bar struct {
	// Kind is the CSS class. Text describes it.
	Kind, Text string
	X, Width   float64
}

// bar returns nothing for a span outside of the axis. A span without a start or an end reaches that of the axis.
func (a *axis) bar(kind, text string, s window.Span) []bar {
	s.Start, s.End = cmp.Or(s.Start, a.Start), cmp.Or(s.End, a.End)
	if !s.End.After(a.Start) || !s.Start.Before(a.End) || s.End.Before(s.Start) {
		return nil
	}
	const visible = 4
	x := a.x(s.Start)
	return []bar{{kind, text, min(x, width-visible), max(visible, math.Round(a.x(s.End)-x))}}
}

// raster has a value for each position of an axis.
type raster [width]bool

// mark sets the positions that a span touches.
func (r *raster) mark(a *axis, s window.Span) {
	for x := int(a.x(s.Start)); x < int(math.Ceil(a.x(cmp.Or(s.End, a.End)))); x++ {
		r[x] = true
	}
}

// path returns an SVG path of height 1 that covers the positions with a value, and the number of its parts.
func (r *raster) path(value bool) (path string, parts int) {
	var b strings.Builder
	for x := 0; x < width; x++ {
		from := x
		for x < width && r[x] == value {
			x++
		}
		if x > from {
			parts++
			fmt.Fprintf(&b, "M%d 0H%dV1H%dZ", from, x, from)
		}
	}
	return b.String(), parts
}

// timeline is a set of rows that share an axis.
type timeline struct {
	axis

	Rows []track
	// More counts the rows that are not shown.
	More int
}

// track is a row of a timeline.
type track struct {
	// Note is followed by At, unless that is zero.
	Name, Note string
	At         time.Time
	// Shade is an SVG path behind the bars, and ShadeKind its class.
	Shade, ShadeKind string
	Bars             []bar
	Failures         []tick
}

// Description is the text of the row for screen readers.
func (t track) Description() string {
	const most = 4
	texts := []string{t.Name}
	for _, b := range first(t.Bars, most).List {
		texts = append(texts, b.Text)
	}
	for _, f := range t.Failures {
		texts = append(texts, f.Text)
	}
	return strings.Join(texts, "; ")
}
