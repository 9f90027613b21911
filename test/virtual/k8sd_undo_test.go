// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const undoneVersion = "v1.33.10"

// newPatchedFleet has finished a rollout, whose Upgrade k8sd keeps. Its channel then offers a revision whose hook fails.
func newPatchedFleet(t *testing.T, mc virtual.ManagementCluster, controlPlane int) canonicalFleet {
	t.Helper()
	c := canonicalCluster(virtual.AMD64)
	c.ControlPlane = controlPlane
	f := newCanonicalFleet(t, mc, c)
	f.apply(inPlace())
	f.wantCompleted()
	f.BreakSnap(f.PublishSnap(undoneVersion), virtual.RefreshFails)
	return f
}

// start changes the target of the policy. attempts may be nil.
func (f canonicalFleet) start(version string, attempts *int32) {
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.Version = version
		s.Upgrade.Machine = &fleetv1.PolicyMachine{MaxAttempts: attempts}
	})
	f.Run(time.Second)
}

func (f canonicalFleet) awaitUndo() {
	f.t.Helper()
	f.await(time.Hour, "eu", "^Failed MachineQuarantined .*Run configure hook")
	f.Run(15 * time.Minute)
}

func (f canonicalFleet) wantControllers(running bool) {
	f.t.Helper()
	if f.Node("eu-cp-1").HookFailed == running {
		f.t.Fatalf("want running controllers: %t; Upgrades: %+v", running, f.K8sdUpgrades(mgmt, "eu"))
	}
}

func TestK8sdStartsItsControllersAfterEachUndo(t *testing.T) {
	canonicalEngines(t, canonicalGrants, func(t *testing.T, mc virtual.ManagementCluster) {
		for _, attempts := range []*int32{nil, new(int32(3))} {
			f := newPatchedFleet(t, mc, 3)
			f.start(undoneVersion, attempts)
			f.awaitUndo()
			f.wantControllers(true)
			f.wantUndo("")
			f.wantNoErrors()
		}
	})
}

func TestFinishedUpgradesAreDeletedDespiteACrash(t *testing.T) {
	t.Parallel()
	f := newPatchedFleet(t, canonicalGrants, 1)
	f.SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "cluster-upgrade-to-k8s-1.33.4-rev-4000", Phase: "Failed"})
	f.start(undoneVersion, new(int32(2)))
	for _, point := range samplePoints(t, f.crashPoints(f.awaitUndo)) {
		f := canonicalFleet{point.fork(t)}
		f.StartHub()
		f.await(2*time.Hour, "eu", "^Failed MachineQuarantined") // The response of k8sd may be lost, and with it the error.
		if f.Run(15 * time.Minute); f.Node("eu-cp-1").HookFailed {
			t.Fatalf("the hook has failed after a crash %s", point.text)
		}
	}
}

func TestAnUndoneRefreshIsRepeatedOnlyIfThePolicySetsTheAttempts(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		for want, attempts := range map[int]*int32{1: nil, 3: new(int32(3))} {
			f := newPatchedFleet(t, mc, 1)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryAutomatic })
			f.start(undoneVersion, attempts)
			f.awaitUndo()
			f.Run(day)
			f.wantRefreshes("eu", 1+want, 1)
		}
	})
}

func TestAnUpgradeOfAnEarlierReleaseKeepsItsAttempts(t *testing.T) {
	t.Parallel()
	f := newPatchedFleet(t, virtual.ManagementCluster{}, 1)
	freeze := f.freeze()
	f.start(undoneVersion, nil)
	f.Run(time.Minute)
	virtual.Edit(f.Env, f.upgrade("eu").Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Upgrade.Machine.StopAfterUndo = false })
	f.Delete(freeze)
	f.awaitUndo()
	f.wantRefreshes("eu", 1+3, 1)
}

func TestAFailedDownloadKeepsItsAttempts(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newPatchedFleet(t, mc, 1)
		f.EditNode("eu-cp-1", func(n *virtual.Node) {
			n.Outcomes = []virtual.Outcome{virtual.Fails}
			n.Error = virtual.StoreUnreachable
		})
		f.PublishSnap(undoneVersion)
		f.start(undoneVersion, nil)
		f.await(time.Hour, "eu", "^Failed MachineQuarantined .*failed 3 times: Download snap")
	})
}

func (f canonicalFleet) wantUndo(want fleetv1.K8sdControllers) {
	f.t.Helper()
	var got fleetv1.K8sdControllers
	if undo := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.UndoneRefresh; undo != nil {
		got = undo.Controllers
	}
	if got != want {
		f.t.Fatalf("the status has the controllers as %q, want %q", got, want)
	}
}

func TestStoppedControllersAreReportedUntilTheNextGoodRevision(t *testing.T) {
	sample.Long(t)
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		for want, controlPlane := range map[fleetv1.K8sdControllers]int{
			fleetv1.K8sdControllersStopped: 1, fleetv1.K8sdControllersLikelyStopped: 3, fleetv1.K8sdControllersUnknown: 1,
		} {
			f := newPatchedFleet(t, mc, controlPlane)
			if want == fleetv1.K8sdControllersUnknown {
				f.RevokeWorkloadAccess(mgmt)
			}
			f.start(undoneVersion, nil)
			f.awaitUndo()
			f.wantControllers(false)
			f.wantUndo(want)

			f.StopHub()
			f.StartHub()
			f.Run(time.Minute)
			f.wantUndo(want)
			f.Run(day)
			f.wantUndo(want)

			f.PublishSnap("v1.33.11")
			f.start("v1.33.11", nil)
			f.await(time.Hour, "eu", "^Succeeded")
			f.Run(time.Minute)
			f.wantControllers(true)
			f.wantUndo("")
		}
	})
}

func TestStoppedControllersAreReportedUntilK8sdRestartsWithoutTheUpgrade(t *testing.T) {
	t.Parallel()
	for want, controlPlane := range map[fleetv1.K8sdControllers]int{fleetv1.K8sdControllersStopped: 1, fleetv1.K8sdControllersLikelyStopped: 3} {
		f := newPatchedFleet(t, virtual.ManagementCluster{}, controlPlane)
		f.start(undoneVersion, nil)
		f.awaitUndo()
		name := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.UndoneRefresh.Upgrade
		c, err := f.ConnectWorkload(mgmt, "eu")
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Delete(t.Context(), capi.Named(virtual.K8sdUpgradeKind, "", name)); err != nil {
			t.Fatal(err)
		}
		f.Run(time.Hour)
		f.wantUndo(want)
		f.RestartK8sd("eu-cp-1")
		f.Run(6 * time.Minute)
		f.wantControllers(true)
		f.wantUndo("")
	}
}
