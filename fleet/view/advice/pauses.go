// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// With automatic recovery, a pause or a deferral by the cluster owner requires action only when the patch lag is overdue. A deferral
// that the hub never overrules requires action after policy.DeferralPatience instead, whatever the recovery.

// isOwnerStop reports whether a reason is a pause or a deferral by the cluster owner.
func isOwnerStop(reason string) bool {
	return policy.ReasonIs(reason, policy.UserStop) && policy.ReasonIs(reason, policy.ReleasesSlot)
}

func isPaused(wc *fleetv1.WorkloadCluster) bool {
	return meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition)
}

// reportsPausesByLag reports whether the subject's policy recovers automatically, and has a patch lag. A minor upgrade has none.
func (s subject) reportsPausesByLag() bool {
	return recovers(s) && s.follow().Catalog != "" && !s.ownPolicy().HasPatchPolicies()
}

// awaitsOwner reports whether the owner has stopped an upgrade, and that requires no action yet.
func (a advisor) awaitsOwner(cu *fleetv1.ClusterUpgrade) bool {
	if !isOwnerStop(cu.Status.Reason) {
		return false
	}
	ro, wc := a.rolloutOf(cu), a.ClusterOf(cu)
	s, lasted := a.rolloutSubject(ro), a.observedFor(fleetv1.Instant(cu.Status.Since))
	switch {
	case wc == nil, ro.IsRollback(), !recovers(s):
		return false
	case len(wc.Status.Holds) > 0 && !isPaused(wc): // The hub's holds stop pools that the owner has not paused.
		return lasted < unfinishedPatience
	case !model.Traits(cu).WritesVersion && !isPaused(wc) && len(a.kubelets(cu)) > 1: // k8sd refuses new control plane nodes meanwhile.
		return lasted < unfinishedPatience
	case cu.Status.Reason == policy.ReasonDeferredByOwner && !policy.LimitsDeferral(s.Fleet(ro).DeferralMax):
		return cu.Status.Until != fleetv1.UntilAct
	}
	if lasted < release.LagGrace {
		return true
	}
	// A canary that is paused after its last machine lacks no release, so no lag would ever report it.
	isLagOfCluster := func(l model.ClusterLag) bool { return l.Cluster.Name == wc.Name }
	return s.reportsPausesByLag() && slices.ContainsFunc(s.Series(s.ownPolicy()).Lags(a.now), isLagOfCluster)
}

// ownerStop returns how the owner has stopped a cluster whose lag reports that, or nil. The inventory does not show a paused node group.
func (s subject) ownerStop(wc *fleetv1.WorkloadCluster) *Why {
	if !s.reportsPausesByLag() {
		return nil
	}
	if isPaused(wc) {
		since := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.PausedCondition).LastTransitionTime
		parts := []string{"the cluster is paused"}
		for _, h := range HoldsOf(wc, nil) {
			parts = append(parts, "the unfinished upgrade keeps its hold: "+h.Describe())
		}
		return action(policy.ReasonClusterPaused, strings.Join(parts, "; "), &since)
	}
	history := s.reportedUpgrades(wc)
	if len(history) == 0 {
		return nil
	}
	status := &history[len(history)-1].Status
	deferred := model.OwnerDefers(wc, s.now)
	if status.Reason == policy.ReasonOwnerPaused || status.Reason == policy.ReasonDeferredByOwner && deferred {
		return action(status.Reason, status.Message, status.Since)
	}
	return nil
}

// isStoppedByOwner is ownerStop for a cluster that a rollout has left behind.
func (s subject) isStoppedByOwner(c Cause) bool {
	return slices.ContainsFunc(s.UpgradesOf(s.namespace, c.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		wc := s.ClusterOf(cu)
		return wc != nil && s.ownerStop(wc) != nil
	})
}

// isBriefPause reports whether a Cluster may only be paused for a backup or a move.
func (a advisor) isBriefPause(why *Why) bool {
	return why.Reason == policy.ReasonClusterPaused && a.observedFor(why.Since.Time) < unfinishedPatience
}

// isPostponedByOwner reports whether a deferral postpones PatchOverdue. One to a date does so by at most deferral.max, and without that
// limit any does so until it has lasted for policy.DeferralPatience. Both count from the first deferral of the lag, since an owner who
// defers each release again would otherwise hide it for ever.
func isPostponedByOwner(s subject, l model.ClusterLag) bool {
	wc := l.Cluster
	if isPaused(wc) || !model.OwnerDefers(wc, s.now) {
		return false
	}
	var limit time.Duration
	first := s.now
	for _, cu := range s.reportedUpgrades(wc) {
		if since := fleetv1.Instant(cu.Status.DeferredSince); !since.Before(l.Since) {
			first = policy.Earlier(first, since)
		}
		if ro := s.rolloutOf(cu); cu.Status.Reason == policy.ReasonDeferredByOwner && s.IsCurrent(ro) {
			limit = s.Fleet(ro).DeferralMax
		}
	}
	due := policy.Later(first, l.Since.Add(s.minAges(s.stages())+release.LagGrace))
	if !policy.LimitsDeferral(limit) {
		due = first
		limit = policy.DeferralPatience
	} else if wc.Status.Hold != "" {
		return false
	}
	// The upgrades that show an earlier deferral may have been deleted with their rollouts.
	return limit > 0 && s.now.Before(due.Add(limit)) && !l.Exceeds(limit+releaseInterval, s.now)
}
