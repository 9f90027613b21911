// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file has production's side of a suspension, and staging.go the side of the policy that it follows.

func suspensions(p *fleetv1.RolloutPolicy) (all []release.Suspension) {
	for _, s := range p.Status.Suspensions {
		all = append(all, release.Suspension{
			Artifact: s.Artifact, Cluster: s.Cluster, State: release.SuspensionState(s.State), Message: s.Message, Since: s.Since.Time,
			GraceUntil: fleetv1.Instant(s.GraceUntil),
		})
	}
	return all
}

// suspension returns why the policy in follow.after keeps a release from being installed. The reason is empty if it does not.
func (s Series) suspension(t fleetv1.Target) policy.Waiting {
	if s.After == nil || len(s.After.Status.Suspensions) == 0 || acceptsUnverified(s.Policy, t) {
		return policy.Waiting{}
	}
	for _, suspended := range suspensions(s.After) {
		has := func(t fleetv1.Target) bool { return release.Contains(t.Version, pairs(t), suspended.Artifact) }
		if !has(t) || findTarget(s.Policy.Status.Verified, t).Version != "" {
			continue
		}
		// Once the policy has installed an artifact everywhere, waiting protects no cluster.
		if !slices.ContainsFunc(succeeded(s.Policy, s.Rollouts), func(ro *fleetv1.Rollout) bool { return has(ro.Spec.Target) }) {
			return suspended.Waiting(s.After.Name)
		}
	}
	return policy.Waiting{}
}

// stagingHold returns the suspension that pauses the Rollout, or nil.
func (h Hub) stagingHold() *policy.Waiting {
	if h.Policy == nil || h.Policy.Spec.Target.Follow == nil || h.Rollout.IsRollback() {
		return nil
	}
	s := Series{Policy: h.Policy, After: ByName(h.Policies)[h.Policy.Spec.Target.Follow.After], Rollouts: h.Rollouts}
	hold := s.suspension(h.Rollout.Spec.Target)
	if hold.Reason == "" {
		return nil
	}
	hold.Message += "; no further machine starts"
	return &hold
}
