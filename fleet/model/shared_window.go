// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// A minor upgrade and a patch wait for the same clusters and the same window. The minor upgrade goes first where it can start, since the
// cluster would otherwise be upgraded twice, and frequent patches could keep it on the old minor version.

// linkedPolicyOf returns the policy of a Rollout if patchedBy relates that to the policy of this one, and otherwise nil.
func (b *builder) linkedPolicyOf(ro *fleetv1.Rollout) *fleetv1.RolloutPolicy {
	p := Named(b.hub.Policies, ro.Spec.Policy.Name)
	if p == nil || b.hub.Policy == nil || p.UID != ro.Spec.Policy.UID || !areLinked(b.hub.Policy, p) {
		return nil
	}
	return p
}

// isUrgent reports whether a Rollout is a rollback, or has an expedited release.
func isUrgent(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	_, expedited := Expedited(p, ro)
	return expedited || ro.IsRollback()
}

// goesFirst reports whether the Rollout of a linked policy has precedence over this one.
func (b *builder) goesFirst(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	own := b.hub.Policy
	return cmp.Or(
		policy.CompareBools(isUrgent(p, ro), isUrgent(own, b.hub.Rollout)),
		cmp.Compare(value(p.Spec.Priority), value(own.Spec.Priority)),
		policy.CompareBools(p.HasPatchPolicies(), own.HasPatchPolicies()),
	) > 0
}

// linkedContender returns the Rollout of a linked policy as a contender if it has precedence, and waits for nothing but a window or a slot.
func (b *builder) linkedContender(ro *fleetv1.Rollout) (contender, bool) {
	p := b.linkedPolicyOf(ro)
	c, waiting := contender{policy: p, rollout: ro, linked: true}, value(ro.Status.Waiting)
	isWorking := ro.Status.Phase == fleetv1.RolloutProgressing || ro.Status.Phase == fleetv1.RolloutCatchingUp
	switch {
	case p == nil, !isWorking, !b.goesFirst(p, ro):
		return c, false
	case policy.ReasonIs(waiting.Reason, policy.ForWindow): // When that opens, this rollout may be decided first.
		c.from = fleetv1.Instant(waiting.Until)
		return c, waiting.Until != nil
	case waiting.Reason == policy.ReasonMaxConcurrency:
		freesSlot := slices.ContainsFunc(b.elsewhere, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.UID == ro.UID && changesMachines(cu) })
		return c, freesSlot || ro.Status.Active == 0
	}
	return c, waiting.Reason == ""
}

// changesMachines is false for an upgrade that is held or awaits a review, which can last for days.
func changesMachines(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.UnmergedProposal() == nil
}

// linkedActive counts the clusters of the same stage that a linked policy is upgrading, so that both together keep to maxConcurrency.
func (b *builder) linkedActive() (count int) {
	h := b.hub
	if len(b.elsewhere) == 0 || isUrgent(h.Policy, h.Rollout) {
		return 0
	}
	for _, ro := range h.Rollouts {
		p := b.linkedPolicyOf(ro)
		if p == nil || ro.Status.EndedAt != nil {
			continue
		}
		stageOf := h.stageFinder(p)
		sharesWave := h.Policy.HasPatchPolicies() && b.isAtStage(p)
		for _, cu := range b.elsewhere {
			isOwn := sharesWave || value(stageOf(b.recorded(cu))).UID == h.Policy.UID
			if cu.Spec.Rollout.UID == ro.UID && isOwn && changesMachines(cu) {
				count++
			}
		}
	}
	return count
}

// isAtStage reports whether the next cluster of a minor upgrade belongs to a patch policy.
func (b *builder) isAtStage(p *fleetv1.RolloutPolicy) bool {
	next := slices.IndexFunc(b.ownUpgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Intent == fleetv1.IntentWait && !policy.ClusterPhase(cu.Status.Phase).Ended()
	})
	return next >= 0 && b.hub.stageFinder(b.hub.Policy)(b.recorded(b.ownUpgrades[next])) == p
}
