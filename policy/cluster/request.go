// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// upgradeNodeGroup returns the next step for the first unfinished node group.
func (s *clusterSnapshot) upgradeNodeGroup(o NodeGroup) Step {
	w := o.notReady()
	if !slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Ours }) {
		w = s.startBlocker()
	}
	if w.Reason == "" && o.requested() {
		return s.rules().progress(s, o)
	}
	if w = cmp.Or(w, s.versionSkew(), s.k8sdBlocker()); w.Reason != "" {
		return s.wait(w)
	}
	var step Step
	switch {
	case !s.deadlineCovers(o):
		step = progressing(policy.ReasonWindowUnknown, "computing the start deadline for %s", o.ID())
	case !o.needsRefresh() && !o.hasPendingWork():
		if step = o.awaitVerification(); !s.started {
			return s.wait(o.notStarted())
		}
	default:
		if step, waits := s.checkBefore(); waits {
			return step
		}
		return s.beforeGrant(s.rules().start(s, o))
	}
	step.CurrentMachine = s.all.inFlight()
	if !s.started {
		step.Phase = policy.Pending
	}
	return step
}

// beforeGrant returns the removal of something that would break the upgrade of a node group, in place of the step that starts it.
func (s *clusterSnapshot) beforeGrant(step Step) Step {
	switch {
	case step.Action != GrantOwner:
	case s.K8sd.write() == DeleteK8sdUpgrade:
		step.Action = DeleteK8sdUpgrade
		step.Message = s.K8sd.Message + ": deleting it"
	case slices.Contains(s.TemplateReleases, TemplateRelease{Group: step.Group}):
		step.Action = SetTemplateRelease
		step.Message = "removing the release annotation from the machine template of " + step.Group
	}
	return step
}

// deadlineCovers reports whether NotAfter was computed for the node group's next unit of work, and so leaves enough time for
// it.
func (s *clusterSnapshot) deadlineCovers(o NodeGroup) bool {
	if c := s.Replacement.Commit; c != nil && c.OnlyProposal {
		return o.Role == ControlPlane && (c.Proposal.State == ProposalDue || !s.commitDue())
	}
	starts := o.needsRefresh() || o.hasReplicasToUpgrade()
	if !starts || s.NotAfter.IsZero() || s.NotAfterFor == "" {
		return true
	}
	return s.NotAfterFor == o.Role && (!o.machinePool() || s.NotAfterPool == o.Name)
}

// requestUpgrade returns the step that starts a node group.
func (o NodeGroup) requestUpgrade(target string) Step {
	step := progressing(policy.ReasonStarting, "requesting the upgrade of %s to %s", o.ID(), target)
	step.Action, step.Group = GrantOwner, o.ID()
	return step
}

// waitFor returns the step of a node group that starts after another one.
func (o NodeGroup) waitFor(other NodeGroup, machine string) Step {
	step := progressing(policy.ReasonWaitingForOwner, "%s is waiting for %s", o.ID(), other.ID())
	step.CurrentMachine = machine
	return step
}

// busy reports whether a node group has the target of this upgrade, or a machine in progress.
func (o NodeGroup) busy() bool { return o.hasOwnRequest() || o.anyMachine(Machine.inFlight) }

// prepare returns the prerequisites of a step before the step itself: the claim, then the writes that the method needs.
func (s *clusterSnapshot) prepare(step Step) Step {
	claimed := s.Claim.State == ClaimOurs
	switch {
	case step.Checks != "", step.Reason == policy.ReasonCleaningUp, step.Action == "" && (step.Phase != policy.Progressing || !claimed):
		return step
	case !claimed:
		step.Action, step.Group = TakeClaim, ""
		return step
	}
	return s.rules().prepare(s, step)
}

// hasReplicasToUpgrade reports whether a node group that is verified as a whole, not by its machines, has work and unverified replicas
// left.
func (o NodeGroup) hasReplicasToUpgrade() bool {
	return o.Summary != nil && o.hasPendingWork() && o.Verified() < o.Replicas
}

// withIdleWrite adds a write that starts and stops nothing to a step without one, so that it never delays another.
func (s *clusterSnapshot) withIdleWrite(step Step) Step {
	switch {
	case cmp.Or(step.Action, None) != None, !s.Access, s.Claim.State != ClaimOurs, s.Paused:
	case s.Replacement.PoolsCoOwned: // It lets the cluster owner delete a deferred pool.
		step.Action = DisownPools
	case s.Replacement.ValuesUnread:
		step.Action = RecordValues
	case s.K8sd.write() == DeleteK8sdUpgrade && s.RefreshesControlPlane():
		step.Action = DeleteK8sdUpgrade
	}
	return step
}
