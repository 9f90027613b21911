// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// layout is the wording of a report, which text and HTML share.
type layout struct {
	Scope     string
	Headlines []headline
	Lag       *lagChart
	Chart     []bar
	Sections  []section
	Limits    []string
}

// headline is a figure at the top. Tone is a class of report.css, or empty.
type headline struct{ Label, Value, Detail, Tone string }

// section is a table, a text, or both.
type section struct {
	Title  string
	Header []string
	Rows   [][]string
	Text   string
	// Prose means that each row has names, a short fact and an explanation.
	Prose bool
}

// layoutOf limits the rows of each table and the names in each list.
func layoutOf(r Report, maxRows, maxNames int) layout {
	l := layout{Scope: r.scope(), Headlines: r.headlines(), Lag: r.lag.chart(r.Objective), Chart: r.chart(), Limits: r.Limits}
	for _, s := range []section{
		r.groupSection(),
		r.unsupportedSection(maxNames),
		r.rowSection("Behind "+r.end(), Open, maxNames),
		r.rowSection("Late", Late, maxNames),
		r.rowSection("Unknown", Unknown, maxNames),
		eventSection("Failures and rollbacks", r.Failures),
		eventSection("Exceptions", r.Exceptions),
		{Title: "Not covered by any policy", Text: text.Abbreviate(r.Uncovered, maxRows)},
		{Title: "Unreachable, and counted as last seen", Text: text.Abbreviate(r.Unreachable, maxRows)},
	} {
		if more := len(s.Rows) - maxRows; more > 0 {
			s.Rows = s.Rows[:maxRows]
			s.Text = "The HTML file has " + text.Count(more, "more row") + "."
		}
		if len(s.Rows) > 0 || s.Text != "" {
			l.Sections = append(l.Sections, s)
		}
	}
	return l
}

func (r Report) scope() string {
	scope := text.Count(r.Figures.Clusters, "cluster") + " in namespace " + r.Namespace
	if r.Policy != "" {
		scope += ", of policy " + r.Policy
	}
	if r.Selector != "" {
		scope += ", with " + r.Selector
	}
	return scope + ", from " + text.Time(r.From) + " to " + text.Time(r.To)
}

func (s Seconds) exact() string { return text.Duration(time.Duration(s) * time.Second) }

func (s Seconds) rounded() string {
	switch d := time.Duration(s) * time.Second; {
	case s == 0:
		return "-"
	case s >= 2*day: // HumanDuration would show a late patch as 14d.
		return text.Duration(d.Truncate(time.Hour))
	default:
		return duration.HumanDuration(d)
	}
}

func percent(share *int) string {
	if share == nil {
		return "-"
	}
	return strconv.Itoa(*share) + "%"
}

// end names the time to which the figures apply.
func (r Report) end() string {
	if r.isPast {
		return "at the end"
	}
	return "now"
}

// clusterHeadline comes first. A cluster that is never patched has only one row, so the share of patches hides it.
func (r Report) clusterHeadline() headline {
	f := r.Figures
	h := headline{Label: "Clusters without a miss", Value: percent(f.ClusterPercent), Detail: fmt.Sprintf("%d of %d", f.WithoutMiss, f.ratedClusters())}
	if f.GoneWithMiss > 0 {
		h.Detail += fmt.Sprintf("; %d deleted or moved after a miss", f.GoneWithMiss)
	}
	if f.Unsupported > 0 {
		h.Detail += fmt.Sprintf("; %d past end of life", f.Unsupported)
	}
	if f.WithoutMiss < f.ratedClusters() {
		h.Tone = missed
	}
	return h
}

func (r Report) unsupportedSection(maxNames int) section {
	names, dates := map[string][]string{}, map[string]string{}
	for _, c := range r.Unsupported {
		names[c.Version] = append(names[c.Version], c.Cluster)
		dates[c.Version] = c.EndOfLife
	}
	s := section{Title: "Past end of life", Prose: true, Header: []string{"Clusters", "Version", "Details"}}
	for _, v := range slices.Sorted(maps.Keys(names)) {
		end, _ := time.Parse(time.DateOnly, dates[v]) // The builder has formatted it.
		s.Rows = append(s.Rows, []string{text.Abbreviate(names[v], maxNames), v, version.MinorOf(v) + " has been unsupported since " + text.Date(end)})
	}
	return s
}

func (r Report) headlines() []headline {
	f := r.Figures
	share := headline{Label: "Patched within " + r.Objective.exact(), Value: percent(f.Percent), Detail: "none is measured or overdue"}
	if f.decided() > 0 {
		share.Detail = fmt.Sprintf("%d of %d; %d late, %d overdue", f.Met, f.decided(), f.Late, f.Overdue)
	}
	if f.Unknown > 0 {
		share.Detail += fmt.Sprintf("; %d more unknown", f.Unknown)
	}
	behind := headline{Label: "Clusters behind " + r.end(), Value: strconv.Itoa(f.Open), Detail: fmt.Sprintf("%d overdue", f.Overdue)}
	if f.Overdue > 0 {
		behind.Tone = missed
	}
	return []headline{
		r.clusterHeadline(),
		share,
		{Label: "Median time to patch", Value: f.Median.rounded(), Detail: "of finished patches"},
		{Label: "Worst time to patch", Value: f.Worst.rounded(), Detail: "of finished patches"},
		behind,
	}
}

func (r Report) groupSection() section {
	s := section{Title: "By " + r.GroupBy, Header: []string{"Value", "Clusters", "No-miss", "Within", "Met", "Late", "Overdue", "Unknown", "Median", "Worst"}}
	for _, name := range slices.Sorted(maps.Keys(r.Groups)) {
		f := r.Groups[name]
		s.Rows = append(s.Rows, []string{
			name, strconv.Itoa(f.Clusters), percent(f.ClusterPercent), percent(f.Percent), strconv.Itoa(f.Met), strconv.Itoa(f.Late), strconv.Itoa(f.Overdue), strconv.Itoa(f.Unknown),
			f.Median.rounded(), f.Worst.rounded(),
		})
	}
	return s
}

// rowSection lists the rows with a result, the longest first. Clusters with the same facts share a line.
func (r Report) rowSection(title string, result Result, maxNames int) section {
	type facts struct{ behind, details string }
	var order []facts
	names := map[facts][]string{}
	rows := slices.DeleteFunc(slices.Clone(r.Rows), func(row Row) bool { return row.Result != result })
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(b.Behind, a.Behind) })
	for _, row := range rows {
		f := facts{row.Behind.rounded(), cmp.Or(row.To, row.From) + ": " + row.Why}
		switch {
		case row.isMeasured():
			f.details = strings.TrimSuffix("patched to "+row.To+" on "+text.Date(row.PatchedAt.In(r.To.Location()))+"; "+row.Why, "; ")
		case result == Unknown:
			f.behind = "unknown"
		case result == Late:
			f.behind = "at least " + f.behind
		case row.Missed:
			f = facts{f.behind + ", overdue", row.Why}
		default:
			f.details = row.Why
		}
		if names[f] == nil {
			order = append(order, f)
		}
		names[f] = append(names[f], row.Cluster)
	}
	s := section{Title: title, Prose: true, Header: []string{"Clusters", "Behind", "Details"}}
	for _, f := range order {
		s.Rows = append(s.Rows, []string{text.Abbreviate(names[f], maxNames), f.behind, recordedMessage(f.details, r.To.Location())})
	}
	return s
}

// approvalSection has a row for each approved patch, which is too long for a screen.
func (r Report) approvalSection() section {
	s := section{Title: "Approved patches", Header: []string{"Cluster", "Version", "Patched", "Approved by"}}
	for _, row := range r.Rows {
		if len(row.ApprovedBy) > 0 {
			s.Rows = append(s.Rows, []string{row.Cluster, row.To, text.Time(row.PatchedAt.In(r.To.Location())), strings.Join(row.ApprovedBy, ", ")})
		}
	}
	if len(s.Rows) == 0 {
		s.Text = "None are recorded."
	}
	return s
}

func eventSection(title string, events []Event) section {
	if len(events) == 0 {
		return section{Title: title, Text: "None are recorded."}
	}
	s := section{Title: title, Prose: true, Header: []string{"Subject", "Date", "Details"}}
	for _, e := range events {
		s.Rows = append(s.Rows, []string{e.Subject, e.dates(), e.details()})
	}
	return s
}
