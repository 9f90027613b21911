// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// stageTime is how long the clusters of a policy are assumed to need once their window is open.
const stageTime = time.Hour

// Route is the way of a new release to the remaining clusters of a minor upgrade. Staging tries it as a patch first.
type Route struct {
	minor *fleetv1.RolloutPolicy
	// catalog is that of the minor upgrade, which its patch policies follow too.
	catalog *fleetv1.VersionCatalog
	stages  map[string]stage
}

// stage is a policy in patchedBy, with the distinct windows of all its clusters, and of those that await the minor upgrade.
type stage struct {
	policy       *fleetv1.RolloutPolicy
	all, waiting []window.Set
}

// NewRoute returns the Route to some clusters of a policy with patchedBy.
func NewRoute(s model.Series, waiting []*fleetv1.WorkloadCluster, calendars []*fleetv1.MaintenanceCalendar) Route {
	r, left := Route{minor: s.Policy, catalog: s.Catalog, stages: map[string]stage{}}, s.Snapshot
	left.WorkloadClusters = waiting
	for _, p := range s.Policies {
		if slices.Contains(s.Policy.Spec.PatchedBy, p.Name) {
			r.stages[p.Name] = stage{p, windowsOf(p, s.Snapshot, calendars, nil), windowsOf(p, left, calendars, model.CommonCalendars(s.Policy, calendars))}
		}
	}
	return r
}

// windowsOf returns the distinct windows of the clusters of a policy, to which further calendars may apply. It omits those that are
// missing or invalid, which a plan reports anyway.
func windowsOf(p *fleetv1.RolloutPolicy, inv model.Snapshot, calendars []*fleetv1.MaintenanceCalendar, further []string) (all []window.Set) {
	series := inv.Series(p)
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

// Takes returns how long after its publication a release has had a window in each remaining cluster.
func (r Route) Takes(published time.Time) (longest time.Duration) {
	for _, s := range r.stages {
		if len(s.waiting) > 0 {
			ready := policy.Later(published.Add(r.minor.Spec.MinAge(r.catalog)), r.passedBefore(s, published, len(r.stages)))
			longest = max(longest, upgradedAt(s.waiting, ready).Sub(published))
		}
	}
	return longest
}

// passedBefore returns when a release has passed the stages that one follows. depth ends a cycle.
func (r Route) passedBefore(s stage, published time.Time, depth int) time.Time {
	earlier, found := r.stages[ptr.Deref(s.policy.Spec.Target.Follow, fleetv1.Follow{}).After]
	if !found || depth == 0 {
		return published
	}
	spec := &earlier.policy.Spec
	soaks := spec.CanarySoak(nil)
	for _, w := range spec.Waves {
		soaks += ptr.Deref(w.SoakDuration, metav1.Duration{}).Duration
	}
	return upgradedAt(earlier.all, r.passedBefore(earlier, published, depth-1).Add(spec.MinAge(r.catalog))).Add(soaks)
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

// nextVersion returns the next patch after a version. For a minor upgrade, it returns the first release of its minor version.
func nextVersion(p *fleetv1.RolloutPolicy, current string) string {
	if len(p.Spec.PatchedBy) == 0 {
		return NextPatch(current)
	}
	_, build, _ := strings.Cut(current, "+")
	return strings.TrimSuffix(p.Spec.Target.Follow.UpTo+".0+"+build, "+")
}
