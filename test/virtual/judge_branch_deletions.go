// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// observeProposals is called after each write by any client.
func (h *history) observeProposals(before, after client.Object) {
	switch cmp.Or(after, before).(type) {
	case *fleetv1.ClusterRepository:
		if r, existed := before.(*fleetv1.ClusterRepository); existed && r.Spec.PushBranch != h.env.repository().PushBranch {
			h.prefixes = append(h.prefixes, seenPrefix{r.Spec.PushBranch, h.env.Clock.Now()})
		}
	case *fleetv1.Rollout, *fleetv1.ClusterUpgrade, *fleetv1.RolloutAction, *fleetv1.RolloutPolicy:
		h.observeCauses()
	}
}

// observeCauses records which branches the hub may delete from now on, and expects it to delete those of a Rollout that has stopped.
func (h *history) observeCauses() {
	for _, b := range h.env.Git.Branches() {
		p, found := h.proposals[b.Name]
		j := h.env.judgeOf(b.Cluster)
		if !found || j == nil || p.obsolete != "" {
			continue
		}
		if cu := h.currentUpgrade(p.holder); cu != nil && cu.Status.AwaitedProposal() != nil {
			p.reported = p.reported || cu.Status.AwaitedProposal().Branch == b.Name
		}
		p.obsolete = j.whyObsolete(b, p)
		h.proposals[b.Name] = p
		if p.obsolete != "" {
			j.expect("its Rollout has stopped", pollTime, func() bool { return j.reachesCluster(b.Cluster) && h.env.Git.accepts() },
				func() finding { return invariant(11, h.outlivesRollout(b.Name)) })
			j.expect("a patch has come", pollTime, func() bool { return j.reachesCluster(b.Cluster) && h.env.Git.accepts() },
				func() finding { return invariant(27, h.delaysPatch(b.Name)) })
		}
	}
}

func (h *history) currentUpgrade(holder claim) *fleetv1.ClusterUpgrade {
	u := h.upgrade(holder.UID)
	if u == nil {
		return nil
	}
	if cu, found := h.env.objects.get(key{hubServer, "ClusterUpgrade", Namespace, u.name}).(*fleetv1.ClusterUpgrade); found && cu.UID == u.uid {
		return cu
	}
	return nil
}

// whyObsolete returns a cause for which the hub may delete a branch; empty if there is none. A Freeze, a pause and a timeout alone are none.
func (j *Judge) whyObsolete(b GitBranch, p seenProposal) string {
	h := j.env.history
	u, cu := h.upgrade(p.holder.UID), h.currentUpgrade(p.holder)
	switch {
	case !p.mergedAt.IsZero(), b.isOvertaken(j.env.Git.head()):
		return "the main branch has other values"
	case p.dismissed:
		return "a reviewer has deleted it before"
	case u == nil:
		return ""
	case cu == nil, cu.DeletionTimestamp != nil, cu.Status.EndedAt != nil, h.isLost(u):
		return "its upgrade has ended"
	case h.requestedSince(u, fleetv1.VerbSkip, u.admittedAt), h.requestedSince(u, fleetv1.VerbRetry, p.proposedAt), h.requested(u, fleetv1.VerbRollback):
		return "a user has ended its attempt"
	case suspends(cu.Status.Reason):
		return "its artifact is suspended"
	case h.yieldsToFix(u):
		return "an expedited patch goes first"
	case h.overtakingPatch(p, true) != "":
		return "a patch goes first"
	}
	return h.whyStopped(u)
}

// overtakingPatch returns a running Rollout for which the proposal of a minor upgrade has to make way; empty if there is none. That is
// an expedited patch or a repair of its cluster, or any other patch whose turn it is after reviewTimeout. forSlot adds those of other
// clusters that wait for a slot.
func (h *history) overtakingPatch(p seenProposal, forSlot bool) string {
	minor, repository := h.upgrade(p.holder.UID), h.env.repository()
	isOverdue := h.env.Clock.Since(p.proposedAt) > repository.TimeoutOfReview()-holdTime
	for _, u := range h.upgrades {
		ro := h.rollouts[u.rollout]
		if MinorsAhead(h.rollouts[minor.rollout].Spec.Target.Version, ro.Spec.Target.Version) <= 0 {
			continue
		}
		cu := h.currentUpgrade(claim{UID: u.uid})
		if cu == nil || !isOutstanding(cu) || h.whyStopped(u) != "" || ro.Status.Phase == fleetv1.RolloutPaused {
			continue
		}
		isSameCluster := u.server == minor.server && u.cluster == minor.cluster
		needsSlot := forSlot && ro.Status.Waiting != nil && ro.Status.Waiting.Reason == "MaxConcurrency"
		isInTheWay := isSameCluster || needsSlot
		if isInTheWay && h.overtakes(ro, cu, isOverdue) {
			return ro.Name
		}
	}
	return ""
}

// overtakes reports whether a patch goes before a proposal: at once if it is urgent, and otherwise in its turn after reviewTimeout.
func (h *history) overtakes(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, isOverdue bool) bool {
	if ro.IsRollback() || cu.Spec.Repair || h.isExpeditedNow(ro) {
		return true
	}
	hasTurn := cu.Spec.Wave == ro.Status.Wave || ro.Status.Wave == fleetv1.WaveCatchUp || cu.Spec.Trial
	return isOverdue && hasTurn
}

func isOutstanding(cu *fleetv1.ClusterUpgrade) bool {
	hasEnded := cu.Status.EndedAt != nil && cu.Status.Phase != fleetv1.UpgradeDeferred && !cu.TriedAgain()
	return cu.Spec.Ineligible == nil && !cu.Spec.Skip && !hasEnded
}

// isExpeditedNow reports whether an Expedite action that has not expired names the version of a Rollout.
func (h *history) isExpeditedNow(ro *fleetv1.Rollout) bool {
	for _, a := range h.actions {
		for _, e := range a.Expedites() {
			isForIt := a.Spec.Policy == ro.Spec.Policy.Name && e.Version() == ro.Spec.Target.Version
			if isForIt && a.Status.Result != fleetv1.ActionRefused && h.env.Clock.Now().Before(e.Until.Time) {
				return true
			}
		}
	}
	return false
}

// delaysPatch finds the branch of a minor upgrade, edited or not, that keeps a patch from its cluster for too long.
func (h *history) delaysPatch(name string) string {
	b, exists := h.env.Git.branches[name]
	p := h.proposals[name]
	if !exists || b.Restored || !p.mergedAt.IsZero() || b.isOvertaken(h.env.Git.head()) || h.upgrade(p.holder.UID) == nil {
		return ""
	}
	if patch := h.overtakingPatch(p, false); patch != "" {
		return name + " still keeps rollout " + patch + " from its cluster"
	}
	return ""
}

func suspends(reason string) bool {
	return slices.Contains([]string{"VersionSuspended", "VersionBlocked", "VersionWithdrawn"}, reason)
}

// whyStopped returns why the Rollout of an upgrade ends or starts no more clusters; empty if it continues.
func (h *history) whyStopped(u *seenUpgrade) string {
	ro, exists := h.env.objects.get(key{hubServer, "Rollout", Namespace, h.rollouts[u.rollout].Name}).(*fleetv1.Rollout)
	if !exists || ro.UID != u.rollout || ro.DeletionTimestamp != nil {
		return "its Rollout is deleted"
	}
	switch phase := ro.Status.Phase; {
	case phase == fleetv1.RolloutHalted && ro.Status.Waiting != nil && ro.Status.Waiting.Reason == "Retrying" && h.requested(u, fleetv1.VerbRetry):
		return "" // The retried cluster runs before the halt ends.
	case ro.Status.EndedAt != nil, phase == fleetv1.RolloutHalted, phase == fleetv1.RolloutCancelled, phase == fleetv1.RolloutSuperseded:
		return "its Rollout is " + string(phase)
	case phase == fleetv1.RolloutCompletedWithFailures: // Its catch-up is over, and it ends after its cleanup.
		return "its Rollout is " + string(phase)
	case ro.Status.Waiting != nil && suspends(ro.Status.Waiting.Reason):
		return "its Rollout waits with " + ro.Status.Waiting.Reason
	}
	return ""
}

func (h *history) outlivesRollout(name string) string {
	b, exists := h.env.Git.branches[name]
	p := h.proposals[name]
	if u := h.upgrade(p.holder.UID); exists && u != nil && p.mergedAt.IsZero() && b.isLeftToWindlass() && h.whyStopped(u) != "" {
		return name + " can still be merged, although " + h.whyStopped(u)
	}
	return ""
}

// judgeDeletion shows the judge a request of Windlass to delete a branch.
func (e *Env) judgeDeletion(b GitBranch) {
	j := e.judgeOf(b.Cluster)
	if j == nil {
		return
	}
	e.history.observeCauses()
	p := e.history.proposals[b.Name]
	if p.obsolete == "" {
		j.report("Windlass deletes "+b.Name, invariant(26, "it is not merged, and its Rollout continues"))
	}
	p.withdrawn = p.mergedAt.IsZero() && !p.dismissed
	e.history.proposals[b.Name] = p
}

// observeDismissal records that a reviewer has deleted a branch.
func (h *history) observeDismissal(name string) {
	if h == nil {
		return
	}
	if p, found := h.proposals[name]; found {
		p.dismissed = true
		h.proposals[name] = p
	}
}
