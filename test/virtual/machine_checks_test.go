// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// storageFleet is unreadyFleet with a DaemonSet in the canary, whose Pod is unavailable on the nodes with some revisions.
type storageFleet struct {
	revisionFleet
	badRevisions []string
}

func newStorageFleet(t *testing.T, mc virtual.ManagementCluster) *storageFleet {
	t.Helper()
	f := &storageFleet{revisionFleet: unreadyFleet(t, mc, 3)}
	f.OnChange = func(_, after client.Object) {
		if after != nil && after.GetObjectKind().GroupVersionKind().Kind == "Machine" {
			f.breakOn(f.badRevisions...)
		}
	}
	f.breakOn()
	f.Create(&fleetv1.Check{Name: "gate", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	return f
}

func (f *storageFleet) breakOn(revisions ...string) {
	f.badRevisions = revisions
	working := slices.DeleteFunc(f.Nodes(), func(node string) bool {
		return !strings.HasPrefix(node, "a-") || slices.Contains(revisions, f.NodeState(node).Revision)
	})
	f.SetDaemonPods(mgmt, "a", int32(len(working)), 5)
}

// rollOut starts the revisions 4002 for the control plane, and 4003 for the workers.
func (f *storageFleet) rollOut(edits ...func(*fleetv1.RolloutPolicySpec)) {
	f.PublishSnap(oldRelease)
	f.Run(time.Minute)
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, "a", "b")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = []fleetv1.PolicyCheck{{Name: "gate", At: fleetv1.AfterMachine}}
	})
	for _, edit := range edits {
		f.edit(edit)
	}
}

func (f *storageFleet) gateOn(spec fleetv1.CheckSpec) {
	virtual.Edit(f.Env, "gate", func(c *fleetv1.Check) { c.Spec = spec })
}

const (
	noneRefreshed   = "4000 4000 4000 4001 4001 4000 4001"
	canaryRefreshed = "4002 4002 4002 4003 4003 4000 4001"
	allRefreshed    = "4002 4002 4002 4003 4003 4002 4003"
)

var completeDaemons = fleetv1.CheckSpec{Objects: &fleetv1.ObjectsCheck{
	APIVersion: "apps/v1", Kind: "DaemonSet", Expression: "object.status.numberAvailable == 5",
}}

var machineCheckScenarios = map[string]func(*storageFleet){
	"a bad revision reaches one machine, and the next one repairs it": func(f *storageFleet) {
		f.breakOn("4002")
		f.rollOut()
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
		f.wantStatus(`^\S+ is broken\. `, "!ACTION REQUIRED")
		f.await(2*time.Hour, "a", "^Failed CheckFailed .*after 1 machine: .*DaemonSet shop/storage has 4 of 5")
		f.PublishSnap(oldRelease)
		f.wantRevisions(5*time.Hour, 2, allRepaired)
		f.wantAdvice("^$")
	},
	"a retry checks again before the next machine": func(f *storageFleet) {
		f.breakOn("4002")
		f.rollOut(manualRecovery)
		f.await(time.Hour, "a", "^Failed CheckFailed")
		f.request("again", fleetv1.VerbRetry, "a")
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
		f.breakOn()
		f.request("once-more", fleetv1.VerbRetry, "a")
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
	},
	"the first worker waits for the last control plane machine": func(f *storageFleet) {
		f.rollOut()
		f.RunUntil(time.Hour, func() bool { return f.NodeState(f.Nodes()[2]).Refreshing })
		f.breakOn("4002")
		f.wantRevisions(100*time.Minute, 1, "4002 4002 4002 4001 4001 4000 4001")
		f.breakOn()
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
		f.wantRefreshes("a", 1, 1, 1, 1, 1)
	},
	"a batch has two workers, and their damage does not hold the repair": func(f *storageFleet) {
		f.breakOn("4003")
		f.rollOut(func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.MaxConcurrentMachines = new(int32(2)) })
		f.wantRevisions(3*time.Hour, 1, canaryRefreshed)
		f.PublishSnap(oldRelease)
		f.wantRevisions(5*time.Hour, 2, allRepaired)
	},
	"Pods that were unavailable before hold nothing": func(f *storageFleet) {
		f.breakOn("4001", "4003")
		f.rollOut()
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
	},
	"a check of objects holds the second machine": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4002")
		f.rollOut()
		f.wantRevisions(3*time.Hour, 1, brokenControlPlane)
	},
	"a check of objects that failed before holds no machine": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4001")
		f.rollOut()
		f.await(time.Hour, "a", "^Succeeded")
	},
	"a check of objects that fails for 20 seconds at the start holds the second machine": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4001")
		f.rollOut()
		f.await(time.Hour, "a", "before the upgrade: check gate is running")
		f.Run(20 * time.Second)
		f.breakOn("4002")
		f.wantRevisions(3*time.Hour, 1, brokenControlPlane)
	},
	"an ignored check is reported, and applies from its first pass": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4000", "4003") // It passes after the third machine, and fails after the fourth.
		f.rollOut()
		f.await(time.Hour, "a", "is being upgraded")
		f.wantStatus("^No action required", "mgmt/shop/a: check gate is ignored between its machines,")
		f.wantRevisions(time.Hour, 1, "4002 4002 4002 4003 4001 4000 4001")
		f.wantStatus("!is ignored")
	},
	"a retry does not turn off a check of objects": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4002")
		f.rollOut(manualRecovery)
		f.await(time.Hour, "a", "^Failed CheckFailed")
		f.request("again", fleetv1.VerbRetry, "a")
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
	},
	"a check that also runs before the cluster needs a bypass for a repair": func(f *storageFleet) {
		f.gateOn(completeDaemons)
		f.breakOn("4001")
		f.rollOut(func(s *fleetv1.RolloutPolicySpec) {
			s.Checks = append(s.Checks, fleetv1.PolicyCheck{Name: "gate", At: fleetv1.BeforeCluster})
		})
		f.wantRevisions(time.Hour, 1, noneRefreshed)
		f.bypassChecks("a")
		f.await(time.Hour, "a", "^Succeeded")
	},
	"ready Pods are counted without a Lease": func(f *storageFleet) {
		f.StartFault(mgmt, "a", virtual.NoLeaderElection)
		f.breakOn("4002")
		f.rollOut()
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
	},
	"ready Pods are counted if the Lease is forbidden": func(f *storageFleet) {
		f.StartFault(mgmt, "a", virtual.LeaseForbidden)
		f.breakOn("4002")
		f.rollOut()
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
		f.breakOn()
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
	},
	"an unreadable Lease requires action at the timeout": func(f *storageFleet) {
		f.StartFault(mgmt, "a", virtual.LeaseUnreadable)
		f.rollOut()
		f.await(time.Hour, "a", "before the next machine")
		f.Run(9 * time.Minute)
		f.wantAdvice("^$")
		f.wantRevisions(2*time.Minute, 1, brokenControlPlane)
		f.wantAdvice("CheckUnknown.*reading the Lease of kube-controller-manager")
		f.EndFault(mgmt, "a", virtual.LeaseUnreadable)
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
	},
	"a kube-controller-manager that does not return requires action at the timeout": func(f *storageFleet) {
		f.LeaderTime = 24 * time.Hour
		f.rollOut()
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
		f.wantAdvice("CheckUnknown.*waiting until kube-controller-manager renews its Lease")
	},
	"a hub that restarts waits for the Lease again": func(f *storageFleet) {
		f.breakOn("4002")
		f.rollOut()
		f.await(time.Hour, "a", "waiting until kube-controller-manager")
		f.StartHub()
		f.wantRevisions(time.Hour, 1, brokenControlPlane)
	},
	"no machine follows while the hub is down": func(f *storageFleet) {
		f.rollOut()
		f.await(time.Hour, "a", "is being upgraded")
		f.StopHub()
		f.wantRevisions(20*time.Minute, 1, brokenControlPlane)
		f.StartHub()
		f.wantRevisions(3*time.Hour, 1, allRefreshed)
	},
	"a Job is refused before the first machine": func(f *storageFleet) {
		f.gateOn(fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}})
		f.rollOut()
		f.wantRevisions(time.Hour, 1, noneRefreshed)
		f.wantAdvice("cannot run at AfterMachine")
	},
}

func TestACheckRunsBetweenMachines(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for i, name := range slices.Sorted(maps.Keys(machineCheckScenarios)) {
		for k, mc := range refreshEngines {
			if sample.Runs(t, i == 0 || (i+k)%len(refreshEngines) == 0) {
				t.Run(name+" with "+mc.name, func(t *testing.T) {
					t.Parallel()
					machineCheckScenarios[name](newStorageFleet(t, mc.ManagementCluster))
				})
			}
		}
	}
}

func TestNoCheckAfterTheOnlyMachinePassesOnAFrozenStatus(t *testing.T) {
	t.Parallel()
	for _, at := range []fleetv1.CheckPoint{fleetv1.AfterCluster, fleetv1.Soak, fleetv1.Finally} {
		t.Run(string(at), func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "a", ControlPlane: 1})
			f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
			f.Create(&fleetv1.Check{Name: "gate", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
			results := map[fleetv1.CheckResult]bool{}
			f.OnChange = func(_, after client.Object) {
				if run, is := after.(*fleetv1.CheckRun); is && run.Spec.At == at && !run.Spec.Observes && run.Status.Result != "" && !run.Status.Running {
					results[run.Status.Result] = true
				}
			}
			f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Checks = []fleetv1.PolicyCheck{{Name: "gate", At: at}} })
			f.RunUntil(time.Hour, func() bool { return f.NodeState("a-cp-1").Refreshing })
			f.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
			f.Run(time.Hour)
			if diff := cmp.Diff(map[fleetv1.CheckResult]bool{fleetv1.CheckFailed: true}, results); diff != "" {
				t.Errorf("results (-want +got):\n%s", diff)
			}
		})
	}
}
