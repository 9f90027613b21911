// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
)

// A wave has the clusters eu-1, eu-2 and eu-3, and one free slot. The window of eu-1 is closed, which must not delay the others, so eu-2
// starts. Now the wave is full, which holds for all further clusters, so the search ends. This file evaluates the gates of gates.go in
// that way: the scope of a closed gate says whether the next cluster is still tried.

// start selects the clusters of the current wave that start now, in plan order, until no slot is free. It adds
// cluster-specific reasons to waits by index, and returns the wait of the wave as a whole. The caller must have checked that
// the rollout is neither halted nor paused.
func (s *rolloutSnapshot) start(starts map[int]bool, waits map[int]*Waiting) *Waiting {
	var sum waitSummary
	hasTurn := false
	for i, c := range s.wave().all() {
		if !c.awaitsStart() || starts[i] {
			continue
		}
		if !hasTurn { // A wave without a pending cluster reports no wait.
			if why, _ := s.gates().shared.firstWait(s, nil); why != nil {
				return why
			}
			hasTurn = true
		}
		why, scope := s.gates().own.firstWait(s, c)
		switch {
		case why == nil:
			starts[i] = true
			s.startCluster(c)
		case scope == ScopeWave:
			return why
		case scope == ScopeCluster:
			waits[i] = why
			sum.add(why.withCluster(c.Path), 1)
		default:
			sum.add(why, 1)
		}
	}
	return sum.waiting()
}

// applicableGates are the rows of startGates that apply to a rollout.
type applicableGates struct {
	// shared gates have the same result for all clusters, and precede the own ones of each.
	shared, own gateList
	// deferring are the own gates that can defer a cluster, although its upgrade does not see the cause.
	deferring gateList
}

// gates selects the gates at the first use, since many callers need a snapshot only for its waves.
func (s *rolloutSnapshot) gates() *applicableGates {
	if s.applicable != nil {
		return s.applicable
	}
	all := &applicableGates{}
	for _, g := range startGates {
		switch {
		case g.applies != nil && !g.applies(s):
		case g.Scope == ScopeRollout, g.Scope == ScopeTurn:
			all.shared = append(all.shared, g)
		case !g.FoundByUpgrade && slices.ContainsFunc(g.Reasons, defers):
			all.deferring = append(all.deferring, g)
			all.own = append(all.own, g)
		default:
			all.own = append(all.own, g)
		}
	}
	s.applicable = all
	return all
}

func defers(reason string) bool { return ReasonIs(reason, ReleasesSlot) }

// deferral returns why a cluster cannot start even in its turn, or nil. The rollout passes that to the upgrade as a hold, and the upgrade
// defers the cluster. Otherwise its wave would never be complete.
func (all *applicableGates) deferral(s *rolloutSnapshot, c *Cluster) *Waiting {
	if c.final() || c.intent() != Wait {
		return nil
	}
	for _, g := range all.deferring {
		if why := g.wait(s, c); why != nil && defers(why.Reason) {
			return why
		}
	}
	return nil
}

// gateList has gates in the order of startGates.
type gateList []*startGate

// firstWait returns the wait and the scope of the first closed gate. The wait is nil if all are open.
func (l gateList) firstWait(s *rolloutSnapshot, c *Cluster) (*Waiting, GateScope) {
	for _, g := range l {
		if why := g.wait(s, c); why != nil {
			return why, g.Scope
		}
	}
	return nil, ScopeCluster
}

// conditions evaluates all gates, also those after a closed one.
func (l gateList) conditions(s *rolloutSnapshot, c *Cluster) []Condition {
	all := make([]Condition, 0, len(l))
	for _, g := range l {
		all = append(all, Condition{g.Name, g.wait(s, c)})
	}
	return all
}

// without returns the gates of the other scopes.
func (l gateList) without(scope GateScope) gateList {
	return slices.DeleteFunc(slices.Clone(l), func(g *startGate) bool { return g.Scope == scope })
}

// releasingSlot returns a wait until an earlier start of the cluster is cleaned up.
func releasingSlot(c *Cluster) *Waiting {
	if !c.ReleasingSlot {
		return nil
	}
	return wait(ReasonReleasingSlot, "cleaning up an earlier start of %s", c.Path)
}

// blocked returns the wait that the upgrade controller reports for a blocked or deferred cluster.
func (m *decisionTime) blocked(c *Cluster) *Waiting {
	if !c.blocked() && c.Phase != Deferred {
		return nil
	}
	return m.reported(c)
}

// higherPriorityRollout returns a wait if the rollout of a higher-priority or older policy upgrades the cluster first. It
// applies only before the start, so a cluster in progress is never preempted.
func (m *decisionTime) higherPriorityRollout(c *Cluster) *Waiting {
	if c.Rival == nil {
		return nil
	}
	if m.recheckAt(c.Rival.From); m.now.Before(c.Rival.From) {
		return nil
	}
	if c.Rival.IsPatch {
		return wait(ReasonHigherPriorityRollout, "waiting for the patch of rollout %s; the hub proposes the minor upgrade afterwards", c.Rival.Rollout)
	}
	return wait(ReasonHigherPriorityRollout, "waiting for rollout %s, which has priority %d", c.Rival.Rollout,
		c.Rival.Priority)
}
