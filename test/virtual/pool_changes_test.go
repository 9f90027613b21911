// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const machineDeployment = "MachineDeployment"

// withEachMethod runs a scenario on a cluster with the pools eu-md and eu-md2.
func withEachMethod(t *testing.T, run func(*fixture, fleetv1.Target)) {
	t.Helper()
	for name, m := range map[string]struct {
		target  fleetv1.Target
		cluster virtual.Cluster
	}{
		"in place":                 {target: inPlace()},
		"replacement":              {replaceWith("good"), virtual.Cluster{Kind: virtual.Kubeadm}},
		"replacement with a class": {replaceWith("good"), virtual.Cluster{Kind: virtual.Kubeadm, Class: true}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m.cluster.Name, m.cluster.ControlPlane, m.cluster.Pools = "eu", 3, []int{3, 2}
			run(newFixture(t, virtual.ManagementCluster{}, m.cluster), m.target)
		})
	}
}

// awaitStart runs until the upgrade of a machine has started in a group whose name contains a text.
func (f *fixture) awaitStart(group string) {
	f.t.Helper()
	if !f.RunUntil(time.Hour, func() bool { return f.started(group) > 0 }) {
		f.t.Fatalf("no machine of %s has started: %s", group, f.state(f.canary))
	}
}

func TestPoolsMayChangeAtAnyStageOfAnUpgrade(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	stages := map[string]func(*fixture) *fleetv1.Freeze{
		"before the start":         func(f *fixture) *fleetv1.Freeze { return f.freeze() },
		"during the control plane": func(f *fixture) *fleetv1.Freeze { f.awaitStart("-cp"); return nil },
		"during the pool":          func(f *fixture) *fleetv1.Freeze { f.awaitStart("-md-"); return nil },
		"while it is held":         func(f *fixture) *fleetv1.Freeze { f.awaitStart("-md-"); return f.freeze() },
	}
	for name, change := range map[string]func(virtual.Owner){
		"deleted":        func(o virtual.Owner) { o.DeletePool(machineDeployment, "eu-md") },
		"added":          func(o virtual.Owner) { o.AddPool(machineDeployment, "eu-a", 2) },
		"scaled up":      func(o virtual.Owner) { o.ScalePool(machineDeployment, "eu-md", 5) },
		"scaled to zero": func(o virtual.Owner) { o.ScalePool(machineDeployment, "eu-md", 0) },
	} {
		for stage, reach := range stages {
			if !sample.Runs(t, stage == "while it is held") {
				continue
			}
			t.Run(name+" "+stage, func(t *testing.T) {
				t.Parallel()
				withEachMethod(t, func(f *fixture, target fleetv1.Target) {
					f.apply(target)
					freeze := reach(f)
					f.Run(5 * time.Second)
					change(f.Owner(mgmt, "eu"))
					if freeze != nil {
						f.Run(5 * time.Minute)
						if name == "deleted" && f.Object(mgmt, machineDeployment, "eu-md") != nil {
							f.t.Errorf("the deletion is blocked: %q", f.Leftovers(mgmt))
						}
						f.Delete(freeze)
					}
					f.wantSuccess()
					f.wantNoErrors()
				})
			})
		}
	}
}

func TestAnUpgradeDoesNotWaitForTheDeletionOfAPool(t *testing.T) {
	t.Parallel()
	for _, stage := range []string{"-cp", "-md-"} {
		t.Run(fmt.Sprint("during ", stage), func(t *testing.T) {
			withEachMethod(t, func(f *fixture, target fleetv1.Target) {
				if stage == "-md-" && f.Object(mgmt, machineDeployment, "eu-md").GetLabels()["topology.cluster.x-k8s.io/deployment-name"] != "" {
					return // Cluster API itself starts no other pool of a topology while this one has machines of two versions
				}
				f.EditNode("eu-md-3", func(n *virtual.Node) { n.DisruptionBudget = "web" })
				f.apply(target)
				f.awaitStart(stage)
				f.Owner(mgmt, "eu").DeletePool(machineDeployment, "eu-md")
				f.await(25*time.Minute, "eu", "^Succeeded Proven")
				if got := f.upgrade("eu").Status; got.Owners[1].Phase != fleetv1.UpgradeRemoved || got.Summary.Workers != "2/2" {
					f.t.Errorf("%+v, %+v", got.Owners, got.Summary)
				}
				f.EditNode("eu-md-3", func(n *virtual.Node) { n.DisruptionBudget = "" })
				f.wantSuccess()
			})
		})
	}
}

func TestAPoolThatLeavesItsMachinesBehindStopsTheUpgrade(t *testing.T) {
	t.Parallel()
	withEachMethod(t, func(f *fixture, target fleetv1.Target) {
		f.apply(target)
		f.awaitStart("-cp")
		f.RemoveObject(mgmt, machineDeployment, "eu-md2")
		f.Run(2 * time.Hour)
		f.await(0, "eu", "^Deferred (OwnerMissing|ClusterUnhealthy)")
	})
}

func TestAnUpgradeOfWorkersEndsWhenAllPoolsAreDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{2}})
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Order = fleetv1.OrderWorkersOnly })
	f.awaitStart("-md")
	f.Owner(mgmt, "eu").DeletePool(machineDeployment, "eu-md")
	f.await(10*time.Minute, "eu", "^Succeeded UpgradedElsewhere")
}

func TestTheTemplateOfAPoolThatIsBeingDeletedDoesNotMatter(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1, 1}})
	freeze := f.freeze()
	f.apply(replaceWith("good"))
	f.Run(time.Minute)
	f.EditNode("eu-md2-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	f.Owner(mgmt, "eu").DeletePool(machineDeployment, "eu-md2")
	f.SetField(mgmt, machineDeployment, "eu-md2", "bad", "spec", "template", "spec", "infrastructureRef", "name")
	f.Delete(freeze)
	f.await(20*time.Minute, "eu", "^Succeeded Proven")
}

// Cluster API does not delete such a pool while the Cluster is paused.
func TestAStopEndsAlthoughAPoolHasLeftTheTopology(t *testing.T) {
	t.Parallel()
	for kind, pool := range map[string]string{machineDeployment: "eu-md", "MachinePool": "eu-mp"} {
		t.Run(kind, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{
				Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1, 1}, MachinePools: []int{1}, PoolMachines: true, Class: true,
			})
			f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}})
			f.awaitStart("-cp")
			f.Owner(mgmt, "eu").SetPaused(true)
			f.Owner(mgmt, "eu").DeletePool(kind, pool)
			f.Run(time.Minute)
			f.cancel()
			if !f.RunUntil(time.Hour, func() bool { return f.rollout().Status.EndedAt != nil }) {
				t.Fatalf("the rollout has not ended; the cluster is %s", f.state("eu"))
			}
			f.Owner(mgmt, "eu").SetPaused(false)
			f.request("again", fleetv1.VerbRestart)
			f.wantSuccess()
			f.wantNoErrors()
		})
	}
}
