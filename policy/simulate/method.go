// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// machineModel simulates the part of a management cluster that upgrades machines.
type machineModel interface {
	// mayStart reports whether the next machine of a node group that was started may start, if the cluster is healthy.
	mayStart(rc *rolloutCluster) bool
	// describe adds the state of the method to the observation of a node group.
	describe(rc *rolloutCluster, index int, o *cluster.NodeGroup)
	// stop implements cluster.WithdrawOwner.
	stop(rc *rolloutCluster)
	// fail makes a batch of machines fail.
	fail(rc *rolloutCluster, batch Batch)
}

func (r *rollout) model() machineModel {
	return [...]machineModel{policy.InPlace: engine{}, policy.Replace: clusterAPI{}}[r.fleet.Method]
}

// engine upgrades machines in place while it has the hub's permission, and gives up on a machine after some attempts.
type engine struct{}

// defaultMaxAttempts matches the default of a RolloutPolicy.
const defaultMaxAttempts = 3

func (engine) mayStart(rc *rolloutCluster) bool { return rc.now.Before(rc.startBefore) }

func (engine) describe(rc *rolloutCluster, index int, o *cluster.NodeGroup) {
	o.PlanMatches, o.Ours = true, index < rc.granted
	if index == rc.granted-1 && rc.upgrading {
		o.To, o.HasTo = target, true
	}
	for i := range o.Machines {
		if m := &o.Machines[i]; m.LastError != "" {
			m.Quarantined, m.Attempts = true, cmp.Or(rc.in.MaxAttempts, defaultMaxAttempts)
		}
	}
}

func (engine) stop(rc *rolloutCluster) { rc.granted, rc.upgrading = rc.granted-1, false }

func (engine) fail(rc *rolloutCluster, _ Batch) {
	rc.failure = cmp.Or(rc.failureText(), "simulated failure")
}

// clusterAPI replaces the machines of a node group until the hub holds it, also while the hub is down. It never gives up, so a machine
// that does not start fails its cluster only after the timeout.
type clusterAPI struct{}

// defaultMachineTimeout matches the default of a RolloutPolicy.
const defaultMachineTimeout = 30 * time.Minute

func (clusterAPI) mayStart(rc *rolloutCluster) bool { return !rc.held }

func (clusterAPI) describe(rc *rolloutCluster, index int, o *cluster.NodeGroup) {
	switch {
	case index < rc.workIndex:
		o.Replacement.Spec = cluster.SpecApplied
	case index == rc.workIndex && rc.upgrading:
		o.Replacement.Spec, o.Ours, o.Held = cluster.SpecRollingOut, rc.holder == rc, rc.held
	default:
		o.Replacement.Spec = cluster.SpecOutdated
	}
	for i := range o.Machines {
		o.Machines[i].LastError = "" // Cluster API reports no errors
	}
}

func (clusterAPI) stop(rc *rolloutCluster) { rc.held = true }

func (clusterAPI) fail(rc *rolloutCluster, batch Batch) {
	rc.failure = "machine " + rc.nextMachine() + " has no Node"
	if text := rc.failureText(); text != "" {
		rc.failure += ": " + text
	}
	o := &rc.stored
	o.ProgressDeadline, o.Worked = cmp.Or(rc.in.MachineTimeout, defaultMachineTimeout), policy.Clock{Since: policy.Earlier(batch.At.Add(rc.work[0].Sync), rc.now)}
	o.Replacement.Blocker = cluster.Blocker{Cause: rc.failure, Advice: "Check its node image", Machine: rc.nextMachine(), Routine: true}
}

// failureText returns the text of the latest MachineFails event of the cluster.
func (rc *rolloutCluster) failureText() string {
	var latest Event
	for _, r := range rc.rollouts {
		for _, e := range r.in.Events {
			if e.Kind == MachineFails && rc.isNamed(e.Cluster) && !e.At.After(rc.now) && !e.At.Before(latest.At) {
				latest = e
			}
		}
	}
	return latest.Text
}
