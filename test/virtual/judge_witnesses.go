// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// pausePatience is how long automatic recovery waits for a paused canary or trial that has got its artifact.
const pausePatience = 24 * time.Hour

func (h *history) observePause(o *unstructured.Unstructured) {
	if o.GetKind() != "Cluster" {
		return
	}
	for _, u := range h.upgrades {
		switch {
		case u.clusterUID != o.GetUID():
		case flag(o, "spec", "paused"):
			u.pausedAt = earlier(u.pausedAt, h.env.Clock.Now())
		case !u.pausedAt.IsZero():
			u.wasLost = h.isLostWitness(u)
			u.pausedAt = time.Time{}
		}
	}
}

func (h *history) observeDeletion(o client.Object) {
	for _, u := range h.upgrades {
		if u.clusterUID == o.GetUID() {
			u.deletedAt = h.env.Clock.Now()
		}
	}
}

func (h *history) isWitness(u *seenUpgrade) bool {
	return h.policyOf(u).Recovery == fleetv1.RecoveryAutomatic && (u.isCanary() || u.trial)
}

// isLostWitness reports whether a canary or a trial has got its artifact without failing, and was deleted, reverted or paused for a day.
func (h *history) isLostWitness(u *seenUpgrade) bool {
	if !h.isWitness(u) || !u.changed || h.hasFailed(u) {
		return false
	}
	pausedTooLong := !u.pausedAt.IsZero() && h.env.Clock.Now().Sub(u.pausedAt) >= pausePatience-timeTolerance
	return u.wasLost || pausedTooLong || !u.deletedAt.IsZero() || !u.revertedAt.IsZero()
}

// leftSoakAt returns when a witness was deleted, reverted or paused, which stops its soak. Otherwise it is zero.
func (h *history) leftSoakAt(u *seenUpgrade) time.Time {
	switch {
	case !h.isWitness(u):
		return time.Time{}
	case !u.revertedAt.IsZero():
		return u.revertedAt
	case u.pausedAt.IsZero():
		return u.deletedAt
	}
	return u.pausedAt
}

// standsIn reports whether u is the one further cluster that may try the artifact of a lost witness.
func (h *history) standsIn(first, u *seenUpgrade) bool {
	return h.isLostWitness(first) && !slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool {
		isThird := other.rollout == u.rollout && other.clusterUID != first.clusterUID && other.clusterUID != u.clusterUID
		hasNoResult := h.isLostWitness(other) || other.isInterrupted() && other.changed
		return isThird && first.artifact == u.artifact && hasNoResult && !h.isDismissed(other)
	})
}
