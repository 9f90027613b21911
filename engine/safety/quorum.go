// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// The code in quorum*.go decides whether a control plane can do without one of its machines (invariant "A control plane keeps its
// quorum"). k8sd refreshes any node that it is asked to, and a refresh stops that node's etcd member. The machine reconciler
// therefore checks the other members directly before each attempt, whoever has requested it. The orchestrator uses the same check to
// report the wait.

// Reason is why an attempt waits. A node group shows it as its own.
type Reason string

// These are the reasons. Only Unconfirmed is part of every upgrade, and ends within seconds.
const (
	Unhealthy   Reason = "MachineUnhealthy"
	Missing     Reason = "MachinesMissing"
	NoQuorum    Reason = "NoQuorum"
	OtherTurn   Reason = "AskedByHand"
	Locked      Reason = "Locked"
	Unreadable  Reason = "NodesUnknown"
	Unconfirmed Reason = "Unconfirmed"
)

// Wait explains why a machine must not be refreshed now. The zero value allows the refresh.
type Wait struct {
	Reason  Reason
	Message string
}

// Peers returns the other members of a machine's control plane, by name, given all machines of its cluster.
func Peers(m capi.Machine, cluster []capi.Machine) []capi.Machine {
	_, goal, _ := protocol.ReadPlan(m.Annotations) // An unreadable goal skips no machine.
	peers := slices.DeleteFunc(slices.Clone(cluster), func(other capi.Machine) bool {
		isSkipped := goal.SkipUnjoined && other.Unjoined()
		return !other.ControlPlane || other.Name == m.Name || isSkipped
	})
	slices.SortFunc(peers, func(a, b capi.Machine) int { return strings.Compare(a.Name, b.Name) })
	return peers
}

// CheckQuorum decides by the Machines alone, which show a dead node a minute late: see Samples.Check for the rest. The health of the machine
// itself does not count, since its refresh may be the repair. replicas is the size that the control plane should have, or nil.
func CheckQuorum(m capi.Machine, peers []capi.Machine, replicas *int32) Wait {
	for _, peer := range peers {
		goesFirst := isSelected(peer) && !isSelected(m) // The request of a node group goes before that on a Machine.
		if goesFirst || mayBeRefreshing(peer) {
			return Wait{OtherTurn, "control plane machine " + peer.Name + " is being upgraded"}
		}
	}
	for _, peer := range peers {
		for _, verdict := range []capi.Verdict{peer.Health(), peer.Etcd()} {
			if !verdict.Good() {
				return Wait{Unhealthy, verdict.Message}
			}
		}
	}
	plan, goal, _ := protocol.ReadPlan(m.Annotations) // An unreadable plan allows nothing.
	members := len(peers) + 1
	switch {
	case replicas != nil && members < int(*replicas) && !goal.SkipUnjoined:
		return Wait{Missing, fmt.Sprintf("the control plane has only %d of its %d machines", members, *replicas)}
	case isSelected(m) && !plan.AllowSingleControlPlane && !QuorumHolds(members):
		// A request on the Machine itself has no plan. Whoever makes it in so small a control plane has accepted the outage.
		return Wait{NoQuorum, fmt.Sprintf("%d of %d control plane machines are not a quorum, and the plan does not allow that", members-1, members)}
	}
	return Wait{}
}

// QuorumHolds reports whether a control plane of this size has a majority without one member.
func QuorumHolds(members int) bool { return 2*(members-1) > members }

func isSelected(m capi.Machine) bool {
	_, planned := m.Annotations[protocol.PlanKey]
	return planned
}

// mayBeRefreshing is member.Busy without a request that only waits. Two of those would otherwise wait for each other.
func mayBeRefreshing(m capi.Machine) bool {
	m.Annotations = maps.Clone(m.Annotations)
	delete(m.Annotations, protocol.OnMachine.To)
	return member.Busy(m)
}
