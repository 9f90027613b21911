// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"errors"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The policies of this file have only the required fields. The judge demands the defaults of the manual.

// shortestPolicy follows the catalog upstream.
func (f *fixture) shortestPolicy(name string) *fleetv1.RolloutPolicy {
	p := &fleetv1.RolloutPolicy{Name: name, Spec: fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}},
		Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{Names: []string{path(f.canary)}}, AnyTime: new(true),
	}}
	imageFromValue(&p.Spec)
	return p
}

// unpatchedFleet has the canary a, and the clusters b, c and d. The hub can read their workloads.
func unpatchedFleet(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, regional("a"), regional("b"), regional("c"), regional("d"))
	for _, cluster := range []string{"a", "b", "c", "d"} {
		f.SetWorkloads(mgmt, cluster, virtual.WorkloadsAvailable)
	}
	f.publish()
	return f
}

var shortestPolicyScenarios = map[string]func(*fixture){
	"guarantee 1: a Freeze stops the wave after the soak": func(f *fixture) {
		f.release(newVersion, "new")
		f.await(time.Hour, "a", "^Succeeded")
		freeze := f.freeze()
		f.wantFleet(12*time.Hour, 1, "new", initial, initial, initial)
		f.Delete(freeze)
		f.wantFleet(2*time.Hour, 1, "new", "new", "new", "new")
	},
	"guarantee 2: a release that breaks workloads stops at the canary": func(f *fixture) {
		f.release(newVersion, "new")
		f.awaitStart("a-md")
		f.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
		f.wantFleet(24*time.Hour, 1, "new", initial, initial, initial)
		f.wantAdvice("^ClusterBroken")
	},
	"guarantee 2: so does one whose workers fail after 40 minutes": func(f *fixture) {
		f.release(newVersion, "new")
		f.await(time.Hour, "a", "^Succeeded")
		f.Run(40 * time.Minute)
		f.breakWorkers("a")
		f.wantFleet(24*time.Hour, 1, "new", initial, initial, initial)
		f.wantAdvice("^ClusterBroken")
	},
	"guarantee 4: an image of an earlier version reaches no machine": func(f *fixture) {
		f.PublishImage("node-v1.32.9", virtual.Image{Kubelet: "v1.32.9"})
		f.setValues(newVersion, "node-v1.32.9")
		f.wantFleet(24*time.Hour, 1, initial, initial, initial, initial)
		f.wantAdvice("node-v1.32.9")
		f.release(newVersion, "node-v1.33.9")
		f.wantFleet(12*time.Hour, 2, "node-v1.33.9", "node-v1.33.9", "node-v1.33.9", "node-v1.33.9")
	},
	"guarantee 5: three clusters follow the canary one at a time": func(f *fixture) {
		f.release(newVersion, "new")
		f.wantFleet(4*time.Hour, 1, "new", initial, initial, initial)
		f.RunUntil(time.Hour, func() bool { return f.rollout().Status.Active > 0 })
		f.Run(time.Minute)
		if active := f.rollout().Status.Active; active != 1 {
			f.t.Errorf("%d clusters are in progress, want 1", active)
		}
		f.wantFleet(2*time.Hour, 1, "new", "new", "new", "new")
	},
	"guarantee 7: an image that breaks workloads is undone, and reported": func(f *fixture) {
		f.setImages("new")
		f.awaitStart("a-md")
		f.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
		f.Run(time.Hour)
		f.wantStatus("a is broken")
		f.RunUntil(3*time.Hour, func() bool { return f.rollback().Status.Active > 0 })
		f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
		f.wantFleet(6*time.Hour, 2, initial, initial, initial, initial)
		f.wantAdvice("^$")
	},
	"guarantee 8: a cluster that is created later catches up": func(f *fixture) {
		f.release(newVersion, "new")
		f.wantFleet(7*time.Hour, 1, "new", "new", "new", "new")
		f.AddCluster(mgmt, regional("e"))
		f.SetWorkloads(mgmt, "e", virtual.WorkloadsAvailable)
		f.wantFleet(3*time.Hour, 2, "new", "new", "new", "new", "new")
	},
	"guarantee 8: a correction supersedes a bad image": func(f *fixture) {
		f.release(newVersion, "bad")
		f.await(2*time.Hour, "a", "^Failed")
		f.release(newVersion, "new")
		f.RunUntil(12*time.Hour, func() bool { return f.started("d-md") == 2 })
		f.wantFleet(time.Hour, len(virtual.List[*fleetv1.Rollout](f.Env)), "new", "new", "new", "new")
		f.wantAdvice("^$")
	},
	"guarantee 8: a blocked drain stops no other cluster": func(f *fixture) {
		f.setBudget("web", "b-md-1", "b-md-2")
		f.release(newVersion, "new")
		f.wantFleet(8*time.Hour, 1, "new", initial+"+new", "new", "new")
	},
	"a canary that its owner deletes after the soak does not stop the release": func(f *fixture) {
		f.release(newVersion, "new")
		f.await(time.Hour, "a", "^Succeeded")
		freeze := f.freeze()
		f.Run(5 * time.Hour)
		c := f.Object(mgmt, "Cluster", "a").DeepCopy()
		c.SetFinalizers([]string{"example.com/keep"})
		if err := errors.Join(f.Client(mgmt).Update(f.t.Context(), c), f.Client(mgmt).Delete(f.t.Context(), c)); err != nil {
			f.t.Fatal(err)
		}
		f.Run(time.Hour)
		f.Delete(freeze)
		f.wantFleet(2*time.Hour, 1, "new", "new", "new", "new")
	},
	"guarantee 8: a deleted canary is replaced": func(f *fixture) {
		f.Run(5 * time.Minute)
		f.RemoveCluster(mgmt, "a")
		f.release(newVersion, "new")
		f.wantFleet(3*time.Hour, 1, "new", initial, initial)
		f.wantFleet(4*time.Hour, 1, "new", "new", "new")
	},
}

func TestTheShortestPolicyKeepsTheGuarantees(t *testing.T) {
	virtual.RaiseBudget(t, 25_000) // It notices the mutants of the defaults.
	t.Parallel()
	for name, scenario := range shortestPolicyScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := unpatchedFleet(t)
			f.Create(f.shortestPolicy(policyName))
			scenario(f)
		})
	}
}

func TestTheShortestPolicyOfProductionWaitsForStaging(t *testing.T) {
	t.Parallel()
	f := unpatchedFleet(t)
	staging, production := f.shortestPolicy("staging"), f.shortestPolicy(policyName)
	staging.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{path("a")}}
	production.Spec.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{path("a")}}
	production.Spec.Canaries.Names = []string{path("b")}
	production.Spec.Target.Follow.After = staging.Name
	f.Create(staging, production)
	f.release(newVersion, "new")
	f.wantFleet(4*time.Hour, 1, "new", initial, initial, initial)
	f.wantFleet(3*time.Hour, 2, "new", "new", initial, initial)
	f.wantFleet(3*time.Hour, 2, "new", "new", "new", "new")
}

func TestTheShortestPolicyKeepsTheQuorumOfAControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"))
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.Run(5 * time.Minute)
	f.SwitchOff("eu-cp-3")
	p := f.shortestPolicy(policyName)
	p.Spec.Target = inPlace()
	f.Run(20 * time.Second)
	f.Create(p)
	f.Run(3 * time.Hour)
	f.wantRefreshes("eu", 0, 0, 0, 0)
	f.SwitchOn("eu-cp-3")
	f.Run(3 * time.Hour)
	f.wantRefreshes("eu", 1, 1, 1, 1)
}

func TestManualRecoverySuspendsABadImageUntilItsClusterRecovers(t *testing.T) {
	t.Parallel()
	f := unpatchedFleet(t)
	p := f.shortestPolicy(policyName)
	p.Spec.Recovery = fleetv1.RecoveryManual
	f.Create(p)
	f.setImages("new")
	f.await(time.Hour, "a", "^Succeeded")
	freeze := f.freeze()
	f.Run(5 * time.Hour)
	f.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken)
	f.Run(time.Hour)
	f.Delete(freeze)
	f.wantFleet(12*time.Hour, 1, "new", initial, initial, initial)
	f.wantIncident("Suspended/")
	f.wantAdvice("^VersionSuspended.*windlass cancel.*ClusterBroken")
	f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
	f.wantFleet(7*time.Hour, 1, "new", "new", "new", "new")
	f.wantAdvice("^$")
}
