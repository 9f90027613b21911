// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// With pushBranch, the hub pushes the commit for eu-1 to a branch of its own, and a reviewer merges that, perhaps days later. The hub sees
// no pull request. It only reads the repository, where a missing branch can mean a merge, a reviewer who declines, or its own withdrawal.
//
// This file keeps status.commit.proposal, which tells those apart, also after a restart: the name of the branch is stored before the push,
// and a withdrawal before the deletion. It also schedules the reads. replace/commit_proposal.go interprets them, and
// policy/cluster/proposal.go decides the next step.

const (
	// withdrawalInterval is how often a repository is read while the hub deletes a branch.
	withdrawalInterval = 5 * time.Second
	// unreadyValidFor is how long the workloads that were unready at a proposal count as those that are unready at its merge.
	unreadyValidFor = time.Hour
)

// branch returns the name of the stored proposal, or else of the next one.
func (s *clusterSnapshot) branch() string {
	if p := s.Object.Status.UnmergedProposal(); p != nil {
		return p.Branch
	}
	return commit.BranchName(s.Writer.Holder.Hub, s.Repository.Spec.PushBranch, s.Object)
}

// newProposal returns the status to store before the action ProposeCommit. It is nil if that only rewrites the commit.
func (s *clusterSnapshot) newProposal(now time.Time) *fleetv1.CommitStatus {
	if s.Object.Status.Commit != nil {
		return nil
	}
	c := Committer().NewCommit(s.Upgrade)
	c.Proposal = &fleetv1.Proposal{Branch: s.branch(), Since: *fleetv1.WholeSeconds(now), Values: s.Repository.Values()}
	return c
}

// withdrawProposal records that the branch must no longer be merged: the upgrade has ended, is withdrawn or rolled back, its cluster is
// being deleted, or its rollout holds it with ProposalWithdrawn. The deletion follows from the stored status, so that it is never taken
// for a reviewer's refusal.
func (s *clusterSnapshot) withdrawProposal(now time.Time) {
	cu := s.Object
	if p := cu.Status.UnmergedProposal(); p == nil || p.WithdrawnAt != nil || p.DeletedAt != nil {
		return
	}
	ends := cu.Spec.Intent == fleetv1.IntentWithdraw || cu.Spec.RolledBackBy != "" || cluster.Final(policy.ClusterPhase(cu.Status.Phase))
	if ends || s.State.Cluster.Deleting || holdOf(cu.Spec.Hold).Reason == policy.ReasonProposalWithdrawn {
		cu.Status.Commit = cu.Status.Commit.DeepCopy()
		cu.Status.Commit.Proposal.WithdrawnAt = fleetv1.WholeSeconds(now)
	}
}

// isUnchangedInReview reports whether a recent read shows that the proposal of a cluster still awaits its merge.
func (s *clusterSnapshot) isUnchangedInReview(now time.Time) bool {
	c := s.Observation.Replacement.Commit
	return c != nil && c.Proposal.State == cluster.ProposalOpen && c.Problem.Reason == "" && now.Sub(c.ReadAt) < 2*repositoryInterval
}

// isMerge reports whether a proposal was merged between two statuses.
func isMerge(before, after *fleetv1.ClusterUpgradeStatus) bool {
	return before.UnmergedProposal() != nil && after.Commit != nil && after.Commit.Hash != ""
}

// recordMerge marks the upgrade and its control plane as started, as the push of a direct commit does. After a long review, it forgets
// which workloads were unready at the proposal, since they may have recovered.
func recordMerge(s *fleetv1.ClusterUpgradeStatus, now time.Time) {
	stored.WriteRecord(s, stored.WriteSend, now)
	stored.WriteRecord(s, stored.WriteAcknowledge, now)
	if i := slices.IndexFunc(s.Owners, func(o fleetv1.OwnerProgress) bool { return o.Role == fleetv1.RoleControlPlane }); i >= 0 {
		s.Owners[i].GrantedAt = fleetv1.WholeSeconds(now)
	}
	if now.Sub(s.Commit.Proposal.Since.Time) > unreadyValidFor {
		s.UnreadyBefore = nil
	}
}

// afterRetry lets a retried upgrade propose again, or continue after a merge that followed the deletion of its branch.
func afterRetry(s fleetv1.ClusterUpgradeStatus) fleetv1.ClusterUpgradeStatus {
	switch {
	case s.UnmergedProposal() != nil:
		s.Commit = nil
	case s.Commit != nil && s.Commit.Proposal != nil:
		s.Commit.Proposal.DeletedAt = nil
		s.Commit.Proposal.Unexpected = false
	}
	return s
}

// nextProposalRead returns when the repository of an unmerged proposal is read again: each repositoryInterval, and more often while the
// hub waits for the deletion of the branch. Once a stopped upgrade has cleaned up, only a change of the cluster causes a read.
func nextProposalRead(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, last commit.State) (at time.Time, wanted bool) {
	p := s.UnmergedProposal()
	deletes := p.WithdrawnAt != nil && p.DeletedAt == nil && last.At.Before(p.WithdrawnAt.Add(cluster.WithdrawalTimeout))
	switch {
	case last.Busy:
		return at, false
	case last.At.IsZero():
		return at, true
	case deletes && !s.Settled:
		return policy.Later(last.At, p.WithdrawnAt.Time).Add(withdrawalInterval), true
	}
	return last.At.Add(repositoryInterval), !s.Settled || cu.Spec.Intent == fleetv1.IntentRun
}

// readJob returns the next read of the repository. One for a proposal accepts any fetch of the last repositoryInterval that is newer than
// its previous read, so that the open proposals of a repository share their fetches.
func readJob(cu *fleetv1.ClusterUpgrade, specs string, last commit.State, now time.Time) commit.Job {
	job := commit.Job{Upgrade: cu.DeepCopy(), Specs: specs}
	if p := cu.Status.UnmergedProposal(); p != nil {
		job.Branch = p.Branch
		if !last.At.IsZero() {
			job.After = policy.Later(last.At, now.Add(-repositoryInterval))
		}
	}
	return job
}

// closedAt returns when the branch of a proposal was deleted, or else the last time at which it is known to have existed.
func closedAt(p *fleetv1.Proposal) time.Time {
	return cmp.Or(p.DeletedAt, p.WithdrawnAt, &p.Since).Time
}
