// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// If the canary is deleted, or stays paused, its rollout would wait forever. With automatic recovery, another cluster stands in for it.
// This file provides the facts for that decision.

// pause returns since when a Cluster is paused, or else when its last pause ended. wc may be nil.
func pause(wc *fleetv1.WorkloadCluster) (pausedSince, unpausedAt time.Time) {
	if wc == nil {
		return time.Time{}, time.Time{}
	}
	c := value(meta.FindStatusCondition(wc.Status.Conditions, fleetv1.PausedCondition))
	if c.Status == metav1.ConditionTrue {
		return c.LastTransitionTime.Time, time.Time{}
	}
	return time.Time{}, c.LastTransitionTime.Time
}

// replacesLostWitness reports whether an earlier canary or trial of a trial's artifact is deleted, or paused by its owner.
func (h Hub) replacesLostWitness(trial *fleetv1.ClusterUpgrade) bool {
	clusters := ByName(h.WorkloadClusters)
	return slices.ContainsFunc(OwnUpgrades(h), func(cu *fleetv1.ClusterUpgrade) bool {
		wentFirst := (cu.Spec.Canary || cu.Spec.Trial) && hasEverStarted(cu)
		if !wentFirst || cu.Name == trial.Name || cu.Spec.Artifact != trial.Spec.Artifact {
			return false
		}
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		deleted := wc == nil || wc.UID != cu.Spec.WorkloadCluster.UID
		pausedSince, _ := pause(wc)
		return deleted || !pausedSince.IsZero() || policy.ReasonIs(cu.Status.Reason, policy.UserStop)
	})
}
