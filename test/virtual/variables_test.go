// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const nodeImageField = "node.image.name"

// variableFixture has the cluster eu with two pools, of which md2 overrides the variable of the node image.
func variableFixture(t *testing.T, edits ...func(*virtual.Cluster)) *fixture {
	t.Helper()
	c := virtual.Cluster{
		Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2, 2}, ImageVariable: nodeImageField,
		Overrides: map[string]string{"md2": virtual.InitialImage},
	}
	for _, edit := range edits {
		edit(&c)
	}
	return newFixture(t, virtual.ManagementCluster{Variables: []string{nodeImageField}}, c)
}

func nodeImageEntry(pool, value string) fleetv1.ClusterVariable {
	return fleetv1.ClusterVariable{Name: "node", Path: "image.name", Pool: pool, Value: value}
}

func variableTarget(version, image string, pools ...fleetv1.ClusterVariable) fleetv1.Target {
	return fleetv1.Target{Version: version, ClusterAPI: &fleetv1.ClusterAPITarget{Variables: append(pools, nodeImageEntry("", image))}}
}

func withAndWithoutNewVersion(t *testing.T, run func(t *testing.T, version string)) {
	t.Helper()
	t.Parallel()
	for _, version := range []string{virtual.InitialVersion, newVersion} {
		t.Run(version, func(t *testing.T) { run(t, version) })
	}
}

// wantGroupOrder compares the node groups in which machines were created, one after another.
func (f *fixture) wantGroupOrder(want ...string) {
	f.t.Helper()
	var got []string
	for _, name := range f.Created {
		got = append(got, strings.Split(name, "-")[1])
	}
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
		f.t.Errorf("order of %q (-want +got):\n%s", f.Created, diff)
	}
}

// wantOutdated compares the outdated machines of cp, md and md2 in the inventory.
func (f *fixture) wantOutdated(want ...int32) {
	f.t.Helper()
	f.Run(time.Minute)
	s := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status
	if diff := cmp.Diff(want, []int32{s.ControlPlane.Outdated, s.Pools[0].Outdated, s.Pools[1].Outdated}); diff != "" {
		f.t.Errorf("outdated machines (-want +got):\n%s", diff)
	}
}

func TestVariablesReachTheControlPlaneAndThenEachPool(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, kind := range []string{virtual.Kubeadm, virtual.Talos} {
			f := variableFixture(t, func(c *virtual.Cluster) { c.Kind, c.Overrides["control-plane"] = kind, "small" })
			f.apply(variableTarget(version, "new-${pool}"))
			f.wantUpgradedOnce()
			f.wantGroupOrder("cp", "md", "md2")
			f.wantOutdated(0, 0, 0)
			wc := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0]
			want := []fleetv1.ClusterVariable{
				nodeImageEntry("", "new-default"), nodeImageEntry("control-plane", "new-control-plane"), nodeImageEntry("md2", "new-md2"),
			}
			if diff := cmp.Diff(want, wc.Status.Variables); diff != "" {
				t.Errorf("%s: inventory (-want +got):\n%s", kind, diff)
			}
			if text, err := json.Marshal(wc); err != nil || strings.Contains(string(text), virtual.Password) {
				t.Errorf("the inventory has the password: %s, %v", text, err)
			}
		}
	})
}

func TestOnlyThePoolWhoseOverrideChangesIsReplaced(t *testing.T) {
	t.Parallel()
	f := variableFixture(t)
	f.Run(time.Hour)
	f.apply(variableTarget(virtual.InitialVersion, virtual.InitialImage, nodeImageEntry("md2", "gpu")))
	f.wantSuccess()
	f.wantGroupOrder("md2")
	f.await(time.Second, "eu", "^Succeeded .*not replaced.*/eu-cp.*/eu-md$")
}

func TestAChangeOfVariablesStopsForAFreeze(t *testing.T) {
	t.Parallel()
	for group, outdated := range map[string][]int32{"-cp": {0, 2, 2}, "-md-": {0, 2, 2}, "-md2": {0, 0, 2}} {
		t.Run(group, func(t *testing.T) {
			f := variableFixture(t)
			f.apply(variableTarget(virtual.InitialVersion, "new"))
			f.awaitStart(group)
			freeze := f.freeze()
			f.wantWorkersStopped()
			f.wantOutdated(outdated...)
			f.Delete(freeze)
			f.wantUpgradedOnce()
			f.wantGroupOrder("cp", "md", "md2")
		})
	}
}

func TestAChangeOfVariablesStopsAtTheEndOfAWindow(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Pools = []int{12, 2} })
	f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
		Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Format("4 15 * * *"))), Duration: minutes(30)}},
	}})
	f.apply(variableTarget(virtual.InitialVersion, "new"), func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(3)}
	})
	f.await(31*time.Minute, "eu", "^Holding Window")
	f.wantWorkersStopped()
	f.await(96*time.Hour, "eu", "^Succeeded")
	f.wantUpgradedOnce()
	f.wantGroupOrder("cp", "md", "md2")
}

func TestAChangeOfVariablesSurvivesACrashAtAnyWrite(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Kind, c.ControlPlane, c.Pools = virtual.Talos, 1, []int{1, 1} })
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	for _, point := range samplePoints(t, f.crashPoints(f.wantUpgradedOnce)) {
		f := point.fork(t)
		f.StartHub()
		f.wantUpgradedOnce()
		if f.wantGroupOrder("cp", "md", "md2"); t.Failed() {
			t.Fatalf("the hub crashed %s", point.text)
		}
	}
}

func TestAChangeOfVariablesSurvivesWritesThatTimeOut(t *testing.T) {
	t.Parallel()
	for name, timeout := range map[string]virtual.WriteTimeout{"dropped": {Dropped: true}, "applied": {}, "late": {Delay: 3 * time.Second}} {
		t.Run(name, func(t *testing.T) {
			f := variableFixture(t)
			f.timeOutEachWrite(1, timeout)
			f.apply(variableTarget(virtual.InitialVersion, "new"))
			f.wantSuccess()
			f.wantGroupOrder("cp", "md", "md2")
		})
	}
}

func TestMachinesWithoutAnUpToDateStatusMustBeReplacedForVariables(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Kind = virtual.Talos })
	f.NoScaling = true
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.await(time.Hour, "eu", `^Failed ProgressDeadlineExceeded \[\w+/eu-cp\]`)
	f.cancelAndRestart()
	f.Run(5 * time.Minute)
	f.wantOutdated(3, 2, 2)
	f.NoScaling = false
	f.reconcileModel()
	f.wantUpgradedOnce()
	f.wantGroupOrder("cp", "md", "md2")
}

func TestAClassThatIgnoresTheVariableNeverSucceeds(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		const failed = "^Failed .*ClusterClass initial ignores variable node.image.name"
		f := variableFixture(t, func(c *virtual.Cluster) { c.IgnoresVariable = true })
		f.apply(variableTarget(version, "new"))
		for _, again := range []func(){func() {}, func() { f.request("again", fleetv1.VerbRetry, "eu") }, f.cancelAndRestart} {
			again()
			f.await(5*time.Minute, "eu", "^Progressing")
			f.Run(3 * time.Hour)
			f.await(time.Second, "eu", failed)
			f.wantOutdated(3, 2, 2)
			if f.isPaused(mgmt, "eu-md") {
				t.Error("a pool that has nothing to replace is still paused")
			}
		}
		f.retarget(variableTarget(version, virtual.InitialImage))
		f.wantSuccess()
	})
}

func TestThePreviousValueUndoesAnImageThatDoesNotBoot(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, kind := range []string{virtual.Kubeadm, virtual.Talos} {
			f := variableFixture(t, func(c *virtual.Cluster) { c.Kind = kind })
			f.apply(variableTarget(version, "bad"))
			f.await(time.Hour, "eu", "^Failed .*eu-cp-4 has no Node")
			f.wantWorkersStopped()
			f.retarget(variableTarget(version, virtual.InitialImage))
			f.wantSuccess()
			f.wantGroupOrder("cp", "md", "md2")
		}
	})
}

func TestACorrectedVariableDoesNotWaitForTheRolloutThatItReplaces(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := variableFixture(t)
		f.apply(variableTarget(version, "bad"))
		f.awaitStart("-cp")
		f.cancel()
		f.Run(time.Minute)
		f.retarget(variableTarget(version, virtual.InitialImage))
		if f.Run(5 * time.Minute); f.Owner(mgmt, "eu").Variable("", nodeImageField) != virtual.InitialImage {
			t.Errorf("the correction is not written: %s", f.state("eu"))
		}
		f.wantSuccess()
		f.wantGroupOrder("cp", "md", "md2")
	})
}

func TestHeldPoolsNeverGetTheImageOfACancelledRollout(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := variableFixture(t)
		f.apply(variableTarget(virtual.InitialVersion, "cancelled"))
		f.awaitStart("-cp")
		f.cancel()
		f.wantWorkersStopped()
		f.wantOutdated(0, 2, 2)
		f.Created = nil
		f.retarget(variableTarget(version, "new"))
		f.wantUpgradedOnce()
		f.wantGroupOrder("cp", "md", "md2")
	})
}

func TestTheRecordOfVariablesIsRemovedAfterACancelledControlPlaneHasFinished(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Pools, c.Overrides = nil, nil })
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.awaitStart("-cp")
	f.cancel()
	if f.Run(time.Hour); len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("left behind: %q", f.Leftovers(mgmt))
	}
}

func TestARevertedVariableIsNotWrittenAgain(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for pool, label := range map[string]string{"": nodeImageField, "md2": nodeImageField + " of md2"} {
			f := variableFixture(t)
			f.applyPools("installer") // Field managers are tracked from the first apply.
			f.apply(variableTarget(version, "new-${pool}"))
			f.awaitStart("-cp")
			f.Owner(mgmt, "eu").SetVariable(pool, nodeImageField, virtual.InitialImage)
			f.await(time.Minute, "eu", `^Failed ChangedByOther .*field manager "kubectl-edit" set variable `+label+` in Cluster/eu to "initial"`)
			f.wantWorkersStopped()
			f.request("again", fleetv1.VerbRetry, "eu")
			f.wantSuccess()
		}
	})
}

func TestARevertedVariableStopsThePoolInProgress(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := variableFixture(t)
		f.apply(variableTarget(version, "new-${pool}"))
		f.awaitStart("-md-")
		f.Owner(mgmt, "eu").SetVariable("md2", nodeImageField, virtual.InitialImage)
		f.await(time.Minute, "eu", "^Failed ChangedByOther")
		f.wantWorkersStopped()
	})
}

func TestAnOverrideWithoutTheStringIsRefused(t *testing.T) {
	t.Parallel()
	f := variableFixture(t)
	f.Owner(mgmt, "eu").SetVariable("md", "node.size", "large")
	f.apply(variableTarget(newVersion, "new-${pool}"), noCanaries)
	f.Run(5 * time.Minute)
	f.await(time.Second, "eu", "Refused .*variable node.image.name of md is missing")
	f.wantGroupOrder()
}

func TestTheVariablesOfAMachinePoolDoNotChange(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := variableFixture(t, func(c *virtual.Cluster) { c.MachinePools = []int{1} })
		f.apply(variableTarget(version, "new"), noCanaries)
		f.Run(5 * time.Minute)
		f.await(time.Second, "eu", "Refused .*would change for MachinePool/eu-mp.*pool: mp")
		f.wantGroupOrder()
		f.Owner(mgmt, "eu").SetVariable("mp", nodeImageField, virtual.InitialImage)
		f.Run(time.Minute)
		f.retarget(variableTarget(version, "new", nodeImageEntry("mp", virtual.InitialImage)))
		f.wantSuccess()
	})
}
