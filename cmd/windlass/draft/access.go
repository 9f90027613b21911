// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// registeredInventory omits the access that an inventory without a hub has made up.
func registeredInventory(objects *input.Objects) model.Inventory {
	inv := model.Inventory{Members: model.ByName(objects.Members), Clusters: objects.Clusters, Repositories: objects.Repositories}
	for name, mc := range inv.Members {
		if input.IsOffline(mc) { // It allows everything, but may not be registered at all.
			inv.Members[name] = &fleetv1.ManagementCluster{ObjectMeta: mc.ObjectMeta}
		}
	}
	return inv
}

// registrations returns a step for each management cluster that does not allow what the drafted policies need, or can use.
func (r Request) registrations(policies []*fleetv1.RolloutPolicy, inv model.Inventory, checks []*fleetv1.Check) (steps []Step) {
	for _, step := range advice.MissingAccess(policies, inv, checks) {
		steps = append(steps, Step{"Allow these upgrades in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.RollbackAccess(policies, inv, checks) {
		steps = append(steps, Step{"Allow rollbacks to the previous patch in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.OptionalAccess(policies, inv) {
		steps = append(steps, Step{"Optionally, " + step.When + " (docs/platforms/canonical-kubernetes.md)", step.Command("", r.HubFlags)})
	}
	return steps
}
