// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Fault is why a cluster is not healthy.
type Fault struct {
	Message string
	// Breaks means that an upgrade has left the fault. Suspected means that the hub cannot confirm it.
	Breaks, Suspected bool
	// WaitsUntil is until when the hub waits for the fault to end by itself. It is zero if the hub does not wait.
	WaitsUntil time.Time
	// Outlook says what the hub does about a fault that breaks, with times in RFC 3339. It may be empty.
	Outlook string
}

func (f *Fleet) addHealth() {
	runs := map[key][]*fleetv1.CheckRun{}
	for _, run := range f.State.CheckRuns {
		upgrade := key{run.Namespace, run.Spec.ClusterUpgrade}
		runs[upgrade] = append(runs[upgrade], run)
	}
	for _, c := range f.Clusters {
		machines := meta.FindStatusCondition(c.Object.Status.Conditions, fleetv1.HealthyCondition)
		machines = cmp.Or(machines, &metav1.Condition{Status: metav1.ConditionUnknown})
		c.Fault = cmp.Or(c.faultAfterUpgrade(machines), c.failingCheck(runs), faultOfMachines(machines), suspectedFault(c.Object), c.unconfirmedCheck())
	}
}

// IsBroken reports whether the hub sees a fault that an upgrade has left.
func (c *Cluster) IsBroken() bool { return c.observed && c.Fault != nil && c.Fault.Breaks }

// isUnhealthy reports whether the hub sees another fault. That is usual for a short time during an upgrade.
func (c *Cluster) isUnhealthy() bool {
	return c.observed && c.Fault != nil && !c.Fault.Breaks && !c.Fault.Suspected
}

// usualDisruption is how long a cluster may be unhealthy during an upgrade before its sentence says so.
const usualDisruption = 5 * time.Minute

// unhealthyFor is zero unless the machines of the cluster are unhealthy.
func (c *Cluster) unhealthyFor() time.Duration {
	machines := meta.FindStatusCondition(c.Object.Status.Conditions, fleetv1.HealthyCondition)
	if machines == nil || machines.Status != metav1.ConditionFalse {
		return 0
	}
	return c.fleet.Time.Sub(machines.LastTransitionTime.Time)
}

// isHealthy reports whether the hub sees healthy machines, and neither knows nor suspects a fault.
func (c *Cluster) isHealthy() bool {
	return c.observed && c.Fault == nil && meta.IsStatusConditionTrue(c.Object.Status.Conditions, fleetv1.HealthyCondition)
}

// faultAfterUpgrade returns the fault of a broken cluster, or nil.
func (c *Cluster) faultAfterUpgrade(machines *metav1.Condition) *Fault {
	if undo := c.Object.Status.UndoneRefresh; undo != nil && undo.Controllers == fleetv1.K8sdControllersStopped {
		return &Fault{Message: "k8sd has not started its controllers after an undone refresh", Breaks: true}
	}
	fault := c.faultOfFailedUpgrade(machines)
	if cu := model.BrokenAtRest(c.Object, c.history, c.fleet.Time); fault == nil && cu != nil {
		fault = &Fault{Message: machines.Message, Breaks: true}
		if ro := c.rolloutOf(cu); ro != nil {
			fault.mayRecoverUntil(model.JoinExpectedBy(c.fleet.State.Policy(ro.Namespace, ro.Spec.Policy.Name), ro, cu, c.Object), c.fleet.Time)
		}
	}
	if x := c.Incident; x != nil && x.Broken {
		fault = cmp.Or(fault, &Fault{Message: x.fault, Breaks: true})
		fault.Outlook = cmp.Or(fault.Outlook, x.Outlook)
		if due, err := time.Parse(time.RFC3339, x.Why.Until); err == nil {
			fault.WaitsUntil = policy.Earlier(fault.WaitsUntil, due)
		}
	}
	return fault
}

// faultOfFailedUpgrade needs no incident, which only some policies record. A cluster whose upgrade has failed without harm, as for lack
// of disk space, has no fault.
func (c *Cluster) faultOfFailedUpgrade(machines *metav1.Condition) *Fault {
	s, last := c.fleet.State, c.lastAttempt()
	if last == nil || last.Status.Phase != fleetv1.UpgradeFailed {
		return nil
	}
	ro := c.rolloutOf(last)
	fault := &Fault{Breaks: true}
	switch damage := model.DamageOf(ro, last, c.Object); {
	case damage == model.UnhealthyMachines:
		fault.Message = machines.Message
	case damage == model.FailedCheck && !c.isObservedAfter(last):
		fault.Message = last.Status.Message
	default:
		return nil
	}
	if ro.Status.EndedAt == nil {
		fault.mayRecoverUntil(model.RetryExpectedBy(s.Policy(ro.Namespace, ro.Spec.Policy.Name), ro, last), c.fleet.Time)
	}
	return fault
}

// mayRecoverUntil notes when a fault starts to require action, if that is in the future.
func (f *Fault) mayRecoverUntil(end, now time.Time) {
	if end.After(now) {
		f.WaitsUntil = end
		f.Outlook = "action is required from " + end.UTC().Format(time.RFC3339) + ", unless it recovers"
	}
}

// lastAttempt returns the last upgrade that has changed the cluster, or a later one that has only repeated its checks and failed them.
func (c *Cluster) lastAttempt() *fleetv1.ClusterUpgrade {
	last := c.history.LastChange()
	for _, cu := range c.history {
		hasFailedAgain := cu.Spec.Recheck && cu.Status.Phase == fleetv1.UpgradeFailed
		if hasFailedAgain && last != nil && last.Status.EndedAt.Before(cu.Status.EndedAt) {
			last = cu
		}
	}
	return last
}

// unconfirmedCheck returns the check that has failed after the last upgrade, if its rollout has ended and nothing has run it since.
func (c *Cluster) unconfirmedCheck() *Fault {
	last := c.lastAttempt()
	if last == nil || model.DamageOf(c.rolloutOf(last), last, c.Object) != model.UnconfirmedCheck || c.isObservedAfter(last) {
		return nil
	}
	if last.Status.Phase != fleetv1.UpgradeFailed && c.Incident == nil { // A user has let its soak end without the check.
		return nil
	}
	return &Fault{Message: "a check has failed after its upgrade by rollout " + last.Spec.Rollout.Name + ", and has not run since", Suspected: true}
}

// isObservedAfter reports whether an incident follows the failed check of an upgrade. That shows whether it still fails.
func (c *Cluster) isObservedAfter(cu *fleetv1.ClusterUpgrade) bool {
	p := c.fleet.State.Policy(cu.Namespace, c.rolloutOf(cu).Spec.Policy.Name)
	if p == nil {
		return false
	}
	for _, x := range model.Incidents(p) {
		hasOutlasted := x.Rollback == cu.Spec.Rollout.Name && x.Result == release.NotHealed
		if (x.Upgrade == cu.Name || hasOutlasted) && x.Cause.IsObserved() {
			return true
		}
	}
	return false
}

// failingCheck returns the check for which a running upgrade waits after a machine or after the last one. runs are by upgrade.
func (c *Cluster) failingCheck(runs map[key][]*fleetv1.CheckRun) *Fault {
	for _, cu := range c.history {
		if cu.Status.Reason != policy.ReasonChecking {
			continue
		}
		for _, run := range model.Latest(c.rolloutOf(cu).Status.Checks, runs[key{cu.Namespace, cu.Name}], cu) {
			followsMachine := run.Spec.At == fleetv1.AfterMachine || run.Spec.At == fleetv1.AfterCluster
			if followsMachine && run.Status.Result == fleetv1.CheckFailed {
				return &Fault{Message: model.RunState(run, c.Name).String()}
			}
		}
	}
	return nil
}

func faultOfMachines(machines *metav1.Condition) *Fault {
	if machines.Status != metav1.ConditionFalse {
		return nil
	}
	return &Fault{Message: cmp.Or(machines.Message, machines.Reason)}
}

func suspectedFault(wc *fleetv1.WorkloadCluster) *Fault {
	if wc.Status.UndoneRefresh == nil {
		return nil
	}
	return &Fault{Message: "k8sd may not have started its controllers after an undone refresh", Suspected: true}
}
