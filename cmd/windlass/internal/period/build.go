// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package period

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/releases"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// builder has the inputs of one report.
type builder struct {
	Options
	state    *hubstate.State
	rollouts []*rollout
	// clusters are those within the selector and the policy.
	clusters []*cluster
	// policies select each cluster now. Those that follow a catalog come first.
	policies map[*fleetv1.WorkloadCluster][]string
	status   *status.Fleet
}

// Build returns the report of one namespace. The state needs hubstate.Rollouts and the records, and fleet has to include its clusters.
// Its errors are like those of Parse.
func Build(s *hubstate.State, fleet *status.Fleet, o Options) (Report, error) {
	b := &builder{
		Options: o, state: s, rollouts: rolloutsOf(s, o.now), status: fleet,
		policies: map[*fleetv1.WorkloadCluster][]string{},
	}
	known := sets.New[string]()
	for _, p := range append(releases.Following(s, ""), s.Policies...) {
		if known.Has(p.Name) {
			continue
		}
		known.Insert(p.Name)
		for _, wc := range s.Series(p).Selected() {
			b.policies[wc] = append(b.policies[wc], p.Name)
		}
	}
	for _, r := range b.rollouts {
		known.Insert(r.Policy)
	}
	if o.policy != "" && !known.Has(o.policy) {
		return Report{}, fmt.Errorf("policy %q does not exist in namespace %s, and has no records; the policies are: %s",
			o.policy, s.Namespace, cmp.Or(text.Abbreviate(sets.List(known), 10), "none"))
	}
	b.clusters = slices.DeleteFunc(clustersOf(s.WorkloadClusters, b.rollouts), func(c *cluster) bool { return !b.includes(c) })
	return b.report(), nil
}

func (b *builder) includes(c *cluster) bool {
	matches := c.object != nil && b.selector.Matches(labels.Set(c.object.Labels))
	if !matches && !b.selector.Empty() {
		return false
	}
	return b.isInPolicy(c) || slices.ContainsFunc(c.upgrades, func(u upgrade) bool { return u.in.Policy == b.policy })
}

// isInPolicy reports whether the requested policy, if any, selects a cluster now.
func (b *builder) isInPolicy(c *cluster) bool {
	return b.policy == "" || slices.Contains(b.policies[c.object], b.policy)
}

func (b *builder) report() Report {
	r := Report{
		APIVersion: report.APIVersion, Kind: "PatchReport", Namespace: b.state.Namespace, Policy: b.policy, Selector: b.selector.String(), GroupBy: b.groupBy,
		From: b.from, To: b.now, Objective: secondsOf(b.objective), Rows: []Row{}, Limits: b.limits(),
	}
	total, sizes, grouped := 0, map[string]int{}, map[string][]Row{}
	for _, c := range b.clusters {
		group := b.groupOf(c)
		for _, row := range b.rows(c) {
			r.Rows = append(r.Rows, row)
			grouped[group] = append(grouped[group], row)
		}
		if c.object == nil || !b.isInPolicy(c) {
			continue
		}
		total++
		sizes[group]++
		if len(b.policies[c.object]) == 0 {
			r.Uncovered = append(r.Uncovered, c.path)
		}
		if !b.state.IsReachable(c.object) {
			r.Unreachable = append(r.Unreachable, c.path)
		}
	}
	slices.SortStableFunc(r.Rows, func(x, y Row) int { return x.Since.Compare(y.Since) })
	r.Figures = figuresOf(total, r.Rows)
	if b.groupBy != "" {
		r.Groups = map[string]Figures{}
		for name := range sets.KeySet(sizes).Union(sets.KeySet(grouped)) {
			r.Groups[name] = figuresOf(sizes[name], grouped[name])
		}
	}
	r.Failures, r.Exceptions = b.events()
	return r
}

func (b *builder) groupOf(c *cluster) string {
	switch {
	case b.groupBy == "":
		return ""
	case c.object == nil:
		return "(deleted)"
	}
	return cmp.Or(c.object.Labels[b.groupBy], "(none)")
}

// rows returns those of a cluster that are in the period. Of a cluster that has left the requested policy, they are those in it.
func (b *builder) rows(c *cluster) (all []Row) {
	var present *sighting
	if c.object != nil {
		lag := b.statusOf(c).Release
		wants, _ := release.SplitArtifact(lag.Wants)
		present = &sighting{at: b.now, since: lag.Since, version: observe.OldestKubelet(c.object), wants: wants}
	}
	for _, row := range rowsOf(c.upgrades, present, b.now) {
		row.Cluster = c.path
		row.Group = b.groupOf(c)
		if row.Result == Open {
			row.Policy = cmp.Or(row.Policy, cmp.Or(b.policies[c.object]...))
			row.Why = b.statusOf(c).WhyBehind()
		}
		isRequested := b.isInPolicy(c) || row.Policy == b.policy
		if isRequested && !row.endedBy.Before(b.from) {
			all = append(all, row.judged(secondsOf(b.objective)))
		}
	}
	return all
}

// statusOf must not be called for a deleted cluster.
func (b *builder) statusOf(c *cluster) *status.Cluster {
	return b.status.Cluster(c.object.Namespace, c.path)
}
