// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// releaseSteps returns the steps of a policy for a list of what comes next. A release that has failed in staging is no next version: only the
// message names it.
func releaseSteps(s *hubstate.State, p *fleetv1.RolloutPolicy) []fleetv1.PolicyStep {
	steps := s.Steps(p)
	for i, stored := range p.Status.Steps {
		if steps[i].Reason == policy.ReasonReleaseFailed && stored.Reason != policy.ReasonReleaseFailed {
			steps[i].Next = ""
		}
	}
	return steps
}

// WithEarliestStart returns a step whose NotBefore can be shown as its earliest start. While a release waits for staging, that field
// has the time of follow.afterTimeout. The release usually starts sooner, and the message has that time too. For a suspended
// release, it is the time of the verdict.
func WithEarliestStart(step fleetv1.PolicyStep) fleetv1.PolicyStep {
	if step.Reason == policy.ReasonVersionNotVerified || step.Reason == policy.ReasonVersionSuspended {
		step.NotBefore = nil
	}
	return step
}
