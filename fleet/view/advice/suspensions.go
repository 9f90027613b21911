// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A broken staging cluster suspends a release in production too. That is one problem, and staging either reports it or recovers from it.
// This file keeps the waiting policy from requiring a second action.

// awaitsRetryInStaging reports whether the policy in follow.after suspends releases only because of clusters that it retries.
func (s subject) awaitsRetryInStaging() bool {
	after := s.Policy(s.namespace, s.follow().After)
	if after == nil {
		return false
	}
	found := false
	for _, suspension := range after.Status.Suspensions {
		if release.SuspensionState(suspension.State) != release.Suspended {
			continue
		}
		retried := func(cu *fleetv1.ClusterUpgrade) bool {
			return cu.Spec.Artifact == suspension.Artifact && (s.awaitsRetry(cu) || s.isRetried(cu))
		}
		if !slices.ContainsFunc(s.UpgradesOf(s.namespace, suspension.Cluster), retried) {
			return false
		}
		found = true
	}
	return found
}

// hasUndone reports whether the policy in follow.after, which may be nil, has rolled back the image of a version that it has suspended
// last. The next image then starts without a user.
func hasUndone(after *fleetv1.RolloutPolicy, s *hubstate.State, version string) bool {
	if after == nil {
		return false
	}
	for _, suspension := range slices.Backward(after.Status.Suspensions) {
		if own, values := release.SplitArtifact(suspension.Artifact); own == version && values != "" {
			return slices.ContainsFunc(s.UpgradesOf(after.Namespace, suspension.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
				return cu.Spec.Artifact == suspension.Artifact && cu.Spec.RolledBackBy != ""
			})
		}
	}
	return false
}

// isRetried reports whether the retry of a cluster, or the soak after it, is in progress.
func (a advisor) isRetried(cu *fleetv1.ClusterUpgrade) bool {
	ro := a.rolloutOf(cu)
	if ro == nil || cu.Spec.Retries == 0 {
		return false
	}
	if cu.Status.Phase != fleetv1.UpgradeSucceeded {
		unfinished := cu.TriedAgain() || !policy.ClusterPhase(cu.Status.Phase).Ended()
		return unfinished && ro.Status.EndedAt == nil
	}
	soaks := ro.Status.EndedAt == nil && ro.Status.ArtifactOf(cu).Evidence == fleetv1.ArtifactUntested
	// The suspension ends only when the checks that observe the cluster have passed.
	return soaks || a.now.Sub(fleetv1.Instant(cu.Status.EndedAt)) < release.SuspendAfter
}

// skipUndone lets a rollout continue without the clusters in which another policy has rolled back its artifact.
func skipUndone(s subject) []Step {
	undone := s.filter(s.ownRollout(), func(cu *fleetv1.ClusterUpgrade) bool {
		wasUndone := func(other *fleetv1.ClusterUpgrade) bool {
			return other.Spec.RolledBackBy != "" && other.Spec.Artifact == cu.Spec.Artifact && other.Labels[model.PolicyLabel] != s.policyName
		}
		return cu.Status.EndedAt == nil && !cu.Spec.Skip && slices.ContainsFunc(s.UpgradesOf(cu.Namespace, cu.Path()), wasUndone)
	})
	return onClusters(len(undone), "continue without the clusters in which it was rolled back", "skip")(s.with(undone...))
}

// isSuspendedElsewhere reports whether another policy is going to end the suspension of a version, or to require action for it.
func isSuspendedElsewhere(s subject, version string) bool {
	return s.awaitsRetryInStaging() || hasFailedInLinkedPolicy(s, version)
}

// linked is a policy that patchedBy relates to that of a subject.
type linked struct {
	subject
	policy *fleetv1.RolloutPolicy
}

// reportsFaultOf reports whether the policy recovers from a fault of a version, or requires action for it.
func (l linked) reportsFaultOf(version string) bool {
	ro := l.Rollout(l.policy.Namespace, l.policy.Status.Rollout) // A policy with a fixed version has no step that shows a cancellation.
	isCancelled := ro != nil && ro.Spec.Target.Version == version && ro.Status.Phase == fleetv1.RolloutCancelled
	return !isCancelled && model.LinkTo(l.policy).ReportsFaultOf(version)
}

// isStoppedForUser reports whether only a user can end the wait of the subject's rollout. That includes a retry in a halted rollout
// that waits for a fault in a linked policy whose rollout was cancelled, which the rollout itself cannot see.
func isStoppedForUser(why *Why, s subject) bool {
	holdsRetry := why.Reason == policy.ReasonVersionSuspended && s.ownRollout().Status.Phase == fleetv1.RolloutHalted
	if !holdsRetry || why.Until != fleetv1.UntilEvent {
		return why.Until == fleetv1.UntilAct
	}
	return slices.ContainsFunc(linkedPolicies(s), func(p *fleetv1.RolloutPolicy) bool {
		return hasFailedIn(p, s.version) && !linked{s, p}.reportsFaultOf(s.version)
	})
}
