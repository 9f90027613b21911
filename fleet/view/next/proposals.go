// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// A release waits for the end of the previous rollout. Its pull requests then wait for no window, so they follow that end within
// minutes. Without an estimate beforehand, their teams would get no notice at all.

// proposalsAfterPredecessor predicts a future rollout that has proposals and waits only for the end of a running one. Otherwise it
// returns nil.
func (f *Finder) proposalsAfterPredecessor(p *fleetv1.RolloutPolicy, r *rollout) map[string]fleetv1.Prediction {
	proposes := slices.ContainsFunc(r.fleet.Clusters, func(c policy.Cluster) bool { return c.Review == policy.ReviewDue })
	end := f.endOfPredecessor(p, r.Spec)
	if !proposes || end.IsZero() || p.Spec.Paused {
		return nil
	}
	if r.Spec.Behind {
		isOvertaken := func(step fleetv1.PolicyStep) bool {
			return step.Minor == version.MinorOf(r.Spec.Target.Version) && f.qualifiesBy(p, step, end)
		}
		if slices.ContainsFunc(p.Status.Steps, isOvertaken) { // That release then starts in place of the catch-up.
			return nil
		}
		end = end.Add(release.BehindPause)
	}
	return model.Predictions(r.fleet, policy.Later(r.from, end))
}

// endOfPredecessor returns when the running rollout that is all that delays a future one is expected to end, or zero.
func (f *Finder) endOfPredecessor(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) time.Time {
	for _, step := range p.Status.Steps {
		isQueued := step.Reason == policy.ReasonWaitingForStep || step.Reason == policy.ReasonVersionTooNew
		isNext := isQueued && step.Next == spec.Target.Version
		if spec.Behind {
			isNext = step.Minor == version.MinorOf(spec.Target.Version)
		}
		if ro := f.state.Rollout(p.Namespace, step.Rollout); isNext && ro != nil && ro.Status.Phase == fleetv1.RolloutProgressing {
			return fleetv1.Instant(ro.Status.ETA)
		}
	}
	return time.Time{}
}

// qualifiesBy reports whether the next release of a step is expected to qualify by a time.
func (f *Finder) qualifiesBy(p *fleetv1.RolloutPolicy, step fleetv1.PolicyStep, at time.Time) bool {
	if step.Reason == policy.ReasonWaitingForStep || step.Reason == policy.ReasonVersionTooNew {
		return step.Next != "" && !fleetv1.Instant(step.NotBefore).After(at)
	}
	staging := f.state.Series(p).After
	if staging == nil || step.Reason != policy.ReasonVersionNotVerified {
		return false
	}
	minAge := p.Spec.MinAge(f.state.Catalog(p.Namespace, p.Spec.Target.Catalog()))
	return slices.ContainsFunc(staging.Status.Steps, func(earlier fleetv1.PolicyStep) bool {
		ro := f.state.Rollout(p.Namespace, earlier.Rollout)
		isRunning := earlier.Version == step.Next && ro != nil && ro.Status.Phase == fleetv1.RolloutProgressing
		return isRunning && ro.Status.ETA != nil && !ro.Status.ETA.Add(minAge).After(at)
	})
}
