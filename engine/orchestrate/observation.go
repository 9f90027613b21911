// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package orchestrate upgrades the machines of a node group: control plane machines one at a time, workers up to a limit.
// The next machine starts only when the earlier ones are healthy and verified. The interface Owner abstracts the kinds of
// node groups.
//
// If the request is withdrawn or the permission ends, the machine in flight finishes and no other begins.
package orchestrate

import (
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/lock"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// onOwner and onMachine are the annotation keys on owners and on machines.
var onOwner, onMachine = protocol.Own, protocol.OnMachine

// Observation is the state of an owner and its machines at one moment, as plain values.
type Observation struct {
	// Subject is the owner. Marks are the protocol's annotations on it.
	Subject Subject
	Marks   protocol.Marks
	// SnapFolders from which a file may be installed.
	SnapFolders protocol.SnapFolders
	// Plan is the plan on the owner. PlanErr: it cannot be read.
	Plan    protocol.Plan
	PlanErr error
	// Paused: the owner or its cluster is paused.
	Paused bool
	// RollsOut says why the owner is replacing its machines; empty: it is not.
	RollsOut string
	// Waiting is the reason for waiting that the owner shows.
	Waiting protocol.Waiting
	// Machines of the owner, in the order in which they are upgraded.
	Machines []Machine
	// ClusterMachines are the machines of all node groups of the cluster.
	ClusterMachines []capi.Machine
	// ControlPlaneAsked is the name of the cluster's control plane if an upgrade of it is requested. Only set for
	// workers.
	ControlPlaneAsked string
	// ControlPlaneBusy is the name of a control plane machine that is being upgraded. Only set for workers.
	ControlPlaneBusy string
	// StartBefore is the end of the permission on the cluster. Zero: no permission. StartBeforeErr: it cannot be
	// read.
	StartBefore    time.Time
	StartBeforeErr error
	// Holder of the cluster's lock. Nil: nobody holds it, or the owner does not need it.
	Holder *lock.Holder
	// NodesErr: the check for cordoned nodes failed.
	NodesErr error
	// NodeWithoutProxy is the node of a worker on which k8sd cannot be reached.
	NodeWithoutProxy string
}

// Machine is a machine of the owner.
type Machine struct {
	capi.Machine

	// Marks are the protocol's annotations under the engine's prefix. Attempt is the attempt on the machine.
	Marks   protocol.Marks
	Attempt protocol.Attempt
	// InFlight: a refresh was sent and is not known to have ended.
	InFlight bool
	// Busy: the machine is in flight, or somebody has requested its upgrade.
	Busy bool
	// Foreign: somebody asked other controllers to upgrade the machine, or their change is still on it.
	Foreign bool
	// Cordoned: its node is cordoned. This is checked only right before a machine begins.
	Cordoned bool
}

// Marked reports whether an owner has marked the machine. The plan is on the machine from that moment until it is
// proven.
func (m Machine) Marked() bool {
	_, found := m.Annotations[protocol.PlanKey]
	return found
}

// MayRefresh reports whether the existing controllers may still be refreshing the machine for an upgrade that was
// given up. Such a machine goes first. In a control plane no other machine begins before it is proven.
func (m Machine) MayRefresh() bool {
	_, requested := m.Annotations[protocol.RequestKey]
	return requested && !m.Marks.HasTo
}

// Protected reports whether we have set skip-remediation on the machine.
func (m Machine) Protected() bool {
	_, found := m.Annotations[protocol.SkipRemediationKey]
	return found
}

// Quarantined reports whether the machine has used up its attempts at the current target.
func (m Machine) Quarantined() bool {
	return m.Marks.HasTo && m.Attempt.Quarantined && m.Attempt.Target == m.Marks.To
}

// Action is what to do with an owner.
type Action string

// The actions.
const (
	// Wait: do nothing until something changes or Recheck is reached.
	Wait Action = "Wait"
	// Begin: take the lock if one is needed, mark Machine and show it on the owner.
	Begin Action = "Begin"
	// WriteMachine: patch Machine.
	WriteMachine Action = "WriteMachine"
	// WriteOwner: patch the owner.
	WriteOwner Action = "WriteOwner"
	// Unlock: release the lock of Holder.
	Unlock Action = "Unlock"
)

// Reason says why an owner waits.
type Reason string

// The reasons.
const (
	// NothingToDo: no upgrade is requested and none is running.
	NothingToDo Reason = "NothingToDo"
	// Deleting: the owner is being deleted.
	Deleting Reason = "Deleting"
	// Paused: the owner or its cluster is paused.
	Paused Reason = "Paused"
	// Withdrawing: the request was withdrawn, and a machine in flight finishes.
	Withdrawing Reason = "Withdrawing"
	// Invalid: the target or the plan cannot be read.
	Invalid Reason = protocol.WaitingInvalid
	// MachineQuarantined: a machine has used up its attempts.
	MachineQuarantined Reason = "MachineQuarantined"
	// MachineInFlight: the maximum number of machines is being upgraded.
	MachineInFlight Reason = "MachineInFlight"
	// AskedByHand: like MachineInFlight, but the upgrade of one of the machines was not requested by this owner.
	AskedByHand Reason = "AskedByHand"
	// ForeignUpgrade: like MachineInFlight, but other controllers upgrade one of the machines.
	ForeignUpgrade Reason = "ForeignUpgrade"
	// RolloutRunning: the owner is replacing its machines. We wait until that is over.
	RolloutRunning Reason = "RolloutRunning"
	// WouldDowngrade: a machine runs a newer version than the target is known to install. It is not refreshed.
	WouldDowngrade Reason = protocol.WaitingWouldDowngrade
	// VersionSkew: a control plane would skip a minor version, or a worker would be newer than its control plane.
	VersionSkew Reason = protocol.WaitingVersionSkew
	// NodeCordoned: a node is cordoned, so its machine, or any machine of its control plane, cannot begin.
	NodeCordoned Reason = "NodeCordoned"
	// ProxyMissing means that a worker has no k8sd-proxy pod.
	ProxyMissing Reason = "ProxyMissing"
	// NodesUnknown: the check for cordoned nodes failed.
	NodesUnknown Reason = "NodesUnknown"
	// NoQuorum: a control plane of two machines has no quorum while one is upgraded, and the plan does not allow
	// that.
	NoQuorum Reason = "NoQuorum"
	// MachineDeleting: a control plane machine is being deleted.
	MachineDeleting Reason = "MachineDeleting"
	// MachineNotProven: an upgraded machine is not healthy yet, or does not have the expected version yet.
	MachineNotProven Reason = "MachineNotProven"
	// MachineUnhealthy: an unhealthy machine does not begin. In a control plane it also stops all others.
	MachineUnhealthy Reason = "MachineUnhealthy"
	// MachinesMissing: the owner has fewer machines than it should.
	MachinesMissing Reason = "MachinesMissing"
	// NotReady: not all replicas of the control plane are ready.
	NotReady Reason = "NotReady"
	// SingleControlPlane: the plan does not allow a control plane of one machine to be upgraded.
	SingleControlPlane Reason = "SingleControlPlane"
	// ControlPlaneInFlight: a control plane machine of the cluster is being upgraded.
	ControlPlaneInFlight Reason = "ControlPlaneInFlight"
	// NotPermitted: the hub's permission to begin machines is missing or has ended.
	NotPermitted Reason = "NotPermitted"
	// Locked: another machine holds the cluster's lock.
	Locked Reason = "Locked"
)

// Step is the next thing to do for an owner.
type Step struct {
	Action Action
	// Reason and Message of a Wait, for people.
	Reason  Reason
	Message string
	// Recheck is when to reconcile again if nothing changes. Zero: only on a change.
	Recheck time.Time
	// Machine is the name of the machine of Begin and WriteMachine.
	Machine string
	// Holder of Unlock.
	Holder lock.Holder
	// Patch of the machine in Begin and WriteMachine, of the owner in WriteOwner; OwnerPatch of the owner in Begin.
	Patch, OwnerPatch member.Patch
	// Events of the owner, to record once the patches are written.
	Events []member.Event
}
