// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// sharedCluster is the state of a cluster that does not depend on the rollout.
type sharedCluster struct {
	// checks has the state of each check that an event has changed, by name.
	checks       map[string]checkState
	path, member string
	health       policy.Health
	healthSince  time.Time
	// paused is set while the Cluster is paused, gone when it is deleted.
	paused, deleted bool
	// pausedSince and unpausedAt are copied to policy.Cluster.
	pausedSince, unpausedAt time.Time
	// claimedBy is another hub that upgrades the cluster. ownerRequest is the cluster owner's deferral or hold.
	claimedBy    string
	ownerRequest cluster.OwnerRequest
	// blocked is the initial status of a cluster that cannot start, for a reason that no event can clear.
	blocked *policy.Cluster
	// machineDuration is the real duration of each machine. Zero means as expected.
	machineDuration time.Duration
	// reviewTime replaces Input.ReviewTime unless it is zero.
	reviewTime time.Duration
	// failing is set if the next machine that ends will fail.
	failing bool
	// holder is the cluster in the rollout that claimed it.
	holder *rolloutCluster
	// startedTarget is the target of the last rollout that has started one of its machines.
	startedTarget string
}

// newSharedCluster returns a cluster in its initial state. An initial wait lasts until an event clears it. Unreachable
// management clusters, health and freezes are simulated separately.
func newSharedCluster(c policy.Cluster, now time.Time) *sharedCluster {
	shared := &sharedCluster{path: c.Path, member: c.Member, health: c.Health, healthSince: c.HealthSince}
	if shared.health == policy.HealthUnknown {
		shared.health, shared.healthSince = policy.Healthy, now
	}
	shared.pausedSince = c.PausedSince
	shared.unpausedAt = c.UnpausedAt
	shared.paused = !c.PausedSince.IsZero()
	switch c.Reason {
	case policy.ReasonMemberUnreachable, policy.ReasonFrozen:
	case policy.ReasonClusterPaused:
		shared.paused = true
	case policy.ReasonClaimedByOther:
		shared.claimedBy = "another"
	case policy.ReasonDeferredByOwner:
		shared.ownerRequest = cluster.OwnerRequest{DeferUntil: c.Until, Hold: c.Until.IsZero(), DeferReason: c.OwnerReason, HoldReason: c.OwnerReason}
	default:
		blocked := c.Phase == policy.Deferred || c.Phase == policy.Pending && defers(c.Reason)
		if blocked && !policy.ReasonIs(c.Reason, policy.ForHealth) && !endsByGate(c) {
			shared.blocked = new(c) // &c would move each cluster to the heap.
		}
	}
	return shared
}

// endsByGate reports whether a gate of the rollout defers a cluster until a known time. The simulated rollout then opens that gate.
func endsByGate(c policy.Cluster) bool {
	if c.Until.IsZero() || !defers(c.Reason) {
		return false
	}
	return slices.ContainsFunc(policy.Gates(), func(g policy.Gate) bool { return !g.FoundByUpgrade && slices.Contains(g.Reasons, c.Reason) })
}

func reportedWait(c policy.Cluster) policy.Waiting {
	return policy.Waiting{Reason: c.Reason, Message: c.Message, Until: c.Until, RequiresAction: c.RequiresAction}
}

func (c *sharedCluster) setPaused(paused bool, now time.Time) {
	if c.paused == paused {
		return
	}
	c.paused = paused
	if paused {
		c.pausedSince = now
		return
	}
	c.pausedSince = time.Time{}
	c.unpausedAt = now
}
