// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A minor upgrade to v1.36.2 succeeds in eu-1, and a moment later the inventory still lacks the image that it has committed. The patch
// policy would conclude that eu-1 needs v1.36.2, and start a rollout that has nothing to install.
//
// For a few minutes, an upgrade is therefore better evidence than the inventory. After one of its own, a policy waits for the inventory.
// It does not wait after those of another policy, which can follow each other for days: it only takes their clusters as upgraded.

// longestInventoryLag is how long after the success of an upgrade the inventory may still lack a part of it.
const longestInventoryLag = 5 * time.Minute

// recentUpgrades are the last upgrades of their clusters, by any policy, that the inventory may not show yet.
type recentUpgrades struct {
	state     *State
	byCluster map[string]*Upgrade
}

func (s *State) recentUpgrades(now time.Time) recentUpgrades {
	recent := recentUpgrades{s, map[string]*Upgrade{}}
	for id, t := range s.timelines() {
		u := cmp.Or(t.lastStarted(), t.lastBy((*Upgrade).changedAt))
		if u != nil && u.succeeded() && u.Version != "" && now.Sub(u.EndedAt) < longestInventoryLag {
			recent.byCluster[id] = u
		}
	}
	return recent
}

// inventoryLags reports whether a cluster that the policy has upgraded is not yet recorded as such. It would miss its next step, or
// be planned again and count as upgraded by another client.
func (recent recentUpgrades) inventoryLags() bool {
	s := recent.state
	for id, u := range recent.byCluster {
		r, w := s.rollout(u.Rollout), s.Fleet.Workload(id)
		if r == nil || r.Running || w == nil {
			continue
		}
		isOlder := func(g NodeGroup) bool {
			return slices.ContainsFunc(g.Kubelets, func(kubelet string) bool { return version.Newer(u.Version, kubelet) })
		}
		if w.Claimed || slices.ContainsFunc(w.Included(s.Settings.Order), isOlder) {
			return true
		}
	}
	return false
}

// applyTo marks the clusters as up to date in which a minor upgrade of another policy has installed the release of a rollout.
func (recent recentUpgrades) applyTo(in *plan.Input, r *Record) {
	for i := range in.Candidates {
		c := &in.Candidates[i]
		u := recent.byCluster[c.ID]
		if u != nil && recent.isMinorUpgradeOfOther(u) && u.Artifact == r.Target.artifact(recent.state.Fleet.Workload(c.ID)) {
			c.AtTarget = true
			c.Unchecked = false
		}
	}
}

// expiry returns when applyTo stops marking the first of those clusters, or zero.
func (recent recentUpgrades) expiry() (first time.Time) {
	for _, u := range recent.byCluster {
		if recent.isMinorUpgradeOfOther(u) {
			first = policy.Earlier(first, u.EndedAt.Add(longestInventoryLag))
		}
	}
	return first
}

func (recent recentUpgrades) isMinorUpgradeOfOther(u *Upgrade) bool {
	return u.AllowsMinor && u.Policy != recent.state.Status.Name
}
