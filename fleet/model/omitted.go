// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Omitted returns the clusters that the policy would select but for clusters.continuouslyApplied.
func (s Series) Omitted() []*fleetv1.WorkloadCluster {
	match, err := newMatcher(&s.Policy.Spec, s.Stages.Policies)
	if err != nil || !match.omitsApplied {
		return nil
	}
	omits := match.omits(s.Inventory)
	return slices.DeleteFunc(match.matching(s.Inventory), func(wc *fleetv1.WorkloadCluster) bool { return !omits(wc) })
}

// selected returns the clusters that the policy selects.
func (m *matcher) selected(inv Inventory) []*fleetv1.WorkloadCluster {
	if !m.omitsApplied {
		return m.matching(inv)
	}
	return slices.DeleteFunc(m.matching(inv), m.omits(inv))
}

// omits returns whether a tool would undo the direct write that a cluster would get.
func (m *matcher) omits(inv Inventory) func(*fleetv1.WorkloadCluster) bool {
	repositories := indexRepositories(inv.Repositories)
	return func(wc *fleetv1.WorkloadCluster) bool {
		return wc.Status.DeclaredBy.UndoesWrites() && repositories.of(wc) == nil
	}
}
