// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Most clusters of a fleet come from the same templates, and so have the same findings. A summary prints each finding once.

// section is a part of the summary. The values are in its order.
type section int

const (
	stops section = iota
	warns
	notes
	unchecked
)

var headings = [...]string{stops: "STOPS THE UPGRADE", warns: "WARNINGS", notes: "NOTES", unchecked: "COULD NOT BE CHECKED"}

// entry is one finding of a summary.
type entry struct {
	section      section
	problem, fix string
}

// objectName matches an object of a management cluster, whose name differs between clusters.
var objectName = regexp.MustCompile(`\b(Cluster|\w*(?:ControlPlane|MachineDeployment|MachinePool|Template|Config))/[-.a-z0-9]*[a-z0-9]`)

func (e entry) withoutNames() entry {
	return entry{e.section, objectName.ReplaceAllString(e.problem, "the $1"), objectName.ReplaceAllString(e.fix, "the $1")}
}

// entriesOf returns the findings of one cluster. Checks that have no result for the same cause share one.
func entriesOf(runs []*CheckRun) (all []entry) {
	var unknown term.Groups
	for _, run := range runs {
		for _, f := range run.Findings {
			e := entry{stops, f.Object + " " + f.Problem, f.Fix}
			switch {
			case slices.Contains(run.unread, f):
				e.section = unchecked
			case slices.Contains(run.notes, f):
				e.section = notes
			case f.Warning:
				e.section = warns
			}
			all = append(all, e)
		}
		switch {
		case run.Result == fleetv1.CheckUnknown && len(run.unread) == 0:
			unknown.Add(run.Check, cmp.Or(run.Message, "no result"))
		case run.Result == fleetv1.CheckFailed && len(run.Findings) == 0:
			all = append(all, entry{section: stops, problem: run.Check + ": " + run.Message})
		case len(run.Findings) == fleetv1.MaxFindings:
			all = append(all, entry{section: unchecked, problem: fmt.Sprintf("%s lists only its first %d findings", run.Check, fleetv1.MaxFindings)})
		}
	}
	for _, line := range unknown.Lines(policy.JoinNames) {
		all = append(all, entry{section: unchecked, problem: line})
	}
	return all
}

// group is an entry with the clusters that have it. It keeps the names of objects if they are the same in all.
type group struct {
	entry

	clusters []string
}

// groups returns the findings of all clusters, and the clusters by their worst result.
func (r PreflightReport) groups() (all []*group, results map[fleetv1.CheckResult][]string) {
	byCluster, byEntry := map[string][]*CheckRun{}, map[entry]*group{}
	for _, run := range r.Runs {
		byCluster[run.Cluster] = append(byCluster[run.Cluster], run)
	}
	results = map[fleetv1.CheckResult][]string{}
	for _, cluster := range slices.Sorted(maps.Keys(byCluster)) {
		worst := worstResult(byCluster[cluster])
		results[worst] = append(results[worst], cluster)
		for _, e := range entriesOf(byCluster[cluster]) {
			key := e.withoutNames()
			if byEntry[key] == nil {
				byEntry[key] = &group{entry: e}
				all = append(all, byEntry[key])
			}
			g := byEntry[key]
			if g.entry != e {
				g.entry = key
			}
			g.clusters = slices.Compact(append(g.clusters, cluster))
		}
	}
	slices.SortStableFunc(all, func(a, b *group) int {
		return cmp.Or(cmp.Compare(a.section, b.section), cmp.Compare(len(b.clusters), len(a.clusters)))
	})
	return all, results
}

func worstResult(runs []*CheckRun) fleetv1.CheckResult {
	for _, result := range [...]fleetv1.CheckResult{fleetv1.CheckFailed, fleetv1.CheckUnknown} {
		if slices.ContainsFunc(runs, func(run *CheckRun) bool { return run.Result == result }) {
			return result
		}
	}
	return fleetv1.CheckPassed
}

// maxNamed is the number of clusters that a summary names for a finding.
const maxNamed = 6

// Summary writes the results by finding, and then counts the clusters that have passed.
func (r PreflightReport) Summary(out io.Writer) error {
	var b strings.Builder
	line := func(first, others, words string) {
		b.WriteString(term.Wrap(term.Width(), first, others, term.Line(words)))
	}
	groups, results := r.groups()
	for i, g := range groups {
		if i == 0 || groups[i-1].section != g.section {
			b.WriteString("\n" + headings[g.section] + "\n")
		}
		line("- ", "  ", g.problem)
		line("  In:  ", "       ", names(g.clusters))
		if g.fix != "" {
			line("  Fix: ", "       ", g.fix)
		}
	}
	b.WriteString("\n")
	if r.AddOns != "" {
		line("", "  ", "Note: "+r.AddOns+".")
	}
	passed, failed, unknown := len(results[fleetv1.CheckPassed]), len(results[fleetv1.CheckFailed]), len(results[fleetv1.CheckUnknown])
	total := fmt.Sprintf("%d of %s passed", passed, text.Count(passed+failed+unknown, "cluster"))
	if failed > 0 {
		total += fmt.Sprintf(", %d failed", failed)
	}
	if unknown > 0 {
		total += fmt.Sprintf(", %d not fully checked", unknown)
	}
	line("", "  ", total+". --all lists each.")
	_, err := io.WriteString(out, strings.TrimPrefix(b.String(), "\n"))
	return err
}

func names(clusters []string) string {
	if len(clusters) <= maxNamed {
		return strings.Join(clusters, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(clusters[:maxNamed], ", "), len(clusters)-maxNamed)
}
