// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// contender is a rollout of another policy that may start clusters now and has priority over this one.
type contender struct {
	policy  *fleetv1.RolloutPolicy
	rollout *fleetv1.Rollout
}

// competitors returns, for each cluster, the rollout with a higher priority that currently competes for it.
func (b *builder) competitors() map[fleetv1.LocalRef]*policy.Rival {
	contenders := b.contenders()
	if len(contenders) == 0 {
		return nil
	}
	first := map[fleetv1.LocalRef]contender{}
	for _, cu := range b.hub.Upgrades {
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
			Rollout: c.rollout.Namespace + "/" + c.rollout.Name, Priority: int(value(c.policy.Spec.Priority)),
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
		if p.UID != own.UID && p.DeletionTimestamp.IsZero() && !p.Spec.Paused && len(p.Spec.Unknown) == 0 &&
			comparePriority(p, own) < 0 {
			before[p.UID] = p
		}
	}
	found := map[types.UID]contender{}
	for _, ro := range b.hub.Rollouts {
		if p := before[ro.Spec.Policy.UID]; p != nil && ro.DeletionTimestamp.IsZero() && canStartClusters(ro) {
			found[ro.UID] = contender{p, ro}
		}
	}
	return found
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
	wave := c.rollout.Status.Wave
	return cu.Spec.Ineligible == nil && !policy.ClusterPhase(cu.Status.Phase).Ended() &&
		(cu.Spec.Wave == wave || wave == fleetv1.WaveCatchUp)
}
