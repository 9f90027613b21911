// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/text"
)

// march returns a day of March 2027, whose first is a Monday.
func march(day int) time.Time { return time.Date(2027, time.March, day, 0, 0, 0, 0, time.UTC) }

func TestTheLagOfEachWeek(t *testing.T) {
	patched := func(from, to int) Row {
		return Row{Since: march(from), PatchedAt: march(to), endedBy: march(to), Behind: Seconds(to-from) * day}
	}
	const none = "- - No lag is recorded"
	for name, c := range map[string]struct {
		recordedFrom time.Time
		clusters     [][]Row
		// want has the median, the longest lag and the note of the weeks from 1, 8, 15 and 22 March.
		want []string
	}{
		"a lag grows over its weeks":                     {march(1), [][]Row{{patched(5, 17)}}, []string{"3d 3d", "10d 10d", "12d 12d", none}},
		"a lag that ends with a week is not in the next": {march(1), [][]Row{{patched(5, 8)}}, []string{"3d 3d", none, none, none}},
		"a cluster counts once in a week": {
			march(1), [][]Row{{patched(1, 3), patched(4, 7)}, {patched(1, 6)}, {patched(1, 7)}}, []string{"5d 6d", none, none, none},
		},
		"an open lag reaches the end": {
			march(1), [][]Row{{{Since: march(20), Behind: 4 * day, endedBy: march(24), Result: Open}}}, []string{none, none, "2d 2d", "4d 4d"},
		},
		"weeks before the oldest record": {
			march(16),
			[][]Row{{patched(12, 17)}},
			[]string{"- - No records", "3d 3d Before the oldest record, so more clusters may have been behind", "5d 5d", none},
		},
		"no record at all": {time.Time{}, nil, []string{"- - No records", "- - No records", "- - No records", "- - No records"}},
		"a lag that another tool has ended": {
			march(1),
			[][]Row{{{Since: march(1), Behind: 9 * day, endedBy: march(16)}}},
			[]string{"7d 7d", "9d 9d The lag of 1 cluster is not fully recorded", "- - The lag of 1 cluster is not fully recorded", none},
		},
		"a lag without a start": {
			march(1), [][]Row{{{PatchedAt: march(9), endedBy: march(9)}}}, []string{none, "- - The lag of 1 cluster is not fully recorded", none, none},
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newLagHistory(march(20), march(24), c.recordedFrom)
			for _, rows := range c.clusters {
				h.addCluster(rows)
			}
			var got []string
			for _, column := range h.chart(14 * day).Columns[minLagWeeks-4:] {
				got = append(got, strings.TrimSpace(column.Median+" "+column.Worst+" "+column.Note))
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestALagHistoryCoversItsPeriodWithinLimits(t *testing.T) {
	for days, want := range map[int]int{1: minLagWeeks, 280: 41, 4000: maxLagWeeks} {
		if got := len(newLagHistory(march(24-days), march(24), march(1)).weeks); got != want {
			t.Errorf("%d days have %d weeks, want %d", days, got, want)
		}
	}
}

func TestTheFileAndTheDashboardDrawTheLag(t *testing.T) {
	r := Report{Objective: 7 * day, lag: newLagHistory(march(20), march(24), march(2))}
	r.lag.addCluster([]Row{{Since: march(5), PatchedAt: march(17), endedBy: march(17), Behind: 12 * day}})
	var file strings.Builder
	fragment, err := r.Fragment()
	if printErr := r.Print(&file, "html"); err != nil || printErr != nil {
		t.Fatal(err, printErr)
	}
	for _, want := range []string{
		"was 12d. A cluster was over the objective of 7d during 2 of them. The records start on Tue 2 Mar 2027.",
		`<rect class="unrecorded" width="84.62%"`, // 22 of 26 weeks
		`Week of Mon 15 Mar 2027: longest 12d`, `<rect class="worst over"`,
		`y="14.29%"`, // 12 of the 14 days of its axis
		`<line class="objective" x2="100%" y1="50.00%"`,
	} {
		if !strings.Contains(file.String(), want) || !strings.Contains(string(fragment), want) {
			t.Errorf("%s is missing in:\n%s", want, fragment)
		}
	}
}

func TestWeeksStartOnMondayInTheZoneOfTheReport(t *testing.T) {
	zone, err := time.LoadLocation("America/New_York")
	if err != nil {
		t.Fatal(err)
	}
	to := march(22).In(zone) // It is still Sunday there, and the clocks have changed a week before.
	weeks := newLagHistory(to.Add(-time.Hour), to, time.Time{}).weeks
	got := []string{text.Time(weeks[len(weeks)-2].from), text.Time(weeks[len(weeks)-1].from)}
	if diff := cmp.Diff([]string{"Mon 8 Mar 2027 00:00 EST", "Mon 15 Mar 2027 00:00 EDT"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
