// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// drawChecks gives half of the fleets some checks, unless they have the shortest policy. Most others have workloads for the default check.
func (f *randomFleet) drawChecks() {
	hasChecks := !f.shortest && !f.oneIn(2, "without checks")
	if !hasChecks && !oneOf(f, "workload access", false, true, true) {
		return
	}
	f.jobTime = oneOf(f, "a Job takes", time.Minute, time.Minute, 4*time.Minute, 12*time.Minute, 35*time.Minute)
	for _, name := range f.names("Cluster") {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
		f.SetJobTime(mgmt, name, f.jobTime)
		f.checkedClusters = append(f.checkedClusters, name)
	}
	if !hasChecks {
		return
	}
	f.setChecks(false)
	for _, point := range []fleetv1.CheckPoint{fleetv1.BeforeWave, fleetv1.BeforeCluster, fleetv1.AfterCluster, fleetv1.Soak, fleetv1.Finally} {
		if name := oneOf(f, "check at "+string(point), "", "workloads", "smoke"); name != "" {
			f.checks = append(f.checks, fleetv1.PolicyCheck{Name: name, At: point})
			f.note("check %s at %s", name, point)
			if !f.replace && name == "workloads" && point == fleetv1.AfterCluster { // as in a draft
				f.checks = append(f.checks, fleetv1.PolicyCheck{Name: name, At: fleetv1.AfterMachine})
			}
		}
	}
}

func (f *randomFleet) jobTimeout() time.Duration { return f.jobTime + 9*time.Minute }

func (f *randomFleet) checkEvents() []fleetEvent {
	if len(f.checkedClusters) == 0 {
		return nil
	}
	set := func(state virtual.Workloads) func() {
		return f.with(f.clusters, func(name string) { f.SetWorkloads(mgmt, name, state) })
	}
	return append(f.editorEvents(), []fleetEvent{
		{"break the canary during its upgrade", 25, f.breakCanary},
		{"break workloads", 6, set(virtual.WorkloadsBroken)},
		{"disconnect workloads", 6, set(virtual.WorkloadsUnreachable)},
		{"let Jobs time out", 3, f.with(f.clusters, func(name string) { f.SetJobTime(mgmt, name, 2*f.jobTimeout()) })},
		{"repair workloads", 2, set(virtual.WorkloadsAvailable)},
	}...)
}

// judgeRun compares a result with the workload cluster, at the instant at which it is written.
func (f *randomFleet) judgeRun(before client.Object, run *fleetv1.CheckRun) {
	previous, is := before.(*fleetv1.CheckRun)
	if !is || previous.Status.Result == run.Status.Result || run.Status.Result == fleetv1.CheckUnknown || run.Spec.Cluster == nil {
		return
	}
	state := f.Workloads(mgmt, run.Spec.Cluster.Name)
	if len(f.checkedClusters) == 0 { // With workloadAccess: None, the default check has no workloads that could fail it.
		state = virtual.WorkloadsAvailable
	}
	checksWorkloads := run.Spec.Check == "workloads" || run.Spec.Check == "default-workloads"
	failsNeedlessly := checksWorkloads && run.Status.Result == fleetv1.CheckFailed && state != virtual.WorkloadsBroken
	if state == virtual.WorkloadsUnreachable || failsNeedlessly {
		f.lies = append(f.lies, fmt.Sprintf("run %s has %s while the workloads are %s", run.Name, run.Status.Result, state))
	}
}
