// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Cluster API creates no machine for a pool that the hub holds. If a worker is deleted while an upgrade waits a week for its next window,
// the pool stays short for that week. This file reports such pools.

// shortPoolPatience is how long a held pool may lack a machine. It covers the usual wait for a control plane.
const shortPoolPatience = 30 * time.Minute

// heldPools returns the items of a stopped upgrade's holds, or else one for each held pool that lacks a machine.
func (a advisor) heldPools(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	items := a.unexplainedHolds(wc, listed)
	if len(items) > 0 {
		return items
	}
	if items = (lostTemplates{a}).items(wc); len(items) > 0 { // They would also be the cause of a shortage.
		return items
	}
	for _, pool := range a.shortPools(wc) {
		items = append(items, a.shortPool(wc, pool))
	}
	return items
}

// shortPools returns the pools that have exceeded their patience. The status of an unreachable cluster may be outdated.
func (a advisor) shortPools(wc *fleetv1.WorkloadCluster) (overdue []fleetv1.ShortPool) {
	for _, pool := range wc.Status.ShortPools {
		mc := a.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
		current := mc != nil && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition)
		counts := pool.Missing > 0 || awaitsSchedule(a.lastStarted(wc)) // Otherwise its upgrade reports the unready machine.
		if current && counts && len(pool.Holds) > 0 && a.observedFor(pool.Since.Time) >= shortPoolPatience {
			overdue = append(overdue, pool)
		}
	}
	return overdue
}

// awaitsSchedule reports whether an upgrade, which may be nil, waits for a maintenance window, or for the end of a Freeze.
func awaitsSchedule(cu *fleetv1.ClusterUpgrade) bool {
	if cu == nil {
		return false
	}
	return cu.Status.Reason == policy.ReasonFrozen || policy.ReasonIs(cu.Status.Reason, policy.ForWindow)
}

func shortageOf(pool fleetv1.ShortPool) string {
	if pool.Missing == 0 {
		return " has " + text.Count(int(pool.Unready), "unready machine") + ", and is not remediated"
	}
	return " lacks " + text.Count(int(pool.Missing), "machine")
}

// shortageUnder continues the description of a hold with the machines that it keeps from being created.
func (a advisor) shortageUnder(wc *fleetv1.WorkloadCluster, h fleetv1.Hold) (shortage string) {
	for _, pool := range a.shortPools(wc) {
		if slices.Contains(pool.Holds, h) {
			shortage += "; " + pool.Name + shortageOf(pool)
		}
	}
	return shortage
}

func (a advisor) shortPool(wc *fleetv1.WorkloadCluster, pool fleetv1.ShortPool) Item {
	s := a.subjectOf(wc)
	why := "an unfinished upgrade holds it"
	if cu := a.lastStarted(wc); cu != nil {
		s = s.inRolloutOf(cu)
		why = "rollout " + s.rollout + " holds it (" + cu.Spec.Cluster.Name + ": " + policy.Phrase(cu.Status.Reason) + ")"
	}
	what := "MachineDeployment " + pool.Name + " of cluster " + s.label() + shortageOf(pool) + ": " + why
	item := s.itemWith(s.offer(nil, continueHeldUpgrade, refillPool(wc, pool)), poolHeld, what)
	item.Hold = new(holdOf(wc, pool.Holds[0], a.Catalogs))
	return item
}

// lastStarted returns the latest upgrade of a cluster that has started, or nil.
func (a advisor) lastStarted(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	for _, cu := range slices.Backward(a.reportedUpgrades(wc)) {
		if cu.Status.StartedAt != nil || stored.FirstWrite(&cu.Status).Started() {
			return cu
		}
	}
	return nil
}

// continueHeldUpgrade lifts a Freeze or a closed window for one cluster. The hub then starts with the pools that lack a machine.
func continueHeldUpgrade(s subject) []Step {
	if len(s.clusters) == 0 || outcome.Ended(s.ownRollout().Status.Phase) {
		return nil
	}
	when := "continue the upgrade to " + s.ownRollout().Spec.Target.Version + " in all pools of this cluster, "
	switch reason := s.clusters[0].Status.Reason; {
	case reason == policy.ReasonFrozen:
		return bypass("freeze", when+"in spite of the freeze")(s)
	case policy.ReasonIs(reason, policy.ForWindow):
		return bypass("calendar", when+"outside its maintenance windows")(s)
	}
	return nil
}

// refillPool returns the steps with which a pool gets its machines while its upgrade waits.
func refillPool(wc *fleetv1.WorkloadCluster, pool fleetv1.ShortPool) remedy {
	return func(s subject) (steps []Step) {
		first := pool.Holds[0]
		switch own := patchBehind(wc.Status, pool.Name); {
		case first.Kind != "Cluster":
			step := releaseStep(wc, first)
			step.When = "let Cluster API replace the machines of this pool now, and add the missing ones. " +
				holdOf(wc, first, s.Catalogs).Effect() + controlPlaneCaveat(wc.Status)
			return []Step{step}
		case len(pool.Holds) == 1 && own != "" && !scaledInTopology(wc.Status, pool):
			return []Step{{
				When: "let Cluster API add the missing machines with " + own + ", and replace none. Remove the annotation after the upgrade" +
					controlPlaneCaveat(wc.Status),
				Tool: MemberKubectl, Verb: "annotate", Namespace: wc.Spec.Cluster.Namespace,
				Args: []string{"machinedeployments.cluster.x-k8s.io/" + pool.Name, skipVersionSkew},
			}}
		case len(wc.Status.Holds) == 0: // Cluster API would continue with another pool, which the upgrade then pauses.
			return []Step{{When: "let the upgrade continue. See what it waits for", Verb: "explain", Args: []string{wc.Path()}, ReadOnly: true}}
		}
		for _, h := range wc.Status.Holds { // A deferred pool gets the version only after those that have it are done.
			step := releaseStep(wc, h)
			step.When = "Then release this hold too"
			if len(steps) == 0 {
				step.When = "let Cluster API replace the machines of all pools now, and add the missing ones. " + holdOf(wc, h, s.Catalogs).Effect()
			}
			steps = append(steps, step)
		}
		return steps
	}
}

// skipVersionSkew turns off the preflight check with which a ClusterClass adds no machine to a pool that is behind its control plane.
const skipVersionSkew = "machineset.cluster.x-k8s.io/skip-preflight-checks=ControlPlaneVersionSkew"

// patchBehind returns the version of a pool if its control plane has a later patch of the same minor version; otherwise it is empty.
func patchBehind(s fleetv1.WorkloadClusterStatus, name string) string {
	for _, pool := range s.Pools {
		if cp := s.ControlPlane; pool.Name == name && cp != nil && version.Newer(cp.Version, pool.Version) && !version.LaterMinor(cp.Version, pool.Version) {
			return pool.Version
		}
	}
	return ""
}

// scaledInTopology reports whether a deferred pool lacks more machines than its own replicas explain.
func scaledInTopology(s fleetv1.WorkloadClusterStatus, short fleetv1.ShortPool) bool {
	return slices.ContainsFunc(s.Pools, func(pool fleetv1.OwnerStatus) bool {
		wanted := short.Missing
		for _, machines := range pool.ByKubelet {
			wanted += machines.Count
		}
		return pool.Name == short.Name && wanted > pool.Replicas
	})
}

// controlPlaneCaveat does not rely on the outdated machines of a ClusterClass, which has one for as long as a pool is deferred.
func controlPlaneCaveat(s fleetv1.WorkloadClusterStatus) string {
	cp := cmp.Or(s.ControlPlane, &fleetv1.OwnerStatus{})
	if len(cp.ByKubelet) > 1 || s.ClusterClass == "" && cp.Outdated > 0 {
		return ". Cluster API may add no worker until the control plane is upgraded"
	}
	return ""
}
