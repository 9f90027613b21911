// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// FollowsRevisions reports whether each revision of the snap is a release of a policy.
func (s Snapshot) FollowsRevisions(p *fleetv1.RolloutPolicy) bool {
	return p.Spec.FollowsRevisions(s.Policies, s.Catalogs)
}

// WhyByChannel returns why a policy with follow refreshes a cluster by channel. It is empty if the cluster is refreshed by revision.
// v is the version to install, or empty for the next patch.
func (s Snapshot) WhyByChannel(p *fleetv1.RolloutPolicy, v string, wc *fleetv1.WorkloadCluster) string {
	if !s.FollowsRevisions(p) {
		return "the policy does not follow revisions"
	}
	t := p.Spec.Target
	t.Version = v
	return release.WhyByChannel(plainTarget(t), machinesOf(wc))
}

// snapTarget returns ClusterUpgradeSpec.Snap. It has all architectures, since a node group may get its first machine later.
func snapTarget(t fleetv1.Target, wc *fleetv1.WorkloadCluster) *fleetv1.SnapTarget {
	snap := t.Snap()
	if snap != nil {
		snap.ByRevision = release.WhyByChannel(plainTarget(t), machinesOf(wc)) == ""
	}
	return snap
}

// snapArchitecturesOf returns the known architectures of a cluster's machines.
func snapArchitecturesOf(wc *fleetv1.WorkloadCluster) []string {
	if wc == nil || wc.Status.ControlPlane == nil {
		return nil
	}
	return slices.DeleteFunc(architecturesOf(wc), func(name string) bool { return name == unknown })
}

// revisionsFor returns the revisions for the architectures of a cluster by the names of their values, and the missing names.
func revisionsFor(snap *fleetv1.SnapTarget, wc *fleetv1.WorkloadCluster) (own map[string]string, missing []string) {
	if snap == nil {
		return nil, nil
	}
	own = map[string]string{}
	for _, architecture := range snapArchitecturesOf(wc) {
		if v := fleetv1.RevisionValue(architecture, snap.RevisionFor(architecture)); v.Value != "" {
			own[v.Name] = v.Value
		} else {
			missing = append(missing, v.Name)
		}
	}
	return own, missing
}

// unverifiedRevisions counts the machines of node groups that are not known to run the revisions of a version, or later ones. It
// returns 0 if want is nil.
func unverifiedRevisions(want *fleetv1.SnapTarget, wantVersion string, groups ...fleetv1.OwnerStatus) int32 {
	return int32(revisionsOf(want).Unverified(wantVersion, groupsOf(groups)))
}

// HasUnjoinedControlPlane reports whether a cluster of Canonical Kubernetes is not healthy, and has a control plane machine without a Node.
func HasUnjoinedControlPlane(wc *fleetv1.WorkloadCluster) bool {
	cp := value(wc.Status.ControlPlane)
	return cp.Snap != nil && !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) &&
		slices.ContainsFunc(cp.ByKubelet, func(c fleetv1.VersionCount) bool { return c.Name == unknown })
}

// architecturesFor returns the CPU architectures of the clusters of a policy, and of all policies that wait for its result.
func architecturesFor(s Series) (all []string) {
	policies := append([]*fleetv1.RolloutPolicy{s.Policy}, s.Followers...)
	for i := 0; i < len(policies); i++ {
		match, err := newMatcher(&policies[i].Spec, s.Policies)
		if err != nil {
			continue // It upgrades nothing.
		}
		for _, wc := range match.selected(s) {
			if wc.Status.ControlPlane != nil && SupportsInPlace(wc) {
				all = append(all, architecturesOf(wc)...)
			}
		}
		for _, follower := range Followers(policies[i].Name, s.Policies) {
			if !slices.Contains(policies, follower) {
				policies = append(policies, follower)
			}
		}
	}
	return distinct(all)
}
