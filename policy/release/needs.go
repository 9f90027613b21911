// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// All clusters run v1.35.6, and one of them is scaling, so a plan cannot verify it. If that were a reason for a rollout, the policy would
// start one that has nothing to install.
//
// This file decides whether a cluster is a reason to start a rollout. Health is no part of that. A rollout that exists also plans the
// clusters that are merely unhealthy, paused or scaling, since it cannot verify those (see isVerifiedIn).

// Needs reports whether an eligible cluster of the policy lacks a version or its current values.
func (s *State) Needs(v string) bool { return s.inputFor(s.Target(v)).HasWork() }

// inputFor returns the planner's input for a new rollout of a target.
func (s *State) inputFor(t Target) plan.Input { return s.draftInput(*s.newRecord(t)) }

// draftInput returns the planner's input for a rollout that does not exist. A cluster is at its target unless it needs that. An
// invalid policy has no candidates.
func (s *State) draftInput(r Record) plan.Input {
	r.draft = true
	in, _ := s.Input(&r)
	return in
}

// isNeededBy reports whether a cluster that cannot be verified is a reason to start the rollout. c is the result of Resolver.Input, and
// last is the upgrade that was last started in the cluster, or nil.
func (r *Record) isNeededBy(w *Workload, c *plan.Candidate, groups []NodeGroup, last *Upgrade) bool {
	t := r.Target
	standing := StandingOf(groups, t, func() bool {
		return c.AtTarget || r.Behind && t.Resolver.Installed(w) // A variable that is not registered causes no catch-up.
	})
	unfinished := w.Claimed || w.Held || last != nil && !last.succeeded()
	switch {
	case standing == Lacks, !t.Plan.RefreshedAfter.IsZero():
		return true
	case r.Behind: // Any other cause may outlast a catch-up, and would repeat it every hour.
		return false
	case w.Unchecked, unfinished:
		return true
	}
	return slices.ContainsFunc(groups, t.differsInSource)
}

// differsInSource reports whether a machine with the version of the target is known to have it from another build or snap source.
func (t Target) differsInSource(g NodeGroup) bool {
	hasBuild := policy.Every(withoutUnreported(g.Kubelets), func(kubelet string) bool { return version.KubeletFits(kubelet, t.Version) })
	otherSnap := t.installsSnap() && !t.runsSnap(g) && slices.ContainsFunc(withoutUnreported(g.Refreshes), t.NeedsRefreshAfter)
	return !hasBuild || otherSnap
}
