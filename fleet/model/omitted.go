// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Flux applies the manifest of eu-1, and no ClusterRepository lets the hub commit to it. If the hub wrote a new version to the objects,
// Flux would write the old one back. A policy therefore omits such a cluster, unless it has clusters.continuouslyApplied: Include.

// Omitted returns the clusters that the policy would select but for clusters.continuouslyApplied.
func (s Series) Omitted() []*fleetv1.WorkloadCluster {
	match, err := newMatcher(&s.Policy.Spec, s.Policies)
	if err != nil || !match.omitsApplied {
		return nil
	}
	omits := match.omits(s.Repositories)
	return slices.DeleteFunc(match.matching(s), func(wc *fleetv1.WorkloadCluster) bool { return !omits(wc) })
}

// Canaries are those of a policy.
type Canaries struct{ Series }

// Exist reports whether the policy selects a canary. It is true for an invalid policy, which has another problem.
func (s Canaries) Exist() bool {
	match, err := newMatcher(&s.Policy.Spec, s.Policies)
	isCanary := func(wc *fleetv1.WorkloadCluster) bool { return match.canary(wc, wc.Path()) }
	return err != nil || slices.ContainsFunc(match.matching(s.Series), isCanary)
}

// Selects reports whether a policy selects one cluster of a ManagementCluster. An invalid policy selects none.
func (s Snapshot) Selects(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) bool {
	s = s.In(p.Namespace)
	match, err := newMatcher(&p.Spec, s.Policies)
	if err != nil || !match.selects(wc, mc) {
		return false
	}
	mayBeOmitted := match.omitsApplied && wc.Status.DeclaredBy.UndoesWrites()
	return !mayBeOmitted || RepositoryOf(s.Repositories, wc) != nil
}

// unselectedRemover returns a function that removes a cluster which has not started, and which the policy no longer selects. A plan is fixed,
// but whoever takes a cluster out of a policy does not expect it to be upgraded days later. A rollback ends by its own rules.
func (h Hub) unselectedRemover() func(*policy.Cluster, *fleetv1.ClusterUpgrade, *fleetv1.WorkloadCluster) {
	var match *matcher
	if h.Policy != nil && !h.Rollout.IsRollback() && h.Rollout.Status.EndedAt == nil && h.Policy.Spec.WhyUnknown() == "" {
		match, _ = newMatcher(&h.Policy.Spec, h.Policies) // An invalid policy takes no cluster out.
	}
	return func(c *policy.Cluster, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) {
		mc := h.Members[cu.Spec.ManagementCluster]
		mayLeave := match != nil && wc != nil && mc != nil && awaitsStart(cu)
		if c.Unselected = cu.Spec.Unselected || mayLeave && !cu.Spec.Skip && !match.selects(wc, mc); c.Unselected {
			c.Phase = policy.Removed
		}
	}
}

// selected returns the clusters that the policy selects.
func (m *matcher) selected(s Series) []*fleetv1.WorkloadCluster {
	if !m.omitsApplied {
		return m.matching(s)
	}
	return slices.DeleteFunc(m.matching(s), m.omits(s.Repositories))
}

// omits returns whether a tool would undo the direct write that a cluster would get.
func (m *matcher) omits(all []*fleetv1.ClusterRepository) func(*fleetv1.WorkloadCluster) bool {
	repositories := indexRepositories(all)
	return func(wc *fleetv1.WorkloadCluster) bool {
		return wc.Status.DeclaredBy.UndoesWrites() && repositories.of(wc) == nil
	}
}
