// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package orchestrate upgrades the machines of a node group: control plane machines one at a time, workers up to a limit.
// The next machine starts only when the earlier ones are healthy and verified. The interface NodeGroup abstracts the kinds of
// node groups.
//
// If the request is withdrawn or the permission expires, the machine in progress finishes and no other starts.
package orchestrate

import (
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// onOwner and onMachine are the annotation keys on node groups and on machines.
var onOwner, onMachine = protocol.Own, protocol.OnMachine

// Observation is the state of a node group and its machines at one moment, as plain values.
type Observation struct {
	// Subject is the node group. Marks are the protocol's annotations on it.
	Subject Subject
	Marks   protocol.Annotations
	// SnapFolders are the node directories from which a snap file may be installed.
	SnapFolders protocol.SnapFolders
	// Plan and Goal are read from the annotations of the node group. PlanErr is set if one cannot be parsed.
	Plan    protocol.Plan
	Goal    protocol.Goal
	PlanErr error
	// Paused means that the node group or its cluster is paused.
	Paused bool
	// RollsOut explains why the node group is replacing its machines. It is empty if it is not.
	RollsOut string
	// Waiting is the reason for waiting that the node group shows.
	Waiting protocol.Waiting
	// Machines are the node group's machines, in upgrade order.
	Machines []Machine
	// ClusterMachines are the machines of all node groups of the cluster.
	ClusterMachines []capi.Machine
	// ControlPlaneAsked is the name of the cluster's control plane if an upgrade of it is requested. Only set for
	// workers.
	ControlPlaneAsked string
	// ControlPlaneBusy is the name of a control plane machine that is being upgraded. Only set for workers.
	ControlPlaneBusy string
	// StartBefore is when the cluster's start permission expires, or zero if it has none. StartBeforeErr is set if it
	// cannot be parsed or does not apply.
	StartBefore    time.Time
	StartBeforeErr error
	// Holder is the holder of the cluster's lock. It is nil if the lock is free, or if the node group does not need it.
	Holder *safety.LockHolder
	// NodesErr means that the workload cluster could not be read.
	NodesErr error
	// NodeWithoutProxy is the node of a worker on which k8sd cannot be reached.
	NodeWithoutProxy string

	// manual means that no hub has written the request or its plan. claimed means that a hub is upgrading the cluster.
	manual, claimed bool
	// samples is what the Leases of the control plane nodes have shown. It is nil if they are never read.
	samples *safety.Samples
	k8sd    openUpgrade
}

// Machine is a machine of the node group.
type Machine struct {
	capi.Machine

	// Marks are the protocol's annotations under the engine's prefix. Attempt is the attempt on the machine.
	Marks   protocol.Annotations
	Attempt protocol.Attempt
	// InFlight means that a refresh was sent and is not known to have ended.
	InFlight bool
	// Busy means that the machine is upgrading, or that its upgrade has been requested.
	Busy bool
	// Foreign means that another client has requested an upgrade from the providers, or that their change is still on the machine.
	Foreign bool
}

// Marked reports whether a node group has requested the machine's upgrade. The plan is on the machine from that moment
// until it is verified.
func (m Machine) Marked() bool {
	_, found := m.Annotations[protocol.PlanKey]
	return found
}

// MayRefresh reports whether the providers may still be refreshing the machine for an upgrade that was abandoned. Such a
// machine goes first. In a control plane no other machine starts before it is verified.
func (m Machine) MayRefresh() bool {
	_, requested := m.Annotations[protocol.RequestKey]
	return requested && !m.Marks.HasTo
}

// Protected reports whether the engine has set skip-remediation on the machine.
func (m Machine) Protected() bool {
	_, found := m.Annotations[protocol.SkipRemediationKey]
	return found
}

// Quarantined reports whether the machine has used up its attempts at the current target.
func (m Machine) Quarantined() bool {
	return m.Marks.HasTo && m.Attempt.Quarantined && m.Attempt.Target == m.Marks.To
}

// Action is the operation that a step performs.
type Action string

// These are the actions for a node group.
const (
	// Wait does nothing until an object changes or Recheck is reached.
	Wait Action = "Wait"
	// Begin acquires the lock if needed, annotates Machine, and reports the upgrade on the node group.
	Begin Action = "Begin"
	// WriteMachine patches Machine.
	WriteMachine Action = "WriteMachine"
	// WriteOwner patches the node group.
	WriteOwner Action = "WriteOwner"
	// Unlock releases the lock of Holder.
	Unlock Action = "Unlock"
)

// Reason explains why a node group waits.
type Reason string

// These are the reasons for a node group to wait.
const (
	// NothingToDo means that no upgrade is requested and none is running.
	NothingToDo Reason = "NothingToDo"
	// Deleting means that the node group is being deleted.
	Deleting Reason = "Deleting"
	// Paused means that the node group or its cluster is paused.
	Paused Reason = "Paused"
	// Withdrawing means that the request was withdrawn, and a machine is still finishing its upgrade.
	Withdrawing Reason = "Withdrawing"
	// Invalid means that the target or the plan cannot be read, or has no revision for a machine.
	Invalid Reason = protocol.WaitingInvalid
	// MachineQuarantined means that a machine has used up its attempts.
	MachineQuarantined Reason = "MachineQuarantined"
	// MachineInFlight means that the maximum number of machines is being upgraded.
	MachineInFlight Reason = "MachineInFlight"
	// AskedByHand means that the node group waits for the upgrade of a machine that it has not requested itself.
	AskedByHand = Reason(safety.OtherTurn)
	// ForeignUpgrade means that the node group waits while other controllers upgrade one of its machines.
	ForeignUpgrade Reason = "ForeignUpgrade"
	// RolloutRunning means that the node group is replacing its machines.
	RolloutRunning Reason = "RolloutRunning"
	// WouldDowngrade means that a machine runs a newer version than the target is known to install, or that the target has downgraded
	// one. No refresh is sent.
	WouldDowngrade Reason = protocol.WaitingWouldDowngrade
	// VersionSkew means that a control plane would skip a minor version, or a worker would be newer than its control plane.
	VersionSkew Reason = protocol.WaitingVersionSkew
	// MachinePaused means that a machine which needs the target is paused.
	MachinePaused Reason = "MachinePaused"
	// K8sdUpgradeOpen means that all nodes are upgraded, and that the engine cannot complete k8sd's Upgrade.
	K8sdUpgradeOpen Reason = "K8sdUpgradeOpen"
	// ProxyMissing means that a worker has no k8sd-proxy pod.
	ProxyMissing Reason = "ProxyMissing"
	// NodesUnknown means that the nodes or their Leases cannot be read.
	NodesUnknown = Reason(safety.Unreadable)
	// NoQuorum means that a control plane of two machines has no quorum while one is upgraded, and the plan does not allow that.
	NoQuorum = Reason(safety.NoQuorum)
	// MachineDeleting means that a control plane machine is being deleted.
	MachineDeleting Reason = "MachineDeleting"
	// MachineNotProven means that an upgraded machine is not healthy yet, or does not have the expected version yet.
	MachineNotProven Reason = "MachineNotProven"
	// MachineUnhealthy means that a machine is unhealthy and cannot start. In a control plane it also stops all others.
	MachineUnhealthy = Reason(safety.Unhealthy)
	// MachinesMissing means that the node group has fewer machines than it should.
	MachinesMissing = Reason(safety.Missing)
	// NotReady means that not all replicas of the control plane are ready.
	NotReady Reason = "NotReady"
	// SingleControlPlane means that the plan does not allow a control plane of one machine to be upgraded.
	SingleControlPlane Reason = "SingleControlPlane"
	// ControlPlaneInFlight means that a control plane machine of the cluster is being upgraded.
	ControlPlaneInFlight Reason = "ControlPlaneInFlight"
	// NotPermitted means that the hub's start permission is missing or has expired.
	NotPermitted Reason = "NotPermitted"
	// Locked means that another machine holds the cluster's lock.
	Locked = Reason(safety.Locked)
)

// Step is the next operation for a node group.
type Step struct {
	Action Action
	// Reason and Message explain a Wait.
	Reason  Reason
	Message string
	// Recheck is when to reconcile again if nothing changes. If it is zero, the object is not requeued.
	Recheck time.Time
	// Machine is the name of the machine of Begin and WriteMachine.
	Machine string
	// Holder is set for Unlock.
	Holder safety.LockHolder
	// Patch applies to the machine for Begin and WriteMachine, and to the node group for WriteOwner. OwnerPatch applies to the
	// node group for Begin.
	Patch, OwnerPatch member.Patch
	// Events are recorded for the node group once the patches are written.
	Events []member.Event
	// Finishes means that the step reports the request as done.
	Finishes bool
}
