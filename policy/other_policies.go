// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"time"
)

// The policies staging and production patch v1.35, while a third one with patchedBy takes the clusters of both to v1.36. If each rollout
// decided alone, the minor upgrade could take the canary of v1.35.7 in the middle of its soak, and that patch would lose its evidence. It
// could reach production although the only staging cluster was paused, and never ran v1.36. A patch, in turn, could find a cluster whose
// minor upgrade was cancelled between two workers, and finish that without its approvals.
//
// The caller describes such relations in OtherPolicies, and this file turns them into waits. The patch policy of a cluster is called its
// stage.

// OtherPolicies is how other policies constrain the upgrade of a cluster. The zero value constrains nothing.
type OtherPolicies struct {
	// Stage is the policy in patchedBy that selects the cluster. StagePaused means that this policy is paused.
	Stage       string
	StagePaused bool
	// AwaitedStage is the policy that Stage follows, unless the release has passed there before this rollout.
	AwaitedStage string
	// SoaksFor names a rollout that needs the cluster to stay as it is until SoaksUntil.
	SoaksFor   string
	SoaksUntil time.Time
	// Busy means that a linked policy or a rollback is upgrading the cluster, and reports its own waits.
	Busy bool
	// Unfinished describes a minor upgrade that another policy has not finished in the cluster.
	Unfinished string
	// Proposal is set while the proposal of a minor upgrade has the claim. Until is when that is withdrawn for this patch.
	Proposal *Waiting
}

// stages tracks in which policies of patchedBy the release has passed during this rollout.
type stages struct {
	// applies means that another policy constrains any cluster.
	applies bool
	passed  map[string]bool
	// testers has a cluster that is trying the release, or still may, by its stage.
	testers map[string]*Cluster
	// awaited are the stages for which a cluster of the current wave waits.
	awaited map[string]bool
}

// findStages requires the evidence and the current wave of the snapshot.
func (s *rolloutSnapshot) findStages() (all stages) {
	if s.findCluster(func(c *Cluster) bool { return c.Others != OtherPolicies{} }) == nil {
		return all
	}
	all = stages{applies: true, passed: map[string]bool{}, testers: map[string]*Cluster{}, awaited: map[string]bool{}}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		a := s.artifacts.of(c)
		// The artifact may have passed in another stage. A cluster that is gone vouches for its own only if it was the one that passed.
		mayHavePassed := !c.Removed || a.Cluster == c.Path
		hasResult := s.countsAsEvidence(c) && a.passed() && mayHavePassed
		switch {
		case hasResult:
			all.passed[c.Others.Stage] = true
		// A cluster of a later wave cannot start before the current one ends, so waiting for it would never end.
		case c.Wave <= s.current && s.canProvideEvidence(c) && !c.Removed:
			all.testers[c.Others.Stage] = cmp.Or(all.testers[c.Others.Stage], c)
		}
		if c.Others.AwaitedStage != "" && s.assignment.wave[i] == s.current {
			all.awaited[c.Others.AwaitedStage] = true
		}
	}
	return all
}

// unpassed returns a wait until the release has passed in the stage before that of a cluster.
func (all *stages) unpassed(c *Cluster) *Waiting {
	stage := c.Others.AwaitedStage
	switch {
	case stage == "", all.passed[stage]:
		return nil
	case all.testers[stage] != nil:
		return wait(ReasonWaitingForTrial, "%s of policy %s tries the release first", all.testers[stage].Path, stage)
	}
	return wait(ReasonNotPassedInStaging, "%s has not passed in a cluster of policy %s, and no earlier wave has one left", c.Artifact, stage)
}

// needs reports whether the current wave cannot continue before a cluster of this one's stage has the release.
func (all *stages) needs(c *Cluster) bool {
	return all.awaited[c.Others.Stage] && !all.passed[c.Others.Stage]
}

// mayChange reports whether the progress of another cluster, or the time, can end a wait of this one.
func (all *stages) mayChange(c *Cluster, now time.Time) bool {
	rivalComes := c.Rival != nil && now.Before(c.Rival.From)
	return rivalComes || all.unpassed(c) != nil || now.Before(c.Others.SoaksUntil)
}

// stagePaused returns a wait if the patch policy of a cluster is paused (invariant "Every stop counts").
func stagePaused(c *Cluster) *Waiting {
	if !c.Others.StagePaused {
		return nil
	}
	return wait(ReasonPatchPolicyPaused, "policy %s is paused, which also stops the minor upgrade of its clusters", c.Others.Stage)
}

// soaksElsewhere returns a wait while a cluster soaks for another rollout. UpgradeNow does not wait for a soak.
func (m *decisionTime) soaksElsewhere(c *Cluster) *Waiting {
	until := c.Others.SoaksUntil
	if !m.now.Before(until) || c.urgent(m.now) {
		return nil
	}
	m.recheckAt(until)
	why := wait(ReasonWaitingForSoak, "it soaks for rollout %s until %s", c.Others.SoaksFor, formatTime(until))
	why.Until = until
	return why
}

// unfinishedMinorUpgrade returns a wait if a patch would continue the minor upgrade of another policy.
func unfinishedMinorUpgrade(c *Cluster) *Waiting {
	if c.Others.Unfinished == "" {
		return nil
	}
	return wait(ReasonMinorUpgradeUnfinished, "%s", c.Others.Unfinished)
}

// makesWay returns why a minor upgrade releases a cluster that it has not changed, so that this can get a patch. Otherwise it returns nil.
func (m *decisionTime) makesWay(f *Fleet, c *Cluster) *Waiting {
	switch {
	// Only a proposal can be withdrawn without leaving the cluster partially upgraded.
	case !c.precedesMerge(), c.final():
	case f.LacksFix != nil:
		return wait(ReasonProposalWithdrawn, "an expedited release goes first, so its proposal is withdrawn")
	case c.Rival != nil && c.Rival.IsPatch && m.higherPriorityRollout(c) != nil:
		return wait(ReasonProposalWithdrawn, "the patch of rollout %s goes first, so its proposal is withdrawn; the hub proposes the upgrade again afterwards",
			c.Rival.Rollout)
	}
	return nil
}

// awaitsProposals reports whether the proposal of a minor upgrade has the claim on any cluster.
func (f *Fleet) awaitsProposals() bool {
	return f.findCluster(func(c *Cluster) bool { return c.Others.Proposal != nil }) != nil
}

// awaitedProposal returns the wait of a patch for the proposal of a minor upgrade, which may be nil, without an end that has passed.
func (m *decisionTime) awaitedProposal(proposal *Waiting) *Waiting {
	if proposal == nil {
		return nil
	}
	why := *proposal
	if m.recheckAt(why.Until); !m.now.Before(why.Until) {
		why.Until = time.Time{}
	}
	return &why
}

// withProposal completes the wait of a wave, which may be nil, if only a minor upgrade that awaits its merge can free a slot.
func (s *slots) withProposal(pending *Waiting, m *decisionTime) *Waiting {
	if s.fleet.ProposalInSlot == nil || pending == nil || pending.Reason != ReasonMaxConcurrency || s.taken > 0 {
		return pending
	}
	why := m.awaitedProposal(s.fleet.ProposalInSlot)
	why.Reason = pending.Reason
	why.Message = pending.Message + ": " + why.Message
	return why
}
