// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import "time"

// Replacement is the state of a cluster whose machines Cluster API replaces.
type Replacement struct {
	// Commit is nil unless Git declares the cluster.
	Commit *Commit
	// TopologyPending means that Cluster API has not applied the current spec.topology to the node groups, or that a lifecycle hook
	// has not passed.
	TopologyPending bool
	// LastHooksPending means that the topology is applied, and that Cluster API only has to call the hooks after the last machine.
	LastHooksPending bool
	// TopologyStale means that Cluster API has not seen the last change of spec.topology yet.
	TopologyStale bool
	// PoolsCoOwned means that DisownPools is due.
	PoolsCoOwned bool
	// ValuesUnread means that RecordValues is due.
	ValuesUnread bool
	// Reminder is added to messages once the version is written. It reminds the user to undo changes that only this write
	// needed.
	Reminder string
	// Kept is added to the message of a success. It names the node groups on which the values had no effect, or were not seen.
	Kept string
	// ObsoleteRecord means that Settle has to remove the record of the previous variables.
	ObsoleteRecord bool
	// StableHealth is the health of the cluster without machines that are being added or removed.
	StableHealth Verdict
	// Reverted is the ID of a node group whose version, template or class was changed after the hub wrote it.
	Reverted string
	// Obstruction is a control plane machine that must be deleted before Cluster API continues; empty if there is none.
	Obstruction string
	// Stuck is set if the control plane of a ClusterClass cannot finish an earlier version, before which it gets no other.
	Stuck Blocker
	// Halfway is the version that an earlier upgrade has given to only some node groups of a ClusterClass. It is set only for a minor
	// upgrade, which waits until they all have it.
	Halfway string
	// UndoWaits explains why the next node group cannot return to its previous patch at the moment; empty if it can.
	UndoWaits string
	// Blocker is the reason why Cluster API is waiting.
	Blocker Blocker
	// MissingNode is the last new machine that had no Node, even if it is gone. The caller stores it until another machine is upgraded.
	MissingNode string
	// Hosted means that ProgressDeadline applies to a control plane without Nodes.
	Hosted bool
	// PoolNodes is the size of a MachinePool without Machines that is in progress, by which ProgressDeadline was multiplied; otherwise 0.
	PoolNodes int
	// LastProgressAt is when a machine was last verified, as stored.
	LastProgressAt time.Time
}

// Blocker is a cause for which Cluster API makes no progress. The zero value means that none is known.
type Blocker struct {
	// Cause describes the problem, and Advice explains how to fix it.
	Cause, Advice string
	// Machine is the machine concerned, if there is one.
	Machine string
	// Routine means that each upgrade waits for this for a while. ActionRequired means that it does not clear by itself.
	Routine, ActionRequired bool
	// Quoted means that the cause has the message of a condition, which is reported even if it is routine.
	Quoted bool
}

// GroupReplacement is the state of a node group whose machines Cluster API replaces.
type GroupReplacement struct {
	// Spec compares the group with the target.
	Spec SpecState
	// Undoes is the later patch that its spec may have, and ReplacesNodes means that its Nodes may run that too.
	Undoes        string
	ReplacesNodes bool
	// Joined means that a machine with a later version than it had before the upgrade has a Node.
	Joined bool
	// Marked means that the annotation of this upgrade is on the object to which the version is written.
	Marked bool
	// RollsOut means that Cluster API is replacing machines, for this upgrade or another reason. ChangesVersion means that some have
	// another version than the group.
	RollsOut, ChangesVersion bool
	// ChangesVariables means that it has machines from before an upgrade wrote variables, so its rollout is not foreign.
	ChangesVariables bool
	// Idle means that Cluster API would replace no machine of it without a hold.
	Idle bool
	// Queued means that it is a paused pool for which Cluster API keeps no other pool waiting, since its machines have its version.
	Queued bool
	// AwaitsVersion means that it must stay paused until it has the version, or it would get the node image of an earlier upgrade.
	AwaitsVersion bool
	// Interrupted means that another client has changed the target while Cluster API still replaces machines for this upgrade.
	Interrupted bool
	// ChangesTemplate means that the next write changes the machine template of a control plane.
	ChangesTemplate bool
	// TemplateSince is the earliest time at which a control plane can have got the template of the target; zero if it keeps its template.
	TemplateSince time.Time
	// Gap is set for a pool with maxSurge 0.
	Gap Gap
	// HoldMustStay means that its hold must not be removed, since the Cluster is paused.
	HoldMustStay bool
	// Stalled means that its provider reports that it does not apply the current spec, or that an earlier upgrade gave up waiting for it.
	Stalled bool
	// UpdatesInPlace means that an extension of Cluster API is updating one of its machines.
	UpdatesInPlace bool
	// StuckSince is when the oldest new machine was created or updated that has no Node, the wrong kubelet or a failing update; zero if there is none.
	StuckSince time.Time
}

// SpecState is the progress of a node group toward the target.
type SpecState uint8

// These are the states of a spec. In-place upgrades do not change the spec and use the zero value.
const (
	// SpecOutdated means that the target is not written yet.
	SpecOutdated SpecState = iota + 1
	// SpecRollingOut means that it is written, and that not all machines are replaced and verified.
	SpecRollingOut
	// SpecApplied means that Cluster API has nothing more to do for it.
	SpecApplied
)
