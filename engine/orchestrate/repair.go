// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import "github.com/windlass-dev/windlass/engine/capi"

// A machine that an earlier refresh has left NotReady goes first if the goal has unreadyFirst. Only its own health is waived, so in a
// control plane all others must be healthy, and no more machines are down than during any refresh.

func (o Observation) needsRepair(m Machine) bool {
	return o.Goal.UnreadyFirst && m.Repairable() && !o.atTarget(m)
}

// startsUnready reports whether a machine may start although it is unhealthy. That is at most one of a control plane.
func (o Observation) startsUnready(m Machine) bool {
	return o.needsRepair(m) && (!o.Subject.Serial || m.Name == o.Machines[0].Name)
}

// readiness is Subject.Ready without the number of ready replicas, if a repair explains that.
func (o Observation) readiness() capi.Verdict {
	complete := o.Subject.Replicas != nil && int(*o.Subject.Replicas) == len(o.Machines)
	if o.Subject.Serial && complete && len(o.Machines) > 0 && o.needsRepair(o.Machines[0]) {
		return o.Subject.Etcd
	}
	return o.Subject.Ready
}
