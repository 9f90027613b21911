// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/version"
)

// ClusterHistory is the upgrades of one cluster in all policies, in the order in which they were planned. They need not have run in that
// order: a minor upgrade may await its approval while a later patch is installed.
type ClusterHistory []*fleetv1.ClusterUpgrade

// HistoryOf omits the upgrades of an earlier cluster with the same name, and those whose Rollout no longer exists.
func (s *State) HistoryOf(wc *fleetv1.WorkloadCluster) ClusterHistory {
	return slices.DeleteFunc(slices.Clone(s.UpgradesOf(wc.Namespace, wc.Path())), func(cu *fleetv1.ClusterUpgrade) bool {
		ro := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
		return ro == nil || ro.UID != cu.Spec.Rollout.UID || cu.Spec.Cluster.UID != wc.Spec.Cluster.UID
	})
}

// LastChange returns the upgrade that has most recently written its target or has succeeded, or nil.
func (h ClusterHistory) LastChange() (last *fleetv1.ClusterUpgrade) {
	for _, cu := range h {
		hasChanged := cu.Status.Phase == fleetv1.UpgradeSucceeded || stored.FirstWrite(&cu.Status).Started()
		if !hasChanged {
			continue
		}
		if last == nil || !startsBefore(cu, last) {
			last = cu
		}
	}
	return last
}

// startsBefore is false if either time is unknown.
func startsBefore(a, b *fleetv1.ClusterUpgrade) bool {
	start := func(cu *fleetv1.ClusterUpgrade) time.Time {
		return fleetv1.Instant(cmp.Or(cu.Status.StartedAt, cu.Status.EndedAt))
	}
	return !start(a).IsZero() && start(a).Before(start(b))
}

// hasMovedPast reports whether the last upgrade of a cluster has verified a newer version than that of a rollout. The checks and the
// images of that rollout no longer matter then.
func (s *State) hasMovedPast(ro *fleetv1.Rollout, wc *fleetv1.WorkloadCluster) bool {
	last := s.HistoryOf(wc).LastChange()
	if last == nil || last.Status.Phase != fleetv1.UpgradeSucceeded || wc.Status.Verified.WentBack() {
		return false
	}
	later := s.Rollout(last.Namespace, last.Spec.Rollout.Name)
	return !later.IsRollback() && last.Spec.RolledBackBy == "" && version.Newer(later.Spec.Target.Version, ro.Spec.Target.Version)
}
