// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// RefreshedOutside returns one warning for all machines that were refreshed outside a rollout, if there are any.
func RefreshedOutside(clusters []*fleetv1.WorkloadCluster) []string {
	const shown = 3
	var found []string
	for _, wc := range clusters {
		if machines := RefreshedMachines(wc); len(machines) > 0 {
			found = append(found, wc.Path()+" ("+text.Abbreviate(machines, shown)+")")
		}
	}
	if len(found) == 0 {
		return nil
	}
	slices.Sort(found)
	return []string{"machines were refreshed outside a rollout in " + policy.JoinNames(found) + ". snapd does that by itself, bypassing every " +
		"canary, unless each node has run " + holdSnap + guide}
}

// RefreshedMachines names the machines of a cluster that were refreshed outside a rollout.
func RefreshedMachines(wc *fleetv1.WorkloadCluster) (names []string) {
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		if group.Snap != nil {
			names = append(names, group.Snap.RefreshedOutside...)
		}
	}
	return names
}
