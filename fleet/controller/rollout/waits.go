// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// restartTolerance is how long a restart or a new leader may delay a decision without an outage of the hub.
const restartTolerance = 10 * time.Minute

// observedClocks returns the stored clocks of a rollout without an outage of the hub. The status shows that a decision was missed
// before this process started, but not when the outage began, so a running clock loses its whole period. An overdue wait stays so.
func observedClocks(s *fleetv1.RolloutStatus, startedAt time.Time) []policy.WaitClock {
	clocks := outcome.WaitClocks(s)
	if s.NextCheckTime == nil || startedAt.Sub(s.NextCheckTime.Time) <= restartTolerance {
		return clocks
	}
	for i, c := range clocks {
		if !c.Overdue && !c.Clock.Since.IsZero() {
			clocks[i].Clock.Since = startedAt.Truncate(time.Second)
		}
	}
	return clocks
}

// coveredWaits returns a function that reports whether a cluster waits for an object that has its own status in this namespace: a
// ManagementCluster, or the upgrade of another rollout.
func coveredWaits(h model.Hub) func(*policy.Cluster) bool {
	claimed := sync.OnceValue(func() map[string]bool {
		running, paths := map[types.UID]bool{}, map[string]bool{}
		for _, ro := range h.Rollouts {
			running[ro.UID] = ro.Status.EndedAt == nil
		}
		for _, cu := range h.ClusterUpgrades {
			if cu.Status.Claimed && running[cu.Spec.Rollout.UID] {
				paths[cu.Path()] = true
			}
		}
		return paths
	})
	return func(c *policy.Cluster) bool {
		switch c.Reason {
		case policy.ReasonMemberUnreachable:
			return h.Members[c.Member] != nil
		case policy.ReasonClaimedByOther:
			return claimed()[c.Path]
		}
		return false
	}
}
