// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// betweenMachines returns the runs of the AfterMachine checks. What was broken before the upgrade holds no machine: Workloads compares
// with its baseline, and any other check runs once before the first machine to find that out.
func (c Checks) betweenMachines(cu *fleetv1.ClusterUpgrade, hasStarted bool) (runs []*fleetv1.CheckRun) {
	for _, run := range c.at(fleetv1.AfterMachine, cu, attemptOf(cu)+" "+c.Refreshed) {
		name := run.Spec.Check
		if !c.Specs[name].IsReadOnly() {
			continue // The upgrade does not start.
		}
		if !hasStarted && c.Specs[name].Builtin != fleetv1.BuiltinWorkloads {
			before := c.newRun(fleetv1.PolicyCheck{Name: name, At: fleetv1.BeforeCluster}, cu.Spec.Wave, cu, "baseline "+attemptOf(cu))
			before.Spec.RecordsBaseline = true
			if c.State(before, "").Result != policy.CheckFailed {
				runs = append(runs, before)
			}
		}
		if !c.failedBefore(name, cu) {
			runs = append(runs, run)
		}
	}
	return runs
}

// failedBefore reports whether the last run of a check before the first machine has failed.
func (c Checks) failedBefore(name string, cu *fleetv1.ClusterUpgrade) bool {
	var last *fleetv1.CheckRun
	for _, run := range c.Runs {
		if s := &run.Spec; !s.RecordsBaseline || s.Check != name || s.ClusterUpgrade != cu.Name || run.Status.ObservedAt == nil {
			continue
		}
		if last == nil || supersedes(run, last) {
			last = run
		}
	}
	return last != nil && last.Status.Result == fleetv1.CheckFailed
}
