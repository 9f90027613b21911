// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A perLabel limit of one keeps the two clusters of a pair from being upgraded together. If an upgrade has left the first one broken, the
// second is the only one that works, and must not start either. This file finds such pairs.

// brokenByLabel returns the paths of the clusters that their last upgrade has broken, by their value of a label. It omits those that are
// skipped or in progress. Clusters without the label share a slot, but are not partners.
func (b *builder) brokenByLabel(label string) (byValue map[string][]string) {
	last := map[*fleetv1.WorkloadCluster]*fleetv1.ClusterUpgrade{}
	for _, cu := range b.hub.ClusterUpgrades {
		wc := b.recorded(cu)
		hasEffect := cu.Spec.Skip || InFlight(cu) || stored.FirstWrite(&cu.Status).Started()
		if wc == nil || wc.Labels[label] == "" || !hasEffect {
			continue
		}
		if last[wc] == nil || startOrCreation(cu).After(startOrCreation(last[wc])) {
			last[wc] = cu
		}
	}
	for wc, cu := range last {
		if cu.Spec.Skip || InFlight(cu) || !b.hasBroken(cu, wc) {
			continue
		}
		if byValue == nil {
			byValue = map[string][]string{}
		}
		byValue[wc.Labels[label]] = distinct(append(byValue[wc.Labels[label]], wc.Path()))
	}
	return byValue
}

// overdueByLabel returns the paths of the clusters whose proposal has released its slot and can still be merged, by their value of a
// label.
func (b *builder) overdueByLabel(label string) (byValue map[string][]string) {
	for _, cu := range b.hub.ClusterUpgrades {
		wc := b.recorded(cu)
		if wc == nil || wc.Labels[label] == "" || cu.Status.AwaitedProposal() == nil || InFlight(cu) {
			continue
		}
		if byValue == nil {
			byValue = map[string][]string{}
		}
		byValue[wc.Labels[label]] = distinct(append(byValue[wc.Labels[label]], wc.Path()))
	}
	return byValue
}

func startOrCreation(cu *fleetv1.ClusterUpgrade) time.Time {
	return cmp.Or(cu.Status.StartedAt, &cu.CreationTimestamp).Time
}

// hasBroken reports whether a cluster has not worked since its last upgrade.
func (b *builder) hasBroken(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	isObserved, hasFault := observedFault(b.hub.Policies, cu)
	switch {
	case hasFault:
		return true
	case cu.Status.Phase == fleetv1.UpgradeSucceeded:
		is, since := health(wc, b.hub.Members[cu.Spec.ManagementCluster])
		return is == policy.Unhealthy && since.Sub(fleetv1.Instant(cu.Status.EndedAt)) < release.ObservationPeriod
	case cu.Status.Reason == policy.ReasonCheckFailed && !isObserved:
		// Only a retry runs the check again, and after the end of its rollout nothing does.
		if ro := Named(b.hub.Rollouts, cu.Spec.Rollout.Name); ro != nil && ro.Status.EndedAt == nil {
			return true
		}
	}
	return !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
}
