// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// awaitsRepair reports whether an upgrade waits for the claim of a rollback or a correction. That can last until the next window of
// its workers, and has a required action of its own. A canary that is deferred for it needs no second one.
func (b *builder) awaitsRepair(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Reason == policy.ReasonClaimedByOther && slices.ContainsFunc(b.hub.ClusterUpgrades, func(other *fleetv1.ClusterUpgrade) bool {
		if other.Spec.WorkloadCluster != cu.Spec.WorkloadCluster || other.UID == cu.UID {
			return false
		}
		// The status of this upgrade lags behind the end of the other one.
		isWorking := other.Status.Claimed || fleetv1.Instant(other.Status.EndedAt).After(fleetv1.Instant(cu.Status.Since))
		ro := Named(b.hub.Rollouts, other.Spec.Rollout.Name)
		return isWorking && ro != nil && ro.IsRollback()
	})
}
