// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// The figures of a period do not show whether a fleet is getting better or worse. This file sums up the same rows by week, for the months
// before the end of the period. It reads each row once, and keeps one number for each cluster and week.

const (
	week = 7 * 24 * time.Hour
	// A lag history covers half a year, or a longer period as far as the hub keeps its records by default.
	minLagWeeks, maxLagWeeks = 26, 58
)

// lagHistory has the patch lag of a fleet in consecutive weeks, which start on Monday in the zone of the report.
type lagHistory struct {
	weeks []lagWeek
	// recordedFrom is when the oldest recorded rollout was planned. It is zero without any.
	recordedFrom time.Time
}

// lagWeek is one week. The last one ends with the period.
type lagWeek struct {
	from, to time.Time
	// lags has the longest lag that each cluster reached in the week, for those that were behind.
	lags []Seconds
	// unknown counts the clusters that may have been behind for longer than the records show.
	unknown int
}

func newLagHistory(from, to, recordedFrom time.Time) *lagHistory {
	last := to.Add(-time.Second)
	monday := time.Date(last.Year(), last.Month(), last.Day()-(int(last.Weekday())+6)%7, 0, 0, 0, 0, to.Location())
	h := &lagHistory{recordedFrom: recordedFrom.In(to.Location())}
	for i := range min(max(int(math.Ceil(float64(monday.Sub(from))/float64(week)))+1, minLagWeeks), maxLagWeeks) {
		start := monday.AddDate(0, 0, -7*i)
		h.weeks = slices.Insert(h.weeks, 0, lagWeek{from: start, to: policy.Earlier(start.AddDate(0, 0, 7), to)})
	}
	return h
}

// addCluster adds all rows of one cluster, as they were at the end of the period.
func (h *lagHistory) addCluster(rows []Row) {
	var longest [maxLagWeeks]Seconds
	var isUnknown [maxLagWeeks]bool
	for _, row := range rows {
		knownUntil := row.endedBy
		if !row.Since.IsZero() {
			knownUntil = row.Since.Add(time.Duration(row.Behind) * time.Second)
			for i := max(0, h.indexOf(row.Since)); i < len(h.weeks) && h.weeks[i].from.Before(knownUntil); i++ {
				longest[i] = max(longest[i], secondsOf(policy.Earlier(h.weeks[i].to, knownUntil).Sub(row.Since)))
			}
		}
		endedUnseen := !row.isMeasured() && row.endedBy.Sub(knownUntil) > lagDelay
		if row.Since.IsZero() || endedUnseen {
			for i := max(0, h.indexOf(knownUntil)); i <= h.indexOf(row.endedBy); i++ {
				isUnknown[i] = true
			}
		}
	}
	for i := range h.weeks {
		if longest[i] > 0 {
			h.weeks[i].lags = append(h.weeks[i].lags, longest[i])
		}
		if isUnknown[i] {
			h.weeks[i].unknown++
		}
	}
}

// indexOf returns the week of a time. It is negative before the first one.
func (h *lagHistory) indexOf(t time.Time) int {
	return sort.Search(len(h.weeks), func(i int) bool { return h.weeks[i].from.After(t) }) - 1
}

// hasRecords reports whether the records reach back into a week. Before that, only a lag that a later record names is known.
func (h *lagHistory) hasRecords(w lagWeek) bool { return cmp.Or(h.recordedFrom, w.to).Before(w.to) }

// medianAndWorst returns zeros without any durations.
func medianAndWorst(durations []Seconds) (median, worst Seconds) {
	sorted, n := slices.Sorted(slices.Values(durations)), len(durations)
	if n == 0 {
		return 0, 0
	}
	return (sorted[(n-1)/2] + sorted[n/2]) / 2, sorted[n-1]
}
