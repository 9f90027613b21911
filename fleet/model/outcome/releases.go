// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// removedReleases returns the node groups, by ID, whose release was removed or is removed by this step.
func removedReleases(groups []fleetv1.OwnerProgress, in Input) map[string]fleetv1.OwnerProgress {
	rows := map[string]fleetv1.OwnerProgress{}
	for _, o := range groups {
		if o.PreviousRelease != "" {
			rows[o.Kind+"/"+o.Name] = fleetv1.OwnerProgress{
				Kind: o.Kind, Name: o.Name, Role: o.Role, PreviousRelease: o.PreviousRelease,
			}
		}
	}
	if in.Step.Action != cluster.RetireOwner {
		return rows
	}
	for _, orders := range in.Orders {
		if orders.Group != in.Step.Group || orders.Release == "" {
			continue
		}
		kind, name, _ := strings.Cut(orders.Group, "/")
		row := fleetv1.OwnerProgress{
			Kind: kind, Name: name, Role: fleetv1.RoleControlPlane,
			PreviousRelease: fleetv1.BoundTo(fleetv1.MaxText, orders.Release),
		}
		if kind == "MachineDeployment" {
			row.Role = fleetv1.RoleWorkers
		}
		rows[orders.Group] = row
	}
	return rows
}
