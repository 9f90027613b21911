// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	// maxListed is the number of clusters that a list shows.
	maxListed = 12
	// minIdleDays is the minimum number of consecutive idle days for which a line is printed.
	minIdleDays = 4
)

// simulation prints the result of a simulated rollout.
func (p *printer) simulation(o Summary, result string) {
	p.overview(o.Overview)
	p.line("Simulated from %s; all times are in %s.", p.formatTime(o.From), p.zone)
	p.reviewTime(o.Reviews)
	p.line("")
	p.waves(o)
	p.days(o.Days)
	p.notUpgraded(o)
	p.ineligible(o.Overview)
	p.end(o, result)
}

func (p *printer) waves(o Summary) {
	rows := [][]any{{"WAVE", "CLUSTERS", "DONE", "FAILED", "DEFERRED", "DAYS", "STARTED", "COMPLETED", "SOAKED UNTIL"}}
	for _, w := range o.Waves {
		rows = append(rows, []any{
			w.Name, w.Planned, w.Succeeded, w.Failed, w.Deferred, w.Nights, p.cell(w.Begins), p.cell(w.Ends), p.cell(w.Soaked),
		})
	}
	p.table(rows)
	for _, w := range o.Waves {
		if w.Waiting != "" {
			p.wrapped("", "  ", "Wave "+w.Name+": "+w.Waiting)
		}
	}
	p.line("")
}

// days prints the progress, events and waits of each day.
func (p *printer) days(all []Day) {
	if len(all) == 0 {
		return
	}
	p.line("%-15s %7s %5s %6s  %s", "DAY", "STARTED", "DONE", "FAILED", "WAVES, EVENTS (*) AND REASONS FOR WAITING (-)")
	var last time.Time
	for _, d := range all {
		day, _ := time.Parse(time.DateOnly, d.Date) // dayOf has written it.
		if quiet := int(day.Sub(last).Hours()/24) - 1; !last.IsZero() && quiet >= minIdleDays {
			p.line("%-15s no changes for %s", "…", text.Count(quiet, "day"))
		}
		last = day
		p.line("%s", strings.TrimRight(fmt.Sprintf("%-15s %7d %5d %6d  %s", text.Date(day), d.Begun, d.Done, d.Failed,
			strings.Join(d.Waves, ", ")), " "))
		for _, text := range d.Happened {
			p.wrapped("  * ", "    ", text)
		}
		for _, w := range d.Waits {
			p.wrapped("  - ", "    ", w.text())
		}
	}
	p.line("")
}

// text formats a wait with its clusters, reason and message.
func (w Wait) text() string {
	subject := "wave " + w.Wave
	if w.Clusters > 0 {
		subject = term.Plural(w.Clusters, "cluster") + " of " + subject
	}
	if w.Clusters > 1 && w.More {
		subject = "at least " + subject
	}
	return subject + ": " + cmp.Or(w.Message, policy.Phrase(w.Reason))
}

func (p *printer) end(o Summary, result string) {
	if o.EndedAt.IsZero() {
		p.wrapped("", "  ", "The rollout does not end: "+o.Stopped)
		if o.Reason == policy.ReasonAwaitingApproval {
			p.line("  Use --approve to approve every wave automatically.")
		}
		return
	}
	p.wrapped("", "  ", fmt.Sprintf("%s on %s, after %s, at most %s at once: %s", result, p.formatTime(o.EndedAt),
		days(o.EndedAt.Sub(o.From)), text.Count(o.Peak, "cluster"), o.Message))
}

// printer builds the human-readable output.
type printer struct {
	b    strings.Builder
	zone *time.Location
	// from is the start of the forecast, which its tables do not repeat.
	from time.Time
	// reviewsExplained is set once the rules of pull requests are printed.
	reviewsExplained bool
}

func (p *printer) line(format string, args ...any) { fmt.Fprintf(&p.b, format+"\n", args...) }

func (p *printer) formatTime(t time.Time) string { return text.Time(t.In(p.zone)) }

// cell is formatTime for a table.
func (p *printer) cell(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return term.StartTime(t.In(p.zone), p.from)
}

// table prints rows with aligned columns.
func (p *printer) table(rows [][]any) {
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		_, _ = fmt.Fprintf(t, strings.Repeat("%v\t", len(row))+"\n", row...)
	}
	_ = t.Flush() // writing to a strings.Builder does not fail
	for line := range strings.Lines(b.String()) {
		p.line("%s", strings.TrimRight(line, " \n"))
	}
}

// wrapped breaks a text into lines, with one indent for the first line and another for the others.
func (p *printer) wrapped(first, others, line string) {
	p.b.WriteString(term.Wrap(term.Width(), first, others, text.WithTimes(line, p.from.In(cmp.Or(p.zone, time.UTC)))))
}

// sentence is line for prose, which is wrapped. Its indent is that of the format.
func (p *printer) sentence(format string, args ...any) {
	indent := format[:len(format)-len(strings.TrimLeft(format, " "))]
	p.wrapped(indent, indent+"  ", fmt.Sprintf(format, args...))
}

// clusters prints a list of clusters with their reasons and messages.
func (p *printer) clusters(title, about string, list []Cluster) {
	if len(list) == 0 {
		return
	}
	p.sentence("%s (%d): %s", title, len(list), about)
	for _, c := range list[:min(len(list), maxListed)] {
		p.wrapped("  ", "    ", c.text())
	}
	p.endList(len(list))
}

// endList ends a list of clusters with the number of those that were omitted.
func (p *printer) endList(all int) {
	if all > maxListed {
		p.line("  and %d more; -o json lists all", all-maxListed)
	}
	p.line("")
}

// notUpgraded prints the clusters that did not succeed, and counts those that were only queued.
func (p *printer) notUpgraded(o Summary) {
	var notUpgraded []Cluster
	waiting := map[string]int{}
	for _, c := range o.Late {
		if c.Phase == string(policy.Pending) && (c.Reason == "" || c.Reason == policy.ReasonWaiting) {
			waiting[c.Wave]++
		} else {
			notUpgraded = append(notUpgraded, c)
		}
	}
	p.clusters("NOT UPGRADED", "deferred, failed, or not finished at the end", notUpgraded)
	var words []string
	for _, w := range o.Waves {
		if n := waiting[w.Name]; n > 0 {
			words = append(words, fmt.Sprintf("%d of %s", n, w.Name))
		}
	}
	if len(words) > 0 {
		p.line("NOT STARTED (%d): %s\n", len(o.Late)-len(notUpgraded), strings.Join(words, ", "))
	}
}

func (p *printer) ineligible(h Overview) {
	p.clusters("INELIGIBLE", "cannot be upgraded to this target; they are not modified and do not count as failures", h.NotSuited)
}

func (c Cluster) text() string {
	reason := c.Reason
	if reason == c.Phase {
		reason = ""
	}
	line := strings.TrimSpace(c.Path + " " + c.Phase)
	if cause := cmp.Or(text.WithoutSubject(c.Message, c.Path), policy.Phrase(reason)); cause != "" {
		line += ": " + cause
	}
	return line
}

func days(d time.Duration) string {
	const day = 24 * time.Hour
	if d < 2*day {
		return cmp.Or(term.Duration(d.Round(time.Minute)), "less than a minute")
	}
	return fmt.Sprintf("%d days", int(d/day))
}
