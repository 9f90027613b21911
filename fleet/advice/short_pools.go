// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// shortPoolPatience is how long a held pool may lack a machine. It covers the usual wait for a control plane.
const shortPoolPatience = 30 * time.Minute

// heldPools returns the items of a stopped upgrade's holds, or else one for each held pool that lacks a machine.
func (a advisor) heldPools(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	items := a.unexplainedHolds(wc, listed)
	if len(items) > 0 {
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
		if current && len(pool.Holds) > 0 && a.observedFor(pool.Since.Time) >= shortPoolPatience {
			overdue = append(overdue, pool)
		}
	}
	return overdue
}

// shortageUnder continues the description of a hold with the machines that it keeps from being created.
func (a advisor) shortageUnder(wc *fleetv1.WorkloadCluster, h fleetv1.Hold) (shortage string) {
	for _, pool := range a.shortPools(wc) {
		if slices.Contains(pool.Holds, h) {
			shortage += "; " + pool.Name + " lacks " + text.Count(int(pool.Missing), "machine")
		}
	}
	return shortage
}

func (a advisor) shortPool(wc *fleetv1.WorkloadCluster, pool fleetv1.ShortPool) Item {
	s := a.subjectOf(wc)
	s.name = wc.Path()
	why := "an upgrade that has stopped holds it"
	if cu := a.lastStarted(wc); cu != nil {
		s = s.with(cu)
		s.rollout = cu.Spec.Rollout.Name
		s.policyName = s.ownRollout().Spec.Policy.Name
		why = "rollout " + s.rollout + " holds it, and the cluster is " + string(cu.Status.Phase) + " (" + cu.Status.Reason + ")"
	}
	return Item{
		Kind: s.kind, Namespace: s.namespace, Name: s.name, Policy: s.policyName, Reason: poolHeld,
		What:  "MachineDeployment " + pool.Name + " of cluster " + s.label() + " lacks " + text.Count(int(pool.Missing), "machine") + ": " + why,
		Steps: s.offer(s.offer(nil, continueHeldUpgrade), releaseShortPool(wc, pool)),
		Hold:  new(holdOf(wc, pool.Holds[0], a.Catalogs)),
	}
}

// lastStarted returns the latest upgrade of a cluster that has started, or nil.
func (a advisor) lastStarted(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	for _, cu := range slices.Backward(a.reportedUpgrades(wc)) {
		if cu.Status.StartedAt != nil || write.First(&cu.Status).Started() {
			return cu
		}
	}
	return nil
}

// continueHeldUpgrade lifts a Freeze or a closed window for one cluster. The hub then starts with the pools that lack a machine.
func continueHeldUpgrade(s subject) []Step {
	if len(s.clusters) == 0 || report.Ended(s.ownRollout().Status.Phase) {
		return nil
	}
	when := "continue the upgrade to " + s.ownRollout().Spec.Target.Version + " in all pools of this cluster, "
	switch s.clusters[0].Status.Reason {
	case policy.ReasonFrozen, policy.ReasonWouldNotFinishBeforeFreeze:
		return bypass("freeze", when+"in spite of the freeze")(s)
	case policy.ReasonWindowClosed, policy.ReasonWindowEnded, policy.ReasonNotEnoughTimeLeft:
		return bypass("calendar", when+"outside its maintenance windows")(s)
	}
	return nil
}

// releaseShortPool has a step for each hold of a pool, since it needs to lose both.
func releaseShortPool(wc *fleetv1.WorkloadCluster, pool fleetv1.ShortPool) remedy {
	return func(s subject) (steps []Step) {
		for i, h := range pool.Holds {
			step := releaseStep(wc, h)
			switch {
			case i > 0:
				step.When = "Then release its pause too"
			case h.Kind == "Cluster":
				step.When = "let Cluster API replace the machines of all deferred pools now, and add the missing ones. "
			default:
				step.When = "let Cluster API replace the machines of this pool now, and add the missing ones. "
			}
			if i == 0 {
				step.When += holdOf(wc, h, s.Catalogs).Effect() + controlPlaneCaveat(wc)
			}
			steps = append(steps, step)
		}
		return steps
	}
}

func controlPlaneCaveat(wc *fleetv1.WorkloadCluster) string {
	if cp := wc.Status.ControlPlane; cp != nil && cp.Outdated > 0 {
		return ". Cluster API may add no worker until the control plane is upgraded"
	}
	return ""
}
