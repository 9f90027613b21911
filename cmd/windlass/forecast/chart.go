// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// This file draws the Gantt chart of windlass simulate --svg: a row for each cluster, and time from left to right. The same
// simulation always gives the same bytes.

// chartMargin is the time that a chart shows after the last machine.
const chartMargin = 12 * time.Hour

// All sizes are in pixels.
const (
	left, right, top, bottom = 210, 20, 86, 20
	width                    = 1280
	gap                      = 8    // between groups
	maxRow                   = 16   // height of a row if there are few
	minRow                   = 2.6  // height of a row if there are many
	maxHeight                = 1400 // of all rows together
	minLabelHeight           = 10   // from this height on a row shows its label
	minBar                   = 1.5  // width of a short bar
)

// style is embedded in the SVG, so that it looks the same everywhere.
const style = `text{font-family:system-ui,sans-serif;font-size:11px;fill:#24292f}
.title{font-size:17px;font-weight:600}.sub{fill:#57606a}.wave{font-weight:600}.note,.day,.part{fill:#57606a;font-size:10px}
.back{fill:#fff}.closed{fill:#eceff2}.open{fill:#fff}.freeze{fill:#cf222e;fill-opacity:.12}.line{stroke:#d0d7de;stroke-width:1}
.done{fill:#1a7f37}.active{fill:#0969da}.failed{fill:#cf222e}.deferred{fill:#bf8700}`

// SVG returns the timeline of all rollouts, one below the other.
func (o SeriesSummary) SVG(zone *time.Location) []byte {
	d := newDrawing(o, zone)
	title, subtitle := o.Policy, text.Count(len(o.Steps), "rollout")
	if len(o.Steps) == 1 {
		r, t := o.Steps[0].Rollout, o.Steps[0].Result
		title = r.Policy.Name + ": " + model.Text(r.Hub.Rollout.Spec.Target)
		subtitle = fmt.Sprintf("%s in %s, %s: %s", text.Count(len(t.Clusters), "cluster"), text.Count(r.members(), "management cluster"), t.Phase, t.Message)
	}
	height := float64(top + bottom)
	for _, g := range d.groups {
		height += d.heightOf(g) + gap
	}
	d.printf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%.0f" viewBox="0 0 %d %.0f" role="img">`, width,
		height, width, height)
	d.printf("\n<title>%s</title>\n<style>%s</style>\n", escapeXML(title), style)
	d.printf(`<rect class="back" width="%d" height="%.0f"/>`+"\n", width, height)
	d.printf(`<text class="title" x="14" y="26">%s</text>`+"\n", escapeXML(title))
	d.printf(`<text class="sub" x="14" y="44">%s (times are %s)</text>`+"\n", escapeXML(subtitle), zone)
	d.legend()
	y := float64(top)
	for _, g := range d.groups {
		d.group(g, y)
		y += d.heightOf(g) + gap
	}
	d.freezes(o.Steps, height-bottom-gap)
	d.days(height - bottom - gap)
	d.printf("</svg>\n")
	return d.out.Bytes()
}

// drawing holds the state for rendering a chart.
type drawing struct {
	out bytes.Buffer
	// span is the time that is shown, and zone the time zone of its axis.
	span window.Span
	zone *time.Location
	// groups are drawn from top to bottom, with rows of the height row.
	groups []chartGroup
	row    float64
}

// chartGroup is a wave of a step.
type chartGroup struct {
	name  string
	state policy.WaveState
	step  StepSummary
	// clusters are indexes into the step, by management cluster, then by calendars, then by start.
	clusters []int
}

func newDrawing(o SeriesSummary, zone *time.Location) *drawing {
	d := &drawing{zone: zone}
	end, rows := o.From, 0
	for n, step := range o.Steps {
		results, planned := step.Result.Clusters, step.Rollout.Fleet.Clusters
		byWave := map[string][]int{}
		for i, c := range results {
			byWave[c.Wave] = append(byWave[c.Wave], i)
			for _, s := range c.Spans {
				end = policy.Later(end, s.End)
			}
		}
		for _, w := range step.Result.Waves {
			g := chartGroup{name: w.Name, state: w.State, step: step, clusters: byWave[w.Name]}
			if len(o.Steps) > 1 {
				g.name = fmt.Sprintf("%d. %s %s", n+1, step.Version, w.Name)
			}
			slices.SortStableFunc(g.clusters, func(a, b int) int {
				return cmp.Or(cmp.Compare(results[a].Member, results[b].Member), slices.Compare(planned[a].Calendars, planned[b].Calendars),
					results[a].Began.Compare(results[b].Began))
			})
			if len(g.clusters) > 0 {
				d.groups = append(d.groups, g)
			}
		}
		rows += len(results)
	}
	d.span = window.Span{Start: o.From, End: end.Add(chartMargin)}
	d.row = max(minRow, min(maxRow, float64(maxHeight)/float64(max(1, rows)))) // All rows fit into the image.
	return d
}

func (d *drawing) printf(format string, args ...any) { fmt.Fprintf(&d.out, format, args...) }

func (d *drawing) heightOf(g chartGroup) float64 {
	return max(2*maxRow, float64(len(g.clusters))*d.row)
}

// x returns the horizontal position of a time; a time outside of the chart is at its edge.
func (d *drawing) x(t time.Time) float64 {
	whole := d.span.End.Sub(d.span.Start)
	part := min(1, max(0, float64(t.Sub(d.span.Start))/float64(whole)))
	return left + part*(width-left-right)
}

// box draws a rectangle for a span of time. A span outside of the chart is not drawn.
func (d *drawing) box(class string, s window.Span, y, height, minWidth float64, tooltip string) {
	if !d.shows(s) {
		return
	}
	from, to := d.x(s.Start), d.x(s.End)
	d.printf(`<rect class="%s" x="%.1f" y="%.1f" width="%.1f" height="%.1f"`, class, from, y, max(minWidth, to-from), height)
	if tooltip == "" {
		d.printf("/>\n")
		return
	}
	d.printf("><title>%s</title></rect>\n", escapeXML(tooltip))
}

func (d *drawing) legend() {
	x := 14.0
	for _, entry := range []struct{ class, name string }{
		{"done", "upgraded"},
		{"active", "in progress"},
		{"failed", "failed"},
		{"deferred", "deferred"},
		{"closed", "calendar closed"},
		{"freeze", "freeze"},
	} {
		d.printf(`<rect class="%s" x="%.0f" y="54" width="12" height="10"/>`, entry.class, x)
		d.printf(`<text class="note" x="%.0f" y="63">%s</text>`+"\n", x+16, entry.name)
		const letter = 6.2
		x += 36 + letter*float64(len(entry.name))
	}
}

// group draws a wave. Adjacent rows share the background of their calendars, and the label of their management cluster if they are too
// low for their own.
func (d *drawing) group(g chartGroup, y float64) {
	d.printf(`<text class="wave" x="14" y="%.1f">%s</text>`, y+12, escapeXML(g.name))
	d.printf(`<text class="note" x="14" y="%.1f">%d of %d done</text>`+"\n", y+25, g.state.Succeeded, g.state.Planned)
	fleet, t := &g.step.Rollout.Fleet, g.step.Result
	for first, count := range runs(g.clusters, func(i int) string { return strings.Join(fleet.Clusters[i].Calendars, " ") }) {
		d.hours(fleet, fleet.Clusters[g.clusters[first]].Calendars, y+float64(first)*d.row, float64(count)*d.row)
	}
	for first, count := range runs(g.clusters, func(i int) string { return t.Clusters[i].Member }) {
		if d.row < minLabelHeight && float64(count)*d.row >= minLabelHeight {
			d.label("part", t.Clusters[g.clusters[first]].Member, y+float64(first)*d.row+minLabelHeight-1)
		}
		for row := first; row < first+count; row++ {
			c := t.Clusters[g.clusters[row]]
			d.cluster(c, t.waits.deferredAt[c.ID], y+float64(row)*d.row)
		}
	}
}

// runs yields the position and the length of each run of adjacent clusters with the same key.
func runs(clusters []int, key func(int) string) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for first, next := 0, 0; first < len(clusters); first = next {
			for next < len(clusters) && key(clusters[next]) == key(clusters[first]) {
				next++
			}
			if !yield(first, next-first) {
				return
			}
		}
	}
}

func (d *drawing) label(class, name string, y float64) {
	d.printf(`<text class="%s" text-anchor="end" x="%d" y="%.1f">%s</text>`+"\n", class, left-6, y, escapeXML(name))
}

// hours shades the times in which one of the calendars is closed.
func (d *drawing) hours(fleet *policy.Fleet, names []string, y, height float64) {
	if len(names) == 0 {
		return
	}
	var calendars []*window.Calendar
	for _, name := range names {
		calendars = append(calendars, fleet.Calendars[name].Hours)
	}
	d.box("closed", d.span, y, height, 0, "")
	set := window.NewSet(calendars...)
	if until, isOpen := set.ClosesAt(d.span.Start); isOpen {
		d.box("open", window.Span{Start: d.span.Start, End: until}, y, height, 0, "")
	}
	for open, found := set.Next(d.span.Start); found && open.Start.Before(d.span.End); open, found = set.Next(open.Start) {
		d.box("open", open, y, height, 0, "")
	}
}

// cluster draws a row: a bar for each period in which machines were upgraded, and a marker for each deferral.
func (d *drawing) cluster(c simulate.ClusterResult, deferredAt []time.Time, y float64) {
	if d.row >= minLabelHeight {
		d.label("note", c.Path, y+d.row-4)
	}
	bar := func(class string, s window.Span) {
		const clock = "Mon 2 Jan 2006 15:04"
		tooltip := fmt.Sprintf("%s: %s – %s, %s", c.Path, s.Start.In(d.zone).Format(clock), s.End.In(d.zone).Format(clock), class)
		d.box(class, s, y+d.row/10, d.row*8/10, minBar, tooltip)
	}
	ended := map[policy.ClusterPhase]string{policy.Succeeded: "done", policy.Failed: "failed"}
	for _, s := range c.Spans {
		bar(cmp.Or(ended[c.Phase], "active"), s)
	}
	for _, at := range deferredAt {
		const mark = 3 * time.Hour // wide enough to be seen
		bar("deferred", window.Span{Start: at, End: at.Add(mark)})
	}
}

// freezes draws each Freeze once, over all rows.
func (d *drawing) freezes(steps []StepSummary, end float64) {
	drawn := map[string]bool{}
	for _, step := range steps {
		for _, f := range step.Rollout.Fleet.Freezes {
			name, span := "Freeze "+f.Name, window.Span{Start: f.From, End: cmp.Or(f.Until, d.span.End)}
			if !drawn[name] && d.shows(span) {
				d.box("freeze", span, top, end-top, minBar, name)
				d.printf(`<text class="note" x="%.1f" y="%d">%s</text>`+"\n", d.x(span.Start)+3, top-14, escapeXML(name))
			}
			drawn[name] = true
		}
	}
}

func (d *drawing) shows(s window.Span) bool {
	return s.End.After(d.span.Start) && s.Start.Before(d.span.End)
}

// days draws a line at every midnight; if there are many, only on Mondays or on the first of a month.
func (d *drawing) days(end float64) {
	first := d.span.Start.In(d.zone)
	day := time.Date(first.Year(), first.Month(), first.Day(), 0, 0, 0, 0, d.zone)
	count := int(d.span.End.Sub(d.span.Start).Hours() / 24)
	const daily, weekly = 16, 120
	for ; day.Before(d.span.End); day = day.AddDate(0, 0, 1) {
		monthly := count > weekly && day.Day() != 1
		rare := count > daily && count <= weekly && day.Weekday() != time.Monday
		if day.Before(d.span.Start) || monthly || rare {
			continue
		}
		x := d.x(day)
		d.printf(`<line class="line" x1="%.1f" y1="%d" x2="%.1f" y2="%.1f"/>`, x, top-10, x, end)
		d.printf(`<text class="day" x="%.1f" y="%d">%s</text>`+"\n", x+2, top-2, day.Format("Mon 2 Jan 2006"))
	}
}

func escapeXML(s string) string { return html.EscapeString(term.Visible(s)) }
