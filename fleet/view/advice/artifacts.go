// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// stoppedByFailure reports whether a rollout is halted, or has only the clusters of a failed artifact left.
func stoppedByFailure(ro *fleetv1.Rollout, reason string) bool {
	return ro.Status.Phase == fleetv1.RolloutHalted || policy.ReasonIs(reason, policy.FailedTrial)
}

// failedSoaks returns an item for each trial that has failed after its upgrade, while the rollout continues with other artifacts.
func (s subject) failedSoaks(ro *fleetv1.Rollout) (items []Item) {
	for _, cu := range s.unsettled(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Trial && cu.Status.Phase == fleetv1.UpgradeSucceeded
	}) {
		if why := artifactFailure(ro, cu, policy.ReasonSoakCheckFailed); why != nil {
			items = append(items, s.item(why.Reason, "rollout "+s.label()+" has halted "+cu.Spec.Artifact, Cause{cu.Path(), why}))
		}
	}
	return items
}

// withFailedArtifacts adds the clusters of failed artifacts to those that a rollout has left behind. No catch-up includes them.
func (a advisor) withFailedArtifacts(ro *fleetv1.Rollout, left []Cause) []Cause {
	for _, cu := range a.UpgradesIn(ro) {
		why := artifactFailure(ro, cu, policy.ReasonFailedBefore)
		if why == nil || a.ClusterOf(cu) == nil || a.isRolledBack(ro, cu) || a.isExplained(ro, cu) {
			continue
		}
		isOwn := func(c Cause) bool { return c.Cluster == cu.Path() }
		switch i := slices.IndexFunc(left, isOwn); {
		case a.awaitsWitness(ro, cu):
			left = slices.DeleteFunc(left, isOwn)
		case i >= 0:
			left[i].Why = cmp.Or(left[i].Why, why)
		default:
			left = append(left, Cause{cu.Path(), why})
		}
	}
	return left
}

// isRolledBack reports whether a cluster only waits for the next image, because its artifact is rolled back: in the cluster itself,
// or before it has reached the cluster. The rollback reports its own problems.
func (a advisor) isRolledBack(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	undone := func(other *fleetv1.ClusterUpgrade) bool {
		rollback := a.rollbackOf(other)
		if rollback == nil || rollback.Status.Phase == fleetv1.RolloutCancelled || other.Spec.Artifact != cu.Spec.Artifact {
			return false
		}
		// After a correction, only a new publication brings the failed image back, and whoever has made that expects a rollout.
		isPublishedAgain := rollback.Spec.Rollback.Correction && rollback.CreationTimestamp.Before(&ro.CreationTimestamp)
		return !isPublishedAgain
	}
	switch artifact := ro.Status.Artifact(cu.Spec.Artifact); {
	case cu.Status.Phase == fleetv1.UpgradeFailed, cu.Status.Phase == fleetv1.UpgradeSucceeded:
		return undone(cu)
	case artifact.Evidence == fleetv1.ArtifactFailed && cu.Status.StartedAt == nil:
		return slices.ContainsFunc(a.UpgradesOf(cu.Namespace, artifact.Cluster), undone)
	}
	return cu.Spec.Ineligible != nil && slices.ContainsFunc(a.UpgradesOf(cu.Namespace, cu.Path()), undone)
}

// isUndone reports whether a rollout has no other failure than those that are rolled back, or that an incident explains.
func (a advisor) isUndone(ro *fleetv1.Rollout) (undone bool) {
	if ro == nil {
		return false
	}
	for _, cu := range a.UpgradesIn(ro) {
		if a.isRolledBack(ro, cu) || a.isExplained(ro, cu) {
			undone = true
		} else if cu.Status.Phase == fleetv1.UpgradeFailed {
			return false
		}
	}
	return undone
}

// artifactFailure describes where the artifact of a cluster has failed. It returns nil if it has not.
func artifactFailure(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, reason string) *Why {
	artifact := ro.Status.Artifact(cu.Spec.Artifact)
	if cu.Status.Phase == fleetv1.UpgradeSucceeded { // The failure of another lookup keeps nothing from it.
		artifact = ro.Status.ArtifactOf(cu).Artifact
	}
	if artifact.Evidence != fleetv1.ArtifactFailed {
		return nil
	}
	return action(reason, artifact.Name+" has failed in "+artifact.Cluster, nil)
}
