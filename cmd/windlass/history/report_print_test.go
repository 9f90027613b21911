// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestUsersTextStaysText(t *testing.T) {
	const hostile = "=1+1 <img src=x>\x1b[2J\u202e"
	rows := []Row{{Cluster: "a/b/c", To: hostile, Why: hostile, Result: Open}}
	r := Report{
		Objective: day, Rows: rows, Figures: (&tally{rows: rows}).figures(), Limits: []string{hostile},
		Exceptions: []Event{{By: hostile, Reason: hostile, Reference: hostile, Message: hostile}},
	}
	for output, c := range map[string]struct{ want, forbidden string }{
		"html": {"&lt;img src=x&gt;", "<img"}, "csv": {",'=1+1", ",=1"}, "text": {"<img src=x>", "&lt;"},
	} {
		var b strings.Builder
		err := r.Print(&b, output)
		if got := b.String(); err != nil || !strings.Contains(got, c.want) || strings.Contains(got, c.forbidden) || strings.ContainsAny(got, "\x1b\u202e") {
			t.Errorf("%s: %v\n%s", output, err, got)
		}
	}
}

func TestTheChartSplitsAtTheObjective(t *testing.T) {
	r := Report{Objective: 2 * day, Rows: []Row{{Result: Open, Missed: true}}}
	for _, took := range []Seconds{day + 1, 2 * day, 2*day + 1} {
		r.Rows = append(r.Rows, Row{Since: on(1), PatchedAt: on(2), Behind: took}.judged(r.Objective))
	}
	r.Figures = (&tally{rows: r.Rows}).figures()
	want := []bar{{"up to 24h", "met", met, 0, 0}, {"24h to 2d", "met", met, 2, 100}, {"2d to 3d", "late", missed, 1, 50}, {"still behind", "overdue", missed, 1, 50}}
	if diff := cmp.Diff(want, r.chart()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
