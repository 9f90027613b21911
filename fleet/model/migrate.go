// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Migrated adds the artifacts to plans that were committed before Windlass had any. A running Rollout gets them in its
// ClusterUpgrades, from which its next decision derives the evidence. One that has ended gets that evidence in its status.
//
// The result keeps the order of the objects, with a copy in place of each one that changes. Migrating it again changes nothing.
func (s Snapshot) Migrated() Snapshot {
	unnamed := withoutArtifact(s.Rollouts, s.ClusterUpgrades)
	if len(unnamed) == 0 && !slices.ContainsFunc(s.Rollouts, lacksCancellation) {
		return s
	}
	s.Rollouts = slices.Clone(s.Rollouts)
	s.ClusterUpgrades = slices.Clone(s.ClusterUpgrades)
	byName := ByName(s.WorkloadClusters)
	for i, ro := range s.Rollouts {
		if len(unnamed[ro.UID]) == 0 && !lacksCancellation(ro) {
			continue
		}
		var named []*fleetv1.ClusterUpgrade
		artifact := artifactNamer(ro.Spec.Target)
		for _, index := range unnamed[ro.UID] {
			cu := *s.ClusterUpgrades[index]
			cu.Spec.Artifact = artifact(byName[cu.Spec.WorkloadCluster.Name], cu.Spec.Repository != nil)
			named = append(named, &cu)
			if ro.Status.EndedAt == nil {
				s.ClusterUpgrades[index] = &cu
			}
		}
		s.Rollouts[i] = migratedRollout(ro, named, byName)
	}
	return s
}

// withoutArtifact returns the indexes of the ClusterUpgrades that are still to be migrated, by the UID of their Rollout.
func withoutArtifact(rollouts []*fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) map[types.UID][]int {
	open := map[types.UID]bool{}
	for _, ro := range rollouts {
		if plan := ro.Status.Plan; plan != nil {
			open[ro.UID] = !plan.Migrated || ro.Status.EndedAt == nil
		}
	}
	indexes := map[types.UID][]int{}
	for i, cu := range upgrades {
		if uid := cu.Spec.Rollout.UID; cu.Spec.Artifact == "" && open[uid] {
			indexes[uid] = append(indexes[uid], i)
		}
	}
	return indexes
}

// lacksCancellation reports whether a Rollout was cancelled without a record of its artifacts. An export or a restored hub may
// not have its ClusterUpgrades.
func lacksCancellation(ro *fleetv1.Rollout) bool {
	s := &ro.Status
	planned := s.Plan != nil && s.Plan.Total > 0 && !s.Plan.Migrated
	return planned && s.Phase == fleetv1.RolloutCancelled && s.EndedAt != nil && len(s.Artifacts) == 0
}

func migratedRollout(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade, clusters map[string]*fleetv1.WorkloadCluster) *fleetv1.Rollout {
	if ro.Status.Plan.Migrated {
		return ro
	}
	next := ro.DeepCopy()
	next.Status.Plan.Migrated = true
	switch {
	case ro.Status.EndedAt == nil, len(ro.Status.Artifacts) > 0:
	case len(upgrades) == 0:
		next.Status.Artifacts = cancelledEverywhere(ro.Spec.Target, clusters)
	default:
		next.Status.Artifacts = finalEvidence(ro, upgrades, clusters)
	}
	return next
}

// cancelledEverywhere returns status.artifacts of a cancelled Rollout whose clusters are not known.
func cancelledEverywhere(t fleetv1.Target, clusters map[string]*fleetv1.WorkloadCluster) (all []fleetv1.RolloutArtifact) {
	var names []string
	artifact := artifactNamer(t)
	for _, wc := range clusters {
		names = append(names, artifact(wc, false), artifact(wc, true))
	}
	names = distinct(names)
	for _, name := range names[:min(len(names), fleetv1.MaxArtifacts)] {
		all = append(all, fleetv1.RolloutArtifact{Name: name, Evidence: fleetv1.ArtifactUntested, Cancelled: true})
	}
	return all
}

// finalEvidence returns status.artifacts of a Rollout that has ended. An artifact has passed if the hub has installed it in a cluster,
// and the Rollout has completed all soaks. A cancellation after failures concerns only their artifacts.
func finalEvidence(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade, clusters map[string]*fleetv1.WorkloadCluster) (all []fleetv1.RolloutArtifact) {
	upgrades = slices.DeleteFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Ineligible != nil })
	SortByPosition(upgrades)
	passedIn, failed := map[string]string{}, map[string]bool{}
	for _, cu := range slices.Backward(upgrades) {
		installed := cu.Status.Phase == fleetv1.UpgradeSucceeded && cu.Status.Reason != policy.ReasonUpgradedElsewhere
		if installed && completed(ro.Status.Phase) && hasPlannedValues(ro.Spec.Target, cu, clusters[cu.Spec.WorkloadCluster.Name]) {
			passedIn[cu.Spec.Artifact] = cu.Path()
		}
		if cu.Status.Phase == fleetv1.UpgradeFailed {
			failed[cu.Spec.Artifact] = true
		}
	}
	listed := map[string]bool{}
	for _, cu := range upgrades {
		name := cu.Spec.Artifact
		if listed[name] || len(all) == fleetv1.MaxArtifacts {
			continue
		}
		listed[name] = true
		a := fleetv1.Artifact{Name: name, Evidence: fleetv1.ArtifactUntested, Cluster: passedIn[name]}
		if a.Cluster != "" {
			a.Evidence = fleetv1.ArtifactPassed
		}
		if ro.Status.Phase == fleetv1.RolloutCancelled {
			a.Cancelled = len(failed) == 0 || failed[name]
		}
		all = append(all, fleetv1.RolloutArtifact{Artifact: a})
	}
	return all
}

// hasPlannedValues reports whether the labels of a cluster still select the values that its upgrade has installed. wc may be nil.
func hasPlannedValues(t fleetv1.Target, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if len(t.Values) == 0 {
		return true
	}
	if wc == nil {
		return false
	}
	repository := cu.Spec.Repository
	own, _ := storableTarget(t, wc, repository != nil)
	if repository != nil {
		return maps.Equal(valuesByName(own), repository.Values)
	}
	return equality.Semantic.DeepEqual(own.ClusterAPI, cu.Spec.ClusterAPI)
}

func completed(p fleetv1.RolloutPhase) bool {
	return p == fleetv1.RolloutSucceeded || p == fleetv1.RolloutCompletedWithFailures
}
