// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// nodeCheckInterval is the time between two checks of nodes, which are not watched.
const nodeCheckInterval = 15 * time.Second

func rollingOut(o Observation, _ time.Time) (Step, bool) {
	if o.RollsOut == "" {
		return Step{}, false
	}
	return wait(RolloutRunning, "%s", o.RollsOut), true
}

func atConcurrencyLimit(o Observation, _ time.Time) (Step, bool) {
	busy := 0
	for _, m := range o.Machines {
		if o.Subject.Serial && m.Deleting {
			return wait(MachineDeleting, "machine %s is being deleted", m.Name), true
		}
		if m.Busy {
			busy++
		}
	}
	if busy < o.limit() {
		return Step{}, false
	}
	return o.waitForBusy()
}

// waitForBusy returns a wait that names a busy machine, preferring one whose upgrade another client requested.
func (o Observation) waitForBusy() (Step, bool) {
	var step Step
	for _, m := range o.Machines {
		switch {
		case !m.Busy:
		case m.Foreign:
			return wait(ForeignUpgrade, "machine %s is upgraded by other controllers", m.Name), true
		case m.Paused:
			return paused(m.Machine), true
		case !m.Marked() && m.Marks.Busy():
			step = wait(AskedByHand, "machine %s has an upgrade request or change id that its node group did not set", m.Name)
		case step.Action == "":
			step = wait(MachineInFlight, "machine %s is being upgraded", m.Name)
		}
	}
	return step, step.Action != ""
}

func notVerified(o Observation, _ time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if m.Deleting || m.Busy {
			continue
		}
		if v := o.verify(m); m.Marked() && o.atTarget(m) && !v.Good() {
			return wait(MachineNotProven, "%s", v.Message), true
		}
		if step := unhealthy(m); o.Subject.Serial && step.Action != "" && !o.startsUnready(m) {
			return step, true
		}
	}
	return Step{}, false
}

// unhealthy returns a wait if a control plane machine is not healthy: no other machine may go down at the same time.
func unhealthy(m Machine) Step {
	h, etcd := m.Health(), m.Etcd()
	switch {
	case !h.Good():
		return wait(MachineUnhealthy, "%s", h.Message)
	case !etcd.Good():
		return wait(MachineUnhealthy, "%s", etcd.Message)
	}
	return Step{}
}

func paused(m capi.Machine) Step {
	return wait(MachinePaused, "machine %s is paused by %s", m.Name, capi.PausedAnnotation)
}

// awaitsPausedMachine keeps a control plane from starting while any machine could not follow, since k8sd would refuse joins until it
// has. A hub checks that itself, and knows which node groups it upgrades.
func awaitsPausedMachine(o Observation, now time.Time) (Step, bool) {
	if !o.manual || !o.startsControlPlane() || o.Plan.Only != "" {
		return Step{}, false
	}
	for _, m := range o.ClusterMachines {
		if m.Paused && !m.Deleting && !o.atTarget(Machine{Machine: m}) {
			step := paused(m)
			step.Recheck = now.Add(nodeCheckInterval) // It may belong to another node group.
			return step, true
		}
	}
	return Step{}, false
}

// startsControlPlane reports whether the next machine would be the first of a control plane.
func (o Observation) startsControlPlane() bool {
	return o.Subject.Serial && !slices.ContainsFunc(o.Machines, o.atTarget)
}

func nodesUnknown(o Observation, now time.Time) (Step, bool) {
	if o.NodeWithoutProxy != "" {
		step := wait(ProxyMissing, "node %s has no k8sd-proxy pod, so it could not be upgraded after the control plane; "+
			"let the DaemonSet k8sd-proxy tolerate its taints", o.NodeWithoutProxy)
		step.Recheck = now.Add(nodeCheckInterval)
		return step, true
	}
	if o.NodesErr == nil {
		return Step{}, false
	}
	step := wait(NodesUnknown, "the workload cluster cannot be read: %s", o.NodesErr)
	step.Recheck = now.Add(nodeCheckInterval)
	return step, true
}

func notReady(o Observation, _ time.Time) (Step, bool) {
	n := len(o.Machines)
	switch ready := o.readiness(); {
	case !ready.Good():
		return wait(NotReady, "%s", ready.Message), true
	case o.ControlPlaneBusy != "":
		return wait(ControlPlaneInFlight, "control plane machine %s is being upgraded", o.ControlPlaneBusy), true
	case o.ControlPlaneAsked != "": // workers must never be newer than the control plane
		return wait(ControlPlaneInFlight, "control plane %s has a pending upgrade, which runs first", o.ControlPlaneAsked), true
	case !o.Subject.Serial, o.Plan.AllowSingleControlPlane, safety.QuorumHolds(n):
		return Step{}, false
	}
	if step, refused := o.refusesAllVersions(); refused { // accepting an outage would not help
		return step, true
	}
	step := wait(NoQuorum, "%d of %d control plane machines are not a quorum, and the plan does not allow that", n-1, n)
	if n == 1 {
		step = wait(SingleControlPlane, "the plan does not allow upgrading a single-machine control plane")
	}
	if o.manual {
		step.Message += ". To accept an outage of the API server, annotate " + o.Subject.Name + " with " + protocol.PlanKey + `='{"allowSingleControlPlane":true}'`
	}
	return step, true
}

// refusesAllVersions returns a refusal of the version guard, if that allows no machine which could start.
func (o Observation) refusesAllVersions() (step Step, refused bool) {
	for _, m := range o.Machines {
		if !isCandidate(o, m) {
			continue
		}
		if step, refused = o.checkVersions(m); !refused {
			break
		}
	}
	return step, refused
}

// awaitsPeers reports why the machine reconciler does not refresh a control plane machine that was already selected.
func awaitsPeers(o Observation, now time.Time) (Step, bool) {
	i := slices.IndexFunc(o.Machines, func(m Machine) bool { return m.Marked() && m.Marks.HasTo && !m.InFlight && !m.Deleting })
	if !o.Subject.Serial || i < 0 || slices.ContainsFunc(o.Machines, func(m Machine) bool { return m.Foreign }) {
		return Step{}, false
	}
	m := o.Machines[i]
	peers := safety.Peers(m.Machine, o.ClusterMachines)
	if why := safety.CheckQuorum(m.Machine, peers, o.Subject.Replicas); why.Reason != "" {
		return wait(Reason(why.Reason), "%s", why.Message), true
	}
	if !o.lockAllows(m) {
		step := wait(Locked, "machine %s holds the lock", o.Holder.Name)
		step.Recheck = now.Add(nodeCheckInterval)
		return step, true
	}
	if o.samples == nil {
		return Step{}, false
	}
	step, _ := o.waitForBusy()
	if why := o.samples.Check(peers, now); why.Reason != "" && why.Reason != safety.Unconfirmed {
		step = wait(Reason(why.Reason), "%s", why.Message)
	}
	step.Recheck = now.Add(nodeCheckInterval) // No watch shows what the Leases have shown by then.
	return step, true
}

// checkVersions returns a wait if the version guard refuses the refresh of a machine.
func (o Observation) checkVersions(m Machine) (Step, bool) {
	refusal := safety.CheckVersions(m.Machine, capi.Want{Target: o.targetFor(m), Version: o.Plan.ExpectedVersion}, o.ClusterMachines)
	if refusal.Reason == "" {
		return Step{}, false
	}
	return wait(Reason(refusal.Reason), "%s", refusal.Message), true
}

// downgraded precedes the waits for health, which a downgrade may be the cause of.
func downgraded(o Observation, _ time.Time) (Step, bool) {
	refusal := safety.Downgraded(capi.Want{Target: o.Marks.To, Version: o.Plan.ExpectedVersion}, o.ClusterMachines)
	return wait(WouldDowngrade, "%s", refusal.Message), refusal.Reason != ""
}

// awaitsFirstMachine lets only one machine of a cluster try a target of unknown version, whatever the concurrency of its node groups.
func awaitsFirstMachine(o Observation, now time.Time) (Step, bool) {
	if !safety.Untested(capi.Want{Target: o.Marks.To, Version: o.Plan.ExpectedVersion}, o.ClusterMachines) {
		return Step{}, false
	}
	for _, m := range o.ClusterMachines {
		first := o.machine(m, true)
		if first.Marks.To == o.Marks.To && !first.Quarantined() && !m.Deleting {
			step := wait(MachineInFlight, "machine %s goes first, to show which version %s installs", m.Name, o.Marks.To)
			step.Recheck = now.Add(nodeCheckInterval) // It may belong to another node group.
			return step, true
		}
	}
	return Step{}, false
}

// versionRefused reports why the machine reconciler does not refresh a machine that was already selected.
func versionRefused(o Observation, _ time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if !m.Marked() || m.Deleting || m.InFlight || !m.Marks.HasTo {
			continue
		}
		if step, refused := o.checkVersions(m); refused {
			return step, true
		}
	}
	return Step{}, false
}

// retryNotPermitted reports a failed machine that cannot be retried now, because each attempt requires the start permission.
func retryNotPermitted(o Observation, now time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if !m.Marked() || m.Deleting || m.InFlight || !m.Marks.HasTo || m.Attempt.FailedAt.IsZero() {
			continue
		}
		if why, waits := notPermitted(o, now); waits {
			return wait(NotPermitted, "machine %s failed and is waiting to be retried: %s", m.Name, why.Message), true
		}
	}
	return Step{}, false
}

// notPermitted checks the start permission. A node group with a plan needs one if a hub has written that plan, or claims the cluster.
// For other node groups a permission is optional, but it must not have expired.
func notPermitted(o Observation, now time.Time) (Step, bool) {
	_, planned := o.Subject.Annotations[protocol.PlanKey]
	hasHub := !o.manual || o.claimed
	lacksPermission := o.StartBefore.IsZero() && planned && hasHub && !o.Subject.isAdopted()
	switch {
	case o.StartBeforeErr != nil:
		return wait(NotPermitted, "%s", o.StartBeforeErr), true
	case lacksPermission && o.manual:
		return wait(NotPermitted, "a hub is upgrading the cluster"), true
	case lacksPermission:
		return wait(NotPermitted, "the cluster has no annotation %s", protocol.StartBeforeKey), true
	case !o.StartBefore.IsZero() && !now.Before(o.StartBefore):
		return wait(NotPermitted, "machines may only start before %s", o.StartBefore.Format(time.RFC3339)), true
	}
	return Step{}, false
}
