// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// endOfLifeWarning is how long before the end of life of its minor version a cluster counts as near it.
const endOfLifeWarning = 90 * 24 * time.Hour

// fleet holds all existing clusters and the data that pages derive from them.
type fleet struct {
	// listed are the clusters that required actions name.
	listed map[listing]bool
	// clusters are sorted by path.
	clusters []*cluster
	byKey    map[clusterKey]*cluster
	// versions are the oldest kubelets of the clusters, the newest first.
	versions []string
}

type clusterKey struct{ namespace, path string }

// cluster is a workload cluster in a list or on a map.
type cluster struct {
	Namespace, Path string
	// Object is nil for a deleted cluster, which only its rollout lists.
	Object *fleetv1.WorkloadCluster
	Report *report.Cluster
	// Rollout is nil, and Progress empty, if it is in no current rollout.
	Rollout         *report.Rollout
	State, Progress state
	// Health is unknown while the hub is not running.
	Health health
	// Incident is nil unless it is broken, or its fault still delays a release.
	Incident *report.Incident
	// Release has its oldest kubelet version, compared with the newest known release.
	Release       *observe.FleetVersion
	Image         images.Status
	Patch         patchLevel
	NearEndOfLife bool
	// Schedule is onSchedule, overdue or empty.
	Schedule patchLevel
	// Next is set only if it is behind outside a rollout.
	Lag  lag
	Next *nextVersion
	// age is the index of its version in those of the fleet.
	age int
}

// Name is the last part of the path.
func (c *cluster) Name() string { return c.Path[strings.LastIndex(c.Path, "/")+1:] }

// Parent is the path without the name.
func (c *cluster) Parent() string { return c.Path[:max(0, strings.LastIndex(c.Path, "/"))] }

// Link leads to its page.
func (c *cluster) Link() string { return clusterLink(c.Namespace, c.Path) }

// Machines counts its machines.
func (c *cluster) Machines() (n int) {
	for _, o := range c.Report.Owners {
		n += o.Total
	}
	return n
}

func (c *cluster) labels() map[string]string {
	if c.Object == nil {
		return nil
	}
	return c.Object.Labels
}

func clusterLink(namespace, path string) string {
	return (&url.URL{Path: "/cluster/" + namespace + "/" + path}).EscapedPath()
}

type listing struct {
	rollout *report.Rollout
	path    string
}

func rolloutLink(namespace, name string) string {
	return "/rollout/" + url.PathEscape(namespace) + "/" + url.PathEscape(name)
}

func newFleet(s *hubView, now time.Time) *fleet {
	objects := s.WorkloadClusters
	f := &fleet{byKey: make(map[clusterKey]*cluster, len(objects)), listed: map[listing]bool{}}
	outlooks := s.Outlooks()
	releases := releasesOf(objects, s.Catalogs, outlooks, s.report.Rollouts, now)
	compared := images.Compare(&files.Objects{
		Clusters: objects, Members: s.ManagementClusters, Policies: s.Policies, Catalogs: s.Catalogs, Repositories: s.Repositories,
		Rollouts: s.Rollouts, Upgrades: s.ClusterUpgrades,
	})
	for _, wc := range objects {
		key := clusterKey{wc.Namespace, wc.Path()}
		f.byKey[key] = &cluster{Namespace: key.namespace, Path: key.path, Object: wc, Release: releases[key], Image: compared[wc]}
	}
	f.addReports(&s.report)
	hubRuns := s.report.Hub.Problem() == ""
	for _, c := range f.byKey {
		if c.Report == nil {
			continue // its upgrade has found it deleted
		}
		c.Health = healthUnknown
		if hubRuns {
			c.Health = healthOf(c.Report)
		}
		c.Patch = patchLevelOf(c, s.awaitsRollout(c, outlooks), hubRuns && c.Report.Reachable == string(metav1.ConditionTrue))
		c.State = stateOf(c.Progress, c.Health, c.Patch)
		c.NearEndOfLife = !c.Release.EndOfLife.IsZero() && c.Release.EndOfLife.Sub(now) <= endOfLifeWarning
		f.clusters = append(f.clusters, c)
	}
	slices.SortFunc(f.clusters, func(a, b *cluster) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Namespace, b.Namespace))
	})
	s.addLags(f, now)
	f.addProblems(&s.report)
	f.rankVersions()
	return f
}

// addProblems adds the holds and the incidents, which outlast rollouts.
func (f *fleet) addProblems(r *report.Report) {
	for _, h := range r.Holds {
		if c := f.byKey[clusterKey{h.Namespace, h.Cluster}]; c.State != stateFailed {
			c.State = stateAction
		}
	}
	for i := range r.Incidents {
		x := &r.Incidents[i]
		c := f.byKey[clusterKey{x.Namespace, x.Cluster}]
		if c == nil {
			continue
		}
		c.Incident = x
		if x.Why.Until == fleetv1.UntilAct && c.State != stateFailed {
			c.State = stateAction
		}
	}
}

func (f *fleet) rankVersions() {
	ages := map[string]int{}
	for _, c := range f.clusters {
		ages[c.Release.Version] = 0
	}
	f.versions = slices.SortedFunc(maps.Keys(ages), newestFirst)
	for i, v := range f.versions {
		ages[v] = i
	}
	for _, c := range f.clusters {
		c.age = ages[c.Release.Version]
	}
}

// newestFirst sorts versions in descending order, with invalid versions last.
func newestFirst(a, b string) int {
	_, errA := version.Parse(a)
	_, errB := version.Parse(b)
	return cmp.Or(policy.CompareBools(errA != nil, errB != nil), version.CompareReleases(b, a), cmp.Compare(a, b))
}

// addReports attaches its report to each cluster. If a cluster is in several rollouts, the most relevant one is used.
func (f *fleet) addReports(r *report.Report) {
	for i := range r.OtherClusters {
		f.byKey[clusterKey{r.OtherClusters[i].Namespace, r.OtherClusters[i].Name}].Report = &r.OtherClusters[i]
	}
	for i := range r.Rollouts {
		ro := &r.Rollouts[i]
		for _, item := range ro.Required {
			for _, cause := range item.Causes {
				f.listed[listing{ro, cause.Cluster}] = true
			}
		}
		for in := range ro.Clusters {
			c, progress := f.byKey[clusterKey{in.Namespace, in.Name}], f.progressOf(ro, in)
			if c != nil && !in.Deleted && (c.Rollout == nil || isMoreRelevant(ro, progress, c)) {
				c.Report, c.Rollout, c.Progress = in, ro, progress
			}
		}
	}
}

// isMoreRelevant prefers a rollout that upgrades a cluster to one that does not, then one that has not ended, then the more urgent or the later one.
func isMoreRelevant(ro *report.Rollout, progress state, than *cluster) bool {
	switch {
	case (progress == stateIneligible) != (than.Progress == stateIneligible):
		return progress != stateIneligible
	case ro.EndedAt == nil && than.Rollout.EndedAt == nil:
		return progress.rank() < than.Progress.rank()
	}
	return ro.EndedAt == nil || than.Rollout.EndedAt != nil && than.Rollout.EndedAt.Before(ro.EndedAt)
}

// in returns the clusters of a rollout in the order of its plan, each with its progress in that rollout.
func (f *fleet) in(ro *report.Rollout) (all []*cluster) {
	for in := range ro.Clusters {
		c := cluster{Namespace: in.Namespace, Path: in.Name, State: stateRemoved, Health: healthUnknown, Release: &observe.FleetVersion{}, Patch: patchUnknown}
		if known := f.byKey[clusterKey{in.Namespace, in.Name}]; known != nil && !in.Deleted {
			c = *known
		}
		c.Report, c.Rollout, c.Progress = in, ro, f.progressOf(ro, in)
		all = append(all, &c)
	}
	return all
}

// releasesOf compares each cluster with a catalog. If none has its minor version, the targets of rollouts are the known releases, and Catalog is empty.
func releasesOf(
	clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, outlooks []observe.Outlook, rollouts []report.Rollout, now time.Time,
) map[clusterKey]*observe.FleetVersion {
	releases := make(map[clusterKey]*observe.FleetVersion, len(clusters))
	add := func(versions []observe.FleetVersion) {
		for i := range versions {
			for _, path := range versions[i].Clusters {
				releases[clusterKey{versions[i].Namespace, path}] = &versions[i]
			}
		}
	}
	add(observe.FleetVersionsWith(clusters, catalogs, outlooks, now))
	others := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		return releases[clusterKey{wc.Namespace, wc.Path()}].Catalog != ""
	})
	add(observe.FleetVersionsWith(others, targetCatalogs(rollouts), outlooks, time.Time{}))
	return releases
}

// targetCatalogs returns an unnamed catalog for each namespace, with the versions of the rollouts that were not abandoned.
func targetCatalogs(rollouts []report.Rollout) (catalogs []*fleetv1.VersionCatalog) {
	versions := map[string][]string{}
	for _, ro := range rollouts {
		if isAbandoned(&ro) {
			continue
		}
		if !version.OnlyMinor(ro.Version) {
			versions[ro.Namespace] = append(versions[ro.Namespace], ro.Version)
		} else if len(ro.Proven) > 0 {
			versions[ro.Namespace] = append(versions[ro.Namespace], ro.Proven[0].Version)
		}
	}
	for namespace, published := range versions {
		c := &fleetv1.VersionCatalog{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}}
		c.Status.Versions = observe.WithListed(c, published, time.Unix(0, 0))
		catalogs = append(catalogs, c)
	}
	return catalogs
}
