// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

// isLate reports whether the cluster is behind for another reason than the wait for minAge, staging, its wave or its window. A Freeze is
// such a reason.
func (c *Cluster) isLate() bool {
	isUpgrading := c.observed && c.Progress.Stage == StageUpgrading
	return c.Release.IsBehind() && !isUpgrading && !c.waitsForItsTurn()
}

// hasLongLag reports whether the lag has reached the threshold of the required action PatchOverdue.
func (c *Cluster) hasLongLag() bool {
	limit := advice.OverdueAfter(c.fleet.State, nil)
	for _, p := range c.Policies {
		limit = max(limit, advice.OverdueAfter(c.fleet.State, p))
	}
	return c.Lag() >= limit
}

// Lag returns how long the cluster has been behind.
func (c *Cluster) Lag() time.Duration {
	if !c.Release.IsBehind() {
		return 0
	}
	return max(0, c.fleet.Time.Sub(c.Release.Since))
}

func (c *Cluster) waitsForItsTurn() bool {
	if !c.observed || c.Release.AwaitsCorrection || c.Stop() != "" {
		return false
	}
	current := c.Progress.Current()
	if c.Progress.AwaitsRollout {
		hasMissedOne := current != nil && current.Status.Phase != fleetv1.UpgradeSucceeded
		return !hasMissedOne && c.awaitedPolicyAdvances()
	}
	if c.Progress.Stage != StageWaiting && c.Progress.Stage != StageHolding {
		return false
	}
	return !hasStopped(c.rolloutOf(current)) || c.awaitsPatchBesideMinorUpgrade()
}

// awaitsPatchBesideMinorUpgrade reports whether a stopped minor upgrade is all that the cluster is in, while its next patch is coming.
func (c *Cluster) awaitsPatchBesideMinorUpgrade() bool {
	current := c.Progress.Current()
	p := c.fleet.State.Policy(c.Namespace, c.rolloutOf(current).Spec.Policy.Name)
	isMinor := p.HasPatchPolicies()
	return isMinor && current.Status.StartedAt == nil && c.Progress.NextPatch() != nil && c.awaitedPolicyAdvances()
}

func (c *Cluster) awaitedPolicyAdvances() bool {
	p := c.Progress.CatchesUpIn
	if patch := c.Progress.NextPatch(); patch != nil {
		p = patch.Policy
	}
	return !c.hasLongLag() || !c.fleet.holdsReleases(p)
}

func hasStopped(ro *fleetv1.Rollout) bool {
	return ro.Status.Until == fleetv1.UntilAct || ro.Status.Phase == fleetv1.RolloutHalted || ro.Status.Phase == fleetv1.RolloutPaused
}

// holdsReleases reports whether a policy, or one that it follows, is paused or requires action. follow.after may form a cycle.
func (f *Fleet) holdsReleases(p *fleetv1.RolloutPolicy) bool {
	for range f.State.Policies {
		requiresAction := slices.ContainsFunc(f.Required(), func(item advice.Item) bool {
			return item.Namespace == p.Namespace && item.Policy == p.Name && !policy.ReasonIs(item.Reason, policy.ReleasesSlot)
		})
		if requiresAction || p.Spec.Paused {
			return true
		}
		if p = f.State.Policy(p.Namespace, ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{}).After); p == nil {
			break
		}
	}
	return false
}
