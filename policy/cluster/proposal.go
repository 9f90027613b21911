// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A proposal is a commit on a branch that a reviewer merges. The hub decides when to propose, but not when the merge happens: a branch
// from Monday may be merged on Thursday, during a Freeze. The upgrade keeps its claim meanwhile, and holds no pool, since Cluster API
// neither scales nor remediates a held one.
//
// After reviewTimeout, the cluster gives up its slot, unless it is a canary or a trial. A repair requires action at once, because its
// cluster stays broken until the merge. A merge that the rollout would not have allowed upgrades the control plane anyway, so it is
// reported, and only the pools wait.

// WithdrawalTimeout is how long an upgrade waits for the deletion of its branch, before it ends anyway or requires action.
const WithdrawalTimeout = 2 * time.Minute

// Proposal is the state of a commit that people merge. Until then the commit is in the phase CommitDue, and no pool is held.
type Proposal struct {
	State ProposalState
	// Branch holds the proposal, and Into is the branch that the GitOps tool applies.
	Branch, Into string
	// Since is when the review or the withdrawal started.
	Since         time.Time
	ReviewTimeout time.Duration
	// Trial means that the cluster is a canary or a trial, and Repair that it is broken. Both keep their slot.
	Trial, Repair bool
	// Arrived means that the cluster has the target, and the hub has not seen the merge in Git yet.
	Arrived bool
	// Outdated means that Into has changed at or next to the marked lines. Rewritable means that the hub can replace its commit.
	Outdated, Rewritable bool
	// OtherResultPending means that it was merged with other values than the target, which the cluster has yet to get.
	OtherResultPending bool
	// DeletionError is why the hub could not delete the branch.
	DeletionError string
	// Unexpected means that it was merged although the cluster was not allowed to start, and Declined that a user had deleted it before.
	Unexpected, Declined bool
}

// ProposalState is the progress of a proposal.
type ProposalState uint8

// These are the states of a proposal.
const (
	// ProposalNone means that the commit is pushed to the branch that the GitOps tool applies.
	ProposalNone ProposalState = iota
	// ProposalDue means that a commit would be a proposal.
	ProposalDue
	// ProposalSent means that its push is in progress, or got no response.
	ProposalSent
	// ProposalOpen means that its branch awaits the merge.
	ProposalOpen
	// ProposalWithdrawing means that the hub is deleting the branch, and ProposalWithdrawn that it has done so.
	ProposalWithdrawing
	ProposalWithdrawn
	// ProposalDeleted means that a user has deleted the branch without a merge.
	ProposalDeleted
	// ProposalMerged means that the marked values have changed, to the target or to anything else.
	ProposalMerged
)

func (s *clusterSnapshot) proposal() Proposal {
	if c := s.Replacement.Commit; c != nil {
		return c.Proposal
	}
	return Proposal{}
}

// proposalPending reports whether a branch may be merged at any moment. Meanwhile the upgrade keeps its claim.
func (s *clusterSnapshot) proposalPending() bool {
	if s.Replacement.Commit == nil {
		return false
	}
	p := &s.Replacement.Commit.Proposal
	if p.State != ProposalWithdrawing {
		return p.State == ProposalSent || p.State == ProposalOpen
	}
	ends := s.Intent == policy.Withdraw || Final(s.Phase)
	return !ends || s.now.Before(p.Since.Add(WithdrawalTimeout))
}

// propose first releases the pools that were held for a direct push, before the repository had a pushBranch. A hold stays if
// Cluster API would replace machines without it, which is known only once it has reconciled the topology.
func (s *clusterSnapshot) propose(step Step) Step {
	idle, found := find(s.all, func(o NodeGroup) bool { return o.Held && o.Replacement.Idle && o.HasObsoleteHold() })
	switch {
	case found:
		step.Action, step.Group = Settle, idle.ID()
	case s.Replacement.TopologyStale && slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Held }):
		return s.Replacement.awaitTopology()
	default:
		step.Action = ProposeCommit
	}
	return step
}

// awaitProposal returns the step while a proposal is pending.
func (s *clusterSnapshot) awaitProposal() Step {
	p, step := s.proposal(), s.describeProposal()
	if Final(s.Phase) {
		recheck := step.Recheck
		step = s.stored(false)
		step.Recheck = recheck
	}
	pool, unheld := s.unheldPool()
	switch {
	case s.Claim.State != ClaimOurs:
		step.Action = TakeClaim
	case p.Arrived && unheld:
		step.Action, step.Group = WithdrawOwner, pool.ID()
	case p.Arrived, p.State != ProposalOpen, s.Paused, s.Deleting:
	case !s.Replacement.Commit.Announced: // The previous variables have changed, and cannot be read after the merge.
		step.Action = AnnounceCommit
	case p.Outdated && p.Rewritable && s.mergeObjection().Reason == "":
		step.Action = ProposeCommit
	}
	return step
}

func (s *clusterSnapshot) describeProposal() Step {
	c := s.Replacement.Commit
	switch {
	case c.Proposal.Arrived:
		return s.awaitRead()
	case c.Proposal.State == ProposalWithdrawing:
		return s.describeWithdrawal()
	case c.Proposal.State == ProposalOpen:
		return s.describeReview()
	}
	step := s.pushing()
	step.Phase, step.Recheck = cmp.Or(step.Phase, policy.Progressing), c.deadline()
	if !s.now.Before(c.deadline()) {
		step.Recheck = time.Time{}
		if c.Problem.Reason != "" {
			step.Phase, step.RequiresAction = policy.Holding, true
		}
	}
	return step
}

// awaitRead is the step of a proposal whose state only the next read of the repository shows.
func (s *clusterSnapshot) awaitRead() Step {
	if problem := s.Replacement.Commit.Problem; problem.Reason != "" {
		return s.wait(problem)
	}
	return s.readingRepository()
}

// mergeObjection returns why the rollout or the cluster owner does not allow a merge at the moment, or the zero value.
func (s *clusterSnapshot) mergeObjection() policy.Waiting {
	if s.Intent == policy.Wait {
		return s.Hold
	}
	return s.stopReason()
}

func (s *clusterSnapshot) describeReview() Step {
	p, objection := s.proposal(), s.mergeObjection()
	name, end := s.proposalName(), p.Since.Add(p.ReviewTimeout)
	const nextSteps = "Merge it, or delete the branch to defer the cluster"
	step := Step{Phase: policy.Holding, Reason: policy.ReasonReviewTimedOut}
	switch {
	case objection.Reason != "":
		step = s.wait(objection)
		step.Message += "; do not merge " + name + " meanwhile"
		return step
	case p.Repair:
		step.Message = fmt.Sprintf("%s repairs the cluster, and awaits its merge into %s. %s", name, p.Into, nextSteps)
	case s.now.Before(end):
		step = progressing(policy.ReasonWaitingForMerge, "%s awaits its merge into %s", name, p.Into)
		step.WaitUntil, step.Recheck = end, end
	default:
		step.Message = fmt.Sprintf("%s was not merged into %s within %s (reviewTimeout). %s", name, p.Into, text.Duration(p.ReviewTimeout), nextSteps)
		if !p.Trial {
			step.Phase = policy.Deferred
		}
	}
	step.Phase = s.unlessDeferred(step.Phase)
	step.Message += s.reviewWarnings()
	return step
}

// unlessDeferred keeps a cluster that has given up its slot from taking one again.
func (s *clusterSnapshot) unlessDeferred(phase policy.ClusterPhase) policy.ClusterPhase {
	if s.Phase == policy.Deferred {
		return s.Phase
	}
	return phase
}

// reviewWarnings returns a message suffix with what has changed since the proposal. The hub cannot keep a reviewer from merging.
func (s *clusterSnapshot) reviewWarnings() (warnings string) {
	c := s.Replacement.Commit
	if c.Proposal.Outdated && !c.Proposal.Rewritable {
		warnings += ". Check that it still has all marked values and no conflict, since " + c.Proposal.Into + " has changed"
	}
	if s.rules().health(s).Status == False && !c.Proposal.Repair {
		warnings += ". The cluster is unhealthy now, and a merge upgrades it anyway"
	}
	if c.Problem.Reason != "" {
		warnings += ". " + c.Problem.Message
	}
	return warnings
}

func (s *clusterSnapshot) describeWithdrawal() Step {
	p := s.proposal()
	step := Step{Phase: s.unlessDeferred(policy.Holding), Reason: policy.ReasonProposalWithdrawn, Message: "deleting " + s.proposalName()}
	if end := p.Since.Add(WithdrawalTimeout); s.now.Before(end) {
		step.Recheck = end
		return step
	}
	cause := cmp.Or(s.Replacement.Commit.Problem.Message, p.DeletionError, "it still exists")
	step.Message = fmt.Sprintf("%s must not be merged, and the hub could not delete it: %s. Delete the branch", s.proposalName(), cause)
	step.RequiresAction = true
	return step
}

func (s *clusterSnapshot) proposalName() string {
	c := s.Replacement.Commit
	return "branch " + c.Proposal.Branch + " of ClusterRepository " + c.Repository
}

// afterProposal returns the step of a cluster that does not continue, since its branch was deleted.
func (s *clusterSnapshot) afterProposal() (Step, bool) {
	end := Step{Phase: policy.Deferred}
	switch p := s.proposal(); {
	case s.Intent == policy.Withdraw:
		return Step{}, false
	case p.State == ProposalDeleted:
		end.Reason = policy.ReasonProposalDeleted
		end.Message = s.proposalName() + " was deleted without a merge. Retry the cluster to propose the upgrade again, or skip it"
	case p.State == ProposalMerged && p.Declined:
		end.Reason = policy.ReasonUnexpectedMerge
		end.Message = s.proposalName() + " was merged after it had been deleted, so the control plane is upgraded, and the pools are held. " +
			"Retry the cluster to upgrade them"
	case p.State == ProposalWithdrawn && s.Intent == policy.Run: // The caller drops the proposal after a read.
		return s.awaitRead(), true
	case p.State == ProposalWithdrawn && s.Intent == policy.Wait && s.Hold.Reason == policy.ReasonProposalWithdrawn:
		end.Reason, end.Message = s.Hold.Reason, s.Hold.Message
	default:
		return Step{}, false
	}
	during := end
	if end.Reason == policy.ReasonUnexpectedMerge || s.Phase != policy.Deferred {
		during.Phase = policy.Holding
	}
	return s.cleanUp(during, end), true
}

// reportUnexpectedMerge makes a merge require action while the rollout would not have started the cluster.
func (s *clusterSnapshot) reportUnexpectedMerge(step Step) Step {
	if c := s.Replacement.Commit; c == nil || !c.mayBeUnexpected() || Final(s.Phase) {
		return step
	}
	merged := s.proposalName() + " was merged although "
	const effect = "so the control plane is upgraded, and the pools are held"
	stopped := s.Intent != policy.Run && s.Hold.Reason != "" && !policy.ReasonIs(s.Hold.Reason, policy.Routine)
	switch {
	case step.Phase == policy.Skipped:
		step.Message = merged + "it was withdrawn; " + step.Message
		return step
	case step.Phase.Ended(), step.Reason == policy.ReasonSyncTimedOut, step.Reason == policy.ReasonCommitFailed:
		return step
	case s.Intent == policy.Withdraw:
		step.Message = merged + "it was withdrawn, " + effect
	case s.Replacement.Commit.Proposal.Declined:
		step.Message = merged + "it had been deleted, " + effect
	case stopped: // The hub knows only when it has seen the merge, which may have come before the stop.
		step.Message = s.proposalName() + " was merged, and the rollout is stopped. " +
			"The control plane is upgraded, and the pools are held until the rollout continues"
		if s.Hold.Reason != policy.ReasonProposalWithdrawn {
			step.Message += ": " + s.Hold.Message
		}
	default:
		return step
	}
	step.Reason, step.WaitUntil = policy.ReasonUnexpectedMerge, time.Time{}
	return step
}

// mayBeUnexpected reports whether a proposal was merged without permission. While the repository cannot be read, only the cluster shows a
// merge, and not when it was made.
func (c *Commit) mayBeUnexpected() bool {
	isUnread := c.Proposal.Arrived && c.Problem.Reason != ""
	return c.Proposal.Unexpected || isUnread
}

// announcesMerge reports whether the Cluster has yet to get the annotation that keeps the holds until a merged proposal is applied.
func (c *Commit) announcesMerge() bool {
	isPending := c.Proposal.OtherResultPending || c.Missing != "" && c.Reverted == ""
	return c.Proposal.State == ProposalMerged && c.Phase == CommitPushed && !c.Announced && isPending
}
