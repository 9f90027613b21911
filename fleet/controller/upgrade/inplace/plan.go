// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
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
	if snap := upgrade.Object.Spec.Snap; snap != nil {
		p.ByRevision = snap.ByRevision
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

// goalFor returns the engine's goal for one node group.
func goalFor(u method.Upgrade, o fleetv1.UpgradeOwner) protocol.Goal {
	settings := u.Object.Spec.Upgrade
	goal := protocol.Goal{Refresh: settings.RefreshedAfter != nil, StopAfterUndo: settings.Machine.StopAfterUndo}
	if snap := u.Object.Spec.Snap; snap != nil {
		goal.Revisions = map[string]string{}
		for _, r := range snap.Revisions {
			goal.Revisions[r.Architecture] = r.Revision
		}
	}
	if len(goal.Revisions) > 0 || protocol.RevisionOf(o.Target) != "" {
		goal.ReadNodes = u.State.WorkloadAccess
	}
	goal.UnreadyFirst = method.UnreadyFirst(u.Object)
	goal.SkipUnjoined = o.Role == fleetv1.RoleControlPlane && u.Observation.Unjoined != ""
	return goal
}
