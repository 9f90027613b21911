// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/writestate"
)

// A canary soaks on v1.35.8, and its owner upgrades it to v1.35.9. It stays healthy and passes its checks, but that says nothing about
// v1.35.8. This file finds such clusters in the inventory, whoever has changed them.

// inventoryLag is how long the inventory may still show a cluster as it was before its upgrade.
const inventoryLag = time.Minute

// wasChangedInSoak reports whether an upgraded cluster has got another version or image while its artifact has no result. wc may be nil.
func wasChangedInSoak(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	isInstalled := cu.Status.Phase == fleetv1.UpgradeSucceeded && cu.Spec.RolledBackBy == "" && !ro.IsRollback()
	if wc == nil || !isInstalled || ro.Status.Artifact(cu.Spec.Artifact).Evidence != fleetv1.ArtifactUntested {
		return false
	}
	isCurrent := fleetv1.Instant(wc.Status.ObservedTime).Sub(fleetv1.Instant(cu.Status.EndedAt)) > inventoryLag
	controlPlane, assignment := groupOf(new(value(wc.Status.ControlPlane))), assignmentOf(cu)
	var reached []string
	for _, v := range cu.Status.Versions {
		reached = append(reached, v.Version)
	}
	if assignment.IsOvertakenIn(controlPlane, reached) {
		return true
	}
	if !isCurrent {
		return false
	}
	return assignment.IsUndoneIn(controlPlane) || lacksWrittenValue(ro.Spec.Target, cu, wc) || hasOtherSource(cu, wc)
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
		group := groupStatus(o, wc)
		return group != nil && NewTemplate(&wc.Status, *group, t) != ""
	})
}

// hasOtherChannel reports whether all machines of a node group were last refreshed from another channel than the one that an upgrade has
// requested there. A refresh by revision and a new machine record no channel, and a node group that needed no request keeps its earlier one.
func hasOtherChannel(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool {
		wasRequested := slices.ContainsFunc(cu.Status.Owners, func(p fleetv1.OwnerProgress) bool {
			return p.Kind == o.Kind && p.Name == o.Name && writestate.Stored(&cu.Status, p).Started()
		})
		mayBeOwn := func(last string) bool {
			return last == o.Target || !strings.HasPrefix(last, string(protocol.Channel)+"=")
		}
		refreshes := names(value(groupStatus(o, wc)).ByRelease)
		return wasRequested && len(refreshes) > 0 && !slices.ContainsFunc(refreshes, mayBeOwn)
	})
}

// lacksWrittenValue reports whether a variable or an image field that an upgrade has set would have to be set again.
func lacksWrittenValue(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return len(cu.Spec.Variables) > 0 && slices.ContainsFunc(VariableChanges(t, wc), func(needed fleetv1.VariableChange) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(written fleetv1.VariableChange) bool {
			return written.VariableRef == needed.VariableRef && written.To == needed.To
		})
	})
}
