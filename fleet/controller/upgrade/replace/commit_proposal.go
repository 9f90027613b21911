// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// The hub sees no pull request, and a squash or a rebase leaves nothing of its commit. It therefore recognizes a merge by the marked
// values, in the branch that the GitOps tool applies or in the cluster. Once v1.36.4 has become v1.36.7 there, the proposal is merged,
// also if someone has made that edit by hand. After an unrelated edit next to a marked line, the proposal would conflict, so the hub
// rewrites it.

// A branch counts as deleted once it has been missing for this long, without a merge. A forge deletes it with the merge, and may show
// the two in any order. The deletion by the hub itself only has to be followed by another read.
const confirmDeletionAfter, confirmWithdrawalAfter = time.Minute, time.Second

// proposes reports whether the commit of an upgrade is a proposal that is not merged, or would be one.
func proposes(u method.Upgrade) bool {
	if u.Object.Status.Commit == nil {
		return u.Repository != nil && u.Repository.Spec.PushBranch != ""
	}
	return u.Object.Status.UnmergedProposal() != nil
}

// observeProposal adds the state of a proposal to a commit.
func observeProposal(u method.Upgrade, c *cluster.Commit) {
	cu, r := u.Object, u.Repository
	c.OnlyProposal = cu.Spec.NotAfter == nil && cu.Spec.NotAfterFor != ""
	if cu.Status.Commit == nil || cu.Status.Commit.Proposal == nil {
		if proposes(u) {
			c.Proposal.State = cluster.ProposalDue
		}
		return
	}
	p := cu.Status.Commit.Proposal
	c.Proposal = cluster.Proposal{
		State: proposalState(cu.Status.Commit), Branch: p.Branch, Into: r.Spec.Branch, Since: p.Since.Time, ReviewTimeout: r.Spec.TimeoutOfReview(),
		Trial: cu.Spec.Trial || cu.Spec.Canary, Repair: repairs(u), DeletionError: r.DeletionError,
		Unexpected: p.Unexpected, Declined: wasDeclined(p),
	}
	if r.Deleted {
		c.Proposal.Into = "its main branch"
	}
	if p.WithdrawnAt != nil {
		c.Proposal.Since = p.WithdrawnAt.Time
	}
	if c.Proposal.State == cluster.ProposalMerged {
		c.Announced = announcesCommit(u)
		c.Proposal.OtherResultPending = c.Reverted != "" && awaitsOtherResult(u)
		return
	}
	c.Phase, c.Announced, c.Proposal.Arrived = cluster.CommitDue, isAnnounced(u, nil), hasArrived(u)
	observeConflict(u, c)
}

// observeConflict finds out whether the main branch has changed so that an open proposal must be rewritten.
func observeConflict(u method.Upgrade, c *cluster.Commit) {
	p, r := u.Object.Status.Commit.Proposal, u.Repository
	if !wasRead(u) || hasProposedValue(u, p) {
		return
	}
	if edits, err := (Method{}).PlannedEdits(u); err == nil && len(edits) > 0 {
		c.Proposal.Outdated = p.Edits != "" && p.Edits != r.EditsID(edits) && r.Tip != ""
		c.Proposal.Rewritable = r.Tip == p.Hash && r.MayRewrite()
	}
}

// repairs reports whether a cluster stays broken until its proposal is merged. spec.repair is also set for one that has recovered.
func repairs(u method.Upgrade) bool {
	return u.Repository.Rollback || u.Object.Spec.Repair && !u.State.StableHealth().Good()
}

// awaitsOtherResult reports whether a merge has left a version or an image in Git that the cluster has yet to get.
func awaitsOtherResult(u method.Upgrade) bool {
	c, others := u.Object.Status.Commit, u.Repository.Reading
	others.Markers = slices.DeleteFunc(slices.Clone(others.Markers), func(m commit.Marker) bool { return m.Version() != "" })
	return u.State.Lacks(versionInGit(u)) || others.Changed(c.Proposal.Values) && !u.State.TemplateChanged(c.Templates)
}

// versionInGit returns the first marked version, or without one that of the target.
func versionInGit(u method.Upgrade) string {
	for _, m := range u.Repository.Markers {
		if m.Version() != "" {
			return m.Version()
		}
	}
	return u.Groups[0].Version
}

func proposalState(c *fleetv1.CommitStatus) cluster.ProposalState {
	switch p := c.Proposal; {
	case c.Hash != "":
		return cluster.ProposalMerged
	case p.WithdrawnAt != nil && p.DeletedAt != nil:
		return cluster.ProposalWithdrawn
	case p.WithdrawnAt != nil:
		return cluster.ProposalWithdrawing
	case p.DeletedAt != nil:
		return cluster.ProposalDeleted
	case p.Hash == "":
		return cluster.ProposalSent
	}
	return cluster.ProposalOpen
}

// wasDeclined reports whether a user has deleted the branch.
func wasDeclined(p *fleetv1.Proposal) bool { return p.DeletedAt != nil && p.WithdrawnAt == nil }

// wasRead reports whether the marked values were read after the last change of the specs.
func wasRead(u method.Upgrade) bool {
	return !u.Repository.At.IsZero() && len(u.Repository.Markers) > 0
}

// hasArrived reports whether the specs show a proposal that may still be merged. A new template alone may be from any commit.
func hasArrived(u method.Upgrade) bool {
	c := u.Object.Status.Commit
	return c.Proposal.DeletedAt == nil && !c.OnlyTemplates && missingInSpecs(u) == ""
}

// isMerged goes by the values alone, since a squash leaves nothing else of the commit. Once the branch is known to be gone, other values
// than the target are no longer its result.
func isMerged(u method.Upgrade, p *fleetv1.Proposal) bool {
	if p.Hash != "" && p.DeletedAt == nil {
		return hasTarget(u) || hasArrived(u) || hasProposedValue(u, p)
	}
	newer := func(m commit.Marker) bool { return version.Downgrades(m.Version(), u.Groups[0].Version) }
	return hasTarget(u) && !slices.ContainsFunc(u.Repository.Markers, newer)
}

// hasProposedValue reports whether a value that a proposal changes has its target. Another version counts too, since that starts an upgrade
// for which the pools must be held. Any other edit only outdates the proposal, unless its branch has gone with it.
func hasProposedValue(u method.Upgrade, p *fleetv1.Proposal) bool {
	r := u.Repository.Reading
	if r.Tip == "" {
		return r.Changed(p.Values)
	}
	pending, _ := fill(r.Markers, u.Object, declaredStatus(u)) // Without a known target, any change may be the merge.
	r.Markers = slices.DeleteFunc(slices.Clone(r.Markers), func(m commit.Marker) bool {
		isVersion := m.Version() != "" && !m.UsesValues()
		return !isVersion && slices.ContainsFunc(pending, func(e commit.Edit) bool { return e.Marker == m })
	})
	return r.Changed(p.Values)
}

// confirmedProposal is ConfirmedCommit for a proposal that is not known to be merged. c is a copy of status.commit.
func confirmedProposal(u method.Upgrade, c *fleetv1.CommitStatus) *fleetv1.CommitStatus {
	p, r, spec := c.Proposal, u.Repository, &u.Object.Spec
	confirmBranch(u, p)
	switch {
	case wasRead(u) && isMerged(u, p):
		c.Hash, c.Since = r.Head, *fleetv1.WholeSeconds(r.At)
		p.Unexpected = p.WithdrawnAt != nil || p.DeletedAt != nil || spec.Hold != nil
	case p.Hash == "" && p.WithdrawnAt == nil && r.DoubtUntil.IsZero():
		return nil
	case !wasRead(u):
	case p.DeletedAt != nil && p.WithdrawnAt != nil && spec.Intent == fleetv1.IntentRun:
		return nil
	case p.DeletedAt == nil && isGone(u, p):
		p.DeletedAt = fleetv1.WholeSeconds(r.At)
	case !u.Object.Status.Settled:
		return withCurrentPrevious(u, c)
	}
	return c
}

func isGone(u method.Upgrade, p *fleetv1.Proposal) bool {
	r, after := u.Repository, confirmDeletionAfter
	if p.WithdrawnAt != nil {
		after = confirmWithdrawalAfter
	}
	return !r.MissingSince.IsZero() && r.At.Sub(r.MissingSince) >= after
}

// withCurrentPrevious updates the templates and the values that the merge will replace. Other commits may change them during a review.
func withCurrentPrevious(u method.Upgrade, c *fleetv1.CommitStatus) *fleetv1.CommitStatus {
	if _, err := (Method{}).PlannedEdits(u); err != nil {
		return c
	}
	current := (Method{}).NewCommit(u)
	current.Base, current.Since, current.Proposal = c.Base, c.Since, c.Proposal
	current.Proposal.Values = u.Repository.Values()
	return current
}

// confirmBranch stores the result of the last push of a proposal, or the commit that its branch was found to have.
func confirmBranch(u method.Upgrade, p *fleetv1.Proposal) {
	switch pushed := u.Repository.Proposed; {
	case pushed.Hash != "" && pushed.Hash != p.Hash:
		p.Hash, p.Edits, p.Values = pushed.Hash, pushed.Edits, pushed.Values
	case p.Hash == "":
		p.Hash = u.Repository.Tip
	}
}
