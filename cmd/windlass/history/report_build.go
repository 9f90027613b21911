// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// builder has the inputs of one report.
type builder struct {
	Options
	state    *hubstate.State
	rollouts []*recordedRollout
	// clusters is limited by the requested selector and policy.
	clusters []*cluster
	// policies select each cluster now. Those that follow a catalog come first.
	policies map[*fleetv1.WorkloadCluster][]string
	status   *status.Fleet
	// pauses are the periods in which a whole policy was paused.
	pauses  []episode
	freezes []freeze
	blocks  []fleetv1.RecordedBlock
}

// BuildReport returns the report of one namespace. The state needs hubstate.Rollouts and the records, and fleet has to include its clusters.
// The result has the time zone of fleet. Its errors are like those of Parse.
func BuildReport(s *hubstate.State, fleet *status.Fleet, o Options) (Report, error) {
	o.zone = fleet.Time.Location()
	b, err := newBuilder(s, fleet, o)
	if err != nil {
		return Report{}, err
	}
	return b.report(), nil
}

func newBuilder(s *hubstate.State, fleet *status.Fleet, o Options) (*builder, error) {
	b := &builder{
		Options: o, state: s, rollouts: rolloutsOf(s, o.now), status: fleet,
		policies: map[*fleetv1.WorkloadCluster][]string{},
	}
	known := sets.New[string]()
	for _, p := range append(show.Following(s, ""), s.Policies...) {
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
		return nil, fmt.Errorf("policy %q does not exist in namespace %s, and has no records; the policies are: %s",
			o.policy, s.Namespace, cmp.Or(text.Abbreviate(sets.List(known), 10), "none"))
	}
	episodes := o.episodesOf(s.Policies, b.rollouts)
	b.pauses = episodes[""]
	b.freezes = b.knownFreezes()
	b.blocks = b.knownBlocks()
	b.clusters = slices.DeleteFunc(clustersOf(s.WorkloadClusters, b.rollouts, episodes), func(c *cluster) bool { return !b.includes(c) })
	return b, nil
}

func (b *builder) includes(c *cluster) bool {
	matches := c.object != nil && b.selector.Matches(labels.Set(c.object.Labels))
	if !matches && !b.selector.Empty() {
		return false
	}
	wasInPolicy := c.lastLag != nil && c.lastLag.policy == b.policy
	return b.isInPolicy(c) || wasInPolicy || slices.ContainsFunc(c.upgrades, func(u upgrade) bool { return u.in.Policy == b.policy })
}

// isInPolicy reports whether the requested policy, if any, selects a cluster now.
func (b *builder) isInPolicy(c *cluster) bool {
	return b.policy == "" || slices.Contains(b.policies[c.object], b.policy)
}

func (b *builder) report() Report {
	r := Report{
		APIVersion: show.APIVersion, Kind: "PatchReport", Namespace: b.state.Namespace, Policy: b.policy, Selector: b.selector.String(), GroupBy: b.groupBy,
		From: b.from.In(b.zone), To: b.to.In(b.zone), isPast: b.isPast(), Objective: secondsOf(b.objective), Rows: []Row{}, Limits: b.limits(),
		lag: newLagHistory(b.from, b.to.In(b.zone), b.recordedFrom()),
	}
	total, groups := &tally{rows: r.Rows}, map[string]*tally{}
	for _, c := range b.clusters {
		history := b.rows(c)
		r.lag.addCluster(history)
		rows, counts := b.judgedInPeriod(c, history), c.existedAt(b.to) && b.isInPolicy(c)
		if !counts && len(rows) == 0 {
			continue
		}
		name, unsupported := b.groupOf(c), b.unsupported(c)
		groups[name] = cmp.Or(groups[name], &tally{})
		for _, t := range []*tally{total, groups[name]} {
			t.rows = append(t.rows, rows...)
			if counts {
				t.addCluster(rows, len(unsupported) > 0)
			} else if hasMiss(rows) {
				t.GoneWithMiss++
			}
		}
		if counts {
			r.Unsupported = append(r.Unsupported, unsupported...)
			b.addPresentState(&r, c)
		}
	}
	r.Rows = total.rows
	slices.SortStableFunc(r.Rows, func(x, y Row) int { return x.Since.Compare(y.Since) })
	r.Figures = total.figures()
	if b.groupBy != "" {
		r.Groups = map[string]Figures{}
		for name, t := range groups {
			r.Groups[name] = t.figures()
		}
	}
	r.Failures, r.Exceptions = b.events()
	return r
}

// addPresentState adds what the hub knows only of the present.
func (b *builder) addPresentState(r *Report, c *cluster) {
	if b.isPast() || c.object == nil {
		return
	}
	if len(b.policies[c.object]) == 0 {
		r.Uncovered = append(r.Uncovered, c.path)
	}
	if !b.state.IsReachable(c.object) {
		r.Unreachable = append(r.Unreachable, c.path)
	}
}

// unsupported returns an entry if the version that a cluster had at the end of the period was past its end of life.
func (b *builder) unsupported(c *cluster) []Unsupported {
	if c.object == nil {
		return nil
	}
	runs, compared := c.versionAt(b.to), b.statusOf(c).Release.Compared
	end := compared.EndOfLife
	if catalog := b.state.Catalog(compared.Namespace, compared.Catalog); version.MinorOf(runs) != version.MinorOf(compared.Version) {
		end, _ = time.Parse(time.DateOnly, cmp.Or(catalog, &fleetv1.VersionCatalog{}).EndOfLife(version.MinorOf(runs))) // An unknown date is zero.
	}
	if end.IsZero() || !end.Before(b.to) {
		return nil
	}
	return []Unsupported{{Cluster: c.path, Version: runs, EndOfLife: end.Format(time.DateOnly)}}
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

// rows returns the lags of a cluster up to the end of the period. If it has left the requested policy, only its lags in that policy count.
func (b *builder) rows(c *cluster) (all []Row) {
	var present *sighting
	if c.object != nil {
		lag := b.statusOf(c).Release
		wants, _ := release.SplitArtifact(lag.Wants)
		present = &sighting{at: b.now, since: lag.Since, version: model.OldestKubelet(c.object), wants: wants}
	}
	for _, row := range rowsOf(c, present, b.to, b.now) {
		if cmp.Or(row.Since, row.endedBy).After(b.to) {
			continue
		}
		row.Cluster = c.path
		row.Group = b.groupOf(c)
		if row = row.asOf(b.to.In(b.zone)); row.Result == Open {
			row.Policy = cmp.Or(row.Policy, cmp.Or(b.policies[c.object]...))
		}
		if b.isInPolicy(c) || row.Policy == b.policy {
			all = append(all, row)
		}
		if row.Result == Open { // The lag of the next release starts earlier than this one ends, but a cluster is behind only once.
			break
		}
	}
	return all
}

// judgedInPeriod returns the rows of a cluster that reach into the period, with their results and explanations.
func (b *builder) judgedInPeriod(c *cluster, rows []Row) (all []Row) {
	for _, row := range rows {
		if !row.endedBy.Before(b.from) {
			row = row.judged(secondsOf(b.objective))
			row.Why = b.why(c, row)
			all = append(all, row)
		}
	}
	return all
}

// recordedFrom returns when the oldest known rollout was planned, or zero.
func (b *builder) recordedFrom() time.Time {
	for _, r := range b.rollouts {
		if r.CreatedAt != nil { // It is in part 1 of a record, which may be missing.
			return r.plannedAt()
		}
	}
	return time.Time{}
}

// asOf returns a row as it was at a time.
func (r Row) asOf(t time.Time) Row {
	if r.Since.IsZero() || r.Behind <= secondsOf(t.Sub(r.Since)) {
		return r
	}
	if !r.PatchedAt.IsZero() {
		r.Why = "it was patched after the period, on " + text.Date(r.PatchedAt.In(t.Location()))
	}
	r.Why = cmp.Or(r.Why, "it is still behind")
	r.Result = Open
	r.PatchedAt = time.Time{}
	r.Behind = secondsOf(t.Sub(r.Since))
	r.endedBy = t
	return r
}

// why adds to the explanation of a missed row what has stopped or broken its cluster meanwhile.
func (b *builder) why(c *cluster, row Row) string {
	if row.Result == Open && row.Why == "" {
		row.Why = b.statusOf(c).WhyBehind()
	}
	if !row.Missed {
		return row.Why
	}
	within := *b
	within.from = row.Since
	within.to = policy.Earlier(row.endedBy, b.to)
	failures, exceptions := within.eventsOf(c)
	parts := []string{row.Why}
	for _, e := range b.inOrder(slices.Concat(failures, exceptions, within.stopsOf(c))) {
		if e.Kind != outsideWindow {
			parts = append(parts, e.brief())
		}
	}
	return strings.TrimPrefix(strings.Join(parts, "; "), "; ")
}

// statusOf must not be called for a deleted cluster.
func (b *builder) statusOf(c *cluster) *status.Cluster {
	return b.status.Cluster(c.object.Namespace, c.path)
}
