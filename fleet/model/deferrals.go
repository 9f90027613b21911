// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// OwnerDefers reports whether the owner of a cluster asks for no upgrade at a time. wc may be nil.
func OwnerDefers(wc *fleetv1.WorkloadCluster, at time.Time) bool {
	if wc == nil {
		return false
	}
	return wc.Status.Hold != "" || at.Before(fleetv1.Instant(wc.Status.DeferUntil))
}

// ownerReason returns why the owner of a cluster defers it. wc may be nil.
func ownerReason(wc *fleetv1.WorkloadCluster) string {
	if wc == nil {
		return ""
	}
	return cmp.Or(wc.Status.Hold, wc.Status.DeferReason)
}

// AddDeferrals gives the clusters of a rollout that only a forecast has planned the waits that their upgrades would report.
func AddDeferrals(f *policy.Fleet, h Hub, now time.Time) {
	clusters, upgrades := ByName(h.WorkloadClusters), ByName(h.ClusterUpgrades)
	for i := range f.Clusters {
		c := &f.Clusters[i]
		cu := upgrades[c.ID]
		if after := fleetv1.Instant(cu.Spec.Upgrade.RefreshedAfter); now.Before(after) && cu.Spec.Ineligible == nil {
			c.Reason = policy.ReasonWaiting
			c.Until = after
		}
		// An inventory from files does not show the permissions.
		if mc := h.Members[cu.Spec.ManagementCluster]; cu.Spec.Ineligible == nil && LacksDrainPermission(cu, mc) && mc.Status.Engine != nil {
			c.Phase = policy.Deferred
			c.Reason = policy.ReasonDrainNotPermitted
			c.Message = cluster.DrainNotPermitted
			c.Since = now
		}
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		if f.DeferralMax == 0 || !OwnerDefers(wc, now) {
			continue
		}
		c.Phase = policy.Deferred
		c.Reason = policy.ReasonDeferredByOwner
		c.Message = "the cluster owner defers it: " + cmp.Or(c.OwnerReason, "no reason was given")
		c.Since = now
		if wc.Status.Hold == "" {
			c.Until = wc.Status.DeferUntil.Time
		}
	}
}
