// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"time"
)

// The hub proposes the upgrade of eu-1 on a branch on Monday, and the rollout halts on Tuesday. Holding the cluster stops nothing: anyone
// could still merge the branch, and the GitOps tool would then upgrade the control plane. This file therefore decides when a proposal is
// withdrawn, which deletes its branch: after a halt, at the end of the rollout, and when the release is halted or no longer offered.
// For a pause or a Freeze, it keeps the branch and reports why that must not be merged.

// Review is the state of a cluster whose commit people merge. They decide when its control plane changes, so no maintenance window
// applies before the merge.
type Review uint8

// These are the states of a review.
const (
	// ReviewNone means that the upgrade needs no proposal.
	ReviewNone Review = iota
	// ReviewDue means that the cluster starts with a proposal.
	ReviewDue
	// ReviewOpen means that it has a proposal that was not merged, even if the hub has withdrawn that.
	ReviewOpen
	// ReviewMerged means that its proposal was merged.
	ReviewMerged
)

func (c *Cluster) precedesMerge() bool { return c.Review == ReviewDue || c.Review == ReviewOpen }

// mergedLate reports whether a cluster has a new control plane, and needs a slot again for its pools.
func (c *Cluster) mergedLate() bool { return c.Review == ReviewMerged && c.awaitsStart() }

// withdrawal returns why the branch of a proposal is deleted, or nil if it stays.
func (status state) withdrawal() *Waiting {
	const again = ", so its proposal is withdrawn; the hub proposes the upgrade again when the rollout continues"
	switch {
	case status.phase.final():
		return wait(ReasonProposalWithdrawn, "the rollout has ended, so its proposal is withdrawn")
	case status.phase == PhaseHalted:
		return wait(ReasonProposalWithdrawn, "the rollout is halted"+again)
	case status.reason == ReasonVersionSuspended:
		return wait(ReasonProposalWithdrawn, "the release is halted"+again)
	case status.reason == ReasonVersionWithdrawn:
		return wait(ReasonProposalWithdrawn, "the catalog no longer offers the release"+again)
	case status.reason == ReasonVersionAboveMax:
		return wait(ReasonProposalWithdrawn, "the release is above follow.maxVersions"+again)
	}
	return nil
}

// proposalHold returns why the proposal of a cluster must not be merged, or nil. One that has given up its slot has no intent that
// would show that.
func (s *rolloutSnapshot) proposalHold(status state, c *Cluster) *Waiting {
	switch {
	case c.Review != ReviewOpen && c.Reason != ReasonUnexpectedMerge, c.final(), c.Review == ReviewOpen && c.notStarted():
		return nil
	case s.makesWay(&s.Fleet, c) != nil:
		return s.makesWay(&s.Fleet, c)
	case status.phase.continues(), status.reason == ReasonRetrying && c.Retries > 0:
		h := s.schedules.of(c)
		h.recheckFreezes()
		return cmp.Or(stagePaused(c), h.noMachine)
	case status.withdrawal() != nil:
		return status.withdrawal()
	case s.CatalogHold != nil && ReasonIs(s.CatalogHold.Reason, LostRelease):
		return state{PhasePaused, s.CatalogHold.Reason, ""}.withdrawal()
	}
	return new(status.holdReason(nil))
}

// awaitsWithdrawal reports whether a cluster without a slot still has to delete its branch before the rollout ends.
func (s *rolloutSnapshot) awaitsWithdrawal() bool {
	return s.findCluster(func(c *Cluster) bool {
		failed := c.Reason == ReasonProposalWithdrawn && c.RequiresAction
		member := s.Members[c.Member]
		return c.Review == ReviewOpen && !c.Settled && !failed && member.Ready && member.Upgrade && c.Reason != ReasonClaimedByOther
	}) != nil
}

// reviewsSince returns since when all clusters in progress of a wave have only waited for their merge, or zero.
func (w *wave) reviewsSince() (since time.Time) {
	if w.active == 0 {
		return time.Time{}
	}
	for _, c := range w.all() {
		switch {
		case !c.InFlight():
			since = Later(since, c.EndedAt)
		case c.Review != ReviewOpen:
			return time.Time{}
		default:
			since = Later(since, c.Since)
		}
	}
	return since
}

// overdueReview returns the wait of a wave whose slots are all taken by reviews that require action, or nil. With automatic recovery, a
// newer release then supersedes the rollout.
func (s *rolloutSnapshot) overdueReview() (why *Waiting) {
	if s.wave().held == 0 {
		return nil
	}
	for _, c := range s.wave().all() {
		switch {
		case !c.InFlight():
		case c.Reason != ReasonReviewTimedOut:
			return nil
		case why == nil:
			why = s.reported(c).withCluster(c.Path)
		}
	}
	return why
}

// declined reports whether a cluster is deferred until a retry, because a user has deleted its proposal.
func (c *Cluster) declined() bool {
	return c.Phase == Deferred && c.Settled && (c.Reason == ReasonProposalDeleted || c.Reason == ReasonUnexpectedMerge)
}
