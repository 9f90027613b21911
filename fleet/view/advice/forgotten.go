// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// A policy with a fixed version cannot include one cluster, or its image fails and is rolled back. Its rollout ends, and no next release
// will come. This file is the safety net of such policies and of minor upgrades, as lag.go is that of the others.

// forgotten finds the clusters that finished rollouts have left without their target.
type forgotten struct{ advisor }

// items returns an item for the clusters that still lack the target of a policy a week after its last rollout has ended,
// unless a user has stopped that or they are listed.
func (a forgotten) items(p *fleetv1.RolloutPolicy, listed []Item) (items []Item) {
	if p.Spec.Paused || p.Spec.Target.Follow != nil && !p.HasPatchPolicies() || len(a.hub()) > 0 {
		return nil
	}
	for _, name := range p.Status.CurrentRollouts() {
		ro := a.Rollout(p.Namespace, name)
		if ro == nil || ro.Status.EndedAt == nil || ro.Status.Phase == fleetv1.RolloutCancelled || a.now.Sub(ro.Status.EndedAt.Time) < release.LagGrace {
			continue
		}
		s := a.rolloutSubject(ro)
		left := slices.DeleteFunc(a.lackingTarget(ro, slices.Concat(listed, items)), func(c Cause) bool { return isTakenCareOf(s, c.Cluster) })
		if len(left) > 0 {
			items = append(items, s.item(leftBehind, fmt.Sprintf(endedWithout, s.label(), text.Count(len(left), "cluster")), left...))
		}
	}
	return append(items, a.withoutRollout(p, slices.Concat(listed, items))...)
}

// withoutRollout returns an item for the clusters whose step has had no rollout for a week, because it can upgrade none of them.
func (a forgotten) withoutRollout(p *fleetv1.RolloutPolicy, listed []Item) []Item {
	hasNoRollout := func(step fleetv1.PolicyStep) bool {
		return step.Rollout == "" && step.Reason == policy.ReasonNoNewerVersion
	}
	if !slices.ContainsFunc(p.Status.Steps, hasNoRollout) {
		return nil
	}
	s := a.subjectOf(p)
	return s.overdueItems(patchOverdue, slices.DeleteFunc(s.Series(p).Lags(s.now), func(l model.ClusterLag) bool {
		return !hasNoRollout(stepOf(p, l)) || !l.Exceeds(0, s.now) || isListed(l.Cluster, listed)
	}))
}

// lackingTarget returns the selected clusters that lack the target of a rollout, except listed ones and those that a user has stopped.
func (a forgotten) lackingTarget(ro *fleetv1.Rollout, listed []Item) (left []Cause) {
	s := a.rolloutSubject(ro)
	series, lagging := s.Series(s.ownPolicy()), map[string]bool{}
	for _, l := range series.Lags(s.now) {
		lagging[l.Cluster.Name] = l.Exceeds(0, s.now) && release.SameMinor(model.ReleaseMinor(s.ownPolicy(), l.Cluster), ro.Spec.Target.Version)
	}
	for _, wc := range series.Selected() {
		cu := s.upgradeIn(ro.Name, wc)
		switch {
		case isListed(wc, listed), cu != nil && a.isStoppedByUser(cu):
		case cu != nil && isObstacle(cu.Spec.Ineligible) && !model.Completed(ro.Spec.Target, cu, wc):
			left = append(left, Cause{wc.Path(), action(cu.Spec.Ineligible.Reason, cu.Spec.Ineligible.Message, ro.Status.EndedAt)})
		case lagging[wc.Name] && !s.ownPolicy().HasPatchPolicies():
			left = append(left, Cause{Cluster: wc.Path()})
		}
	}
	return left
}

// isStoppedByUser reports whether a user has skipped an upgrade, or has requested its rollback.
func (a forgotten) isStoppedByUser(cu *fleetv1.ClusterUpgrade) bool {
	rollback := a.rollbackOf(cu)
	return cu.Spec.Skip || rollback != nil && rollback.Spec.Action != ""
}

// isObstacle reports whether a cluster is ineligible for a release that is meant for it, unlike one with a newer version.
func isObstacle(why *fleetv1.Ineligible) bool {
	if why == nil {
		return false
	}
	return policy.RequiresAction(why.Reason) || why.Reason == policy.ReasonUnsupported || why.Reason == policy.ReasonEarlierStepUnfinished
}
