// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Steps returns status.steps of a policy for views. The hub only records that a release is not verified. If it has failed, was cancelled
// or is suspended in a policy along follow.after, the step has the reason ReleaseFailed, StepCancelled or VersionSuspended instead.
func (s *State) Steps(p *fleetv1.RolloutPolicy) []fleetv1.PolicyStep {
	steps := slices.Clone(p.Status.Steps)
	for i := range steps {
		step := &steps[i]
		if !awaitsStaging(*step) {
			continue
		}
		if why := s.setback(p, step.Next); why.Reason != "" {
			step.Reason = why.Reason
			step.Message = why.Message
			step.NotBefore = fleetv1.WholeSeconds(why.Until)
		}
	}
	return steps
}

// StopsRelease reports whether the reason of a step or a rollout means that its release has failed, is suspended, blocked or withdrawn,
// or was cancelled.
func StopsRelease(reason string) bool {
	declared := policy.LookupReason(reason)
	awaitsUser := declared.Of == policy.OfStep && declared.Ends == policy.ByAction
	return awaitsUser || reason == policy.ReasonVersionBlocked || policy.ReasonIs(reason, policy.LostRelease)
}

// awaitsStaging is false if follow.afterTimeout is going to start the release.
func awaitsStaging(step fleetv1.PolicyStep) bool {
	isUnverified := step.Reason == policy.ReasonVersionNotVerified && step.NotBefore == nil
	return isUnverified || step.Reason == policy.ReasonVersionSuspended
}

// setback follows follow.after, which may form a cycle, for as long as those policies wait for the same version.
func (s *State) setback(p *fleetv1.RolloutPolicy, v string) policy.Waiting {
	waits := func(step fleetv1.PolicyStep) bool { return step.Next == v && awaitsStaging(step) }
	for range s.Policies {
		series := s.Series(p)
		if why := series.Outlook().SetbackInStaging(v); why.Reason != "" {
			return why
		}
		if p = series.After; p == nil || !slices.ContainsFunc(p.Status.Steps, waits) {
			break
		}
	}
	return policy.Waiting{}
}
