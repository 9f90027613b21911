// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
