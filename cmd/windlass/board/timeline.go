// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// Limits of the timeline of a rollout.
const (
	// maxShadedParts is the number of closed periods that all rows together show. The chart always shows them.
	maxShadedParts  = 1500
	maxFreezeRows   = 6
	maxFailureMarks = 5
	chartHeight     = 100
)

// chart shows the number of upgraded clusters over time. Its paths are in a box of width by chartHeight.
type chart struct {
	Done, Total int
	// Unpredicted counts the unfinished clusters that the forecast lacks.
	Unpredicted int
	Line, Area  string
	// Forecast is empty if there is none.
	Forecast string
	// Closed covers the time in which all clusters are outside of their windows. Freezes stop all clusters.
	Closed  string
	Freezes []bar
}

// activity is when the clusters of a rollout were upgraded, and when they are expected to be.
type activity struct {
	// done and expected are sorted ends of upgrades.
	done, expected []time.Time
	unpredicted    int
	// past and future span the upgrades of each wave.
	past, future map[string]window.Span
	// failures are the ends of the failed upgrades of each wave.
	failures map[string][]time.Time
}

func activityOf(ro *show.Rollout, upgrades []*fleetv1.ClusterUpgrade, now time.Time) activity {
	a := activity{past: map[string]window.Span{}, future: map[string]window.Span{}, failures: map[string][]time.Time{}}
	extend := func(spans map[string]window.Span, wave string, from, to time.Time) {
		spans[wave] = window.Span{Start: policy.Earlier(spans[wave].Start, from), End: policy.Later(spans[wave].End, to)}
	}
	for _, cu := range upgrades {
		if cu.Spec.Ineligible != nil {
			continue
		}
		s, p := &cu.Status, cu.Spec.Predicted
		phase, started := policy.ClusterPhase(s.Phase), fleetv1.Instant(s.StartedAt)
		if ran := ranIn(s, now); !ran.Start.IsZero() {
			extend(a.past, waveAt(ro.Object, cu, started), ran.Start, ran.End)
		}
		switch {
		case phase == policy.Succeeded:
			a.done = append(a.done, cmp.Or(fleetv1.Instant(s.EndedAt), now))
		case phase == policy.Failed && s.EndedAt != nil:
			a.failures[waveAt(ro.Object, cu, started)] = append(a.failures[waveAt(ro.Object, cu, started)], s.EndedAt.Time)
		case phase.Ended() && phase != policy.Deferred, !hasForecast(ro):
		case p == nil && phase == policy.Verifying: // It has no machine left to predict.
			a.expected = append(a.expected, now)
		case p == nil || p.EndAt == nil:
			a.unpredicted++
		default:
			from, to := policy.Later(fleetv1.Instant(p.StartAt), now), policy.Later(p.EndAt.Time, now)
			a.expected = append(a.expected, to)
			extend(a.future, waveAt(ro.Object, cu, from), from, to)
		}
	}
	slices.SortFunc(a.done, time.Time.Compare)
	slices.SortFunc(a.expected, time.Time.Compare)
	return a
}

// ranIn is the time from the start of an upgrade until it has ended or stopped. It has no start before that.
func ranIn(s *fleetv1.ClusterUpgradeStatus, now time.Time) window.Span {
	started := fleetv1.Instant(s.StartedAt)
	if s.Phase == fleetv1.UpgradeProgressing || s.Phase == fleetv1.UpgradeVerifying {
		return window.Span{Start: cmp.Or(started, now), End: now}
	}
	return window.Span{Start: started, End: cmp.Or(fleetv1.Instant(s.EndedAt), fleetv1.Instant(s.Since), started)}
}

// waveAt is the wave in which a cluster starts at some time: catch-up, if its own was closed before.
func waveAt(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, start time.Time) string {
	own := policy.First(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == cu.Spec.Wave })
	if own.ClosedAt != nil && start.After(own.ClosedAt.Time) {
		return fleetv1.WaveCatchUp
	}
	return cu.Spec.Wave
}

// span is the time in which something has happened or is expected. The idle time after a halt is not part of it.
func (a activity) span(ro *show.Rollout, now time.Time) window.Span {
	var from, to time.Time
	for _, spans := range []map[string]window.Span{a.past, a.future} {
		for _, s := range spans {
			from, to = policy.Earlier(from, s.Start), policy.Later(to, s.End)
		}
	}
	for i := range ro.Object.Status.Waves {
		to = policy.Later(to, soakSpan(ro.Object, i).End)
	}
	if !ro.IsOver() && len(a.past) == 0 {
		from = now
	}
	return fit(cmp.Or(from, fleetv1.Instant(ro.EndedAt), now), to)
}

// soakSpan is when a wave has soaked, or will have. It is empty if that is not known.
func soakSpan(ro *fleetv1.Rollout, wave int) window.Span {
	w := &ro.Status.Waves[wave]
	if w.Soak == nil || w.CompletedAt == nil || w.Soak.Until == nil && w.PromotedAt == nil && w.Soak.ElapsedSeconds == 0 {
		return window.Span{}
	}
	end := cmp.Or(fleetv1.Instant(w.PromotedAt), fleetv1.Instant(w.Soak.Until), w.CompletedAt.Add(time.Duration(w.Soak.ElapsedSeconds)*time.Second))
	return window.Span{Start: w.CompletedAt.Time, End: policy.Earlier(end, fleetv1.Instant(ro.Status.EndedAt))}
}

// timelineAndChart returns the timeline of the waves of a rollout, and its chart on the same axis.
func (b *board) timelineAndChart(ro *show.Rollout, f policy.Fleet, upgrades []*fleetv1.ClusterUpgrade) (timeline, chart) {
	now, stored := b.Now(), ro.Object.Status.Waves
	a := activityOf(ro, upgrades, now)
	t := timeline{axis: newAxis(a.span(ro, now), now, b.Zone)}
	c := newChart(&t.axis, a, ro.Upgrades.Total, now)
	open := openByWave(&t.axis, f)
	c.Closed, _ = open[""].path(false)
	for i, w := range f.Waves {
		row := b.waveTrack(&t.axis, a, w.Name, i < len(stored) && stored[i].Phase == fleetv1.WaveSucceeded)
		if i < len(stored) {
			if s := soakSpan(ro.Object, i); !s.End.IsZero() {
				row.Bars = append(row.Bars, t.bar("soak", "soak "+b.between(s), s)...)
			}
		}
		if len(row.Bars) == 0 && w.CatchUp {
			continue
		}
		if shade, parts := open[w.Name].path(false); parts*len(f.Waves) <= maxShadedParts {
			row.Shade, row.ShadeKind = shade, "closed"
		}
		t.Rows = append(t.Rows, row)
	}
	waves := len(t.Rows)
	for _, freeze := range f.Freezes {
		row := b.freezeTrack(&t.axis, freeze.Name, freeze.Reason, window.Span{Start: policy.Later(freeze.From, freeze.Created), End: freeze.Until})
		if !freeze.All {
			row.Name += " for " + term.Plural(len(freeze.Clusters), "cluster")
		} else if len(c.Freezes) < maxFreezeRows {
			c.Freezes = append(c.Freezes, row.Bars...)
		}
		if len(row.Bars) > 0 {
			t.Rows = append(t.Rows, row)
		}
	}
	rows := first(t.Rows, waves+maxFreezeRows)
	t.Rows, t.More = rows.List, rows.More
	return t, c
}

func (b *board) between(s window.Span) string {
	return "from " + b.exact(s.Start) + " until " + b.exact(s.End)
}

func (b *board) waveTrack(on *axis, a activity, wave string, succeeded bool) track {
	row := track{Name: wave}
	if s, found := a.future[wave]; found {
		row.Bars = on.bar("planned", "expected "+b.between(s), s)
	}
	if s, found := a.past[wave]; found && succeeded {
		row.Bars = append(row.Bars, on.bar("done", "succeeded, "+b.between(s), s)...)
	} else if found {
		row.Bars = append(row.Bars, on.bar("busy", "started "+b.exact(s.Start), s)...)
	}
	for _, at := range first(slices.SortedFunc(slices.Values(a.failures[wave]), time.Time.Compare), maxFailureMarks).List {
		row.Failures = append(row.Failures, tick{on.x(at), "a cluster failed " + b.exact(at)})
	}
	return row
}

// openByWave returns when at least one cluster of each wave is inside its maintenance windows, and under the empty name one of the rollout.
func openByWave(a *axis, f policy.Fleet) map[string]*raster {
	type use struct{ wave, calendars string }
	byWave, byCalendars, added := map[string]*raster{"": {}}, map[string][]window.Span{}, map[use]bool{}
	for _, w := range f.Waves {
		byWave[w.Name] = &raster{}
	}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		key := strings.Join(c.Calendars, "\n")
		if c.Wave < 0 || added[use{f.Waves[c.Wave].Name, key}] {
			continue
		}
		if _, found := byCalendars[key]; !found {
			byCalendars[key] = windowsOf(f, c, a.Span)
		}
		added[use{f.Waves[c.Wave].Name, key}] = true
		for _, s := range byCalendars[key] {
			byWave[""].mark(a, s)
			byWave[f.Waves[c.Wave].Name].mark(a, s)
		}
	}
	if len(added) == 0 {
		byWave[""].mark(a, a.Span) // nothing is planned
	}
	for _, w := range f.Waves {
		if w.Planned == 0 {
			byWave[w.Name] = byWave[""]
		}
	}
	return byWave
}

// windowsOf returns the maintenance windows of a cluster. A calendar that is missing or invalid is closed.
func windowsOf(f policy.Fleet, c *policy.Cluster, within window.Span) []window.Span {
	calendars := make([]*window.Calendar, len(c.Calendars))
	for i, name := range c.Calendars {
		if calendars[i] = f.Calendars[name].Hours; calendars[i] == nil {
			return nil
		}
	}
	return openWindows(window.NewSet(calendars...), within)
}

func newChart(on *axis, a activity, total int, now time.Time) chart {
	c := chart{Done: len(a.done), Total: max(total, len(a.done)+len(a.expected), 1), Unpredicted: a.unpredicted}
	present := math.Round(on.x(now))
	c.Line = fmt.Sprintf("M0 %d%sH%g", chartHeight, c.steps(on, a.done, 0), present)
	c.Area = fmt.Sprintf("V%dZ", chartHeight)
	if len(a.expected) > 0 {
		c.Forecast = fmt.Sprintf("M%g %g%s", present, c.y(c.Done), c.steps(on, a.expected, c.Done))
	}
	return c
}

// y is the vertical position of a number of clusters.
func (c chart) y(clusters int) float64 {
	return math.Round(10*chartHeight*(1-float64(clusters)/float64(c.Total))) / 10
}

// steps returns a path that rises by one cluster at each instant. Steps that are too close to tell apart are merged.
func (c chart) steps(on *axis, instants []time.Time, from int) string {
	const resolution = 2
	column := func(i int) float64 { return resolution * math.Floor(on.x(instants[i])/resolution) }
	var b strings.Builder
	for i := range instants {
		if i == len(instants)-1 || column(i+1) > column(i) {
			fmt.Fprintf(&b, "H%gV%g", column(i), c.y(from+i+1))
		}
	}
	return b.String()
}
