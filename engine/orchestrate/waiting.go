// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"time"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// isShown reports whether a node group shows this reason for waiting. Normal waits are not shown, and nothing is written
// to a node group that is paused or being deleted.
func isShown(r Reason) bool {
	switch r {
	case NothingToDo, Withdrawing, MachineInFlight, Deleting, Paused:
		return false
	case Invalid, MachineQuarantined, AskedByHand, ForeignUpgrade, RolloutRunning, MachineDeleting, MachineNotProven,
		MachineUnhealthy, MachinesMissing, WouldDowngrade, VersionSkew, NotReady, SingleControlPlane, NoQuorum, ControlPlaneInFlight,
		NotPermitted, MachinePaused, NodesUnknown, ProxyMissing, Locked, K8sdUpgradeOpen:
		return true
	}
	return true
}

// showReason returns a step that writes the reason for waiting to the node group, if it has changed.
func (o Observation) showReason(s Step, now time.Time) Step {
	if s.Action != Wait || isShown(s.Reason) && o.Waiting.Reason == string(s.Reason) {
		return s
	}
	p := member.Patch{protocol.WaitingKey: nil}
	if isShown(s.Reason) {
		p[protocol.WaitingKey] = waiting(s, now)
	}
	if len(p.Reduced(o.Subject.Annotations)) == 0 {
		return s
	}
	return Step{Action: WriteOwner, Reason: s.Reason, Message: s.Message, Patch: p}
}

func waiting(s Step, now time.Time) string {
	return protocol.Waiting{Reason: string(s.Reason), Message: s.Message, Since: now}.Format()
}
