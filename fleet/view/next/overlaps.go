// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Overlap is a cluster that two policies select, although neither is meant to complement the other.
type Overlap struct {
	Cluster *fleetv1.WorkloadCluster
	// First upgrades it before Other does. Rollout is empty unless First has planned the cluster already.
	First, Other, Rollout string
	// Undecided means that neither has a start for it.
	Undecided bool
}

// addOverlap notes if a user has tried to take a cluster from the policy that upgrades it, with one of a higher priority.
func (f *Finder) addOverlap(u *Upgrade, owner *policyView, wc *fleetv1.WorkloadCluster) {
	if owner.selected()[wc.Name] == nil || u.Release == model.OldestKubelet(wc) { // The other policy may have been first.
		return
	}
	for _, p := range f.policies {
		isPreferred := p.Namespace == wc.Namespace && p.priority() > owner.priority() && p.selected()[wc.Name] != nil
		if isPreferred && !IsIntendedOverlap(p.RolloutPolicy, owner.RolloutPolicy) {
			u.Overlap = &Overlap{Cluster: wc, First: u.Policy, Other: p.Name, Rollout: u.Rollout}
			return
		}
	}
}

// IsIntendedOverlap reports whether one policy only follows patches, and the other takes its clusters to one minor version.
func IsIntendedOverlap(a, b *fleetv1.RolloutPolicy) bool {
	if len(a.Spec.PatchedBy)+len(b.Spec.PatchedBy) > 0 {
		return areComplementary(a, b) || areComplementary(b, a)
	}
	patches, minor := a.Spec.Target, b.Spec.Target
	if patches.Follow == nil {
		patches, minor = minor, patches
	}
	return patches.Follow != nil && patches.MinorUpgrade != fleetv1.MinorUpgradeAllow && minor.Follow == nil && minor.MinorUpgrade == fleetv1.MinorUpgradeAllow
}

// areComplementary reports whether another policy patches the clusters of a minor upgrade, or takes them to another minor version.
func areComplementary(minor, other *fleetv1.RolloutPolicy) bool {
	own, theirs := minor.Spec.Target.Follow, other.Spec.Target.Follow
	if minor.HasPatchPolicies() && other.HasPatchPolicies() && own != nil && theirs != nil {
		return own.UpTo != theirs.UpTo
	}
	return slices.Contains(minor.Spec.PatchedBy, other.Name)
}
