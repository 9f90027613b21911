// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "slices"

// An exception for one cluster must delay no other. Suppose that eu-3 is frozen for two weeks, and is the only cluster of its wave:
// the next wave would wait for a success in that one, the next release for the end of the rollout, and a new cluster for both.

// exemptions has the rules for such clusters.
type exemptions struct{ *rolloutSnapshot }

// frozenByName reports whether an active Freeze lists a cluster that has not started.
func (s exemptions) frozenByName(c *Cluster) bool {
	lists := func(f Freeze) bool { return f.Named[c.ID] && f.activeAt(s.now) }
	return c.notStarted() && s.schedules.frozenIndividually(c.ID) && slices.ContainsFunc(s.Freezes, lists)
}

func (f *Fleet) freezesByName() bool {
	return slices.ContainsFunc(f.Freezes, func(freeze Freeze) bool { return len(freeze.Named) > 0 })
}

// hasClusterFrozenByName reports whether a wave has one. It then passes after an earlier success, as it does with a deferred cluster.
func (s exemptions) hasClusterFrozenByName(w *wave) bool {
	return s.freezesByName() && !w.allMatch(func(c *Cluster) bool { return !s.frozenByName(c) })
}

// countFrozenByName returns Decision.FrozenByName.
func (s exemptions) countFrozenByName() (n int) {
	if !s.freezesByName() || s.schedules.allFrozen() != nil {
		return 0
	}
	for i := range s.Clusters {
		if c := &s.Clusters[i]; c.Phase != Deferred && s.frozenByName(c) {
			n++
		}
	}
	return n
}

// isExempt reports whether a user keeps an unchanged cluster from starting.
func (s exemptions) isExempt(c *Cluster) bool {
	if c.Changed || c.InFlight() {
		return false
	}
	if c.Phase == Deferred && ReasonIs(c.Reason, UserStop) {
		return true
	}
	return s.frozenByName(c)
}

// yieldsToCatchUp reports whether the rollout ends, because only exempt clusters are left while others await a catch-up. No cluster joins
// a committed plan, so the next rollout takes both.
func (s exemptions) yieldsToCatchUp() bool {
	if !s.OthersAwaitCatchUp || s.current != s.catchUp || s.schedules.allFrozen() != nil {
		return false
	}
	return s.findCluster(func(c *Cluster) bool { return !c.final() && !s.isExempt(c) }) == nil
}
