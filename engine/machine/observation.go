// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package machine upgrades one machine in place: it requests one refresh, waits until it ends, and retries a limited
// number of times. It never sends a refresh while another may be running: each attempt is recorded on the Machine
// before it is sent, and if the answer is lost, the node's version decides (docs/engine.md).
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
	Marks protocol.Marks
	// Attempt is the attempt recorded on the machine. AttemptErr: it cannot be read.
	Attempt    protocol.Attempt
	AttemptErr error
	// SnapFolders from which a file may be installed.
	SnapFolders protocol.SnapFolders
	// Plan is the plan on the machine. PlanErr: it cannot be read.
	Plan    protocol.Plan
	PlanErr error
	// Marked: an owner has requested this upgrade and written its plan to the machine.
	Marked bool
	// Managed: the machine has a hub's holder annotation, so it may begin only with the hub's permission.
	Managed bool
	// Withdrawn: the owner requested this upgrade and does not request it any more.
	Withdrawn bool
	// Requested: we asked the existing controllers to refresh the machine, and the result is not known yet.
	Requested bool
	// NoRequest means that refreshes are requested on the Machine, and that it has no such request.
	NoRequest bool
	// Revoked is the target of a revoked request that the provider may still be carrying out. Empty: there is none.
	Revoked string
	// Foreign: somebody asked other controllers to upgrade the machine, or their change is still on it.
	Foreign bool
	// StartBefore is the end of the permission on the cluster. Zero: no permission. StartBeforeErr: it cannot be
	// read.
	StartBefore    time.Time
	StartBeforeErr error
	// NodeName and KubeletVersion of the machine's node. Empty: not known.
	NodeName, KubeletVersion string
	// VersionRefused: the versions of the machine or of its control plane do not allow the refresh.
	VersionRefused bool
	// Deleting: the machine is being deleted. Paused: the machine or its cluster is paused.
	Deleting, Paused bool
	// Spread lengthens the pause before the next attempt. It is in [0, 1); 1 would add spreadShare of the pause.
	Spread float64
	// Drain is the state of the drain of its node.
	Drain DrainState
	// NextPoll is the earliest time to ask k8sd about the change again.
	NextPoll time.Time
	// Answer of k8sd about the change. Nil: not asked in this reconcile.
	Answer *Answer
}

// Answer is the result of asking k8sd about a change.
type Answer struct {
	Status k8sd.Status
	Err    error
}

// Action is what to do with a machine.
type Action string

// The actions.
const (
	// Wait: do nothing until the machine changes or Recheck is reached.
	Wait Action = "Wait"
	// Poll: ask k8sd about the change, then decide again.
	Poll Action = "Poll"
	// Drain: request eviction of the pods on the node, then decide again.
	Drain Action = "Drain"
	// Uncordon: uncordon the node, then decide again.
	Uncordon Action = "Uncordon"
	// Write: patch the machine.
	Write Action = "Write"
	// Send: patch the machine to record the attempt, then ask k8sd for a refresh.
	Send Action = "Send"
)

// Reason says why a machine waits.
type Reason string

// The reasons.
const (
	// NothingToDo: no upgrade is requested.
	NothingToDo Reason = "NothingToDo"
	// Deleting: the machine is being deleted.
	Deleting Reason = "Deleting"
	// Paused: the machine or its cluster is paused.
	Paused Reason = "Paused"
	// NoNode: the machine has no node yet.
	NoNode Reason = "NoNode"
	// NoVersion: the node's kubelet version is not known yet.
	NoVersion Reason = "NoVersion"
	// VersionRefused: the refresh would be a downgrade or violate the version skew. The node group reports the details.
	VersionRefused Reason = "VersionRefused"
	// NotPermitted: the hub's permission to begin machines is missing or has ended. A machine that failed is not tried again
	// either.
	NotPermitted Reason = "NotPermitted"
	// Withdrawn: the owner does not request the upgrade any more and will soon remove its marks.
	Withdrawn Reason = "Withdrawn"
	// ForeignUpgrade: other controllers upgrade the machine; we wait for them.
	ForeignUpgrade Reason = "ForeignUpgrade"
	// BackingOff: the next attempt is due at Recheck.
	BackingOff Reason = "BackingOff"
	// Quarantined: all attempts are used up.
	Quarantined Reason = "Quarantined"
	// Draining: there are still pods on the node; it is checked again at Recheck.
	Draining Reason = "Draining"
	// Settling: the upgrade is done; the node stays cordoned until it is healthy and has the expected version.
	Settling Reason = "Settling"
	// Running: a change is running; k8sd is asked again at Recheck.
	Running Reason = "Running"
	// NodeSilent: k8sd could not be asked; it is asked again at Recheck.
	NodeSilent Reason = "NodeSilent"
	// Undecided: k8sd does not know the result of the refresh. Until Recheck we wait for the node's version to
	// change.
	Undecided Reason = "Undecided"
	// NotShown: the change is done, but the node does not report the new version yet.
	NotShown Reason = "NotShown"
	// OldChangeRunning: the change of a failed attempt is still running, or that of a revoked request may be.
	OldChangeRunning Reason = "OldChangeRunning"
)

// Step is the next thing to do for a machine.
type Step struct {
	Action Action
	// Reason of a Wait.
	Reason Reason
	// Recheck is when to reconcile again if nothing changes. Zero: only on a change.
	Recheck time.Time
	// Patch of Write and Send.
	Patch member.Patch
	// Events to record once the patch is written.
	Events []member.Event
	// TakeBack: withdraw the request from the refresher before the patch is written. Over: its change has ended, or
	// we stop waiting for it.
	TakeBack, Over bool
	// Target and Attempt of a Send.
	Target  protocol.Target
	Attempt protocol.Attempt
}
