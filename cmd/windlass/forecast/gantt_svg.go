// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/window"
)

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

// SVG writes the chart as an SVG image.
func (c Chart) SVG(w io.Writer) error {
	d := &drawing{Chart: c, row: c.rowHeight()}
	d.Zone = cmp.Or(c.Zone, time.UTC)
	height := float64(top + bottom)
	for _, g := range c.Groups {
		height += d.heightOf(g) + gap
	}
	d.printf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%.0f" viewBox="0 0 %d %.0f" role="img">`, width,
		height, width, height)
	d.printf("\n<title>%s</title>\n<style>%s</style>\n", escapeXML(c.Title), style)
	d.printf(`<rect class="back" width="%d" height="%.0f"/>`+"\n", width, height)
	d.printf(`<text class="title" x="14" y="26">%s</text>`+"\n", escapeXML(c.Title))
	d.printf(`<text class="sub" x="14" y="44">%s</text>`+"\n", escapeXML(c.Subtitle))
	d.legend()
	y := float64(top)
	for _, g := range c.Groups {
		d.group(g, y)
		y += d.heightOf(g) + gap
	}
	d.freezes(height - bottom - gap)
	d.days(height - bottom - gap)
	d.printf("</svg>\n")
	_, err := w.Write(d.out.Bytes())
	return err
}

// drawing holds the state for rendering a chart.
type drawing struct {
	Chart
	out bytes.Buffer
	row float64
}

func (d *drawing) printf(format string, args ...any) { fmt.Fprintf(&d.out, format, args...) }

// rowHeight returns the height that lets all rows fit into the image.
func (c Chart) rowHeight() float64 {
	rows := 0
	for _, g := range c.Groups {
		rows += len(g.Rows)
	}
	return max(minRow, min(maxRow, float64(maxHeight)/float64(max(1, rows))))
}

func (d *drawing) heightOf(g ChartGroup) float64 { return max(2*maxRow, float64(len(g.Rows))*d.row) }

// x returns the horizontal position of a time; a time outside of the chart is at its edge.
func (d *drawing) x(t time.Time) float64 {
	whole := d.Span.End.Sub(d.Span.Start)
	if whole <= 0 {
		return left
	}
	part := min(1, max(0, float64(t.Sub(d.Span.Start))/float64(whole)))
	return left + part*(width-left-right)
}

// box draws a rectangle for a span of time. A span outside of the chart is not drawn.
func (d *drawing) box(class string, s window.Span, y, height, minWidth float64, tooltip string) {
	if !s.End.After(d.Span.Start) || !s.Start.Before(d.Span.End) {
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

func (d *drawing) group(g ChartGroup, y float64) {
	d.printf(`<text class="wave" x="14" y="%.1f">%s</text>`, y+12, escapeXML(g.Name))
	d.printf(`<text class="note" x="14" y="%.1f">%s</text>`+"\n", y+25, escapeXML(g.Note))
	for i := 0; i < len(g.Rows); {
		j := i + 1
		for j < len(g.Rows) && g.Rows[j].Key == g.Rows[i].Key {
			j++
		}
		d.hours(g.Rows[i].Hours, y+float64(i)*d.row, float64(j-i)*d.row)
		i = j
	}
	for i, row := range g.Rows {
		at := y + float64(i)*d.row
		if i == 0 || row.Part != g.Rows[i-1].Part {
			d.part(g.Rows[i:], at)
		}
		if d.row >= minLabelHeight {
			d.printf(`<text class="note" text-anchor="end" x="%d" y="%.1f">%s</text>`+"\n", left-6, at+d.row-4, escapeXML(row.Label))
		}
		for _, bar := range row.Bars {
			d.box(string(bar.Kind), bar.Span, at+d.row/10, d.row*8/10, minBar, d.tooltip(row, bar))
		}
	}
}

// part writes the name of a part beside its first row, if there is room and rows have no labels.
func (d *drawing) part(rows []ChartRow, at float64) {
	count := 1
	for count < len(rows) && rows[count].Part == rows[0].Part {
		count++
	}
	if rows[0].Part != "" && d.row < minLabelHeight && float64(count)*d.row >= minLabelHeight {
		d.printf(`<text class="part" text-anchor="end" x="%d" y="%.1f">%s</text>`+"\n", left-6, at+minLabelHeight-1, escapeXML(rows[0].Part))
	}
}

// hours shades the times in which the calendars are closed.
func (d *drawing) hours(open []window.Span, y, height float64) {
	if open == nil {
		return
	}
	d.box("closed", d.Span, y, height, 0, "")
	for _, span := range open {
		d.box("open", span, y, height, 0, "")
	}
}

// tooltip returns the text that a browser shows for a bar.
func (d *drawing) tooltip(row ChartRow, bar Bar) string {
	const clock = "Mon 2 Jan 2006 15:04"
	return fmt.Sprintf("%s: %s – %s, %s", row.Label, bar.Span.Start.In(d.Zone).Format(clock),
		bar.Span.End.In(d.Zone).Format(clock), bar.Kind)
}

func (d *drawing) freezes(end float64) {
	for _, s := range d.Freezes {
		d.box("freeze", s.Span, top, end-top, minBar, s.Name)
		if s.Span.End.After(d.Span.Start) && s.Span.Start.Before(d.Span.End) {
			d.printf(`<text class="note" x="%.1f" y="%d">%s</text>`+"\n", d.x(s.Span.Start)+3, top-14, escapeXML(s.Name))
		}
	}
}

// days draws a line at every midnight; if there are many, only on Mondays or on the first of a month.
func (d *drawing) days(end float64) {
	first := d.Span.Start.In(d.Zone)
	day := time.Date(first.Year(), first.Month(), first.Day(), 0, 0, 0, 0, d.Zone)
	count := int(d.Span.End.Sub(d.Span.Start).Hours() / 24)
	const daily, weekly = 16, 120
	for ; day.Before(d.Span.End); day = day.AddDate(0, 0, 1) {
		monthly := count > weekly && day.Day() != 1
		rare := count > daily && count <= weekly && day.Weekday() != time.Monday
		if day.Before(d.Span.Start) || monthly || rare {
			continue
		}
		x := d.x(day)
		d.printf(`<line class="line" x1="%.1f" y1="%d" x2="%.1f" y2="%.1f"/>`, x, top-10, x, end)
		d.printf(`<text class="day" x="%.1f" y="%d">%s</text>`+"\n", x+2, top-2, day.Format("Mon 2 Jan 2006"))
	}
}

// escapeXML escapes a text for XML.
func escapeXML(s string) string {
	var b bytes.Buffer
	_ = xml.EscapeText(&b, []byte(term.Visible(s))) // writing to a bytes.Buffer does not fail
	return b.String()
}
