// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package status answers what is true of each cluster now: its health, its release, what is happening to it, what comes next, and which
// required actions concern it. The CLI, the dashboard, the report and the metrics print these answers, and derive none of their own.
// No decision reads this package, and nothing stores its results.
package status

import (
	"cmp"
	"slices"
	"sync"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

// Fleet is the status of all clusters of a hub at one time. It is safe for concurrent use, and must not be modified.
type Fleet struct {
	State *hubstate.State
	Time  time.Time
	// Clusters has one entry for each WorkloadCluster, sorted by namespace and name.
	Clusters []*Cluster
	// Incidents are sorted by namespace and cluster.
	Incidents []Incident
	// Freezes are active or scheduled. The one that starts first comes first.
	Freezes []*Freeze

	byName map[key]*Cluster
	// suffixes counts the clusters for each name, and for each <namespace>/<name>.
	suffixes func() map[string]int
	required func() requiredActions
	// finderMu guards the finders, which simulate rollouts when they are first asked about them.
	finderMu           sync.Mutex
	finder, listFinder *next.Finder
}

// maxSimulatedForLists keeps a list of clusters within a second. A simulation takes about a millisecond for each cluster.
const maxSimulatedForLists = 500

type key struct{ namespace, name string }

// Cluster is the status of one workload cluster.
type Cluster struct {
	// Namespace is the namespace on the hub. Name is <management cluster>/<namespace>/<name>.
	Namespace, Name string
	Object          *fleetv1.WorkloadCluster
	// Policies select the cluster. A minor upgrade that has nothing to do there is omitted.
	Policies []*fleetv1.RolloutPolicy

	// Fault is nil for a healthy cluster. One whose health is unknown keeps the fault that was last seen.
	Fault *Fault
	// Incident is nil unless the cluster has broken after an upgrade, or its past fault still delays a release.
	Incident *Incident

	Release  Release
	Progress Progress

	fleet   *Fleet
	history hubstate.ClusterHistory
	// observed means that the hub is running, and reaches the cluster.
	observed bool
}

// Of returns the status of a fleet. The state needs hubstate.Rollouts, unless it comes from files.
func Of(s *hubstate.State, now time.Time) *Fleet {
	f := &Fleet{State: s, Time: now, byName: make(map[key]*Cluster, len(s.WorkloadClusters)), finder: next.NewFinder(s, now)}
	f.required = sync.OnceValue(func() requiredActions { return indexActions(advice.Required(s, now)) })
	f.suffixes = sync.OnceValue(f.countSuffixes)
	f.listFinder = f.finder
	if len(s.WorkloadClusters) > maxSimulatedForLists {
		f.listFinder = next.NewFinder(s, now)
		f.listFinder.MaxSimulated = maxSimulatedForLists
	}
	hubRuns := f.hubRuns()
	for _, wc := range s.WorkloadClusters {
		c := &Cluster{Namespace: wc.Namespace, Name: wc.Path(), Object: wc, fleet: f, history: s.HistoryOf(wc), observed: hubRuns && s.IsReachable(wc)}
		f.Clusters = append(f.Clusters, c)
		f.byName[key{c.Namespace, c.Name}] = c
	}
	slices.SortFunc(f.Clusters, func(a, b *Cluster) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})

	// Each step reads the results of those before it.
	f.addPolicies()
	f.addIncidents()
	f.addHealth()
	f.addProgress()
	f.addFreezes()
	f.addReleases()
	return f
}

// Cluster returns the cluster with a path, or nil.
func (f *Fleet) Cluster(namespace, path string) *Cluster { return f.byName[key{namespace, path}] }

func (f *Fleet) countSuffixes() map[string]int {
	counts := map[string]int{}
	for _, c := range f.Clusters {
		for _, suffix := range c.suffixes() {
			counts[suffix]++
		}
	}
	return counts
}

func (c *Cluster) suffixes() []string {
	ref := c.Object.Spec.Cluster
	return []string{ref.Name, ref.Namespace + "/" + ref.Name}
}

// ShortName returns the shortest end of the path that is unique in the fleet, such as eu-1. Commands accept it.
func (c *Cluster) ShortName() string {
	for _, suffix := range c.suffixes() {
		if c.fleet.suffixes()[suffix] == 1 {
			return suffix
		}
	}
	return c.Name
}

// hubRuns is true if the Lease was not read.
func (f *Fleet) hubRuns() bool {
	isHub := func(item advice.Item) bool { return item.Kind == "Hub" }
	return f.State.Leader == nil || !slices.ContainsFunc(f.Required(), isHub)
}

func (f *Fleet) addPolicies() {
	for _, p := range f.State.Policies {
		var selected []*fleetv1.WorkloadCluster
		if series := f.State.Series(p); p.HasPatchPolicies() {
			selected = model.AwaitingMinorUpgrade(series)
		} else {
			selected = series.Selected()
		}
		for _, wc := range selected {
			c := f.Cluster(wc.Namespace, wc.Path())
			c.Policies = append(c.Policies, p)
		}
	}
}

// rolloutOf returns the Rollout of an upgrade in the history of the cluster.
func (c *Cluster) rolloutOf(cu *fleetv1.ClusterUpgrade) *fleetv1.Rollout {
	return c.fleet.State.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
}

// Next returns the next upgrade of the cluster. It is nil if no policy has a release for it, or if the hub is not running.
// The first call may simulate a rollout for each policy.
func (c *Cluster) Next() *next.Upgrade { return c.find(c.fleet.finder.Of) }

// NextInList is Next for a list of many clusters. If a policy has yet to create a large rollout, it has no expected time.
func (c *Cluster) NextInList() *next.Upgrade { return c.find(c.fleet.listFinder.Of) }

func (c *Cluster) find(upgradeOf func(*fleetv1.WorkloadCluster) *next.Upgrade) *next.Upgrade {
	if !c.fleet.hubRuns() {
		return nil
	}
	c.fleet.finderMu.Lock()
	defer c.fleet.finderMu.Unlock()
	return upgradeOf(c.Object)
}
