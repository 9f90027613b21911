// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// k8sd refuses control plane joins from the first refresh until the last. A pool for which the engine is going to wait must therefore
// keep the control plane from starting. The health of the cluster covers unhealthy and deleted machines, and this file the other causes.

// predictWaits sets PausedMachine and ForeignChange of a node group whose machines are observed.
func predictWaits(u method.Upgrade, g workload.NodeGroup, o *cluster.NodeGroup) {
	if u.Observation.Quorum != nil { // A repair cannot wait: the broken machine may be why a rollout does not finish.
		return
	}
	machines := u.State.MachinesOf(g)
	needsRefresh := false
	for i, m := range o.Machines {
		if m.Release == o.Target && !o.RefreshAgain {
			continue
		}
		needsRefresh = true
		if machines[i].Paused && o.PausedMachine == "" {
			o.PausedMachine = m.Name
		}
	}
	if !needsRefresh {
		return
	}
	switch i := slices.IndexFunc(machines, hasOwnRequest); {
	case i >= 0:
		o.ForeignChange = "machine " + machines[i].Name + " has the annotation " + protocol.OnMachine.To + " of another client"
	case !g.ControlPlane:
		o.ForeignChange = capi.MachineDeployment{Meta: g.Meta}.RollsOut(nil, machines)
	case u.Observation.Unjoined == "": // Otherwise the rollout waits for this upgrade.
		o.ForeignChange = capi.ControlPlane{Meta: g.Meta}.RollsOut(machines)
	}
}

// hasOwnRequest reports whether a machine has a request that no node group has made.
func hasOwnRequest(m capi.Machine) bool {
	_, planned := m.Annotations[protocol.PlanKey]
	return protocol.OnMachine.Read(m.Annotations).HasTo && !planned
}
