// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// OwnersImages has the rule for the images that the owners of a policy's clusters have installed.
type OwnersImages struct{ Series }

// Keeps reports whether catch-up leaves a cluster alone, because its owner has replaced the image of the current release of a version.
func (s OwnersImages) Keeps(wc *fleetv1.WorkloadCluster, version string) bool {
	c := s.convert()
	return release.OwnersImages{State: c.state}.Keeps(c.workload(wc), c.state.Target(version))
}

// hasNewImage implements release.Workload.HasNewImage. A return to an earlier image is a revert instead (stored/revert.go).
func hasNewImage(wc *fleetv1.WorkloadCluster, upgrades []*fleetv1.ClusterUpgrade) bool {
	verified := wc.Status.Verified
	if verified == nil || verified.WentBack() || wc.Status.ClaimedBy != "" {
		return false
	}
	i := slices.IndexFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.WorkloadCluster.UID == wc.UID && cu.Status.Phase == fleetv1.UpgradeSucceeded && verified.Time.Equal(cu.Status.EndedAt)
	})
	if i < 0 || !Traits(upgrades[i]).WritesVersion {
		return false
	}
	cu := upgrades[i]
	isLater := func(other *fleetv1.ClusterUpgrade) bool {
		return other != cu && other.Spec.WorkloadCluster.UID == wc.UID && !fleetv1.Instant(other.Status.StartedAt).Before(verified.Time.Time)
	}
	if slices.ContainsFunc(upgrades, isLater) { // The image may be that of an upgrade that was stopped.
		return false
	}

	// A pool that was added since may have any image.
	upgraded := *wc
	upgraded.Status.Pools = slices.DeleteFunc(slices.Clone(wc.Status.Pools), func(pool fleetv1.OwnerStatus) bool {
		return !slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == pool.Kind && o.Name == pool.Name })
	})
	installed := cu.Spec.ClusterAPI
	hasImages := hasTemplates(&upgraded, Target(fleetv1.Target{ClusterAPI: installed})) && hasVariables(&upgraded, installed) && hasTemplateImages(&upgraded, installed)
	return !hasImages || mayHaveOtherCommit(&upgraded, cu)
}

// mayHaveOtherCommit reports whether a cluster has other machine templates than after its commit, and shows none of the committed values.
// A chart names its templates anew for any change, such as that of an instance type.
func mayHaveOtherCommit(wc *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) bool {
	committed := value(cu.Spec.Repository).Values
	isUnrecorded := func(name string) bool { return CommittedValues(wc)[name] != committed[name] }
	if slices.ContainsFunc(cu.Spec.ClusterAPI.MarkedValues(), isUnrecorded) || hasCommitted(wc, cu.Spec.ClusterAPI, committed) {
		return false
	}
	images := imagesOf(wc)
	return slices.ContainsFunc(cu.Spec.ClusterAPI.MarkedValues(), func(name string) bool {
		return !slices.ContainsFunc(images, func(image release.Image) bool { return strings.Contains(image.Value, committed[name]) })
	})
}
