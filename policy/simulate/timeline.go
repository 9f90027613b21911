// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Timeline formats the log as text: a heading for each day and the time in UTC where it changes. The result of the rollout and
// of each cluster follows.
func (r Result) Timeline() string {
	var b strings.Builder
	day, clock := "", ""
	for _, line := range mergeEntries(r.Log) {
		if now := line.At.UTC().Format("Mon 02 Jan 2006"); now != day {
			day, clock = now, ""
			fmt.Fprintf(&b, "\n%s\n", day)
		}
		shown := ""
		if now := line.At.UTC().Format("15:04"); now != clock {
			clock, shown = now, now
		}
		b.WriteString(wrap(fmt.Sprintf("  %-5s  ", shown), "           ", line.Text))
	}
	b.WriteString("\n" + wrap("", "  ", r.outcome()))
	path, wave := 0, 0
	for _, c := range r.Clusters {
		path, wave = max(path, len(c.Path)), max(wave, len(c.Wave))
	}
	for _, c := range r.Clusters {
		fmt.Fprintf(&b, "  %-*s  %-*s  %s\n", path, c.Path, wave, c.Wave, c.describe())
	}
	return b.String()
}

// mergeEntries makes sentences of the entries. It joins entries of clusters that did the same at the same time.
func mergeEntries(log []Entry) []Entry {
	var all []Entry
	for i := 0; i < len(log); {
		line, names := log[i], []string{log[i].Cluster}
		for i++; line.Cluster != "" && i < len(log) && sameAction(log[i], line); i++ {
			names = append(names, log[i].Cluster)
		}
		switch {
		case line.Kind == EventEntry:
			line.Text = "* " + line.Text
		case len(names) > 1:
			line.Text = joinNames(names) + " " + cmp.Or(line.Plural, line.Text)
		case line.Cluster != "":
			line.Text = line.Cluster + " " + line.Text
		}
		all = append(all, line)
	}
	return all
}

// sameAction reports whether two entries differ only in the cluster.
func sameAction(a, b Entry) bool {
	return a.At.Equal(b.At) && a.Kind == b.Kind && a.Text == b.Text && a.Cluster != "" && a.Cluster != b.Cluster
}

// maxNames is how many clusters a sentence names.
const maxNames = 6

// joinNames lists the first clusters and counts the others.
func joinNames(names []string) string {
	if len(names) > maxNames {
		return text.Abbreviate(names, maxNames)
	}
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// width is the maximum length of a line.
const width = 120

// wrap breaks a text at spaces and indents the following lines.
func wrap(head, indent, text string) string {
	var b strings.Builder
	line := head
	empty := true
	for word := range strings.SplitSeq(text, " ") {
		if !empty && len([]rune(line))+1+len([]rune(word)) > width {
			b.WriteString(strings.TrimRight(line, " ") + "\n")
			line, empty = indent, true
		}
		if !empty {
			line += " "
		}
		line, empty = line+word, false
	}
	return b.String() + strings.TrimRight(line, " ") + "\n"
}

// outcome describes the end of the rollout.
func (r Result) outcome() string {
	end := string(r.Phase)
	if r.Reason != end {
		end += "(" + r.Reason + ")"
	}
	peak := fmt.Sprintf("at most %d in progress", r.Peak)
	if r.Stopped == "" {
		return fmt.Sprintf("%s at %s; %s.", end, shortTime(r.EndedAt), peak)
	}
	return fmt.Sprintf("%s, and is blocked: %s; %s.", end, r.Stopped, peak)
}

// describe formats the result of a cluster.
func (c ClusterResult) describe() string {
	line := fmt.Sprintf("%-9s", c.Phase)
	if c.Began.IsZero() {
		return line + "  untouched"
	}
	line += "  from " + shortTime(c.Began)
	if !c.Ended.IsZero() {
		line += " to " + shortTime(c.Ended)
	}
	var worked time.Duration
	for _, span := range c.Spans {
		worked += span.End.Sub(span.Start)
	}
	line += ", " + text.Duration(worked) + " of upgrade time"
	switch {
	case c.Windows == 1:
		line += " in one window"
	case c.Windows > 1:
		line += fmt.Sprintf(" in %d windows", c.Windows)
	}
	return line
}
