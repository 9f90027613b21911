// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// unfinishedPatience is how long a stopped upgrade may leave a machine draining or joining while all other machines are healthy.
const unfinishedPatience = 24 * time.Hour

// flapPatience is how long ill health must last if it has started after the rollout.
const flapPatience = 30 * time.Minute

// rollbackPatience is how long a rollback may take to start if nothing holds it.
const rollbackPatience = 10 * time.Minute

// handOverPatience is how long the next rollout may take to start the repair of a cluster.
const handOverPatience = time.Minute

// broken returns an item for a cluster that a rollout has left unhealthy, until another upgrade has started there. It omits
// a cluster that is already listed.
func (a advisor) broken(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	why := conditionProblem(wc.Status.Conditions, fleetv1.HealthyCondition, metav1.ConditionTrue)
	if why == nil || slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) }) {
		return nil
	}
	upgrades := a.UpgradesOf(wc.Namespace, wc.Path())
	last := hubstate.ClusterHistory(upgrades).LastChange()
	if last == nil || a.ClusterOf(last) == nil || wc.Status.ClaimedBy != "" || !a.hasBroken(last, wc, why) {
		last = model.BrokenAtRest(wc, upgrades, a.now)
		// The rollout of a failed upgrade reports that itself, and so does a rollback.
		if last == nil || isFailed(last) || a.rollbackOf(last) != nil {
			return nil
		}
		if ro := a.rolloutOf(last); ro != nil && a.now.Before(model.JoinExpectedBy(a.Policy(ro.Namespace, ro.Spec.Policy.Name), ro, last, wc)) {
			return nil
		}
	}
	s := a.subjectOf(wc).inRolloutOf(upgrades[len(upgrades)-1])
	s.isBroken = true
	what := "cluster " + s.label() + " is unhealthy after rollout " + last.Spec.Rollout.Name + ", and its repair has not started"
	return []Item{s.item(clusterBroken, what, Cause{wc.Path(), action(clusterBroken, why.Message, why.Since)})}
}

// hasBroken reports whether the ill health of a cluster counts against its last upgrade. A running rollout reports that itself,
// until it leaves the cluster to a rollback.
func (a advisor) hasBroken(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, unhealthy *Why) bool {
	ro := a.rolloutOf(cu)
	unstable := meta.IsStatusConditionFalse(wc.Status.Conditions, fleetv1.StableCondition)
	switch rollback := a.rollbackOf(cu); {
	case ro != nil && a.isExplained(ro, cu):
		return false
	case rollback != nil:
		return a.now.Sub(rollback.CreationTimestamp.Time) >= rollbackPatience
	case ro == nil, !outcome.Ended(ro.Status.Phase), cu.Spec.Skip, a.mayBeFlap(ro, wc, unhealthy):
		return false
	case isHandedOver(a.Policy(ro.Namespace, ro.Spec.Policy.Name), ro, cu, a.now):
		return false
	case cu.Status.Phase == fleetv1.UpgradeFailed:
		return model.LeftUnhealthy(cu, wc)
	case cu.Status.Phase == fleetv1.UpgradeSucceeded: // Its soak may have been cut short.
		artifact := ro.Status.ArtifactOf(cu)
		return unstable && artifact.Cluster == cu.Path() && artifact.Evidence != fleetv1.ArtifactPassed
	}
	return unstable || !isPaused(wc) && a.now.Sub(unhealthy.Since.Time) >= unfinishedPatience
}

// replaceRelease applies to a cluster that a failed refresh has left unhealthy. The next patch of its policy starts there despite that.
func replaceRelease(s subject) []Step {
	p, ro := s.Policy(s.namespace, s.policyName), s.ownRollout()
	isRepairable := func(cu *fleetv1.ClusterUpgrade) bool {
		return isFailed(cu) && !model.Traits(cu).WritesVersion && model.LeftUnhealthy(cu, s.ClusterOf(cu))
	}
	if p == nil || p.HasPatchPolicies() || len(cancelForSuccessor(s)) > 0 || !slices.ContainsFunc(s.stoppedChanges(), isRepairable) {
		return nil
	}
	const cause, effect = "if the release is at fault, ", ", which refreshes the unready machine first"
	catalog := s.Catalog(s.namespace, s.catalogName())
	switch next := s.ownStep().Next; {
	case p.Spec.Target.Follow == nil:
		return kubectl(cause+"set a newer one as the target"+effect, "edit", []string{"rolloutpolicy", p.Name})
	case version.Newer(next, ro.Spec.Target.Version):
		return []Step{{When: cause + "wait for " + next + effect + ". See the releases", Verb: "versions", ReadOnly: true}}
	case catalog != nil && catalog.Spec.Source != "": // It lists the next release by itself.
		return []Step{{When: cause + "wait for the next one" + effect + ". See the releases", Verb: "versions", ReadOnly: true}}
	}
	return []Step{addToCatalog(cause+"add a newer one"+effect, s.catalogName(), version.MinorOf(ro.Spec.Target.Version)+".…")}
}

// isHandedOver reports whether a rollout has just been superseded, before its failed cluster required action. An action that was
// required already lasts until the repair starts. p may be nil.
func isHandedOver(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) bool {
	endedAt := fleetv1.Instant(ro.Status.EndedAt)
	if p == nil || ro.Status.Phase != fleetv1.RolloutSuperseded || now.Sub(endedAt) >= handOverPatience {
		return false
	}
	return model.RetryExpectedBy(p, ro, cu).After(endedAt)
}

// mayBeFlap reports whether a cluster has been healthy since a rollout ended, until a moment ago.
func (a advisor) mayBeFlap(ro *fleetv1.Rollout, wc *fleetv1.WorkloadCluster, unhealthy *Why) bool {
	since := fleetv1.Instant(unhealthy.Since)
	if unstable := conditionProblem(wc.Status.Conditions, fleetv1.StableCondition, metav1.ConditionTrue); unstable != nil {
		since = policy.Earlier(since, fleetv1.Instant(unstable.Since))
	}
	return since.After(fleetv1.Instant(ro.Status.EndedAt)) && a.now.Sub(since) < flapPatience
}

// concerns reports whether an item is about a cluster or its management cluster.
func (item Item) concerns(wc *fleetv1.WorkloadCluster) bool {
	switch {
	case item.Namespace != wc.Namespace:
		return false
	case item.Kind == "ManagementCluster":
		return item.Name == wc.Spec.ManagementCluster && item.Reason == fleetv1.UnreachableReason
	}
	path := wc.Path()
	return item.Name == path || slices.ContainsFunc(item.Causes, func(c Cause) bool { return c.Cluster == path })
}

// awaitsFinish reports whether the hub finishes the version of a cluster after a running rollout of a newer one.
func (a advisor) awaitsFinish(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(a.UpgradesOf(wc.Namespace, wc.Path()), func(cu *fleetv1.ClusterUpgrade) bool {
		ro := a.rolloutOf(cu)
		if ro == nil || ro.Status.EndedAt != nil || cu.Spec.Ineligible == nil || wc.Status.ControlPlane == nil {
			return false
		}
		sameMinor := !version.LaterMinor(ro.Spec.Target.Version, wc.Status.ControlPlane.Version)
		return sameMinor && cu.Spec.Ineligible.Reason == policy.ReasonEarlierStepUnfinished
	})
}
