// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A canary soaks on v1.35.8, and its owner upgrades it to v1.35.9. It stays healthy and passes its checks, but that says nothing about
// v1.35.8. This file finds such clusters in the inventory, whoever has changed them.

// inventoryLag is how long the inventory may still show a cluster as it was before its upgrade.
const inventoryLag = time.Minute

// wasChangedInSoak reports whether an upgraded cluster has got another version or image while its artifact has no result. wc may be nil.
func wasChangedInSoak(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if wc == nil || !awaitsResult(ro, cu) {
		return false
	}
	isCurrent := cu.Status.EndedAt != nil && fleetv1.Instant(wc.Status.ObservedTime).Sub(cu.Status.EndedAt.Time) > inventoryLag
	groups, assignment := machinesOf(wc).Groups, assignmentOf(cu)
	var reached []string
	for _, v := range cu.Status.Versions {
		reached = append(reached, v.Version)
	}
	if slices.ContainsFunc(groups, func(g release.NodeGroup) bool { return assignment.IsOvertakenIn(g, reached) }) {
		return true
	}
	if !isCurrent {
		return false
	}
	isBeingUndone := wc.Status.Changing && !assignment.IsReachedBy(groups)
	return isBeingUndone || slices.ContainsFunc(groups, assignment.IsUndoneIn) || lacksWrittenValue(ro.Spec.Target, cu, wc) || hasOtherSource(cu, wc)
}

// applyStoredLoss keeps a cluster from soaking until its return is stored, and then lets its soak count from that. Without that record, a
// canary that was healthy with the old image for six hours would pass the new one at the moment of its return. wc may be nil.
func applyStoredLoss(c *policy.Cluster, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) {
	c.HealthSince = policy.Later(c.HealthSince, fleetv1.Instant(cu.Spec.ArtifactRegainedAt))
	if wc == nil || c.Reverted || !cu.Spec.ArtifactLost || !awaitsResult(ro, cu) {
		return
	}
	c.Regained = !wc.Status.Changing && Completed(ro.Spec.Target, cu, wc)
	loseArtifact(c)
}

// WithLoss returns the spec of an upgrade with the loss or the return of its artifact.
func WithLoss(spec fleetv1.ClusterUpgradeSpec, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, c *policy.Cluster, now time.Time) fleetv1.ClusterUpgradeSpec {
	switch {
	case c.Regained:
		spec.ArtifactLost = false
		spec.ArtifactRegainedAt = fleetv1.WholeSeconds(now.Add(time.Second)) // A soak never ends early.
	case c.Reverted && awaitsResult(ro, cu):
		spec.ArtifactLost = true
	}
	return spec
}

// awaitsResult reports whether an upgrade has installed an artifact that has neither passed nor failed.
func awaitsResult(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	isInstalled := cu.Status.Phase == fleetv1.UpgradeSucceeded && cu.Spec.RolledBackBy == "" && !ro.IsRollback()
	return isInstalled && ro.Status.ArtifactOf(cu).Evidence == fleetv1.ArtifactUntested
}

// hasOtherSource reports whether a cluster has been given another ClusterClass, machine template or channel. The version may be the same,
// but its build need not be.
func hasOtherSource(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if !Traits(cu).WritesVersion {
		return hasOtherChannel(cu, wc)
	}
	t := Target(fleetv1.Target{ClusterAPI: cu.Spec.ClusterAPI})
	if wc.Status.ClusterClass != "" {
		return t.ClusterClass != "" && t.ClusterClass != wc.Status.ClusterClass
	}
	return slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool {
		group := GroupStatus(o, wc)
		return group != nil && NewTemplate(&wc.Status, *group, t) != ""
	})
}

// hasOtherChannel reports whether all machines of a node group were last refreshed from another channel than the one that an upgrade has
// requested there. A refresh by revision and a new machine record no channel, and a node group that needed no request keeps its earlier one.
func hasOtherChannel(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool {
		wasRequested := slices.ContainsFunc(cu.Status.Owners, func(p fleetv1.OwnerProgress) bool {
			return p.Kind == o.Kind && p.Name == o.Name && stored.LoadWrite(&cu.Status, p).Started()
		})
		mayBeOwn := func(last string) bool {
			return last == o.Target || !strings.HasPrefix(last, string(protocol.Channel)+"=")
		}
		refreshes := names(value(GroupStatus(o, wc)).ByRelease)
		return wasRequested && len(refreshes) > 0 && !slices.ContainsFunc(refreshes, mayBeOwn)
	})
}

// lacksWrittenValue reports whether a variable or an image field that an upgrade has set would have to be set again, or is overridden.
// A pool that was added since may have any image.
func lacksWrittenValue(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if len(cu.Spec.Variables) == 0 {
		return false
	}
	hasOtherPool := slices.ContainsFunc(wc.Status.Pools, func(pool fleetv1.OwnerStatus) bool {
		return !slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == pool.Kind && o.Name == pool.Name })
	})
	if !hasOtherPool {
		filled, _ := ClusterTarget(t, wc)
		return !hasVariables(wc, filled.ClusterAPI) || !hasTemplateImages(wc, filled.ClusterAPI)
	}
	return slices.ContainsFunc(VariableChanges(t, wc), func(needed fleetv1.VariableChange) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(written fleetv1.VariableChange) bool {
			return written.VariableRef == needed.VariableRef && written.To == needed.To
		})
	})
}
