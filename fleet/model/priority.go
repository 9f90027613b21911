// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Two policies select the same cluster, and both have a release. Only one can claim it, and that should not depend on which reconcile
// runs first. This file finds the rollout that has precedence, as long as that is able to start clusters.

// contender is a rollout that may start clusters now and has priority over this one.
type contender struct {
	policy  *fleetv1.RolloutPolicy
	rollout *fleetv1.Rollout
	// needsSlots means that it waits for slots which it shares with this rollout. Frequent patches would otherwise starve it.
	needsSlots bool
	// linked means that patchedBy relates the policies. from is then policy.Rival.From.
	linked bool
	from   time.Time
}

// competitors returns, for each cluster, the rollout with a higher priority that currently competes for it.
func (b *builder) competitors() map[fleetv1.LocalRef]*policy.Rival {
	contenders := b.contenders()
	if len(contenders) == 0 {
		return nil
	}
	first := map[fleetv1.LocalRef]contender{}
	for _, cu := range b.hub.ClusterUpgrades {
		c, found := contenders[cu.Spec.Rollout.UID]
		if !found || !c.wants(cu) {
			continue
		}
		at := cu.Spec.WorkloadCluster
		if before, taken := first[at]; !taken || comparePriority(c.policy, before.policy) < 0 {
			first[at] = c
		}
	}
	competitors := make(map[fleetv1.LocalRef]*policy.Rival, len(first))
	for at, c := range first {
		competitors[at] = &policy.Rival{
			Rollout: c.rollout.Namespace + "/" + c.rollout.Name, Priority: int(value(c.policy.Spec.Priority)), From: c.from,
		}
	}
	return competitors
}

// contenders returns the open Rollouts of policies that have priority over this one, by UID.
func (b *builder) contenders() map[types.UID]contender {
	own := b.hub.Policy
	if own == nil {
		return nil
	}
	before := map[types.UID]*fleetv1.RolloutPolicy{}
	for _, p := range b.hub.Policies {
		if p.UID != own.UID && mayStartClusters(p) && !areLinked(p, own) && comparePriority(p, own) < 0 {
			before[p.UID] = p
		}
	}
	found := map[types.UID]contender{}
	for _, ro := range b.hub.Rollouts {
		if p := before[ro.Spec.Policy.UID]; p != nil && ro.DeletionTimestamp.IsZero() && canStartClusters(ro) {
			found[ro.UID] = contender{policy: p, rollout: ro}
		}
		if c, competes := b.linkedContender(ro); competes {
			found[ro.UID] = c
		}
		if b.isMinorUpgradeAbove(ro) && canStartClusters(ro) {
			found[ro.UID] = contender{policy: own, rollout: ro, needsSlots: value(ro.Status.Waiting).Reason == policy.ReasonMaxConcurrency}
		}
	}
	return found
}

func mayStartClusters(p *fleetv1.RolloutPolicy) bool {
	return p.DeletionTimestamp.IsZero() && !p.Spec.Paused && len(p.Spec.Unknown) == 0
}

// isMinorUpgradeAbove reports whether a Rollout of the same policy takes clusters past the minor version of this one. Only an expedited
// patch does not let it go first.
func (b *builder) isMinorUpgradeAbove(ro *fleetv1.Rollout) bool {
	h := b.hub
	if !h.Siblings[ro.UID] || !h.Rollout.Spec.Step || value(ro.Status.Plan).Minor == 0 {
		return false
	}
	_, expedited := Expedited(h.Policy, h.Rollout)
	return !expedited && release.MinorNumber(ro.Spec.Target.Version) > release.MinorNumber(h.Rollout.Spec.Target.Version)
}

// comparePriority sorts policies that compete for the same cluster: by priority, then age, then name.
func comparePriority(a, b *fleetv1.RolloutPolicy) int {
	return cmp.Or(
		cmp.Compare(value(b.Spec.Priority), value(a.Spec.Priority)),
		a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
		cmp.Compare(a.Name, b.Name),
	)
}

// canStartClusters reports whether a rollout is progressing and its wave is not waiting for a time or a user action.
func canStartClusters(ro *fleetv1.Rollout) bool {
	if ro.Status.Phase != fleetv1.RolloutProgressing && ro.Status.Phase != fleetv1.RolloutCatchingUp {
		return false
	}
	return ro.Status.Waiting == nil || !policy.ReasonIs(ro.Status.Waiting.Reason, policy.Idle)
}

// wants reports whether the cluster belongs to the current wave and has not ended.
func (c contender) wants(cu *fleetv1.ClusterUpgrade) bool {
	if c.linked && cu.Spec.Hold != nil {
		return false
	}
	wave := c.rollout.Status.Wave
	return cu.Spec.Ineligible == nil && !policy.ClusterPhase(cu.Status.Phase).Ended() &&
		(c.needsSlots || cu.Spec.Wave == wave || wave == fleetv1.WaveCatchUp)
}

// isOverwritten reports whether another policy has given a witness other images of the same version. Its soak would then test those.
func (b *builder) isOverwritten(cu *fleetv1.ClusterUpgrade) bool {
	isWitness := cu.Spec.Trial || cu.Spec.Wave == fleetv1.WaveCanaries
	if !isWitness || cu.Status.Phase != fleetv1.UpgradeSucceeded || !Traits(cu).WritesVersion {
		return false
	}
	return slices.ContainsFunc(b.hub.ClusterUpgrades, func(later *fleetv1.ClusterUpgrade) bool {
		if later.Spec.WorkloadCluster != cu.Spec.WorkloadCluster {
			return false
		}
		ro, own := ByName(b.hub.Rollouts)[later.Spec.Rollout.Name], b.hub.Rollout.Spec
		isRival := ro != nil && !ro.IsRollback() && ro.Spec.Policy.UID != own.Policy.UID && ro.Spec.Target.Version == own.Target.Version
		// A retry clears the start time, and may fail without a write. Only the node groups show when they were last written.
		wasWrittenLater := func(g fleetv1.OwnerProgress) bool {
			return g.GrantedAt != nil && !g.GrantedAt.Before(cu.Status.EndedAt)
		}
		if !isRival || !slices.ContainsFunc(later.Status.Owners, wasWrittenLater) {
			return false
		}
		return later.Spec.Artifact != cu.Spec.Artifact || !equality.Semantic.DeepEqual(ro.Spec.Target.ClusterAPI, own.Target.ClusterAPI)
	})
}
