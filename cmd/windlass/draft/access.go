// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/inventory"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// registrations returns a step for each management cluster that does not allow what the drafted policies need, or can use.
func (r Request) registrations(objects *files.Objects, text string) (steps []Step, err error) {
	drafted, err := files.Read(strings.NewReader(text), files.Stdin)
	if err != nil {
		return nil, err
	}
	inv := observe.Inventory{Members: observe.ByName(objects.Members), Clusters: objects.Clusters, Repositories: objects.Repositories}
	for name, mc := range inv.Members {
		if inventory.IsOffline(mc) { // It allows everything, but may not be registered at all.
			inv.Members[name] = &fleetv1.ManagementCluster{ObjectMeta: mc.ObjectMeta}
		}
	}
	checks := slices.Concat(objects.Checks, drafted.Checks)
	for _, step := range advice.MissingAccess(drafted.Policies, inv, checks) {
		steps = append(steps, Step{"Allow these upgrades in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.RollbackAccess(drafted.Policies, inv, checks) {
		steps = append(steps, Step{"Allow rollbacks to the previous patch in " + step.Args[0], step.Command("", r.HubFlags)})
	}
	for _, step := range advice.OptionalAccess(drafted.Policies, inv) {
		steps = append(steps, Step{"Optionally, " + step.When + " (docs/guides/canonical-kubernetes.md)", step.Command("", r.HubFlags)})
	}
	return steps, nil
}
