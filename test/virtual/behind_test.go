// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// applyOther creates a second policy, which selects the clusters of the first.
func (f *fixture) applyOther(target fleetv1.Target) {
	p := &fleetv1.RolloutPolicy{Spec: *virtual.List[*fleetv1.RolloutPolicy](f.Env)[0].Spec.DeepCopy()}
	p.Name, p.Spec.Target = "other", target
	f.Create(p)
}

func TestAnOutdatedCountOfClustersBehindRequiresNoAction(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		wantCounted bool
		change      func(*fixture)
	}{
		"a machine joins":                      {false, func(f *fixture) { f.Owner(mgmt, "eu").ScalePool(machineDeployment, "eu-md", 3) }},
		"another policy replaces the machines": {true, func(f *fixture) { f.applyOther(replaceWith("good")) }},
		"another policy upgrades a new cluster": {true, func(f *fixture) {
			f.AddCluster(mgmt, virtual.Cluster{Name: "us", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
			f.Run(90 * time.Second)
			f.wantAdvice("^LeftBehind")
			f.applyOther(replaceWith("good"))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}})
			f.apply(to(newVersion))
			f.wantSuccess()
			f.Run(5 * time.Minute)
			f.BootTime = 135 * time.Second // Machines become ready between two counts.
			tc.change(f)
			counted := false
			for i := range 240 {
				// The real controller counts once a minute. The virtual hub would also run it for each change of a cluster.
				if f.Hub.Stuck = nil; i%12 != 0 {
					f.Hub.Stuck = []string{"RolloutPolicy"}
				}
				f.Run(5 * time.Second)
				f.wantAdvice("^$")
				counted = counted || virtual.List[*fleetv1.RolloutPolicy](f.Env)[0].Status.Behind.Count > 0
			}
			if counted != tc.wantCounted {
				t.Errorf("the policy has counted a cluster as behind: %t, want %t", counted, tc.wantCounted)
			}
		})
	}
}

func TestAClusterThatHasTheReleaseStartsNoCatchUp(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*fixture){
		"a machine joins":     func(f *fixture) { f.Owner(mgmt, "eu2").ScalePool(machineDeployment, "eu2-md", 3) },
		"a node is not ready": func(f *fixture) { f.breakWorkers("eu2") },
		"it is paused":        func(f *fixture) { f.Owner(mgmt, "eu2").SetPaused(true) },
	} {
		t.Run(name, func(t *testing.T) {
			f := trialFleet(t, "eu1", "eu2")
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
			f.setImages("a")
			f.wantFleet(5*time.Hour, 1, "a", "a")
			change(f)
			f.wantFleet(10*time.Minute, 1, "a", "a")
		})
	}
}

func TestAClusterThatIsMovedBeforeItsTurnIsLeftBehind(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "canary", Kind: virtual.Kubeadm, ControlPlane: 1},
		virtual.Cluster{Name: "moved", Kind: virtual.Kubeadm, ControlPlane: 1}, virtual.Cluster{Name: "rest", Kind: virtual.Kubeadm, ControlPlane: 1})
	f.apply(replaceWith("good"))
	f.awaitStart("canary-cp")
	if _, err := f.Owner(mgmt, "moved").Move(mgmt, time.Second); err != nil {
		t.Fatal(err)
	}
	f.Run(2 * time.Hour)
	f.wantAdvice("^LeftBehind.*windlass restart")
	f.request("again", fleetv1.VerbRestart)
	f.await(2*time.Hour, "moved", "^Succeeded")
	f.Run(time.Hour)
	f.wantAdvice("^$")
}

func TestAStepWithoutAnEligibleClusterLeavesItsClustersBehind(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "canary", Version: "v1.34.0", ControlPlane: 3},
		virtual.Cluster{Name: "pooled", ControlPlane: 3, MachinePools: []int{1}})
	f.SkipIdlePolls = true
	f.Releases["channel=1.34/stable"] = "v1.34.2"
	f.apply(fleetv1.Target{Channel: new("${minor}/stable"), Versions: []string{"v1.33.9", "v1.34.2"}})
	f.await(2*time.Hour, "canary", "^Succeeded")
	f.Run(6 * 24 * time.Hour)
	if p := virtual.List[*fleetv1.RolloutPolicy](f.Env)[0]; !meta.IsStatusConditionFalse(p.Status.Conditions, fleetv1.UpToDateCondition) {
		t.Errorf("the policy counts as up to date: %v", p.Status.Conditions)
	}
	f.wantAdvice("^$")
	f.Run(2 * 24 * time.Hour)
	f.wantAdvice("^PatchOverdue.*mgmt/shop/pooled")
}
