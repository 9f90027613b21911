// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
	return assignment.IsUndoneIn(controlPlane) || lacksWrittenValue(ro.Spec.Target, cu, wc)
}

// lacksWrittenValue reports whether a variable or an image field that an upgrade has set would have to be set again.
func lacksWrittenValue(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return len(cu.Spec.Variables) > 0 && slices.ContainsFunc(VariableChanges(t, wc), func(needed fleetv1.VariableChange) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(written fleetv1.VariableChange) bool {
			return written.VariableRef == needed.VariableRef && written.To == needed.To
		})
	})
}
