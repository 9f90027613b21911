// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// A required action belongs to a cluster and a cause. A new rollout times its waits from zero, and each attempt hides a local
// failure, but neither has fixed anything.

// lastingFaults returns the items of clusters that have required action, still have that fault, and are not listed.
func (a advisor) lastingFaults(listed []Item) (items []Item) {
	type group struct {
		namespace, rollout, reason string
	}
	var groups []group
	upgrades, all := map[group][]*fleetv1.ClusterUpgrade{}, map[group][]Cause{}
	for _, wc := range a.WorkloadClusters {
		cu, why := a.lastingFault(wc)
		if why == nil || slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) }) {
			continue
		}
		g := group{cu.Namespace, cu.Spec.Rollout.Name, why.Reason}
		if upgrades[g] == nil {
			groups = append(groups, g)
		}
		upgrades[g] = append(upgrades[g], cu)
		all[g] = append(all[g], Cause{cu.Path(), why})
	}
	for _, g := range groups {
		s := a.rolloutSubject(a.Rollout(g.namespace, g.rollout)).with(upgrades[g]...)
		items = append(items, s.item(g.reason, s.clustersText(s.clusters)+" cannot continue", all[g]...))
	}
	return items
}

// lastingFault returns the latest upgrade of a cluster, and its fault if that has required action before.
func (a advisor) lastingFault(wc *fleetv1.WorkloadCluster) (*fleetv1.ClusterUpgrade, *Why) {
	history := a.reportedUpgrades(wc)
	if len(history) == 0 {
		return nil, nil
	}
	cu := history[len(history)-1]
	if cu.Spec.Skip || a.awaitsOwner(cu) || !a.isUpToDate(cu) {
		return nil, nil
	}
	if a.keepsFailingLocally(cu) {
		f := cu.Status.LocalFailure
		return cu, action(f.Reason, f.Message, &f.Since)
	}
	var since *metav1.Time
	for _, earlier := range slices.Backward(history) {
		if !isSameFault(wc, earlier, cu) {
			break
		}
		if a.hasRequiredAction(earlier) {
			since = earlier.Status.Since
		}
	}
	if since == nil {
		return nil, nil
	}
	return cu, action(cu.Status.Reason, cu.Status.Message, since)
}

// reportedUpgrades returns the upgrades of a cluster that have a status and a Rollout, the oldest first. It omits those that
// only wait for an earlier one.
func (a advisor) reportedUpgrades(wc *fleetv1.WorkloadCluster) []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(slices.Clone(a.UpgradesOf(wc.Namespace, wc.Path())), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Reason == "" || a.ClusterOf(cu) == nil || a.rolloutOf(cu) == nil || halfway{a}.awaitsEarlierUpgrade(cu)
	})
}

func (a advisor) rolloutOf(cu *fleetv1.ClusterUpgrade) *fleetv1.Rollout {
	return a.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
}

// isUpToDate reports whether the latest status of a cluster can be taken as its present state. That status ends with its rollout.
func (a advisor) isUpToDate(cu *fleetv1.ClusterUpgrade) bool {
	ro := a.rolloutOf(cu)
	switch {
	case ro.Status.Phase == fleetv1.RolloutCancelled, a.settled(ro, cu):
		return false
	case !outcome.Ended(ro.Status.Phase):
		return true
	case a.rolloutSubject(ro).isBackInService(cu):
		return false
	case a.IsCurrent(ro): // The inventory shows the health, and LeftBehind takes over the other faults.
		justEnded := a.now.Sub(cmp.Or(fleetv1.Instant(ro.Status.EndedAt), a.now)) < recountDelay
		return justEnded || policy.ReasonIs(cu.Status.Reason, policy.ForHealth)
	}
	return slices.ContainsFunc(a.Rollouts, func(next *fleetv1.Rollout) bool { // It has yet to report on the cluster.
		if next.Spec.Policy.UID != ro.Spec.Policy.UID || outcome.Ended(next.Status.Phase) {
			return false
		}
		return next.Status.Plan == nil || a.upgradeIn(next.Name, a.ClusterOf(cu)) != nil
	})
}

// keepsFailingLocally reports whether a local failure has lasted a day and has recurred late in it, and only the next attempt can show
// its end. The hub sees the end of a drain by Cluster API.
func (a advisor) keepsFailingLocally(cu *fleetv1.ClusterUpgrade) bool {
	f := cu.Status.LocalFailure
	if f == nil || f.Reason == policy.ReasonDrainBlocked && model.Traits(cu).WritesVersion {
		return false
	}
	return a.observedFor(f.Since.Time) >= unfinishedPatience && f.LastAt.Sub(f.Since.Time) >= unfinishedPatience/2
}

// isSameFault reports whether an earlier upgrade has waited for what the latest one waits for. A cluster that has been healthy in
// between has a new fault.
func isSameFault(wc *fleetv1.WorkloadCluster, earlier, latest *fleetv1.ClusterUpgrade) bool {
	if !policy.ReasonIs(latest.Status.Reason, policy.ForHealth) {
		return earlier.Status.Reason == latest.Status.Reason
	}
	unhealthy := conditionProblem(wc.Status.Conditions, fleetv1.HealthyCondition, metav1.ConditionTrue)
	if unhealthy == nil || !policy.ReasonIs(earlier.Status.Reason, policy.ForHealth) {
		return false
	}
	return earlier == latest || !earlier.Status.Since.Before(unhealthy.Since)
}

// hasRequiredAction reports whether a rollout has ended or was replaced while a cluster required action for a fault of its own.
func (a advisor) hasRequiredAction(cu *fleetv1.ClusterUpgrade) bool {
	if ro := a.rolloutOf(cu); a.IsCurrent(ro) && !outcome.Ended(ro.Status.Phase) {
		return false
	}
	if no := cu.Spec.Ineligible; no != nil {
		return policy.RequiresAction(no.Reason) && no.Reason != policy.ReasonFailedBefore
	}
	return cu.Status.Until == fleetv1.UntilAct && policy.ReasonIs(cu.Status.Reason, policy.ReleasesSlot) && !isFailed(cu)
}
