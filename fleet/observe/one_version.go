// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// VersionStep is the decision about a policy with one version.
type VersionStep struct {
	// Start is the Rollout to create now, if any.
	Start *fleetv1.RolloutSpec
	// Current is the newest Rollout if that has the target of the policy, and Behind the clusters that it leaves behind.
	Current *fleetv1.Rollout
	Behind  *fleetv1.ClustersBehind
	// Withheld is why the catalog keeps a Rollout from starting. An unfinished one reports its own waits.
	Withheld policy.Waiting
}

// NextVersion is release.Next for a policy with one version, whose target must be valid.
func NextVersion(s Series, now time.Time) VersionStep {
	target, _ := PolicyTarget(s.Policy.Spec.Target, s.Catalog)
	newest, withheld := s.newest(), s.WhyWithheld(target.Version)
	running := newest != nil && newest.Status.EndedAt == nil

	var next VersionStep
	if !running && withheld.Reason != "" && (withheld.Reason == policy.ReasonValueMissing || s.Needs(target.Version)) {
		next.Withheld = withheld
	}
	step := release.Step{Named: release.Offer{Version: target.Version, Waiting: next.Withheld}}
	switch status := &s.Policy.Status; {
	case newest != nil && newest.Spec.Number >= status.Number && Wants(s.Policy, newest.Spec):
		next.Current = newest
		next.Behind = s.behind(newest)
		step.Last = s.lastRollout(newest)
		step.Named.Waiting = withheld
	case HadRollout(s.Policy, target): // Deleting a Rollout cancels it.
		step.Last = release.Rollout{Name: status.Rollout, Version: target.Version, Phase: policy.PhaseCancelled}
	default:
		step.TargetEdited = running
	}

	p := s.releasePolicy()
	p.Steps = []release.Step{step}
	next.Start = s.specOf(release.Next(p, now).Start)
	return next
}

// newest returns the newest Rollout of the policy, or nil.
func (s Series) newest() (newest *fleetv1.Rollout) {
	for _, ro := range s.Rollouts {
		if ro.IsRollback() {
			continue
		}
		if newest == nil || ro.Spec.Number > newest.Spec.Number {
			newest = ro
		}
	}
	return newest
}

// HadRollout reports whether the last Rollout in the status of a policy with one version had a target.
func HadRollout(p *fleetv1.RolloutPolicy, target fleetv1.Target) bool {
	return p.Status.Number > 0 && p.Status.Rollout == RolloutName(p, target, p.Status.Number)
}
