// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
)

// allowSingleControlPlane reports whether a control plane may be upgraded that loses its quorum when one machine is
// down.
func allowSingleControlPlane(cu *fleetv1.ClusterUpgrade, w workload.ClusterState) bool {
	switch cu.Spec.Upgrade.SingleControlPlane {
	case fleetv1.SingleControlPlaneAllow:
		return true
	case fleetv1.SingleControlPlaneAllowMarked:
		return w.Cluster.Annotations[fleetv1.AllowSingleControlPlaneAnnotation] == "true"
	case fleetv1.SingleControlPlaneRefuse:
	}
	return false
}

// planFor is what the engine must know about one owner.
func planFor(cu *fleetv1.ClusterUpgrade, o fleetv1.UpgradeOwner, w workload.ClusterState) protocol.Plan {
	u := cu.Spec.Upgrade
	p := protocol.Plan{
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
		p.AllowSingleControlPlane = allowSingleControlPlane(cu, w)
	}
	return p.WithDefaults()
}
