// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// SetMachines stores the node group's machines, sorted by name but with those that MayRefresh first, and a busy control
// plane machine that is not the node group's. Subject must be set before.
func (o *Observation) SetMachines(owner Owner, machines []capi.Machine) {
	machines = slices.Clone(machines)
	slices.SortFunc(machines, func(a, b capi.Machine) int { return strings.Compare(a.Name, b.Name) })
	o.Machines, o.ClusterMachines, o.ControlPlaneBusy = nil, machines, ""
	for _, m := range machines {
		switch busy := member.Busy(m); {
		case owner.Owns(o.Subject, m):
			o.Machines = append(o.Machines, o.machine(m, busy))
		case m.ControlPlane && busy:
			o.ControlPlaneBusy = m.Name
		}
	}
	slices.SortStableFunc(o.Machines, func(a, b Machine) int { return rank(a) - rank(b) })
}

func rank(m Machine) int {
	if m.MayRefresh() {
		return 0
	}
	return 1
}

func (o *Observation) machine(m capi.Machine, busy bool) Machine {
	marks := onMachine.Read(m.Annotations)
	attempt, err := member.Attempt(m)
	return Machine{
		Machine: m, Marks: marks, Attempt: attempt, Busy: busy, Foreign: protocol.Foreign(m.Annotations),
		InFlight: err != nil || marks.InFlight(attempt) || !marks.HasTo && attempt.FailedAt.Before(attempt.SentAt) ||
			!protocol.RepeatUntil(m.Annotations).IsZero(),
	}
}
