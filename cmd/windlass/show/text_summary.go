// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// The summary has to fit a terminal of 24 lines, so that its headline does not scroll away. The headline, the required actions and the
// warnings of harm are always complete. The rest is added by its importance for as long as it fits, and the last line says if more is left.

const (
	// summaryLines leaves one line of the terminal for the prompt.
	summaryLines = 23
	// firstClusters is how many rows of clusters are more important than the warnings.
	firstClusters = 3
)

// summary is the page of a whole fleet without --all.
type summary struct{ *page }

// excerpt is a part of what a summary could show.
type excerpt struct {
	policies, clusters []term.Row
	// notes are paragraphs: the proposals, the Freezes and the warnings.
	notes []string
}

func (p summary) print() {
	for _, danger := range p.dangers() {
		p.text.WriteString("\n" + danger)
	}
	whole := excerpt{policies: p.policyRows(), clusters: p.clusterRows(), notes: p.notes()}
	room := summaryLines - strings.Count(p.text.String(), "\n")
	if len(p.Required) > 1 { // The reader has to scroll anyway.
		room = summaryLines
	}
	var part excerpt
	try := func(more excerpt) bool {
		fits := strings.Count(p.render(more, whole), "\n") <= room
		if fits {
			part = more
		}
		return fits
	}
	addClusters := func(limit int) {
		for n := len(part.clusters) + 1; n <= min(limit, len(whole.clusters)); n++ {
			if !try(excerpt{part.policies, whole.clusters[:n], part.notes}) {
				return
			}
		}
	}
	for n := 1; n <= len(whole.policies); n++ {
		if !try(excerpt{policies: whole.policies[:n]}) {
			break
		}
	}
	addClusters(firstClusters)
	for _, note := range whole.notes {
		try(excerpt{part.policies, part.clusters, append(slices.Clone(part.notes), note)})
	}
	addClusters(len(whole.clusters))
	try(whole) // Its last lines are shorter.
	p.text.WriteString(p.render(part, whole))
}

func (p summary) render(part, whole excerpt) string {
	var b strings.Builder
	if len(part.policies) > 0 {
		b.WriteString("\n" + p.tabulated("", "POLICY VERSION PROGRESS", part.policies))
	}
	if len(part.clusters) > 0 {
		b.WriteString("\n" + p.tabulated("", "CLUSTER STATE DETAILS", part.clusters))
	}
	if len(part.notes) > 0 {
		b.WriteString("\n" + strings.Join(part.notes, ""))
	}
	scope := "-n " + p.Namespace
	if p.Namespace == "" {
		scope = "-A"
	}
	introduction := "As of " + p.instant(p.Time.Time) + ". Details:"
	switch omitted := len(whole.notes) - len(part.notes); {
	case omitted > 0:
		introduction = "Details and " + text.Count(omitted, "more note") + ":"
	case len(part.policies) < len(whole.policies), len(part.clusters) < len(whole.clusters):
		introduction = "The rest, and details:"
	}
	return b.String() + "\n" + term.CommandLine(introduction, term.ForHub("windlass status", p.HubFlags)+" --all "+scope)
}

// clusterRows lists the clusters that are not routine, the most urgent first. Those with the same state and sentence share a row.
func (p summary) clusterRows() (rows []term.Row) {
	type group struct {
		state status.State
		now   string
	}
	var groups []group
	names := map[group][]string{}
	for _, c := range p.Clusters {
		hasOwnLines := slices.ContainsFunc(p.Proposals, func(of Proposal) bool { return of.Namespace == c.Namespace && of.Cluster == c.Cluster })
		if c.IsRoutine || hasOwnLines {
			continue
		}
		g := group{c.State, c.Now + p.outlookFor(c)}
		if names[g] == nil {
			groups = append(groups, g)
		}
		names[g] = append(names[g], p.shortName(c.Namespace, c.Cluster))
	}
	slices.SortStableFunc(groups, func(a, b group) int {
		return slices.Index(status.States, a.state) - slices.Index(status.States, b.state)
	})
	for _, g := range groups {
		name := text.Abbreviate(names[g], 1)
		if len(names[g]) == 2 {
			name = text.List(names[g])
		}
		rows = append(rows, term.Row{Cells: []string{name, term.StateLabel(g.state), term.Line(g.now)}})
	}
	return rows
}

// outlookFor returns what the hub does about a broken cluster, unless the headline or a required action says that.
func (p summary) outlookFor(c ClusterState) string {
	for _, b := range p.Broken {
		if b.Namespace == c.Namespace && b.Cluster == c.Cluster && b.Outlook != "" && b.WaitsUntil.IsZero() && len(p.Required) == 0 {
			return "; " + b.Outlook
		}
	}
	return ""
}

// notes returns the paragraphs below the tables.
func (p summary) notes() (all []string) {
	if proposals := p.proposals(); proposals != "" {
		all = append(all, strings.TrimPrefix(proposals, "\n"))
	}
	for _, f := range p.Freezes {
		switch name := "Freeze " + p.name(f.Namespace, f.Name); {
		case !f.Active:
			all = append(all, wrap("", "  ", name+" will stop "+p.span(f)+": "+term.Line(f.Reason)))
		case len(f.Holds) > 0:
			all = append(all, wrap("", "  ", name+" also holds the later waves of "+policy.JoinNames(f.Holds)+"."))
		}
	}
	return slices.Concat(all, p.unfinishedClusters(), p.warningTexts())
}

// span describes the clusters and the time of a scheduled Freeze.
func (p summary) span(f status.Freeze) string {
	span := text.Count(len(f.Clusters), "cluster") + " from " + p.instant(f.From)
	if f.Until.IsZero() {
		return span
	}
	return span + " until " + p.instant(f.Until)
}
