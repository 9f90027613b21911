// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// For a cluster that Git declares, the hub pushes a commit, which a GitOps tool applies at a time of its own. The push is therefore the
// start of the upgrade, and a stop cannot take it back: if a Freeze starts a minute later, the control plane is still replaced.
//
// One commit changes all node groups, so the pools are held before the push, and released one at a time after the control plane. The
// upgrade keeps its claim, its slot and those holds for as long as the commit may arrive. It succeeds only if Git still has the target at
// the end.

// Commit is the state of a cluster whose target is committed to Git, from where a GitOps tool applies it.
type Commit struct {
	// Repository is the name of the ClusterRepository, and SyncTimeout its setting.
	Repository  string
	SyncTimeout time.Duration
	// Phase is the progress of the commit, and Since is when that phase started.
	Phase CommitPhase
	Since time.Time
	// Hash is set from CommitPushed onward.
	Hash string
	// ReadAt is when the repository was last read, with or without success. It is zero if the specs have changed since.
	ReadAt time.Time
	// Problem is why it could not be read, or why nothing may be committed.
	Problem policy.Waiting
	// PushError is the error of the last push. Rejected means that the push is not repeated yet.
	PushError string
	Rejected  bool
	// Announced means that the Cluster has the annotations of AnnounceCommit for the current edits.
	Announced bool
	// Missing describes the part of a pushed commit that the management cluster lacks; empty if it has all of it.
	Missing string
	// Intervening is a version other than the target that the topology has, and a held pool lacks. Cluster API refuses the commit then.
	Intervening string
	// Restores means that the commit changes nothing in the cluster, since it overwrites one that was not applied. The tool may still
	// apply that one first, so the commit counts as applied only after SyncTimeout, or when the tool reports it as Synced.
	Restores, Synced bool
	// Reverted describes a marked value that was changed in Git after the commit.
	Reverted string
	// RevertedAt is when that was seen for a commit that is not applied, and Revert how far the GitOps tool has followed.
	RevertedAt time.Time
	Revert     RevertState
	// Own describes a revert by the hub.
	Own OwnRevert
	// Tool names the object of the GitOps tool and quotes its condition; empty if the hub cannot read it.
	Tool string
	// Failure quotes the error of the GitOps tool for the pushed commit; empty if it reports none. Unbuildable means that it cannot end without
	// another commit.
	Failure     string
	Unbuildable bool
	// Rollback describes a HelmRelease that undoes the pushed commit, and the fix.
	Rollback string
	// Abandoned means that a user has skipped the cluster or deleted the ClusterRepository.
	Abandoned bool
	// WasAtTarget means that the cluster was planned only because its values were unknown.
	WasAtTarget bool
	// Proposal is set if people merge the commit.
	Proposal Proposal
	// OnlyProposal means that the rollout has computed no start deadline, because it expects a proposal.
	OnlyProposal bool
}

// CommitPhase is the progress of a commit.
type CommitPhase uint8

// These are the phases of a commit.
const (
	// CommitNone means that Git has the target without a commit of this upgrade, or was not read.
	CommitNone CommitPhase = iota
	// CommitDue means that marked values differ from the target.
	CommitDue
	// CommitUnconfirmed means that a push is in progress, or got no response and may still take effect.
	CommitUnconfirmed
	// CommitPushed means that the branch has the commit.
	CommitPushed
	// CommitApplied means that the management cluster has had it.
	CommitApplied
)

// RevertState is the state of the GitOps tool after a commit was reverted. Until it has fetched the revert, it can apply the commit.
type RevertState uint8

// These are the states of a revert.
const (
	// RevertUnknown means that the tool is assumed to have it after SyncTimeout.
	RevertUnknown RevertState = iota
	// RevertApplied means that the tool has applied it.
	RevertApplied
	// RevertBlocked means that the tool is suspended, fails or still retries, so the holds outlast the upgrade.
	RevertBlocked
)

// repositoryReadValidFor allows for a read each minute that takes another minute.
const repositoryReadValidFor = 3 * time.Minute

// WaitsForRepository reports whether another read of the repository can end a wait.
func WaitsForRepository(reason string) bool {
	return policy.ReasonIs(reason, policy.ForRepository)
}

func (c *Commit) name() string {
	if c.Hash == "" {
		return "the target in ClusterRepository " + c.Repository
	}
	return fmt.Sprintf("commit %.12s of ClusterRepository %s", c.Hash, c.Repository)
}

// deadline is the end of the current phase. A tool applies one object after another, and the status of machines follows later still,
// so a commit counts as applied only after ConfirmAfter.
func (c *Commit) deadline() time.Time {
	if c.Phase == CommitApplied {
		return c.Since.Add(ConfirmAfter)
	}
	return policy.Later(c.Since, c.RevertedAt).Add(c.SyncTimeout)
}

func (c *Commit) applied(now time.Time) bool {
	if c.Restores && (c.Synced || !now.Before(c.deadline())) {
		return true
	}
	return c.Missing == ""
}

// commitPending reports whether a commit may still change the cluster. Meanwhile the upgrade keeps its claim, its slot and its holds.
// Even a reverted commit may be applied, if the tool has fetched it.
func (s *clusterSnapshot) commitPending() bool {
	if pending, decided := s.ownRevertPending(); decided {
		return pending
	}
	switch c := s.Replacement.Commit; {
	case c == nil, c.Phase < CommitUnconfirmed, s.Deleting, c.Revert == RevertApplied && c.Missing != "":
		return false
	case c.Reverted != "" && s.Settled: // The tool had the revert, even if it lacks a later commit now.
		return false
	case s.now.Before(c.deadline()), c.Phase == CommitPushed && c.Reverted != "" && c.RevertedAt.IsZero():
		return true
	default:
		return c.Phase != CommitApplied && !Final(s.Phase) && c.Reverted == "" && !(c.Abandoned && s.Intent == policy.Withdraw)
	}
}

// awaitCommit returns the step while a commit is pending. It keeps the phase of during, and all of a final step.
func (s *clusterSnapshot) awaitCommit(during Step) Step {
	c, step := s.Replacement.Commit, during
	if !Final(during.Phase) {
		step = s.describeCommit()
		step.Phase = cmp.Or(step.Phase, during.Phase)
	}
	if s.now.Before(c.deadline()) {
		step.Recheck = c.deadline()
	}
	step.CommitApplied = c.Phase == CommitPushed && c.applied(s.now)
	if pool, found := s.unheldPool(); found && step.Action != RevertCommit { // It was added since, or the tool has removed its deferral.
		step.Action, step.Group = WithdrawOwner, pool.ID()
	} else if c.announcesMerge() && !s.Paused {
		step.Action = AnnounceCommit
	}
	return step
}

func (s *clusterSnapshot) describeCommit() Step {
	c := s.Replacement.Commit
	overdue := !s.now.Before(c.deadline())
	step := Step{Reason: policy.ReasonWaitingForSync, WaitUntil: c.deadline()}
	switch {
	case c.Phase == CommitUnconfirmed:
		if step = s.pushing(); overdue && c.Problem.Reason != "" {
			step.Phase, step.RequiresAction = policy.Holding, true
		}
		return step
	case c.applied(s.now):
		return Step{Reason: policy.ReasonUpgrading, Message: c.name() + " was applied"}
	case c.Own.Hash != "" && s.hasRecorded(policy.ReasonFailedCommitReverted): // Action stays required until the tool has the revert.
		return Step{Phase: policy.Holding, Reason: policy.ReasonCommitFailed, Message: s.Recovery.Last.Message}
	case c.Reverted != "":
		step.Message = c.name() + " was reverted, but the GitOps tool may have fetched it before"
	case c.Rollback != "":
		return Step{Phase: policy.Holding, Reason: policy.ReasonSyncTimedOut, Message: c.name() + " is not applied: " + c.Rollback}
	case c.Unbuildable:
		step = Step{Phase: policy.Holding, Reason: policy.ReasonCommitFailed, Message: c.name() + " cannot be applied: " + c.Failure}
		if overdue { // Until then, a fix lets the upgrade continue.
			step = s.withOwnRevert(step)
		}
		return step
	case overdue:
		step = Step{Phase: policy.Holding, Reason: policy.ReasonSyncTimedOut}
		step.Message = fmt.Sprintf("%s was not applied within %s (syncTimeout): %s. %s", c.name(), text.Duration(c.SyncTimeout), c.Missing, c.remedy())
		step = s.withOwnRevert(step)
	default:
		step.Message = "waiting for the GitOps tool to apply " + c.name()
	}
	if step.Message += c.toolText(); s.Intent != policy.Run {
		step.Message += "; the pools keep their hold, but the control plane is upgraded when it is applied"
	}
	return step
}

// remedy says what to do about an overdue commit. The hub does not release the pools to a version that no policy has asked for.
func (c *Commit) remedy() string {
	if c.Intervening == "" {
		return "Check that the GitOps tool has synced it, and that no marker is missing"
	}
	return "Cluster API accepts no other version until the held pools have that one. Set the version in Git to " + c.Intervening +
		", and any node image to match. When the cluster has failed, release its holds with the listed commands, and retry it"
}

// pushing describes a push. One that follows a rejection keeps that reason, so that the cluster is deferred in time.
func (s *clusterSnapshot) pushing() Step {
	c := s.Replacement.Commit
	if s.Reason == policy.ReasonPushRejected {
		return Step{Phase: policy.Holding, Reason: s.Reason, Message: s.Message}
	}
	step := Step{Reason: policy.ReasonCommitting, Message: "pushing a commit to ClusterRepository " + c.Repository}
	if why := cmp.Or(c.Problem.Message, c.PushError); why != "" {
		step.Message += "; the result is not known yet. Last error: " + why
	}
	return step
}

// prepareCommit replaces the start of a node group with the next step toward the push. The pools are on hold by then, unless it
// is a proposal.
func (s *clusterSnapshot) prepareCommit(start Step) Step {
	step := s.pushing()
	step.Phase, step.Action, step.Group = cmp.Or(step.Phase, start.Phase), PushCommit, start.Group
	switch c := s.Replacement.Commit; {
	case !c.Announced:
		step.Action = AnnounceCommit
	case c.Proposal.State == ProposalDue:
		step = s.propose(step)
	}
	return step
}

func (s *clusterSnapshot) commitDue() bool {
	return s.Replacement.Commit != nil && s.Replacement.Commit.Phase == CommitDue
}

// repositoryUnread reports whether the cluster has a repository, and no recent read of it.
func (s *clusterSnapshot) repositoryUnread() bool {
	return s.Replacement.Commit != nil && s.now.Sub(s.Replacement.Commit.ReadAt) >= repositoryReadValidFor
}

func (s *clusterSnapshot) readingRepository() Step {
	return progressing(policy.ReasonReadingRepository, "reading ClusterRepository %s", s.Replacement.Commit.Repository)
}

// repositoryBlocker returns why no node group can start. Once the commit is applied, the pools continue without the repository.
func (s *clusterSnapshot) repositoryBlocker() policy.Waiting {
	switch c := s.Replacement.Commit; {
	case c == nil, c.Phase == CommitApplied && s.Claim.State == ClaimOurs:
	case s.retryBackoff().Reason == policy.ReasonPushRejected: // Only a restarted hub reads the repository meanwhile.
		return s.retryBackoff()
	case c.Rejected:
		return waiting(policy.ReasonPushRejected, "%s", c.PushError)
	case !s.repositoryUnread():
		return c.Problem
	case WaitsForRepository(s.Reason):
		return waiting(s.Reason, "%s", s.Message)
	case !s.started && s.Intent == policy.Run:
		return s.awaitFirstRead()
	}
	return policy.Waiting{}
}

// awaitFirstRead gives up the slot of a cluster whose repository is slow, long before the request times out.
func (s *clusterSnapshot) awaitFirstRead() policy.Waiting {
	const patience = 15 * time.Second
	w := policy.Waiting{Reason: policy.ReasonReadingRepository, Message: s.readingRepository().Message, Until: s.now.Add(patience)}
	if s.Reason == w.Reason {
		w.Until = s.Since.Add(patience)
	}
	if !s.now.Before(w.Until) {
		return waiting(policy.ReasonRepositoryUnreachable, "ClusterRepository %s was not read within %s", s.Replacement.Commit.Repository, patience)
	}
	return w
}

func (c *Commit) toolText() string {
	if c.Tool == "" {
		return ""
	}
	return "; " + c.Tool
}

// revertedCommit returns the failure of a cluster whose target was changed after the commit, in Git or else in the management cluster.
func (s *clusterSnapshot) revertedCommit() (Step, bool) {
	c, id := s.Replacement.Commit, s.Replacement.Reverted
	const keep = "To keep that change, skip the cluster or update spec.target of the policy. "
	if c.Reverted != "" && c.Proposal.State == ProposalMerged && c.Phase == CommitPushed {
		fault := s.proposalName() + " was edited before its merge, or the marked values were changed in another commit: " + c.Reverted
		return failedWithAdvice(policy.ReasonChangedByOther, id, fault, keep+"To propose the target again, retry the cluster"), true
	}
	if c.Reverted != "" {
		return failedWithAdvice(policy.ReasonChangedByOther, id, c.name()+" was changed in Git: "+c.Reverted, keep+"To commit the target again, retry the cluster"), true
	}
	fault := c.name() + " was applied, and then rolled back in the management cluster, not in Git: " + cmp.Or(c.Missing, id+" lacks the target") + c.toolText()
	step := failedWithAdvice(policy.ReasonChangedByOther, id, fault, "Helm does that after a failure or a wait for the machines. Turn off its wait and its "+
		"rollback (in a HelmRelease, set spec.upgrade.strategy.name to RetryOnFailure), let it apply the commit again, then retry the cluster")
	return step, (id != "" || c.rolledBack()) && !s.repositoryUnread()
}

// awaitRepository keeps a verified cluster from succeeding until a later read shows that Git still has the target.
func awaitRepository(s *clusterSnapshot) (step Step, waits bool) {
	switch c := s.Replacement.Commit; {
	case c == nil:
		return step, false
	case c.ReadAt.Before(s.confirmedAt()), c.Reverted != "", c.Missing != "":
		step = s.readingRepository()
		step.Phase = policy.Verifying
	case c.Problem.Reason != "":
		step = s.wait(c.Problem)
	default:
		return step, false
	}
	step.AllVerified = true
	return step, true
}

// confirmedAt is when the second read of a verified cluster was due. Once its checks have passed, it is when the last of them did.
func (s *clusterSnapshot) confirmedAt() time.Time {
	at := s.VerifiedSince.Add(ConfirmAfter)
	if _, unpassed := policy.Unpassed(s.Checks, policy.AfterCluster); !unpassed {
		for _, c := range s.Checks {
			at = policy.Later(at, c.Since)
		}
	}
	return at
}

// rolledBack reports whether the cluster has lost a part of a commit that it had.
func (c *Commit) rolledBack() bool { return c.Phase == CommitApplied && c.Missing != "" }

// commitBlocked reports whether the cluster waits because its commit cannot be pushed.
func (s *clusterSnapshot) commitBlocked() bool { return s.commitDue() && defers(s.Reason) }
