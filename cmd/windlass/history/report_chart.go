// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import "slices"

const day Seconds = 24 * 60 * 60

// Classes of report.css.
const met, missed, undecided = "met", "missed", "undecided"

// bar is a line of the chart. Width is in percent of the longest.
type bar struct {
	Label, Result, Tone string
	Count, Width        int
}

// chart counts the rows by time to patch. The objective is a boundary, so that each bar has one result.
func (r Report) chart() (bars []bar) {
	if len(r.Rows) == 0 {
		return nil
	}
	limits := slices.Compact(slices.Sorted(slices.Values([]Seconds{day, 3 * day, 7 * day, 14 * day, 30 * day, 60 * day, r.Objective})))
	from := "up"
	for _, limit := range limits {
		b := bar{Label: from + " to " + limit.exact(), Result: "met", Tone: met}
		if limit > r.Objective {
			b = bar{Label: b.Label, Result: "late", Tone: missed}
		}
		bars = append(bars, b)
		from = limit.exact()
	}
	bars = append(bars, bar{Label: "over " + from, Result: "late", Tone: missed})
	f, lateWithoutTime := r.Figures, 0
	for _, row := range r.Rows {
		if row.isMeasured() {
			i, _ := slices.BinarySearch(limits, row.Behind)
			bars[i].Count++
		} else if row.Result == Late {
			lateWithoutTime++
		}
	}
	last, _ := slices.BinarySearch(limits, max(f.Worst, r.Objective))
	bars = append(bars[:last+1], slices.DeleteFunc([]bar{
		{Label: "still behind", Result: "overdue", Tone: missed, Count: f.Overdue},
		{Label: "still behind", Result: "not due yet", Tone: undecided, Count: f.Open - f.Overdue},
		{Label: "not measured", Result: "late", Tone: missed, Count: lateWithoutTime},
		{Label: "not measured", Result: "unknown", Tone: undecided, Count: f.Unknown},
	}, func(b bar) bool { return b.Count == 0 })...)
	longest := slices.MaxFunc(bars, func(a, b bar) int { return a.Count - b.Count }).Count
	for i := range bars {
		bars[i].Width = (100*bars[i].Count + longest - 1) / longest
	}
	return bars
}
