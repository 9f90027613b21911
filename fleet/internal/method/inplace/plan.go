// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/method"
)

// planFor returns the engine's plan for one node group.
func planFor(upgrade method.Upgrade, o fleetv1.UpgradeOwner) protocol.Plan {
	u := upgrade.Object.Spec.Upgrade
	p := protocol.Plan{
		Hub:             upgrade.Engine.Hub,
		ExpectedVersion: o.Version,
		Timeout:         protocol.Duration(u.Machine.Timeout.Duration),
		MaxAttempts:     int(u.Machine.MaxAttempts),
		Backoff:         protocol.Duration(u.Machine.Backoff.Duration),
	}
	if u.Drain != nil && u.Drain.Timeout != nil {
		p.Drain = &protocol.Drain{Timeout: protocol.Duration(u.Drain.Timeout.Duration)}
	}
	if o.Role == fleetv1.RoleWorkers {
		p.MaxConcurrentMachines = int(u.MaxConcurrentMachines)
	} else {
		p.AllowSingleControlPlane = upgrade.AllowsSingleControlPlane()
	}
	return p.WithDefaults()
}
