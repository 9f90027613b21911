// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// An AfterMachine check that fails before the upgrade must not keep a repair from its second machine. Workloads compares with its
// baseline. Any other check is sampled before the first machine, and is ignored if that fails. It is then sampled before each further
// machine, and applies from its first pass. A sample is a run with recordsBaseline, whose failure counts against nothing.

// betweenMachines returns the runs of the AfterMachine checks, and their samples.
func (c Checks) betweenMachines(cu *fleetv1.ClusterUpgrade, hasStarted bool) (runs []*fleetv1.CheckRun) {
	sample := func(check string, at fleetv1.CheckPoint, attempt string) {
		run := c.newRun(fleetv1.PolicyCheck{Name: check, At: at}, cu.Spec.Wave, cu, "baseline "+attempt)
		run.Spec.RecordsBaseline = true
		if state := c.State(run, ""); state.Result != policy.CheckFailed || !state.Done {
			runs = append(runs, run)
		}
	}
	batch := attemptOf(cu) + " " + c.Refreshed
	for _, run := range c.at(fleetv1.AfterMachine, cu, batch) {
		name := run.Spec.Check
		if !c.Specs[name].IsReadOnly() {
			continue // The upgrade does not start.
		}
		if !hasStarted && c.Specs[name].Builtin != fleetv1.BuiltinWorkloads {
			sample(name, fleetv1.BeforeCluster, attemptOf(cu))
		}
		if c.isIgnored(name, cu) {
			sample(name, fleetv1.AfterMachine, batch)
		} else {
			runs = append(runs, run)
		}
	}
	return runs
}

// isIgnored reports whether a sample of a check has failed in an upgrade, and none has passed.
func (c Checks) isIgnored(name string, cu *fleetv1.ClusterUpgrade) bool {
	failed := false
	for _, run := range c.Runs {
		if s := &run.Spec; !s.RecordsBaseline || s.Check != name || s.ClusterUpgrade != cu.Name {
			continue
		}
		if run.Status.Result == fleetv1.CheckPassed {
			return false
		}
		failed = failed || run.Status.Result == fleetv1.CheckFailed
	}
	return failed
}

// IgnoredBetweenMachines names the AfterMachine checks that currently hold no machine of an upgrade.
func (c Checks) IgnoredBetweenMachines(cu *fleetv1.ClusterUpgrade) (names []string) {
	hasStarted := slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.GrantedAt != nil })
	if !hasStarted || cu.Status.EndedAt != nil || cu.Status.Phase == fleetv1.UpgradeVerifying {
		return nil
	}
	for _, run := range c.at(fleetv1.AfterMachine, cu, "") {
		if c.isIgnored(run.Spec.Check, cu) {
			names = append(names, run.Spec.Check)
		}
	}
	return names
}
