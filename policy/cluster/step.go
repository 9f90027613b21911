// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Action is a write to the management cluster, the workload cluster, or the repository that declares the cluster.
type Action string

// These are the actions of a Step. All are idempotent.
const (
	// None writes nothing.
	None Action = "None"
	// TakeClaim claims the Cluster, unless it has a valid claim.
	TakeClaim Action = "TakeClaim"
	// ReleaseClaim removes the claim.
	ReleaseClaim Action = "ReleaseClaim"
	// SetPermission writes the start deadline for machines.
	SetPermission Action = "SetPermission"
	// GrantOwner requests the upgrade of a node group by writing its target, plan and holder.
	GrantOwner Action = "GrantOwner"
	// WithdrawOwner revokes the request of GrantOwner. In a replacement, it holds the pool.
	WithdrawOwner Action = "WithdrawOwner"
	// ClearReleases removes the target's release annotation from a node group and its machines, so that each machine is
	// refreshed again.
	ClearReleases Action = "ClearReleases"
	// RetireOwner removes the ProviderOrders from a node group. The caller must store the release first.
	RetireOwner Action = "RetireOwner"
	// ReturnRelease restores the release annotation that RetireOwner removed.
	ReturnRelease Action = "ReturnRelease"
	// Settle removes the hub's remaining annotations: the plan and holder of node groups, those on machines that are not in
	// progress, and the permission. With Step.Group, it removes only the hold of that pool.
	Settle Action = "Settle"
	// RefillPool removes the hold of a stopped pool, so that Cluster API replaces a machine that it has already deleted.
	RefillPool Action = "RefillPool"
	// DisownPools leaves the entries of deferred pools in spec.topology to the cluster owner.
	DisownPools Action = "DisownPools"
	// RecordValues searches the templates of node groups for the variables that were written, and stores the findings on the Cluster.
	RecordValues Action = "RecordValues"
	// DeleteMachine deletes an outdated machine without a Node, which blocks the replacement of its control plane.
	DeleteMachine Action = "DeleteMachine"
	// AnnounceCommit annotates the Cluster with the commit that follows, so that the holds outlast a deleted upgrade.
	AnnounceCommit Action = "AnnounceCommit"
	// PushCommit commits the target of all node groups to Git. The caller must store status.commit first.
	PushCommit Action = "PushCommit"
	// ProposeCommit is PushCommit to the branch of a proposal. It changes no node group until people merge it.
	ProposeCommit Action = "ProposeCommit"
	// RevertCommit reverts that commit with another one. The caller must store status.commit.revert first.
	RevertCommit Action = "RevertCommit"
	// CompleteK8sdUpgrade adds the verified Nodes to k8sd's open Upgrade in the workload cluster.
	CompleteK8sdUpgrade Action = "CompleteK8sdUpgrade"
	// DeleteK8sdUpgrade deletes a finished Upgrade that k8sd has to create again.
	DeleteK8sdUpgrade Action = "DeleteK8sdUpgrade"
	// SetTemplateRelease writes Step.Release to the machine template of a pool.
	SetTemplateRelease Action = "SetTemplateRelease"
)

// Step is the next action for a cluster and the status to report.
type Step struct {
	Action Action
	// Group is the NodeGroup.ID of the node group that the action applies to.
	Group string
	// Machines names the machines that Settle clears or DeleteMachine deletes.
	Machines []string
	// Until is the time that SetPermission writes, in whole seconds.
	Until time.Time
	// Release is the annotation that SetTemplateRelease writes. An empty one is removed.
	Release string

	// Checks is the point whose checks are to be evaluated now, if any.
	Checks policy.CheckPoint

	// Phase, Reason and Message are the status to report.
	Phase           policy.ClusterPhase
	Reason, Message string
	// Fault is the cause of a failure or of a blocked replacement. Message has it too, followed by advice and consequences.
	Fault string
	// WaitUntil is when the wait expires. It is zero if only an event or a user can end the wait.
	WaitUntil time.Time
	// RequiresAction means that user action is required.
	RequiresAction bool
	// CurrentMachine is the machine that is in progress or has failed.
	CurrentMachine string
	// NextMachine is the failed, next or unverified machine to report if CurrentMachine is empty. If a machine is only missing,
	// it names the node group.
	NextMachine string
	// LastError is the last error that was reported.
	LastError string
	// LocalFailure is stored by the caller until another machine is upgraded. It is nil if there is none.
	LocalFailure *LocalFailure
	// BlockedAttempt is stored by the caller until another machine is upgraded.
	BlockedAttempt BlockedAttempt
	// NoInstance means that the new machines get no instance. The caller stores it until another machine is upgraded.
	NoInstance bool
	// Versions is the highest kubelet version of each architecture. It is set in the phase Succeeded.
	Versions map[string]string

	// WorkAllowed means that time counts toward progressDeadline (see Observation.Worked).
	WorkAllowed bool
	// Blocked means that a cluster-specific reason prevents machines from starting (see Observation.Blocked).
	Blocked bool
	// DeferralCounts means that time counts toward Deferral.Max. The caller sets Deferral.Since at the first such Step, and
	// clears it at the first Step without DeferralCounts.
	DeferralCounts bool
	// AllVerified means that every machine is verified in this observation.
	AllVerified bool
	// CommitApplied means that the management cluster now has the pushed commit. The caller stores the time.
	CommitApplied bool
	// CommitObsolete means that the next attempt after the hub's revert is due. The caller removes the stored commit.
	CommitObsolete bool
	// Starts means that the action is the first write to this cluster. The caller must store StartedAt before applying it
	// (invariant "Intent before effect").
	Starts bool
	// Rewrites means that the action repeats a write that another client has reverted.
	Rewrites bool
	// Stopped means that the intent is not Run, and that no further machine can start.
	Stopped bool
	// Settled means that nothing of this upgrade is left in the management cluster. A Pending or Deferred cluster then counts as
	// not started, and the caller clears StartedAt.
	Settled bool
	// Recheck is when to reconcile again without an event, or zero for never. The step does not change before then. If it is not
	// in the future, the caller reconciles as soon as it has applied the action and written the status.
	Recheck time.Time
}

// CountBlocked returns the updated Observation.Blocked. The clock runs while the cluster is blocked, pauses while it is held
// or unreachable, and resets once machines can start.
func (s Step) CountBlocked(c policy.Clock, now time.Time) policy.Clock {
	if !s.Blocked && s.Phase != policy.Holding {
		return policy.Clock{}
	}
	return c.Run(s.Blocked, now)
}

// Wait returns the time until Recheck, which is at least a millisecond, or 0 if Recheck is not set.
func (s Step) Wait(now time.Time) time.Duration {
	if s.Recheck.IsZero() {
		return 0
	}
	return max(s.Recheck.Sub(now), time.Millisecond)
}

// String summarizes the step in one log line.
func (s Step) String() string {
	text := fmt.Sprintf("%s(%s)", s.Phase, s.Reason)
	if s.Action != None {
		text += " do=" + string(s.Action)
	}
	if s.Group != "" {
		text += " owner=" + s.Group
	}
	if s.CurrentMachine != "" {
		text += " machine=" + s.CurrentMachine
	}
	return text
}

func progressing(reason, format string, args ...any) Step {
	return Step{Phase: policy.Progressing, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// waiting returns a wait without an expiry.
func waiting(reason, format string, args ...any) policy.Waiting {
	return policy.Waiting{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Final reports whether a phase is terminal. Deferred is not, because the cluster returns to Pending when the cause is
// resolved.
func Final(p policy.ClusterPhase) bool { return p.Ended() && p != policy.Deferred }

// remainingFault returns Fault, unless a later rule has replaced the failure or the blocked replacement that it belongs to.
func (s Step) remainingFault() string {
	if s.Phase == policy.Failed || s.Reason == policy.ReasonReplacementBlocked {
		return s.Fault
	}
	return ""
}
