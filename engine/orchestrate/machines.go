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

// SetMachines stores the node group's machines, sorted by name but with those that MayRefresh or need a repair first, and a busy
// control plane machine that is not the node group's. Subject and Goal must be set before.
func (o *Observation) SetMachines(group NodeGroup, machines []capi.Machine) {
	machines = slices.Clone(machines)
	slices.SortFunc(machines, func(a, b capi.Machine) int { return strings.Compare(a.Name, b.Name) })
	o.Machines, o.ClusterMachines, o.ControlPlaneBusy = nil, machines, ""
	for _, m := range machines {
		switch busy := member.Busy(m); {
		case group.Owns(o.Subject, m):
			o.Machines = append(o.Machines, o.machine(m, busy))
		case m.ControlPlane && busy:
			o.ControlPlaneBusy = m.Name
		}
	}
	slices.SortStableFunc(o.Machines, func(a, b Machine) int { return o.rank(a) - o.rank(b) })
}

// skipUnjoined reduces a control plane to the machines that have a Node, if its goal allows that. k8sd refuses a new one whose version
// differs, and any during an upgrade, so waiting for it, or for the replacement that created it, would never end. The quorum and the
// health of each member are still checked.
func (o *Observation) skipUnjoined() {
	if !o.Goal.SkipUnjoined {
		return
	}
	joined := slices.DeleteFunc(slices.Clone(o.Machines), func(m Machine) bool { return m.Unjoined() && !m.Marked() && !m.Busy })
	if len(joined) == 0 || len(joined) == len(o.Machines) {
		return
	}
	o.Machines = joined
	o.Subject.Replicas = new(int32(len(joined)))
	o.Subject.Ready = o.Subject.Etcd
	o.RollsOut = ""
}

func (o *Observation) rank(m Machine) int {
	switch {
	case m.MayRefresh():
		return 0
	case o.needsRepair(m):
		return 1
	}
	return 2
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
