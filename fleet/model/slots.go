// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strconv"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// The rollout has just written the intent to start eu-1, whose status still shows Pending. Going by the status, its slot would be free,
// and the next decision would start another cluster beyond the limit. The same gap exists when an intent is revoked. A slot is therefore
// taken from the write of the intent until the upgrade controller has confirmed the end.

// InFlight reports whether an upgrade occupies a concurrency slot, according to both its intent and its status
// (invariant "Intent before effect").
func InFlight(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Spec.Ineligible != nil {
		return false
	}
	// A deferred upgrade still has its slot: its controller starts it when the reason is gone.
	ended := policy.ClusterPhase(cu.Status.Phase).Ended() && cu.Status.Phase != fleetv1.UpgradeDeferred && !cu.TriedAgain()
	if ended && (cu.Status.Settled || cu.Status.Phase == fleetv1.UpgradeRemoved) {
		return false
	}
	return cu.Spec.Intent != fleetv1.IntentWait || releasingSlot(cu)
}

// releasingSlot reports whether the intent went back to Wait and the upgrade controller has not confirmed it. Deferring
// a cluster whose claim cannot be released yet also counts as confirmation, unless a commit may still start it.
func releasingSlot(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentWait && !NotStarted(cu) &&
		(cu.Status.ObservedGeneration < cu.Generation || cu.Status.Claimed && cu.Status.Phase != fleetv1.UpgradeDeferred || PendingCommit(cu))
}

// PendingCommit reports whether an upgrade waits for a commit that a GitOps tool may still apply. A proposal counts from its merge.
func PendingCommit(cu *fleetv1.ClusterUpgrade) bool {
	s := &cu.Status
	return s.Commit != nil && s.UnmergedProposal() == nil && s.Commit.AppliedAt == nil && !s.Settled && s.Phase != fleetv1.UpgradeRemoved
}

// PredictionAnnotation holds the last generation in which only the prediction or the reason for waiting changed.
// +windlass:annotation=Windlass;ClusterUpgrade
const PredictionAnnotation = "fleet.windlass.dev/predicted-generation"

// NotStarted reports whether the cluster has not been started since it was planned, or since it last released its slot.
func NotStarted(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Spec.Intent != fleetv1.IntentWait {
		return false
	}
	if cu.Generation <= 1 {
		return true
	}
	predicted, err := strconv.ParseInt(cu.Annotations[PredictionAnnotation], 10, 64)
	return err == nil && cu.Generation <= predicted
}
