// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// leftBehind returns the item of a rollout that has ended. After a cancellation, only half-upgraded clusters require action.
func (a advisor) leftBehind(ro *fleetv1.Rollout) []Item {
	if !a.IsCurrent(ro) || a.hasLeftAnIncident(ro) {
		return nil
	}
	s, reason, what := a.rolloutSubject(ro), leftBehind, endedWithout
	left, more := causes(a.unsettled(ro, isFailed)), 0
	if ro.Status.Phase == fleetv1.RolloutCancelled || ro.Status.Phase == fleetv1.RolloutSuperseded {
		reason, what, left = partiallyUpgraded, "rollout %s has left %s partially upgraded", nil
		for _, cu := range a.filter(ro, a.halfUpgraded) {
			left = append(left, Cause{cu.Path(), action(reason, runs(a.kubelets(cu)), ro.Status.EndedAt)})
		}
	} else if behind, unnamed, automatic := Behind(a.State, ro); !automatic {
		behind = slices.DeleteFunc(behind, func(c Cause) bool { return s.isBrieflyUnhealthy(c) || s.wasJustUpgraded(c) || s.isStoppedByOwner(c) })
		left, more = append(left, slices.DeleteFunc(behind, s.awaitsNextRelease)...), unnamed
	}
	if reason == leftBehind {
		left = s.withOmitted(ro, a.withFailedArtifacts(ro, left))
	}
	if left = slices.DeleteFunc(left, func(c Cause) bool { return isTakenCareOf(s, c.Cluster) || s.isListedAsHeld(c) }); len(left) == 0 {
		return nil
	}
	item := s.item(reason, fmt.Sprintf(what, s.label(), text.Count(len(left)+more, "cluster")), left...)
	item.More = more
	return []Item{item}
}

// runs describes the kubelet versions of a cluster.
func runs(kubelets []string) string {
	known := policy.Filter(kubelets, func(v string) bool { return v != release.Unreported })
	switch len(known) {
	case 0:
		return "its machines report no version"
	case len(kubelets):
		return "it runs " + strings.Join(known, " and ")
	}
	return "it runs " + strings.Join(known, " and ") + ", and a machine reports no version"
}

// isTakenCareOf reports whether another rollout is going to upgrade a cluster, or its minor upgrade has an item of its own.
func isTakenCareOf(s subject, path string) bool {
	return s.planned(s.namespace, path) || s.isInMinorUpgrade(s.namespace, path)
}

// heirOf returns another policy that is going to patch each cluster of some upgrades that a rollout has left, or an empty string.
func heirOf(s *hubstate.State, ro *fleetv1.Rollout, remaining []*fleetv1.ClusterUpgrade) string {
	for _, p := range s.Policies {
		// A policy with a fixed version does not start again by itself once its rollout has ended.
		followsPatches := p.Spec.Target.Follow != nil && !p.HasPatchPolicies() && !p.Spec.Paused
		isLeftOut := func(cu *fleetv1.ClusterUpgrade) bool {
			wc := s.ClusterOf(cu)
			return !s.Selects(p, wc) || version.LaterMinor(ro.Spec.Target.Version, model.OldestKubelet(wc))
		}
		if p.Name != ro.Spec.Policy.Name && followsPatches && len(remaining) > 0 && !slices.ContainsFunc(remaining, isLeftOut) {
			return p.Name
		}
	}
	return ""
}

// awaitsNextRelease reports whether a cluster was not part of a rollout, and the next release that its policy follows includes it.
func (s subject) awaitsNextRelease(c Cause) bool {
	ro := s.ownRollout()
	included := slices.ContainsFunc(s.UpgradesOf(s.namespace, c.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.Name == ro.Name && s.ClusterOf(cu) != nil && !s.isBackInService(cu)
	})
	if included || s.follow().Catalog == "" {
		return false
	}
	return s.ownStep().Next != "" || s.now.Sub(cmp.Or(fleetv1.Instant(ro.Status.EndedAt), s.now)) < releaseInterval
}

// ownStep returns the step of the subject's rollout, or the zero value.
func (s subject) ownStep() fleetv1.PolicyStep {
	return policy.First(s.ownPolicy().Status.Steps, func(step fleetv1.PolicyStep) bool { return step.Rollout == s.rollout })
}

// Behind returns the selected clusters that a rollout does not upgrade, except those that failed in it, and how many more there are.
// automatic means that the hub upgrades them after the rollout has ended.
func Behind(s *hubstate.State, ro *fleetv1.Rollout) (clusters []Cause, more int, automatic bool) {
	p := s.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if p == nil || ro.IsRollback() || !s.IsCurrent(ro) {
		return nil, 0, false
	}
	behind := storedBehind(p, ro)
	for _, path := range behind.Clusters {
		all := s.UpgradesOf(ro.Namespace, path)
		isOwn := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.Name == ro.Name && !isReplaced(s, cu) }
		switch i := slices.IndexFunc(all, isOwn); {
		case i >= 0 && (isFailed(all[i]) || advisor{State: s}.settled(ro, all[i])):
		case i >= 0 && isLeftAlone(s, all[i]):
		case i >= 0 && isOmittedFromCatchUp(all[i]):
			clusters = append(clusters, causes(all[i:i+1])...)
		default:
			clusters = append(clusters, Cause{Cluster: path})
		}
	}
	return clusters, int(behind.Count) - len(behind.Clusters), p.Spec.UpgradesBehind()
}

// isReplaced reports whether another cluster has the name of the one that an upgrade was planned for, as after clusterctl move.
func isReplaced(s *hubstate.State, cu *fleetv1.ClusterUpgrade) bool {
	return s.ClusterOf(cu) == nil && s.Cluster(cu.Namespace, cu.Path()) != nil
}

func isOmittedFromCatchUp(cu *fleetv1.ClusterUpgrade) bool {
	s := &cu.Status
	return s.Phase == fleetv1.UpgradeSkipped || s.Reason == policy.ReasonFailedBefore || s.Reason == policy.ReasonProposalDeleted
}

// storedBehind returns the clusters that a policy lists as behind one of its rollouts.
func storedBehind(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) *fleetv1.ClustersBehind {
	behind := p.Status.Behind
	if i := slices.IndexFunc(p.Status.Steps, func(step fleetv1.PolicyStep) bool { return step.Rollout == ro.Name }); i >= 0 {
		behind = p.Status.Steps[i].Behind
	} else if len(p.Status.Steps) > 0 {
		behind = nil
	}
	return cmp.Or(behind, &fleetv1.ClustersBehind{})
}
