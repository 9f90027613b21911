// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"time"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// keys are the annotation keys on machines.
var keys = protocol.OnMachine

// Observation is the state of a machine at one moment, as plain values.
type Observation struct {
	// Marks are the protocol's annotations on the machine.
	Marks protocol.Annotations
	// Attempt is the attempt recorded on the machine. AttemptErr is set if it cannot be parsed.
	Attempt    protocol.Attempt
	AttemptErr error
	// SnapFolders are the node directories from which a snap file may be installed.
	SnapFolders protocol.SnapFolders
	// Plan is the plan on the machine. PlanErr is set if it cannot be parsed.
	Plan    protocol.Plan
	PlanErr error
	// StopAfterUndo is copied from the goal on the machine.
	StopAfterUndo bool
	// Marked means that a node group has requested this upgrade and written its plan to the machine.
	Marked bool
	// Managed means that the machine has a hub's holder annotation, so it may start only with the hub's permission.
	Managed bool
	// Withdrawn means that the node group requested this upgrade and does not request it any more.
	Withdrawn bool
	// Requested means that the engine has requested a refresh from the providers, and the result is not known yet.
	Requested bool
	// NoRequest means that refreshes are requested on the Machine, and that it has no such request.
	NoRequest bool
	// Revoked is the target of a revoked request that the provider may still be carrying out, if any.
	Revoked string
	// Foreign means that another client has requested an upgrade from the providers, or that their change is still on the machine.
	Foreign bool
	// StartBefore is when the cluster's start permission expires, or zero if it has none. StartBeforeErr is set if it
	// cannot be parsed or does not apply.
	StartBefore    time.Time
	StartBeforeErr error
	// NodeName and KubeletVersion describe the machine's node. They are empty if unknown.
	NodeName, KubeletVersion string
	// Revision has the snap revision that the node must reach, and the one that it reports.
	Revision RevisionState
	// Installed is the record of the last refresh, or nil if the machine has none.
	Installed *protocol.Installed
	// NoChange means that k8sd has answered the request without a change, because snapd had nothing to do.
	NoChange bool
	// Refreshes is how many this process has requested for the machine in this upgrade, whatever its annotations show.
	Refreshes int
	// VersionRefused means that the versions of the machine or of its control plane do not allow the refresh.
	VersionRefused bool
	// Deleting means that the machine is being deleted. Paused means that the machine or its cluster is paused.
	Deleting, Paused bool
	// Spread lengthens the backoff before the next attempt. It is in [0, 1); 1 would add spreadShare of the backoff.
	Spread float64
	// Drain is the state of the drain of its node.
	Drain DrainState
	// NextPoll is the earliest time to poll the change again.
	NextPoll time.Time
	// Answer is the result of polling the change, or nil if it was not polled in this reconcile.
	Answer *Answer

	// refusal explains VersionRefused.
	refusal string
	// untested means that the target may install any minor version, and that no machine of the cluster has shown which one.
	untested bool
	peers    peerState
}

// Answer is the result of polling a change.
type Answer struct {
	Status k8sd.Status
	Err    error
}

// Action is the operation that a step performs.
type Action string

// These are the actions for a machine.
const (
	// Wait does nothing until the machine changes or Recheck is reached.
	Wait Action = "Wait"
	// Poll queries the status of the change, followed by a new decision.
	Poll Action = "Poll"
	// ReadNode reads the snap revision of the node, followed by a new decision.
	ReadNode Action = "ReadNode"
	// ReadPeers reads the lock of the control plane and the Leases of its nodes, followed by a new decision.
	ReadPeers Action = "ReadPeers"
	// Drain requests the eviction of the node's pods, followed by a new decision.
	Drain Action = "Drain"
	// Uncordon uncordons the node, followed by a new decision.
	Uncordon Action = "Uncordon"
	// Write patches the machine.
	Write Action = "Write"
	// Send records the attempt on the machine and then requests a refresh.
	Send Action = "Send"
)

// Reason explains why a machine waits.
type Reason string

// These are the reasons for a machine to wait.
const (
	// NothingToDo means that no upgrade is requested.
	NothingToDo Reason = "NothingToDo"
	// Deleting means that the machine is being deleted.
	Deleting Reason = "Deleting"
	// Paused means that the machine or its cluster is paused.
	Paused Reason = "Paused"
	// NoNode means that the machine has no node yet.
	NoNode Reason = "NoNode"
	// NoVersion means that the node's kubelet version is not known yet.
	NoVersion Reason = "NoVersion"
	// VersionRefused means that the refresh would be a downgrade or violate the version skew. The node group reports the details.
	VersionRefused Reason = "VersionRefused"
	// NotPermitted means that the hub's start permission is missing or has expired. This also prevents retries.
	NotPermitted Reason = "NotPermitted"
	// Withdrawn means that the node group does not request the upgrade any more and will soon remove its annotations.
	Withdrawn Reason = "Withdrawn"
	// ForeignUpgrade means that other controllers are upgrading the machine.
	ForeignUpgrade Reason = "ForeignUpgrade"
	// BackingOff means that the next attempt is due at Recheck.
	BackingOff Reason = "BackingOff"
	// Quarantined means that all attempts are used up.
	Quarantined Reason = "Quarantined"
	// PeersUnconfirmed means that the other control plane nodes have yet to renew their Leases.
	PeersUnconfirmed Reason = "PeersUnconfirmed"
	// PeersUnavailable means that another control plane machine is missing, is not alive, or has its turn.
	PeersUnavailable Reason = "PeersUnavailable"
	// Draining means that there are still pods on the node; it is checked again at Recheck.
	Draining Reason = "Draining"
	// Settling means that the upgrade is done; the node stays cordoned until it is healthy and has the expected version.
	Settling Reason = "Settling"
	// Running means that a change is running; it is polled again at Recheck.
	Running Reason = "Running"
	// NodeSilent means that the status request to k8sd failed. It is retried at Recheck.
	NodeSilent Reason = "NodeSilent"
	// Undecided means that k8sd does not know the result of the refresh. Until Recheck we wait for the node's version to change.
	Undecided Reason = "Undecided"
	// NotShown means that the change is done, but the node does not report the new version yet.
	NotShown Reason = "NotShown"
	// OldChangeRunning means that the change of a failed attempt is still running, or that of a revoked request may be.
	OldChangeRunning Reason = "OldChangeRunning"
)

// Step is the next operation for a machine.
type Step struct {
	Action Action
	// Reason is set for Wait.
	Reason Reason
	// Recheck is when to reconcile again if nothing changes. If it is zero, the object is not requeued.
	Recheck time.Time
	// Patch is set for Write and Send.
	Patch member.Patch
	// Events are recorded once the patch is written.
	Events []member.Event
	// TakeBack revokes the request from the refresher before the patch is written. Over means that its change has finished, or
	// that the engine stops waiting for it.
	TakeBack, Over bool
	// Unstarted means that the last request started no refresh.
	Unstarted bool
	// Target and Attempt are set for Send.
	Target  protocol.Target
	Attempt protocol.Attempt
	// Succeeds means that the step reports a refresh as successful.
	Succeeds bool
}
