// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// isWaveOpen reports whether the wave of an upgrade is open or was open before. A hub that is isolated opens no wave.
func isWaveOpen(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	working := ro.Status.Phase == fleetv1.RolloutProgressing || ro.Status.Phase == fleetv1.RolloutCatchingUp
	if ro.UID != cu.Spec.Rollout.UID || !working || holdOf(ro.Status.Waiting).Reason == policy.ReasonHubIsolated {
		return false
	}
	at := func(name string) int {
		return slices.IndexFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == name })
	}
	mine, now := at(cu.Spec.Wave), at(ro.Status.Wave)
	return ro.Status.Phase == fleetv1.RolloutCatchingUp ||
		mine >= 0 && (mine <= now || ro.Status.Waves[mine].StartedAt != nil)
}

// unreachableSince returns when a management cluster became unreachable or stopped being accepted, and zero
// otherwise. If its ManagementCluster was deleted, or the cluster's namespace is forbidden, it returns when that was first reported.
func unreachableSince(mc *fleetv1.ManagementCluster, cu *fleetv1.ClusterUpgrade) time.Time {
	if mc.UID == "" || slices.Contains(mc.Status.ForbiddenNamespaces, cu.Spec.Cluster.Namespace) {
		if cu.Status.Reason == policy.ReasonMemberUnreachable {
			return fleetv1.Instant(cu.Status.Since)
		}
		return time.Time{}
	}
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	if ready == nil || ready.Status != metav1.ConditionFalse {
		return time.Time{}
	}
	return ready.LastTransitionTime.Time
}

// isOverdue reports whether the Rollout has found that the wait in the status of an upgrade has lasted too long.
func isOverdue(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) bool {
	s := &cu.Status
	from := policy.WaitCountsAt(policy.ClusterPhase(s.Phase), s.Reason, fleetv1.Instant(s.Since))
	inTurn := isWaveOpen(ro, cu) || s.StartedAt != nil || cu.Spec.Retries > 0
	return ro.Status.IsOverdue(s.Reason) && inTurn && !from.IsZero() && !from.After(now)
}
