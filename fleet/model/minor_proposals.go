// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/release"
)

// The pull request of an upgrade to v1.36 has the claim on its cluster, and may stay open for weeks. No patch of v1.35 could reach the
// cluster meanwhile. The minor upgrade therefore withdraws its proposal: at once for an expedited patch or a repair, and otherwise
// after reviewTimeout. It proposes again when the patch has finished. That holds for any two rollouts, with or without patchedBy.
//
// Whether a proposal stays away must not depend on what the patch waits for. A withdrawal changes that, so the hub would delete and
// push the branch in a loop.

// patchRollout is a running Rollout of an earlier minor version than a minor upgrade.
type patchRollout struct {
	*fleetv1.Rollout
	policy *fleetv1.RolloutPolicy
	// left has the upgrades that it may still start or finish.
	left map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade
}

// minorProposals relates the proposals of one minor upgrade to the patches of its clusters.
type minorProposals struct {
	builder *builder
	minor   *fleetv1.Rollout
	patches []patchRollout
	// upgrades are those whose proposal is open, withdrawn or still to come.
	upgrades map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade
	// hasWithdrawn means that one of them awaits its return. The minor upgrade then proposes no other cluster ahead of a patch.
	hasWithdrawn bool
}

// proposalsOf finds nothing unless a Rollout is a running minor upgrade.
func (b *builder) proposalsOf(minor *fleetv1.Rollout) *minorProposals {
	h, m := b.hub, &minorProposals{builder: b, minor: minor}
	if !allowsMinor(minor) || minor.Status.EndedAt != nil || len(h.Repositories) == 0 {
		return m
	}
	m.upgrades = map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade{}
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID == minor.UID && b.mayMakeWay(minor, cu) {
			m.upgrades[cu.Spec.WorkloadCluster] = cu
			m.hasWithdrawn = m.hasWithdrawn || value(cu.Status.UnmergedProposal()).WithdrawnAt != nil
		}
	}
	for _, ro := range h.Rollouts {
		isEarlier := release.MinorNumber(ro.Spec.Target.Version) < release.MinorNumber(minor.Spec.Target.Version)
		if p := Named(h.Policies, ro.Spec.Policy.Name); len(m.upgrades) > 0 && isEarlier && p != nil && isUnstopped(ro) {
			m.patches = append(m.patches, patchRollout{ro, p, patchesLeft(ro, h.ClusterUpgrades)})
		}
	}
	return m
}

// mayMakeWay reports whether an upgrade has not changed its cluster, and needs a merge for that. A cluster between two minor versions
// gets no patch anyway.
func (b *builder) mayMakeWay(minor *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	wc := b.recorded(cu)
	if wc == nil || !isLeft(cu) || !RaisesMinor(minor, cu) || machinesOf(wc).MixesMinors() {
		return false
	}
	review := reviewOf(b.hub.Repositories, cu, func() bool { return true })
	return review == policy.ReviewDue || review == policy.ReviewOpen
}

func isUnstopped(ro *fleetv1.Rollout) bool {
	phases := []fleetv1.RolloutPhase{fleetv1.RolloutProgressing, fleetv1.RolloutAwaitingApproval, fleetv1.RolloutCatchingUp}
	return slices.Contains(phases, ro.Status.Phase)
}

// isLeft reports whether an upgrade can continue without a retry.
func isLeft(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Spec.Ineligible != nil || cu.Spec.Skip {
		return false
	}
	needsRetry := cluster.Final(policy.ClusterPhase(cu.Status.Phase)) || isDeclined(&cu.Status)
	return cu.TriedAgain() || !needsRetry
}

func patchesLeft(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade {
	left := map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade{}
	for _, cu := range upgrades {
		if cu.Spec.Rollout.UID == ro.UID && isLeft(cu) && value(cu.Spec.Hold).Reason != policy.ReasonMinorUpgradeUnfinished {
			left[cu.Spec.WorkloadCluster] = cu
		}
	}
	return left
}

// rival returns the patch for which an upgrade of the minor Rollout makes way first, or nil.
func (m *minorProposals) rival(cu *fleetv1.ClusterUpgrade) (first *policy.Rival) {
	if m.upgrades[cu.Spec.WorkloadCluster] != cu {
		return nil
	}
	for _, p := range m.patches {
		from, yields := m.yieldsFrom(cu, p)
		isFirst := first == nil || from.Before(first.From)
		if yields && isFirst {
			first = &policy.Rival{Rollout: p.Namespace + "/" + p.Name, From: from, IsPatch: true}
		}
	}
	return first
}

// yieldsFrom reports whether an upgrade makes way for a patch, and from when. Zero means at once.
func (m *minorProposals) yieldsFrom(cu *fleetv1.ClusterUpgrade, p patchRollout) (from time.Time, yields bool) {
	patch := p.left[cu.Spec.WorkloadCluster]
	isUrgent := p.isUrgentFor(patch)
	if cu.Status.AwaitedProposal() == nil {
		goesFirst := isUrgent || m.hasWithdrawn
		isInTheWay := patch != nil || m.competesForSlots(cu, p) || m.blocksPartner(cu, p)
		return time.Time{}, goesFirst && isInTheWay
	}
	needsSlot := InFlight(cu) && value(p.Status.Waiting).Reason == policy.ReasonMaxConcurrency && m.competesForSlots(cu, p)
	needsSlot = needsSlot || m.blocksPartner(cu, p)
	if isUrgent {
		return time.Time{}, patch != nil || needsSlot
	}
	return m.timeoutOf(cu), p.hasTurn(patch) || needsSlot
}

// isUrgentFor reports whether a patch, which may be nil, waits for no review.
func (p patchRollout) isUrgentFor(patch *fleetv1.ClusterUpgrade) bool {
	repairs := patch != nil && patch.Spec.Repair
	return repairs || isUrgent(p.policy, p.Rollout)
}

// hasTurn reports whether a patch, which may be nil, is in the current wave.
func (p patchRollout) hasTurn(patch *fleetv1.ClusterUpgrade) bool {
	if patch == nil {
		return false
	}
	return patch.Spec.Wave == p.Status.Wave || p.Status.Wave == fleetv1.WaveCatchUp || patch.Spec.Trial
}

// competesForSlots reports whether a proposal counts against a limit under which a patch has other clusters to start. It takes no
// slot of maxConcurrency from another policy.
func (m *minorProposals) competesForSlots(cu *fleetv1.ClusterUpgrade, p patchRollout) bool {
	sharesAll := len(p.policy.Spec.Limits) > 0 || p.Spec.Policy.UID == m.minor.Spec.Policy.UID
	sharesMember := value(value(m.builder.hub.Members[cu.Spec.ManagementCluster]).Spec.MaxConcurrentClusters) > 0
	if !sharesAll && !sharesMember {
		return false
	}
	for _, patch := range p.left {
		isStopped := patch.Status.Phase == fleetv1.UpgradeDeferred || value(patch.Spec.Hold).Reason == policy.ReasonFrozen
		mayStart := !isStopped || patch.Status.Reason == policy.ReasonClaimedByOther
		sharesLimit := sharesAll || patch.Spec.ManagementCluster == cu.Spec.ManagementCluster
		if mayStart && sharesLimit {
			return true
		}
	}
	return false
}

// blocksPartner reports whether a patch has deferred a cluster that shares a perLabel limit with a proposal.
func (m *minorProposals) blocksPartner(cu *fleetv1.ClusterUpgrade, p patchRollout) bool {
	for _, patch := range p.left {
		isPartner := func(l fleetv1.Limit) bool {
			return l.PerLabel != "" && m.builder.group(l, patch) == m.builder.group(l, cu)
		}
		isBlocked := value(patch.Spec.Hold).Reason == policy.ReasonPartnerBroken || patch.Status.Reason == policy.ReasonPartnerBroken
		if isBlocked && slices.ContainsFunc(p.policy.Spec.Limits, isPartner) {
			return true
		}
	}
	return false
}

// timeoutOf returns when the open proposal of an upgrade reaches reviewTimeout.
func (m *minorProposals) timeoutOf(cu *fleetv1.ClusterUpgrade) time.Time {
	repo := value(Named(m.builder.hub.Repositories, cu.Spec.Repository.Name))
	return cu.Status.AwaitedProposal().Since.Add(repo.Spec.TimeoutOfReview())
}

// wait describes the open proposal of an upgrade to a patch that waits for it.
func (m *minorProposals) wait(cu *fleetv1.ClusterUpgrade, p patchRollout) *policy.Waiting {
	why := &policy.Waiting{Reason: policy.ReasonClaimedByOther}
	why.Message = fmt.Sprintf("rollout %s awaits the merge of its minor upgrade of %s, in branch %s", m.minor.Name, cu.Path(), cu.Status.AwaitedProposal().Branch)
	if p.isUrgentFor(p.left[cu.Spec.WorkloadCluster]) {
		why.Message += "; the hub withdraws that proposal"
		return why
	}
	why.Until = m.timeoutOf(cu)
	why.Message += "; from " + why.Until.UTC().Format(time.RFC3339) + " on (reviewTimeout), the hub withdraws that proposal for this patch"
	return why
}

// applyMinorProposals completes the clusters of a minor upgrade that make way for a patch, and those of a patch that wait for that.
func (b *builder) applyMinorProposals(f *policy.Fleet) {
	for _, ro := range b.hub.Rollouts {
		m := b.proposalsOf(ro)
		if ro.UID == b.hub.Rollout.UID {
			m.makeWay(f)
		}
		if i := slices.IndexFunc(m.patches, func(p patchRollout) bool { return p.UID == b.hub.Rollout.UID }); i >= 0 {
			m.holdPatch(f, m.patches[i])
		}
	}
}

// makeWay completes the clusters of the minor upgrade, which are in the order of builder.ownUpgrades.
func (m *minorProposals) makeWay(f *policy.Fleet) {
	for i, cu := range m.builder.ownUpgrades {
		c, rival := &f.Clusters[i], m.rival(cu)
		if rival == nil {
			continue
		}
		c.Rival = rival
		if c.Phase == policy.Deferred && c.Reason == policy.ReasonProposalWithdrawn && c.Settled { // It keeps its place in its wave.
			c.Phase = policy.Pending
		}
	}
}

// holdPatch completes the clusters of a patch, which are in the order of builder.ownUpgrades.
func (m *minorProposals) holdPatch(f *policy.Fleet, p patchRollout) {
	for i, patch := range m.builder.ownUpgrades {
		c, cu := &f.Clusters[i], m.upgrades[patch.Spec.WorkloadCluster]
		if cu == nil {
			continue
		}
		if cu.Status.AwaitedProposal() != nil {
			c.Others.Proposal = m.wait(cu, p)
		}
		// Whatever its priority, the minor upgrade does not go first where it makes way. Each rollout would wait for the other.
		if c.Rival != nil && c.Rival.Rollout == m.minor.Namespace+"/"+m.minor.Name && m.rival(cu) != nil {
			c.Rival = nil
		}
	}
	for _, cu := range m.builder.elsewhere {
		isOpen := m.upgrades[cu.Spec.WorkloadCluster] == cu && cu.Status.AwaitedProposal() != nil
		if !isOpen || !m.competesForSlots(cu, p) {
			continue
		}
		if f.ProposalInSlot == nil || m.timeoutOf(cu).Before(f.ProposalInSlot.Until) {
			f.ProposalInSlot = m.wait(cu, p)
		}
	}
}
