// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// stageTime is how long the clusters of a policy are assumed to need once their window is open.
const stageTime = time.Hour

// route is the way of a new release to the remaining clusters of a minor upgrade. Staging tries it as a patch first.
type route struct {
	minor *fleetv1.RolloutPolicy
	// catalog is the catalog that the minor upgrade and its patch policies follow.
	catalog *fleetv1.VersionCatalog
	stages  map[string]stage
}

// stage is a policy in patchedBy, with the distinct windows of all its clusters, and of those that await the minor upgrade.
type stage struct {
	policy       *fleetv1.RolloutPolicy
	all, waiting []window.Set
}

// newRoute returns the route to some clusters of a policy with patchedBy.
func newRoute(s model.Series, waiting []*fleetv1.WorkloadCluster) route {
	r, left := route{minor: s.Policy, catalog: s.Catalog, stages: map[string]stage{}}, s.Snapshot
	left.WorkloadClusters = waiting
	for _, p := range s.PatchPolicies(s.Policy) {
		r.stages[p.Name] = stage{p, windowsOf(p, s.Snapshot, nil), windowsOf(p, left, model.CommonCalendars(s.Policy, s.Calendars))}
	}
	return r
}

// windowsOf returns the distinct windows of the clusters of a policy, to which further calendars may apply. It omits those that are
// missing or invalid, which a plan reports anyway.
func windowsOf(p *fleetv1.RolloutPolicy, inv model.Snapshot, further []string) (all []window.Set) {
	series, calendars := inv.Series(p), inv.Calendars
	clusters, seen := series.Selected(), map[string]bool{}
	for i, selecting := range model.SelectingCalendars(calendars, clusters) {
		names := slices.Concat(selecting, model.CommonCalendars(p, calendars), further)
		zone := model.Zone(clusters[i], series.Members[clusters[i].Spec.ManagementCluster])
		key := fmt.Sprint(names, zone)
		if seen[key] {
			continue
		}
		seen[key] = true
		var compiled []*window.Calendar
		for _, c := range calendars {
			if !slices.Contains(names, c.Name) {
				continue
			}
			if hours, _, err := window.Compile(model.WindowSpec(&c.Spec, zone)); err == nil {
				compiled = append(compiled, hours)
			}
		}
		all = append(all, window.NewSet(compiled...))
	}
	return all
}

// takes returns how long after its publication a release has had a window in each remaining cluster.
func (r route) takes(published time.Time) (longest time.Duration) {
	for _, s := range r.stages {
		if len(s.waiting) > 0 {
			ready := policy.Later(published.Add(r.minor.Spec.MinAge(r.catalog)), r.passedBefore(s, published, len(r.stages)))
			longest = max(longest, upgradedAt(s.waiting, ready).Sub(published))
		}
	}
	return longest
}

// passedBefore returns when a release has passed the stages that one follows. depth ends a cycle.
func (r route) passedBefore(s stage, published time.Time, depth int) time.Time {
	earlier, found := r.stages[ptr.Deref(s.policy.Spec.Target.Follow, fleetv1.Follow{}).After]
	if !found || depth == 0 {
		return published
	}
	ready := r.passedBefore(earlier, published, depth-1).Add(earlier.policy.Spec.MinAge(r.catalog))
	return upgradedAt(earlier.all, ready).Add(advice.SoaksOf(earlier.policy))
}

// upgradedAt returns when clusters with some windows have a release that may start at a time.
func upgradedAt(windows []window.Set, ready time.Time) time.Time {
	last := ready
	for _, hours := range windows {
		if next, opens := hours.Next(ready); opens {
			last = policy.Later(last, next.Start)
		}
	}
	return last.Add(stageTime)
}

// revisionInterval is assumed for a channel with too little history.
const revisionInterval = 7 * 24 * time.Hour

// outrunByChannel warns if the next revision of the snap may replace each one before it reaches all clusters of a minor upgrade.
func outrunByChannel(in *Input, s model.Series) []string {
	waiting := model.AwaitingMinorUpgrade(s)
	if len(waiting) == 0 || s.Catalog == nil || s.Policy.Spec.Target.Channel == nil {
		return nil
	}
	interval, published, cause := expectedRevisions(s, waiting[0], in.Now)
	way := newRoute(s, waiting)
	var longest time.Duration
	for _, at := range published {
		longest = max(longest, way.takes(at))
	}
	if longest < interval {
		return nil
	}
	return []string{fmt.Sprintf("the minor upgrade may not finish: it refreshes by channel, so minAge, a window and the soak of staging, and a window of production "+
		"must fit between two revisions of the snap. They take up to %s, and %s. Add maintenance windows until it has finished, or shorten minAge and the soaks",
		roughly(longest), cause)}
}

// expectedRevisions returns how often the channel of a minor upgrade moves, some times at which it may do so, and the source of that estimate.
func expectedRevisions(s model.Series, wc *fleetv1.WorkloadCluster, now time.Time) (interval time.Duration, published []time.Time, cause string) {
	// A new minor version has little history, so that of the present one comes next.
	for _, minor := range []string{s.Policy.Spec.Target.Follow.UpTo, model.StepMinor(wc)} {
		history := cadence{releases: s.ReleaseTimes(wc, minor+".0", now)}
		gaps := history.gaps()
		if interval, measured := median(gaps[min(1, len(gaps)):]); measured {
			last := history.releases[len(history.releases)-1]
			next := last.Add(now.Sub(last).Truncate(interval) + interval)
			return interval, []time.Time{next, next.Add(interval)}, fmt.Sprintf("%s has had one about every %s", minor, roughly(interval))
		}
	}
	for at := now; at.Sub(now) < revisionInterval; at = at.Add(time.Hour) {
		published = append(published, at)
	}
	return revisionInterval, published, fmt.Sprintf("revisions can come every %s (VersionCatalog %s has too little history to tell)", roughly(revisionInterval), s.Catalog.Name)
}
