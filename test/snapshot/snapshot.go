// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package snapshot lets a test write the objects of a hub as values, and edit them before it builds a view.
package snapshot

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Hub holds the objects of one namespace or of all, in any order.
type Hub struct {
	// Namespace and Policy are the scope of a view. An empty value selects all.
	Namespace, Policy string
	// Leader is nil for a view without the state of the hub itself.
	Leader *hubstate.Leader

	ManagementClusters []fleetv1.ManagementCluster
	WorkloadClusters   []fleetv1.WorkloadCluster
	Policies           []fleetv1.RolloutPolicy
	Rollouts           []fleetv1.Rollout
	ClusterUpgrades    []fleetv1.ClusterUpgrade
}

// State returns a state that points to the objects.
func (h Hub) State() *hubstate.State {
	return &hubstate.State{
		Namespace: h.Namespace, Leader: h.Leader, ManagementClusters: pointers(h.ManagementClusters), WorkloadClusters: pointers(h.WorkloadClusters),
		Policies: pointers(h.Policies), Rollouts: pointers(h.Rollouts), ClusterUpgrades: pointers(h.ClusterUpgrades),
	}
}

func pointers[T any](objects []T) (all []*T) {
	for i := range objects {
		all = append(all, &objects[i])
	}
	return all
}
