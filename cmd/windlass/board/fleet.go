// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/url"
	"path"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// endOfLifeWarning is how long before the end of life of its minor version a cluster counts as near it.
const endOfLifeWarning = 90 * 24 * time.Hour

// stateRemoved is the state of a deleted cluster, which only its rollout lists.
const stateRemoved status.State = "Removed"

// fleet holds all existing clusters and the data that pages derive from them.
type fleet struct {
	// clusters are sorted by namespace and path.
	clusters []*cluster
	byKey    map[clusterKey]*cluster
	// versions are the oldest kubelets of the clusters, the newest first.
	versions []string
}

type clusterKey struct{ namespace, path string }

// cluster is a workload cluster in a list or on a map.
type cluster struct {
	*status.Cluster
	State status.State
	Image findings.ImageStatus
	// Rollout is nil if it is in no current rollout. Report describes it in that rollout.
	Rollout *show.Rollout
	Report  *status.RolloutCluster
	// NearEndOfLife includes a minor version that has ended.
	NearEndOfLife bool
}

// removedCluster returns a deleted cluster, whose status has only its name.
func removedCluster(namespace, name string) *cluster {
	known := &status.Cluster{Namespace: namespace, Name: name, Object: &fleetv1.WorkloadCluster{}, Release: status.Release{Compared: &model.FleetVersion{}}}
	return &cluster{Cluster: known, State: stateRemoved}
}

// Base is the last part of the path.
func (c *cluster) Base() string { return path.Base(c.Name) }

// Parent is the path without Base.
func (c *cluster) Parent() string { return path.Dir(c.Name) }

// Version is that of its oldest kubelet.
func (c *cluster) Version() string { return c.Release.Compared.Version }

// Sentence explains the state. It may simulate a rollout, so only a page that prints it calls it.
func (c *cluster) Sentence() string {
	if c.State == stateRemoved {
		return ""
	}
	return c.Cluster.Sentence()
}

// urgency sorts the most urgent state first, and deleted clusters last.
func urgency(s status.State) int {
	if s == stateRemoved {
		return len(status.States)
	}
	return slices.Index(status.States, s)
}

func clusterLink(namespace, name string) string {
	return (&url.URL{Path: "/cluster/" + namespace + "/" + name}).EscapedPath()
}

func rolloutLink(namespace, name string) string {
	return "/rollout/" + url.PathEscape(namespace) + "/" + url.PathEscape(name)
}

func newFleet(s *hubView) *fleet {
	f := &fleet{byKey: make(map[clusterKey]*cluster, len(s.WorkloadClusters))}
	images, versions := findings.CompareImage(&s.Snapshot), map[string]bool{}
	for _, own := range s.status.Clusters {
		c := &cluster{Cluster: own, State: own.State(), Image: images[own.Object], NearEndOfLife: s.isNear(own.Release.Compared.EndOfLife)}
		f.clusters = append(f.clusters, c)
		f.byKey[clusterKey{c.Namespace, c.Name}] = c
		versions[c.Version()] = true
	}
	f.versions = slices.SortedFunc(maps.Keys(versions), newestFirst)

	// If a cluster is in several rollouts, that of its current upgrade is used.
	for i := range s.report.Rollouts {
		ro := &s.report.Rollouts[i]
		for in := range ro.Clusters {
			c := f.byKey[clusterKey{in.Namespace, in.Name}]
			if c == nil || in.Deleted {
				continue
			}
			if current := cmp.Or(c.Progress.Current(), &fleetv1.ClusterUpgrade{}); c.Rollout == nil || current.Spec.Rollout.Name == ro.Name {
				c.Report = in
				c.Rollout = ro
			}
		}
	}
	for _, c := range f.clusters {
		if c.Report == nil {
			c.Report = new(c.OutsideRollouts())
		}
	}
	return f
}

// isNear reports whether an end of life is near or past. An unknown one is zero.
func (s *hubView) isNear(endOfLife time.Time) bool {
	return !endOfLife.IsZero() && endOfLife.Sub(s.status.Time) <= endOfLifeWarning
}

// newestFirst sorts versions in descending order, with invalid versions last.
func newestFirst(a, b string) int {
	_, errA := version.Parse(a)
	_, errB := version.Parse(b)
	return cmp.Or(policy.CompareBools(errA != nil, errB != nil), version.CompareReleases(b, a), cmp.Compare(a, b))
}

// in returns the clusters of a rollout in the order of its plan, each with its report in that rollout.
func (f *fleet) in(ro *show.Rollout) (all []*cluster) {
	for in := range ro.Clusters {
		c := removedCluster(in.Namespace, in.Name)
		if known := f.byKey[clusterKey{in.Namespace, in.Name}]; known != nil && !in.Deleted {
			*c = *known
		}
		c.Report = in
		c.Rollout = ro
		all = append(all, c)
	}
	return all
}
