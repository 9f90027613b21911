// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A reader who sees only "No action required" assumes that all is well. A report therefore starts with broken clusters and Freezes.

// namesInHeadline is how many names a sentence of the headline lists.
const namesInHeadline = 3

// addStatus adds the totals, the harm and the Freezes of the clusters that a report selects or has in its rollouts.
func (x *index) addStatus(r *Report, selected []*fleetv1.WorkloadCluster, planned []*status.RolloutCluster) {
	included := map[key]bool{}
	for _, wc := range selected {
		included[key{wc.Namespace, wc.Path()}] = true
	}
	for _, c := range planned {
		included[key{c.Namespace, c.Name}] = true
	}
	clusters := slices.DeleteFunc(slices.Clone(x.status.Clusters), func(c *status.Cluster) bool { return !included[key{c.Namespace, c.Name}] })
	r.Totals = status.TotalsOf(clusters)
	r.States = status.StatesOf(clusters)
	covering := map[*status.Freeze]bool{}
	for _, c := range clusters {
		r.Clusters = append(r.Clusters, ClusterState{
			Namespace: c.Namespace, Cluster: c.Name, ShortName: c.ShortName(), State: c.State(), Now: c.Now(), IsRoutine: c.IsRoutine(), Lag: c.Lag(),
		})
		if c.IsBroken() {
			r.Broken = append(r.Broken, BrokenCluster{
				Namespace: c.Namespace, Cluster: c.Name, Fault: c.Fault.Message, WaitsUntil: c.Fault.WaitsUntil.UTC(), Outlook: c.Fault.Outlook,
			})
		}
		if c.Release.Blocked != "" {
			r.Blocked = append(r.Blocked, BlockedCluster{Namespace: c.Namespace, Cluster: c.Name, Release: c.Release.Blocked})
		}
		for _, f := range c.Progress.Freezes {
			covering[f] = true
		}
	}
	for _, f := range x.status.Freezes {
		if x.policy == "" || covering[f] {
			r.Freezes = append(r.Freezes, *f)
		}
	}
}

// Headline returns the sentences about broken clusters, blocked releases and active Freezes. at formats a time.
func (r Report) Headline(at func(time.Time) string) []string {
	return slices.DeleteFunc([]string{r.brokenSentence(at), r.blockedSentence(), r.freezeSentence(at)}, func(sentence string) bool { return sentence == "" })
}

// NeedsActionSummary reports whether the headline needs a sentence about required actions. If there are none, that of a broken cluster
// for which the hub waits already says what follows.
func (r Report) NeedsActionSummary() bool {
	hubWaits := slices.ContainsFunc(r.Broken, func(c BrokenCluster) bool { return !c.WaitsUntil.IsZero() })
	return len(r.Required) > 0 || !hubWaits
}

// shortName returns the name of a cluster for a sentence.
func (r Report) shortName(namespace, path string) string {
	at, found := slices.BinarySearchFunc(r.Clusters, path, func(c ClusterState, path string) int {
		return cmp.Or(cmp.Compare(c.Namespace, namespace), cmp.Compare(c.Cluster, path))
	})
	if !found || r.Clusters[at].ShortName == path {
		return r.name(namespace, path)
	}
	return r.Clusters[at].ShortName
}

func (r Report) brokenSentence(at func(time.Time) string) string {
	if len(r.Broken) == 0 {
		return ""
	}
	var names []string
	var first BrokenCluster // the one for which the hub stops waiting first
	for _, c := range r.Broken {
		names = append(names, r.shortName(c.Namespace, c.Cluster))
		if !policy.Earlier(first.WaitsUntil, c.WaitsUntil).Equal(first.WaitsUntil) {
			first = c
		}
	}
	sentence := names[0] + " is broken."
	if len(names) > 1 {
		sentence = text.Count(len(names), "cluster") + " are broken: " + text.Abbreviate(names, namesInHeadline) + "."
	}
	if first.Outlook == "" {
		return sentence
	}
	outlook := term.Line(strings.ReplaceAll(first.Outlook, first.WaitsUntil.Format(time.RFC3339), at(first.WaitsUntil)))
	if len(names) > 1 {
		return sentence + " For " + r.shortName(first.Namespace, first.Cluster) + ": " + outlook + "."
	}
	return sentence + " " + text.Capitalize(outlook) + "."
}

func (r Report) blockedSentence() string {
	if len(r.Blocked) == 0 {
		return ""
	}
	var names, releases []string
	for _, c := range r.Blocked {
		names = append(names, r.shortName(c.Namespace, c.Cluster))
		releases = append(releases, term.Line(c.Release))
	}
	slices.Sort(releases)
	return counting(len(names), "cluster", "runs", "run") + " a blocked release (" + text.Abbreviate(slices.Compact(releases), 1) + "): " +
		text.Abbreviate(names, namesInHeadline) + "."
}

func (r Report) freezeSentence(at func(time.Time) string) string {
	active := slices.DeleteFunc(slices.Clone(r.Freezes), func(f status.Freeze) bool { return !f.Active })
	if len(active) == 0 {
		return ""
	}
	frozen := map[string]bool{}
	for _, f := range active {
		for _, path := range f.Clusters {
			frozen[path] = true
		}
	}
	scope := text.Count(len(frozen), "cluster")
	if len(frozen) > 1 && len(frozen) == len(r.Clusters) {
		scope = "all " + scope
	}
	if len(active) > 1 {
		return text.Count(len(active), "Freeze") + " stop " + scope + "."
	}
	name, end := "Freeze "+active[0].Name, "it is thawed"
	if active[0].By != "" {
		name += " by " + term.Line(active[0].By)
	}
	if !active[0].Until.IsZero() {
		end = at(active[0].Until)
	}
	return name + " stops " + scope + " until " + end + "."
}

// counting returns a number with its noun and verb, such as "2 clusters are".
func counting(n int, noun, singular, plural string) string {
	if n == 1 {
		return text.Count(n, noun) + " " + singular
	}
	return text.Count(n, noun) + " " + plural
}

// freezes prints the active and the scheduled ones.
func (p *page) freezes() {
	var rows []term.Row
	for _, f := range p.Freezes {
		from, until := "now", none
		if !f.Active {
			from = p.instant(f.From)
		}
		if !f.Until.IsZero() {
			until = p.instant(f.Until)
		}
		scope := text.Count(len(f.Clusters), "cluster")
		if len(f.Clusters) == 1 {
			scope = f.Clusters[0]
		}
		if len(f.Policies) > 0 {
			scope += " in policy " + strings.Join(f.Policies, ", ")
		}
		why := scope + ": " + cmp.Or(f.Reason, "no reason was given") + " (" + cmp.Or(f.By, "unknown") + ")"
		if len(f.Holds) > 0 {
			why += "; it also holds the later waves of " + policy.JoinNames(f.Holds)
		}
		rows = append(rows, term.Row{Cells: []string{p.name(f.Namespace, f.Name), from, until, term.Line(why)}})
	}
	p.table("FREEZES", "FREEZE FROM UNTIL WHY", rows)
}

func (p *page) incidents() {
	var rows []term.Row
	for _, x := range p.Incidents {
		until := none
		if at, err := time.Parse(time.RFC3339, x.Why.Until); err == nil {
			until = p.instant(at)
		}
		rows = append(rows, term.Row{Cells: []string{p.name(x.Namespace, x.Cluster), p.age(x.Why.Since), until, p.line(x.Why)}})
	}
	p.table("INCIDENTS", "CLUSTER SINCE UNTIL WHY", rows)
}
