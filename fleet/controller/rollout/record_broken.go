// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// brokenWithoutFailure returns the upgrades of a rollout that have left their clusters broken, and are in another phase than Failed. A
// retry or a newer release has come between, but for the history they have failed.
func brokenWithoutFailure(h model.Hub, end time.Time) []*fleetv1.ClusterUpgrade {
	inventory := model.ByName(h.WorkloadClusters)
	return slices.DeleteFunc(model.OwnUpgrades(h), func(cu *fleetv1.ClusterUpgrade) bool {
		wc := inventory[cu.Spec.WorkloadCluster.Name]
		return wc == nil || cu.Status.Phase == fleetv1.UpgradeFailed || model.BrokenAtRest(wc, h.ClusterUpgrades, end) != cu
	})
}

// countBroken counts those upgrades as failed.
func countBroken(r *fleetv1.RolloutRecordSpec, h model.Hub) {
	for _, cu := range brokenWithoutFailure(h, fleetv1.Instant(r.EndedAt)) {
		r.Failed++
		if cu.Status.Phase == fleetv1.UpgradeDeferred && r.Deferred > 0 {
			r.Deferred--
		}
	}
}
