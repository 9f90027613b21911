// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/version"
)

// Whether the hub aborts or corrects a new version depends on how far each node group has got. This file derives that from a
// simulated failure.

// repairsVersion reports whether the hub may abort or correct an upgrade of a step, which gives its cluster a new version.
func (s *seriesStep) repairsVersion(cu *fleetv1.ClusterUpgrade) bool {
	target := s.Hub.Rollout.Spec.Target.Version
	isNew := slices.ContainsFunc(cu.Spec.From, func(kubelet string) bool { return version.Newer(target, kubelet) })
	return isNew && s.Policy.Spec.RollbackOf(s.Hub.Rollout) == fleetv1.RollbackPatches && model.Traits(cu).WritesVersion
}

// finishedGroups returns the node groups that an upgrade had finished when it failed: all of them, if that was by a check.
func finishedGroups(cu *fleetv1.ClusterUpgrade, result simulate.ClusterResult) []fleetv1.UpgradeOwner {
	return cu.Spec.Owners[:min(result.DoneGroups, len(cu.Spec.Owners))]
}

// afterFailedVersion returns a cluster in which the failed node group specifies the new version. Later ones have not changed.
func afterFailedVersion(before *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade, result simulate.ClusterResult) *fleetv1.WorkloadCluster {
	wc := before.DeepCopy()
	findings.ApplyImages(cu, wc)
	finished := len(finishedGroups(cu, result))
	for i, o := range cu.Spec.Owners {
		group := nodeGroup(wc, o)
		keepEarlierImages(group.KubeletSource, nodeGroup(before, o).KubeletSource)
		switch {
		case i < finished:
			setVersion(group, o.Version, 0)
		case i == finished:
			setVersion(group, o.Version, max(0, group.Replicas-int32(result.DoneMachines)))
		default:
			*group = *nodeGroup(before, o).DeepCopy()
		}
	}
	return wc
}

// keepEarlierImages records what a copied template had before, as the inventory does. Node groups that differ only by an unfinished
// upgrade may then get the same image.
func keepEarlierImages(now, before *fleetv1.KubeletSource) {
	if now == nil || before == nil {
		return
	}
	for i, image := range before.Images {
		if now.Images[i].Value != image.Value {
			now.Images[i].Earlier = append([]string{image.Value}, image.Earlier...)
		}
	}
}

// setVersion gives a node group a version, which some of its machines lack.
func setVersion(group *fleetv1.OwnerStatus, to string, outdated int32) {
	kubelets := []fleetv1.VersionCount{{Name: group.Version, Count: outdated}, {Name: to, Count: group.Replicas - outdated}}
	group.ByKubelet = slices.DeleteFunc(kubelets, func(k fleetv1.VersionCount) bool { return k.Count == 0 })
	group.Version = to
	group.Outdated = outdated
}
