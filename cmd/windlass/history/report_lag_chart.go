// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"math"
	"strconv"

	"github.com/windlass-dev/windlass/policy/text"
)

// lagChart is a lagHistory as report.html draws it: a column for each week. Positions are percentages from the top left of the plot.
type lagChart struct {
	// Summary says in words what the chart shows.
	Summary   string
	Columns   []lagColumn
	Width     percentage
	Levels    []tick
	Months    []tick
	Objective tick
	// Unrecorded is the width of the weeks before the oldest record.
	Unrecorded percentage
	HasUnknown bool
}

// percentage prints as a CSS or SVG length.
type percentage float64

func (p percentage) String() string { return strconv.FormatFloat(float64(p), 'f', 2, 64) + "%" }

// tick is a label on an axis.
type tick struct {
	At    percentage
	Label string
}

// lagColumn is one week, both in the drawing and in its table.
type lagColumn struct {
	Week, Worst, Median, Note string
	Behind                    int
	X, Middle                 percentage
	// WorstTop and MedianTop are the upper ends of its two bars.
	WorstTop, MedianTop percentage
	// Missed and MedianMissed mean that they are above the objective.
	Missed, MedianMissed bool
	HasUnknown           bool
}

// chart returns nil for a report without a history.
func (h *lagHistory) chart(objective Seconds) *lagChart {
	if h == nil {
		return nil
	}
	var highest Seconds
	for _, w := range h.weeks {
		for _, lag := range w.lags {
			highest = max(highest, lag)
		}
	}
	step, steps := lagScale(max(highest, objective))
	top := func(lag Seconds) percentage { return percentage(100 - 100*float64(lag)/float64(step*steps)) }
	slot := percentage(100 / float64(len(h.weeks)))
	c := &lagChart{Width: slot * 0.76, Objective: tick{top(objective), objective.exact()}}
	for i := range steps + 1 {
		c.Levels = append(c.Levels, tick{top(i * step), (i * step).exact()})
	}
	c.Levels[0].Label = "0"
	missedWeeks := 0
	for i, w := range h.weeks {
		const visible = 98.5 // A lag of minutes still has a bar, unlike a week without any.
		median, worst := medianAndWorst(w.lags)
		left := slot * percentage(i)
		column := lagColumn{
			Week: text.Date(w.from), Worst: worst.rounded(), Median: median.rounded(), Note: h.noteOn(w), Behind: len(w.lags),
			X: left + (slot-c.Width)/2, Middle: left + slot/2, WorstTop: min(top(worst), visible), MedianTop: min(top(median), visible),
			Missed: worst > objective, MedianMissed: median > objective, HasUnknown: w.unknown > 0,
		}
		c.Columns = append(c.Columns, column)
		c.HasUnknown = c.HasUnknown || column.HasUnknown
		if column.Missed {
			missedWeeks++
		}
		if !h.hasRecords(w) {
			c.Unrecorded = left + slot
		}
	}
	c.Months = h.months()
	c.Summary = h.summary(highest, objective, missedWeeks)
	return c
}

// lagScale returns a round step, of which at most five reach beyond a duration.
func lagScale(highest Seconds) (step, steps Seconds) {
	const hour = day / 24
	for _, step = range []Seconds{60, hour / 6, hour, 3 * hour, 6 * hour, day, 2 * day, 7 * day, 14 * day, 30 * day, 60 * day, 120 * day} {
		if highest < 5*step {
			return step, highest/step + 1
		}
	}
	step = day * Seconds(math.Ceil(float64(highest)/float64(4*day)))
	return step, highest/step + 1
}

// months has a tick at the start of each month, or of every second one in a long chart.
func (h *lagHistory) months() (ticks []tick) {
	from, length := h.weeks[0].from, float64(len(h.weeks))*float64(week)
	every := 1 + len(h.weeks)/(minLagWeeks+10)
	for month := from.AddDate(0, 1, 1-from.Day()); ; month = month.AddDate(0, every, 0) {
		at := percentage(100 * float64(month.Sub(from)) / length)
		if at > 100 {
			return ticks
		}
		ticks = append(ticks, tick{at, month.Format("Jan")})
	}
}

func (h *lagHistory) noteOn(w lagWeek) string {
	switch {
	case !h.hasRecords(w) && len(w.lags) > 0:
		return "Before the oldest record, so more clusters may have been behind"
	case !h.hasRecords(w):
		return "No records"
	case w.unknown > 0:
		return "The lag of " + text.Count(w.unknown, "cluster") + " is not fully recorded"
	case len(w.lags) == 0:
		return "No lag is recorded"
	}
	return ""
}

func (h *lagHistory) summary(highest, objective Seconds, missedWeeks int) string {
	summary := fmt.Sprintf("No lag is recorded in these %d weeks.", len(h.weeks))
	if highest > 0 {
		summary = fmt.Sprintf("The longest recorded lag in these %d weeks was %s.", len(h.weeks), highest.rounded())
	}
	if missedWeeks > 0 {
		summary += fmt.Sprintf(" A cluster was over the objective of %s during %d of them.", objective.exact(), missedWeeks)
	}
	switch {
	case !h.hasRecords(h.weeks[len(h.weeks)-1]):
		summary += " The hub has no record of a rollout in this time."
	case h.recordedFrom.After(h.weeks[0].from):
		summary += " The records start on " + text.Date(h.recordedFrom) + "."
	}
	return summary
}
