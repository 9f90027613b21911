// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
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
	// Only the control plane counts, because new workers may join with another patch at any time.
	controlPlane := value(wc.Status.ControlPlane)
	i := slices.IndexFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == controlPlane.Kind && o.Name == controlPlane.Name })
	if i >= 0 {
		target := cu.Spec.Owners[i].Version
		if hasNewerVersion(controlPlane, cu, target) || isCurrent && hasOlderVersion(controlPlane, target) {
			return true
		}
	}
	return isCurrent && lacksWrittenValue(ro.Spec.Target, cu, wc)
}

// hasNewerVersion reports whether a control plane has left the version at which an upgrade has ended. A channel may have installed a
// later patch than the target, and the provider of a hosted control plane may do so at any time.
func hasNewerVersion(controlPlane fleetv1.OwnerStatus, cu *fleetv1.ClusterUpgrade, target string) bool {
	if controlPlane.Hosted {
		return version.LaterMinor(controlPlane.Version, target)
	}
	reached := slices.Clone(cu.Spec.From)
	for _, v := range cu.Status.Versions {
		reached = append(reached, v.Version)
	}
	if len(cu.Status.Versions) == 0 || !version.OnlyMinor(target) {
		reached = append(reached, target)
	}
	current := names(controlPlane.ByKubelet)
	if Traits(cu).WritesVersion {
		current = append(current, controlPlane.Version)
	}
	return slices.ContainsFunc(current, func(v string) bool {
		return !slices.ContainsFunc(reached, func(earlier string) bool { return !version.Newer(v, earlier) })
	})
}

// hasOlderVersion reports whether no machine of a control plane has a version any more.
func hasOlderVersion(controlPlane fleetv1.OwnerStatus, target string) bool {
	kubelets := names(controlPlane.ByKubelet)
	return len(kubelets) > 0 && !slices.ContainsFunc(kubelets, func(kubelet string) bool { return !version.Downgrades(target, kubelet) })
}

// lacksWrittenValue reports whether a variable or an image field that an upgrade has set would have to be set again.
func lacksWrittenValue(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return len(cu.Spec.Variables) > 0 && slices.ContainsFunc(VariableChanges(t, wc), func(needed fleetv1.VariableChange) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(written fleetv1.VariableChange) bool {
			return written.VariableRef == needed.VariableRef && written.To == needed.To
		})
	})
}
