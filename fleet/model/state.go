// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"sync"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// converter implements release.Fleet for a Series. It converts each cluster, upgrade and target once, when a rule first asks for it.
type converter struct {
	series Series
	state  *release.State

	// match returns nil and an error if the selectors of the policy are invalid.
	match        func() (*matcher, error)
	repositories func() repositoryIndex
	clusters     func() map[string]*fleetv1.WorkloadCluster
	selected     func() []*release.Workload
	upgrades     func() []*release.Upgrade
	rollouts     func() map[string]*fleetv1.Rollout
	hasBaseline  func() map[string]bool

	workloads map[*fleetv1.WorkloadCluster]*release.Workload
	targets   map[targetKey]release.Target
	// checks are by the name of their Rollout.
	checks map[string]Checks
}

type targetKey struct {
	version      string
	minorUpgrade bool
}

func (s Series) convert() *converter {
	c := &converter{
		series: s, workloads: map[*fleetv1.WorkloadCluster]*release.Workload{}, targets: map[targetKey]release.Target{}, checks: map[string]Checks{},
		match:        sync.OnceValues(func() (*matcher, error) { return newMatcher(&s.Policy.Spec, s.Policies) }),
		repositories: sync.OnceValue(func() repositoryIndex { return indexRepositories(s.Repositories) }),
		clusters:     sync.OnceValue(func() map[string]*fleetv1.WorkloadCluster { return ByName(s.WorkloadClusters) }),
	}
	c.selected = sync.OnceValue(func() []*release.Workload {
		match, err := c.match()
		if err != nil {
			return nil
		}
		return c.workloadsOf(match.selected(s))
	})
	c.upgrades = sync.OnceValue(func() []*release.Upgrade { return c.upgradesOf(s.ClusterUpgrades) })
	c.rollouts = sync.OnceValue(func() map[string]*fleetv1.Rollout { return ByName(s.Rollouts) })
	c.hasBaseline = sync.OnceValue(func() map[string]bool { return upgradesWithBaseline(s.CheckRuns) })
	c.state = &release.State{
		Policy: policyOf(s.Policy, s.Catalog), Settings: settingsOf(s.Policy), Catalog: policyCatalog(s.Policy, s.Catalog), Status: statusOf(s.Policy), Fleet: c,
	}
	if s.FollowsRevisions(s.Policy) {
		c.state.Settings.FollowsRevisions = true
		c.state.Settings.UsesValues = true
		c.state.Policy.Following.OnlyNewest = false // Each release of the channel is compared with its revisions instead.
	}
	if resolved, err := PolicyTarget(s.Policy.Spec.Target, s.Catalog); c.state.Policy.OneVersion && err == nil {
		c.state.Status.HadTarget = HadRollout(s.Policy, resolved)
	}
	c.state.Status.InheritedLag = inheritedLags(s.Policy, s.Policies)
	if s.After != nil {
		c.state.After = new(statusOf(s.After))
	}
	c.state.OthersRollBack = slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool { return ro.IsRollback() && !belongsTo(ro, s.Policy) })
	c.state.Catalog.Architectures = sync.OnceValue(func() []string { return architecturesFor(s) })
	c.state.Links = c.links()
	c.state.Settings.MaxVersions = MaxVersions(s.Policy, s.Policies)
	c.state.InMinorUpgrade = sync.OnceValue(c.inMinorUpgrade)
	c.state.RunningSince = s.RunningSince
	for _, f := range s.Followers {
		follower := followerOf(f)
		follower.Kinds = s.kindsOf(f)
		c.state.Followers = append(c.state.Followers, follower)
	}
	for _, ro := range s.OwnRollouts {
		if ro.Spec.Policy.UID == s.Policy.UID {
			c.state.Rollouts = append(c.state.Rollouts, c.record(ro))
		}
	}
	return c
}

// state returns the input of the rules about releases.
func (s Series) state() *release.State { return s.convert().state }

// release returns the State of the Rollout's policy, and the Rollout.
func (h Hub) release() (*release.State, *release.Record) {
	c := h.OwnSeries().convert()
	return c.state, c.record(h.Rollout)
}

// Target implements release.Fleet.
func (c *converter) Target(v string, minorUpgrade bool) release.Target {
	key := targetKey{v, minorUpgrade}
	if t, found := c.targets[key]; found {
		return t
	}
	own := c.series.Policy.Spec.Target
	t, _ := Resolve(own) // An invalid policy starts nothing.
	if own.HasSteps() || t.Version != v {
		t = StepTarget(own, v)
	}
	if !minorUpgrade {
		t.MinorUpgrade = ""
	}
	c.targets[key] = c.target(c.withCurrentValues(t))
	return c.targets[key]
}

// Selected implements release.Fleet.
func (c *converter) Selected() []*release.Workload { return c.selected() }

// Workloads implements release.Fleet.
func (c *converter) Workloads() []*release.Workload {
	return c.workloadsOf(c.series.WorkloadClusters)
}

// Workload implements release.Fleet.
func (c *converter) Workload(id string) *release.Workload {
	if wc := c.clusters()[id]; wc != nil {
		return c.workload(wc)
	}
	return nil
}

// Upgrades implements release.Fleet.
func (c *converter) Upgrades() []*release.Upgrade { return c.upgrades() }

// Accepts implements release.Fleet.
func (c *converter) Accepts(v string) bool {
	return slices.ContainsFunc(c.selected(), func(w *release.Workload) bool {
		cp := c.cluster(w).Status.ControlPlane
		return cp != nil && capi.ProviderOf(cp.Kind).Version(v) == v
	})
}

// cluster returns the object of a Workload.
func (c *converter) cluster(w *release.Workload) *fleetv1.WorkloadCluster { return c.clusters()[w.ID] }
