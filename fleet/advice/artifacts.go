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
	failedTrial := []string{policy.ReasonCanaryFailed, policy.ReasonCanaryRemoved, policy.ReasonSoakCheckFailed}
	return ro.Status.Phase == fleetv1.RolloutHalted || slices.Contains(failedTrial, reason)
}

// failedSoaks returns an item for each trial that has failed after its upgrade, while the rollout continues with other artifacts.
func (s subject) failedSoaks(ro *fleetv1.Rollout) (items []Item) {
	for _, cu := range s.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Trial && cu.Status.Phase == fleetv1.UpgradeSucceeded
	}) {
		if why := artifactFailure(ro, cu, policy.ReasonSoakCheckFailed); why != nil {
			items = append(items, s.item(why.Reason, "rollout "+s.label()+" has stopped "+cu.Spec.Artifact, Cause{cu.Path(), why}))
		}
	}
	return items
}

// withFailedArtifacts adds the clusters of failed artifacts to those that a rollout has left behind. No catch-up includes them.
func (a advisor) withFailedArtifacts(ro *fleetv1.Rollout, left []Cause) []Cause {
	for _, cu := range a.UpgradesIn(ro) {
		why := artifactFailure(ro, cu, policy.ReasonFailedBefore)
		if why == nil || a.ClusterOf(cu) == nil {
			continue
		}
		if i := slices.IndexFunc(left, func(c Cause) bool { return c.Cluster == cu.Path() }); i >= 0 {
			left[i].Why = cmp.Or(left[i].Why, why)
		} else {
			left = append(left, Cause{cu.Path(), why})
		}
	}
	return left
}

// artifactFailure describes where the artifact of a cluster has failed. It returns nil if it has not.
func artifactFailure(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, reason string) *Why {
	artifact := ro.Status.Artifact(cu.Spec.Artifact)
	if artifact.Evidence != fleetv1.ArtifactFailed {
		return nil
	}
	return action(reason, artifact.Name+" has failed in "+artifact.Cluster, nil)
}
