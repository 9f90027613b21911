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

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// endOfLifeWarning is how long before the end of life of its minor version a cluster counts as near it.
const endOfLifeWarning = 90 * 24 * time.Hour

// stateRemoved is the state of a deleted cluster, which only its rollout lists.
const stateRemoved status.State = "Removed"

// fleet holds all existing clusters and the data that pages derive from them.
type fleet struct {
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
	Report *status.RolloutCluster
	// Rollout is nil, and Progress empty, if it is in no current rollout.
	Rollout  *show.Rollout
	Progress progress
	State    status.State
	// Status is nil for a deleted cluster.
	Status *status.Cluster
	// Release has its oldest kubelet version, compared with the newest known release.
	Release       *model.FleetVersion
	Image         findings.ImageStatus
	NearEndOfLife bool
	// age is the index of its version in those of the fleet.
	age int
}

// Name is the last part of the path.
func (c *cluster) Name() string { return c.Path[strings.LastIndex(c.Path, "/")+1:] }

// Parent is the path without the name.
func (c *cluster) Parent() string { return c.Path[:max(0, strings.LastIndex(c.Path, "/"))] }

// Link leads to its page.
func (c *cluster) Link() string { return clusterLink(c.Namespace, c.Path) }

// Health is unknown for a deleted cluster.
func (c *cluster) Health() status.Health {
	if c.Status == nil {
		return status.HealthUnknown
	}
	return c.Status.Health
}

// Sentence explains the state. It may simulate a rollout, so only a page that prints it calls it.
func (c *cluster) Sentence() string {
	if c.Status == nil {
		return ""
	}
	return c.Status.Sentence()
}

// urgency sorts the most urgent state first, and deleted clusters last.
func urgency(s status.State) int {
	if s == stateRemoved {
		return len(status.States)
	}
	return slices.Index(status.States, s)
}

// Lag is zero unless the cluster is behind.
func (c *cluster) Lag() lag {
	if c.Status == nil {
		return 0
	}
	return lag(c.Status.Lag())
}

// is reports whether a figure counts the cluster.
func (c *cluster) is(figure status.Figure) bool { return c.Status != nil && figure.Counts(c.Status) }

// lag is how long a cluster has been behind.
type lag time.Duration

func (l lag) String() string { return duration.ShortHumanDuration(time.Duration(l)) }

// Words is String with the unit spelled out. It also rounds down, but not below a minute.
func (l lag) Words() string {
	const day = 24 * time.Hour
	d := time.Duration(l)
	switch {
	case d >= day:
		return text.Count(int(d/day), "day")
	case d >= time.Hour:
		return text.Count(int(d/time.Hour), "hour")
	}
	return text.Count(max(1, int(d/time.Minute)), "minute")
}

// Machines counts its machines.
func (c *cluster) Machines() (n int) {
	for _, o := range c.Report.Groups {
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

func rolloutLink(namespace, name string) string {
	return "/rollout/" + url.PathEscape(namespace) + "/" + url.PathEscape(name)
}

func newFleet(s *hubView, now time.Time) *fleet {
	f := &fleet{byKey: make(map[clusterKey]*cluster, len(s.WorkloadClusters))}
	compared := findings.CompareImage(&s.Snapshot)
	for _, own := range s.status.Clusters {
		f.byKey[clusterKey{own.Namespace, own.Name}] = &cluster{
			Namespace: own.Namespace, Path: own.Name, Object: own.Object, Status: own, Release: own.Release.Compared, Image: compared[own.Object],
		}
	}
	f.addReports(&s.report)
	for _, c := range f.byKey {
		if c.Report == nil {
			continue // its upgrade has found it deleted
		}
		c.State = c.Status.State()
		c.NearEndOfLife = !c.Release.EndOfLife.IsZero() && c.Release.EndOfLife.Sub(now) <= endOfLifeWarning
		f.clusters = append(f.clusters, c)
	}
	slices.SortFunc(f.clusters, func(a, b *cluster) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Namespace, b.Namespace))
	})
	f.rankVersions()
	return f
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

// addReports attaches its report to each cluster. If a cluster is in several rollouts, that of its current upgrade is used.
func (f *fleet) addReports(r *show.Report) {
	for i := range r.OtherClusters {
		f.byKey[clusterKey{r.OtherClusters[i].Namespace, r.OtherClusters[i].Name}].Report = &r.OtherClusters[i]
	}
	for i := range r.Rollouts {
		ro := &r.Rollouts[i]
		for in := range ro.Clusters {
			c := f.byKey[clusterKey{in.Namespace, in.Name}]
			if c == nil || in.Deleted {
				continue
			}
			if current := cmp.Or(c.Status.Progress.Current(), &fleetv1.ClusterUpgrade{}); c.Rollout == nil || current.Spec.Rollout.Name == ro.Name {
				c.Report = in
				c.Rollout = ro
				c.Progress = progressOf(in)
			}
		}
	}
}

// in returns the clusters of a rollout in the order of its plan, each with its progress in that rollout.
func (f *fleet) in(ro *show.Rollout) (all []*cluster) {
	for in := range ro.Clusters {
		c := cluster{Namespace: in.Namespace, Path: in.Name, State: stateRemoved, Release: &model.FleetVersion{}}
		if known := f.byKey[clusterKey{in.Namespace, in.Name}]; known != nil && !in.Deleted {
			c = *known
		}
		c.Report, c.Rollout, c.Progress = in, ro, progressOf(in)
		all = append(all, &c)
	}
	return all
}
