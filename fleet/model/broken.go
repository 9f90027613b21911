// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// A refresh leaves a worker NotReady. Before machine.timeout has passed, a newer release supersedes the rollout, or a user cancels it. No
// upgrade has failed then, and a retry erases the failure of one that has. The cluster is broken all the same. This file derives that from
// the time at which its fault has started, and from the times of its upgrades in any policy.

// brokenBy returns the upgrade during which a cluster has become unhealthy, if it still is and that upgrade has not succeeded. Otherwise it
// returns nil. upgrades may include those of other clusters.
func brokenBy(wc *fleetv1.WorkloadCluster, upgrades []*fleetv1.ClusterUpgrade) (cause *fleetv1.ClusterUpgrade) {
	since := faultSince(wc)
	if since.IsZero() {
		return nil
	}
	for _, cu := range upgrades {
		if cu.Spec.WorkloadCluster.UID != wc.UID || cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Spec.Skip {
			continue
		}
		from, until := changedBetween(cu)
		isDuring := !from.IsZero() && !since.Before(from) && !since.After(until)
		if isDuring && (cause == nil || cause.CreationTimestamp.Before(&cu.CreationTimestamp)) {
			cause = cu
		}
	}
	return cause
}

// BrokenAtRest is brokenBy while no upgrade works on the cluster. A machine in progress is not ready either.
func BrokenAtRest(wc *fleetv1.WorkloadCluster, upgrades []*fleetv1.ClusterUpgrade, now time.Time) *fleetv1.ClusterUpgrade {
	cause := brokenBy(wc, upgrades)
	isWorking := func(cu *fleetv1.ClusterUpgrade) bool {
		isRunning := cu.Status.Phase == fleetv1.UpgradeProgressing || cu.Status.Phase == fleetv1.UpgradeVerifying
		return isRunning && cu.Spec.Intent == fleetv1.IntentRun && cu.Spec.WorkloadCluster.UID == wc.UID
	}
	pausedSince, _ := pause(wc) // Cluster API finishes no machine of a paused cluster, so that time does not count.
	if cause == nil || slices.ContainsFunc(upgrades, isWorking) || policy.Earlier(now, pausedSince).Sub(faultSince(wc)) < machineTimeout(cause) {
		return nil
	}
	return cause
}

// faultSince returns since when a cluster has not been healthy. It is zero if it is, or if scaling, a deletion or a missing permission
// explains that.
func faultSince(wc *fleetv1.WorkloadCluster) time.Time {
	stable := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.StableCondition)
	healthy := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition)
	switch {
	case stable == nil, healthy == nil, stable.Status == metav1.ConditionTrue, healthy.Status == metav1.ConditionTrue:
		return time.Time{}
	case healthy.Reason == fleetv1.NamespaceForbiddenReason, wc.Status.Deleting, wc.Status.Unsupported != "":
		return time.Time{}
	}
	return policy.Earlier(stable.LastTransitionTime.Time, healthy.LastTransitionTime.Time)
}

// changedBetween returns when an upgrade has first changed its cluster, and when its last machine should have finished. Both are zero if
// it has changed nothing.
func changedBetween(cu *fleetv1.ClusterUpgrade) (from, until time.Time) {
	s := &cu.Status
	if s.EarlierStartedAt == nil && !stored.FirstWrite(s).Started() {
		return from, until
	}
	from = fleetv1.Instant(cmp.Or(s.EarlierStartedAt, s.StartedAt))
	last := policy.Later(from, fleetv1.Instant(s.LastProgressAt))
	for _, m := range s.Machines {
		last = policy.Later(last, fleetv1.Instant(m.StartedAt))
	}
	if cu.Spec.Retries > 0 { // The retry has cleared the times of the machines.
		last = policy.Later(last, fleetv1.Instant(s.Since))
	}
	return from, last.Add(machineTimeout(cu))
}

func machineTimeout(cu *fleetv1.ClusterUpgrade) time.Duration {
	return cu.Spec.Upgrade.Machine.Timeout.Duration
}
