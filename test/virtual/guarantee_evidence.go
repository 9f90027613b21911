// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file has the rules by which the hub changes machines only on evidence: the ninth guarantee, and the parts of the first and the second
// about a cluster that has left its policy, an image that no machine has run, and a cluster that stands in for a canary.

// kindsOfMachines returns the role of each node group with machines, together with its image if that is a value of the release.
func (h *history) kindsOfMachines(u *seenUpgrade) (kinds []string) {
	c, target := h.env.view(u.server, u.cluster), h.targetOf(u)
	order := cmp.Or(u.plannedWith.Upgrade, &fleetv1.PolicyUpgrade{}).Order
	for _, g := range c.includedGroups() {
		kind, omitting := "workers", fleetv1.OrderControlPlaneOnly
		if g.isControlPlane() {
			kind, omitting = "a control plane", fleetv1.OrderWorkersOnly
		}
		if order == omitting || g.replicas() == 0 {
			continue
		}
		if target.ClusterAPI != nil {
			image := c.wantedImage(g, target)
			if slices.ContainsFunc(target.Values, func(v fleetv1.ReleaseValue) bool { return v.Value == image }) {
				kind += " with " + image
			}
		}
		kinds = append(kinds, kind)
	}
	return kinds
}

// joinsUncoveredTrial finds a cluster that starts while another one is the first to run its artifact on one of its kinds of machines.
func (h *history) joinsUncoveredTrial(u *seenUpgrade) string {
	if u.first || u.wave == canaryWave || h.isRollback(u) || u.plannedWith.Canaries.None != nil {
		return ""
	}
	for _, kind := range u.kinds {
		if trying := h.trialOn(kind, u); trying != nil {
			return "it is the second cluster that runs the artifact on " + kind + ", which has not passed: " + h.whyNotPassed(trying)
		}
	}
	return ""
}

// trialOn returns another upgrade that is trying the artifact of u on a kind of machines, unless it has passed on that kind.
func (h *history) trialOn(kind string, u *seenUpgrade) (trying *seenUpgrade) {
	for _, other := range h.upgrades {
		switch {
		case other == u, !slices.Contains(other.kinds, kind), !h.hasRelease(other, u):
		case h.hasPassed(other), h.needsNoSoakOf(other, u):
			return nil
		case other.rollout == u.rollout && h.hasTriedBefore(other, u) && (h.isSoaking(other) || h.isInProgress(other)) && !h.isDismissed(other, u):
			trying = other
		}
	}
	return trying
}

// standsInTooEarly finds the first cluster of a minor upgrade that starts before a canary has even got that minor version.
func (h *history) standsInTooEarly(u *seenUpgrade) string {
	if !u.first || !u.raisesMinor || h.rollouts[u.rollout].Spec.Behind || h.requested(u, fleetv1.VerbUpgradeNow) {
		return ""
	}
	canaries := slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		return other.rollout != u.rollout || other.approvedAs != canaryWave || !other.isEligible
	})
	isSettled := func(canary *seenUpgrade) bool {
		return canary == u || !canary.succeededAt.IsZero() || h.isDismissed(canary, u) || h.requested(canary, fleetv1.VerbResume)
	}
	if len(canaries) == 0 || slices.ContainsFunc(canaries, isSettled) {
		return ""
	}
	return "it stands in for canary " + canaries[0].cluster + " in a minor upgrade"
}

// isUnselected finds the first start of a cluster that its policy has stopped selecting.
func (h *history) isUnselected(u *seenUpgrade) string {
	now := h.env.view(u.server, u.cluster).subject(h.targetOf(u))
	p := h.policyOf(u)
	hasLeft := h.selects(u.plannedWith.Clusters, now) && !h.selects(p.Clusters, now)
	if !hasLeft || len(p.PatchedBy) > 0 || !h.isSeen(u.policy) || !maps.Equal(now.labels, u.labels) {
		return "" // The inventory may not show new labels yet.
	}
	return "its policy no longer selects it"
}

// hasBadMachine reports whether a cluster lacks a ready machine, or has one that is not at the target of an upgrade.
func (h *history) hasBadMachine(u *seenUpgrade) bool {
	isUnhealthy := func(g *group) bool { return g.degraded() || len(g.machines) != g.replicas() }
	return slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, isUnhealthy) || h.lacksTarget(u) != ""
}

// undoesWithoutEvidence finds an automatic rollback of an upgrade whose machines have worked, unless its cluster went first and has not passed.
func (h *history) undoesWithoutEvidence(u *seenUpgrade) string {
	if !h.isRollback(u) || h.isCorrection(u) || h.isRequested(u) {
		return ""
	}
	name := h.rollouts[u.rollout].Spec.Rollback.Upgrade
	i := slices.IndexFunc(h.upgrades, func(other *seenUpgrade) bool { return other.name == name })
	if i < 0 {
		return ""
	}
	switch undone := h.upgrades[i]; {
	case undone.hadBadMachine, undone.admittedWith == nil:
		return ""
	case !h.wentFirst(undone):
		return "it undoes an upgrade whose machines have worked, in a cluster that is neither a canary nor a trial"
	case undone.soak.passed && h.hasReliedOn(undone):
		return "it undoes an upgrade that had passed"
	}
	return ""
}

// wentFirst reports whether a cluster was a canary, or the first with its artifact, its lookup or one of its kinds of machines.
func (h *history) wentFirst(u *seenUpgrade) bool {
	if u.wave == canaryWave || u.approvedAs == canaryWave || u.first {
		return true
	}
	isUncovered := func(kind string) bool {
		return !slices.ContainsFunc(h.upgrades, func(other *seenUpgrade) bool {
			wasEarlier := other != u && other.soak.passed && other.succeededAt.Before(u.admittedAt)
			return wasEarlier && other.policy == u.policy && other.artifact == u.artifact && h.lookupOf(other) == h.lookupOf(u) && slices.Contains(other.kinds, kind)
		})
	}
	return u.plannedWith.Canaries.None == nil && slices.ContainsFunc(u.kinds, isUncovered)
}

// hasReliedOn reports whether the hub knows of a pass: its Rollout has succeeded, or has started a later wave with the same artifact.
func (h *history) hasReliedOn(passed *seenUpgrade) bool {
	return h.rollouts[passed.rollout].Status.Phase == fleetv1.RolloutSucceeded || slices.ContainsFunc(h.upgrades, func(other *seenUpgrade) bool {
		follows := other.admittedAt.After(passed.succeededAt) && !h.wentFirst(other) && !h.requested(other, fleetv1.VerbUpgradeNow)
		return follows && other.rollout == passed.rollout && other.artifact == passed.artifact
	})
}

// replacesOwnersImage finds a catch-up that gives a cluster an artifact again, in place of an unblocked image that it never had before.
func (h *history) replacesOwnersImage(u *seenUpgrade) string {
	target := h.targetOf(u)
	if !h.rollouts[u.rollout].Spec.Behind || target.ClusterAPI == nil {
		return ""
	}
	last, known := h.pastOf(u)
	if last == nil || last.succeededAt.IsZero() || last.artifact != u.artifact || h.env.Clock.Since(last.succeededAt) < time.Minute {
		return ""
	}
	c := h.env.view(u.server, u.cluster)
	listed, _ := h.listing(h.policyOf(u), target.Version)
	for _, g := range c.includedGroups() {
		has, wants := g.image(), c.wantedImage(g, target)
		isNew := wants != "" && has != wants && !known[has] && !strings.Contains(wants, "${")
		if isNew && last.before[g.object.GetName()] != nil && !blocksImage(listed, has) {
			return "it replaces the image " + has + " of its owner with the same release"
		}
	}
	return ""
}

// pastOf returns the last upgrade that has changed the cluster of u before it, and the images that the cluster had before any of them.
func (h *history) pastOf(u *seenUpgrade) (last *seenUpgrade, images map[string]bool) {
	images = map[string]bool{}
	for _, earlier := range h.upgrades {
		if earlier == u || earlier.clusterUID != u.clusterUID || !earlier.changed {
			continue
		}
		last = earlier
		for _, spec := range slices.Concat(slices.Collect(maps.Values(earlier.before))...) {
			images[spec.image] = true
		}
	}
	return last, images
}
