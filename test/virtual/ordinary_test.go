// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These scenarios have policies with only the required fields, and clusters to which ordinary things happen.

// ordinaryFleet has the canary a. The hub can read the workloads of all clusters.
func ordinaryFleet(t *testing.T, clusters ...virtual.Cluster) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, clusters...)
	for _, c := range clusters {
		f.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
	}
	f.publish()
	return f
}

func withPools(name string, sizes ...int) virtual.Cluster {
	c := regional(name)
	c.Pools = sizes
	return c
}

func (f *fixture) scaleWorkers(cluster string, replicas int) {
	f.Owner(mgmt, cluster).ScalePool("MachineDeployment", cluster+"-md", replicas)
}

// publishHarmful publishes an image for the current version that breaks an application.
func (f *fixture) publishHarmful(image string) {
	f.PublishImage(image, virtual.Image{BreaksWorkloads: true})
	f.setImages(image)
}

// workerOf returns the first worker of a cluster.
func (f *fixture) workerOf(cluster string) string {
	nodes := f.Objects(mgmt, "Machine")
	return nodes[slices.IndexFunc(nodes, func(m *unstructured.Unstructured) bool { return strings.HasPrefix(m.GetName(), cluster+"-md") })].GetName()
}

func TestACanaryWithoutWorkersClearsOnlyControlPlanes(t *testing.T) {
	virtual.RaiseBudget(t, 12_000)
	t.Parallel()
	for name, canary := range map[string]virtual.Cluster{"an empty pool": withPools("a", 0), "no pool": withPools("a")} {
		t.Run(name, func(t *testing.T) {
			f := ordinaryFleet(t, canary, regional("b"), regional("c"), regional("d"), regional("e"))
			f.Create(f.shortestPolicy(policyName))
			f.publishHarmful("new")
			f.wantFleet(6*time.Hour, 1, "new", "new", initial, initial, initial)
			f.wantStatus("b is broken")
			f.wantFleet(3*time.Hour, 2, "new", initial, initial, initial, initial)
		})
	}
}

func TestAnImageOfAnEmptyPoolGetsATrial(t *testing.T) {
	t.Parallel()
	withGPU := func(name string, gpus int) virtual.Cluster {
		c := withPools(name, 1, gpus)
		c.Overrides = map[string]string{"md2": "cuda"}
		return c
	}
	f := ordinaryFleet(t, withGPU("a", 0), withGPU("b", 1), withGPU("c", 1), withGPU("d", 1), withGPU("e", 0))
	p := f.shortestPolicy(policyName)
	p.Spec.Target.ClusterAPI.Variables = append(p.Spec.Target.ClusterAPI.Variables,
		fleetv1.ClusterVariable{Name: "amiID", Pool: "md2", Value: "${values.gpu}"})
	f.Create(p)
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		values := []fleetv1.ReleaseValue{{Name: "image", Value: "new"}, {Name: "gpu", Value: "new-cuda"}}
		c.Spec.Versions = []fleetv1.ListedVersion{{Version: virtual.InitialVersion, Values: values}}
	})
	const before, after = "cuda+" + initial, "new+new-cuda"
	f.wantFleet(7*time.Hour, 1, "new", after, before, before, "new")
	f.wantStatus("on pool md2")
	f.wantFleet(4*time.Hour, 1, "new", after, after, after, "new")
}

func TestAnIncompletePassDoesNotVerifyForAFollowerWithoutCanaries(t *testing.T) {
	t.Parallel()
	f := ordinaryFleet(t, withPools("a", 0), regional("b"))
	staging, production := f.shortestPolicy("staging"), f.shortestPolicy(policyName)
	staging.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{path("a")}}
	production.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{path("b")}}
	production.Spec.Canaries = fleetv1.Canaries{None: new(true)}
	production.Spec.Target.Follow.After = staging.Name
	f.Create(staging, production)
	f.setImages("new")
	f.wantFleet(5*time.Hour, 1, "new", initial)
	f.wantAdvice("^VersionNotVerified.*workers")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries = fleetv1.Canaries{Names: []string{path("b")}} })
	f.wantFleet(time.Hour, 2, "new", "new")
}

func TestASoakPausesWhileTheWorkersAreScaledToZero(t *testing.T) {
	virtual.RaiseBudget(t, 12_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.await(time.Hour, "a", "^Succeeded")
	f.Run(3 * time.Hour)
	f.scaleWorkers("a", 0)
	f.wantFleet(8*time.Hour, 1, "new", initial)
	f.wantStatus("No action required", "!broken")
	f.scaleWorkers("a", 2)
	f.wantFleet(50*time.Minute, 1, "new", initial)
	f.wantFleet(time.Hour, 1, "new", "new")

	// Nor is the next night a fault.
	f.scaleWorkers("a", 0)
	f.wantFleet(4*time.Hour, 1, "new", "new")
	f.wantStatus("No action required", "!broken")
}

func TestFaultsInSeveralClustersSuspendTheRelease(t *testing.T) {
	virtual.RaiseBudget(t, 12_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"), regional("c"), regional("d"))
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.await(6*time.Hour, "c", "^Succeeded")
	freeze := f.freeze()
	f.SetWorkloads(mgmt, "b", virtual.WorkloadsBroken)
	f.SetWorkloads(mgmt, "c", virtual.WorkloadsBroken)
	f.Run(time.Hour)
	f.Delete(freeze)
	f.wantFleet(30*time.Minute, 1, "new", "new", "new", initial)
	f.wantAdvice("^$")
	f.wantFleet(time.Hour, 1, "new", "new", "new", initial)
	f.wantAdvice("^ClusterBroken.*unrelated-faults=mgmt/shop/[bc]@\\S+ mgmt/shop/[bc]@")

	f.SetWorkloads(mgmt, "c", virtual.WorkloadsAvailable)
	f.wantFleet(time.Hour, 1, "new", "new", "new", "new")
	f.wantAdvice("^$")
}

func TestAFaultAfterThePassReplacesNoMachine(t *testing.T) {
	virtual.RaiseBudget(t, 15_000)
	t.Parallel()
	for name, c := range map[string]struct {
		start, end func(f *fixture, worker string)
		advice     string
	}{
		"a cordon": {
			start: func(f *fixture, worker string) { f.Owner(mgmt, "a").SetCordoned(worker, true) }, end: func(*fixture, string) {}, advice: "^$",
		},
		"a dead worker": {start: (*fixture).SwitchOff, end: (*fixture).SwitchOn, advice: "^ClusterBroken"},
		"a broken deployment": {
			start:  func(f *fixture, _ string) { f.SetWorkloads(mgmt, "a", virtual.WorkloadsBroken) },
			end:    func(f *fixture, _ string) { f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable) },
			advice: "^ClusterBroken",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := ordinaryFleet(t, regional("a"), regional("b"))
			f.Create(f.shortestPolicy(policyName))
			f.setImages("new")
			f.await(time.Hour, "a", "^Succeeded")
			freeze := f.freeze()
			f.Run(4*time.Hour + 10*time.Minute)
			c.start(f, f.workerOf("a"))
			f.Delete(freeze)
			f.Run(3 * time.Hour)
			f.wantAdvice(c.advice)
			c.end(f, f.workerOf("a"))
			f.wantFleet(5*time.Hour, 1, "new", "new")
			f.wantAdvice("^$")
		})
	}
}

func TestAnOutageDuringAnUpgradeInProductionCausesNoRollback(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"), regional("c"))
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.RunUntil(6*time.Hour, func() bool { return f.started("b-md") > 0 })
	f.SetWorkloads(mgmt, "b", virtual.WorkloadsBroken)
	f.wantFleet(4*time.Hour, 1, "new", "new", initial)
	f.wantAdvice("^ClusterBroken")
	f.SetWorkloads(mgmt, "b", virtual.WorkloadsAvailable)
	f.wantFleet(2*time.Hour, 2, "new", "new", "new")
	f.wantNoRollback("^$")
	if got := f.started("b-"); got != 3 {
		t.Errorf("%d machines of b were created, want each of its 3 once", got)
	}
}

func TestAnOwnersImageStaysUntilTheNextRelease(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	const june, hotfix, july = "ami-0a61", "ami-0f2c", "ami-0b74"
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.Create(f.shortestPolicy(policyName))
	f.setImages(june)
	f.wantFleet(6*time.Hour, 1, june, june)
	f.Owner(mgmt, "b").InstallImage(hotfix)
	f.wantFleet(2*time.Hour, 1, june, hotfix)
	f.wantStatus("No action required", "b: its owner has installed another image")

	f.Jump(f.Clock.Now().Add(week))
	f.wantFleet(10*time.Minute, 1, june, hotfix)
	f.wantAdvice("^PatchOverdue.*its owner has replaced.*catalog add.*windlass restart")
	f.setImages(july)
	f.wantFleet(6*time.Hour, 2, july, july)
}

func TestAFailedReleaseRequiresActionAfterADay(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.Create(f.shortestPolicy(policyName))
	f.publishHarmful("new")
	f.wantFleet(4*time.Hour, 2, initial, initial)
	f.wantAdvice("^$")
	f.Jump(f.Clock.Now().Add(day))
	f.Run(10 * time.Minute)
	f.wantAdvice("^PatchOverdue.*catalog add.*windlass restart")
	f.setImages("next")
	f.Run(10 * time.Minute)
	f.wantAdvice("^$")
}

func TestAClusterThatLeavesThePolicyLeavesItsRollout(t *testing.T) {
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.await(time.Hour, "a", "^Succeeded")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{path("b")}}
	})
	f.wantFleet(5*time.Hour, 1, "new", initial)
	f.await(0, "b", "^Removed Unselected")
	if phase := f.rollout().Status.Phase; phase != fleetv1.RolloutSucceeded {
		t.Errorf("the rollout is %s", phase)
	}
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Clusters.Except = nil })
	f.wantFleet(2*time.Hour, 2, "new", "new")
}

func TestAMistypedCanaryPreventsThePlan(t *testing.T) {
	t.Parallel()
	f := ordinaryFleet(t, regional("dev"), regional("prod"))
	p := f.shortestPolicy(policyName)
	p.Spec.Canaries.Names = []string{path("dve")}
	f.Create(p)
	f.setImages("new")
	f.wantFleet(time.Hour, 1, initial, initial)
	f.wantAdvice("^ClusterNotFound.*did you mean mgmt/shop/dev")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Names = []string{path("dev")} })
	f.wantFleet(time.Hour, 1, "new", initial)
}

func TestNoClusterStandsInForTheCanaryOfAMinorUpgrade(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.setBudget("web", "a-md-1", "a-md-2")
	p := f.shortestPolicy(policyName)
	p.Spec.Target.MinorUpgrade = fleetv1.MinorUpgradeAllow
	p.Spec.Target.Follow.UpTo = "v1.34"
	f.Create(p)
	f.release("v1.34.2", "new")
	f.Run(time.Hour)
	f.Jump(f.Clock.Now().Add(day))
	f.wantFleet(time.Hour, 1, initial+"+new", initial)
	f.wantAdvice("DrainBlocked|CanaryDeferred")
	f.setBudget("", "a-md-1", "a-md-2")
	f.wantFleet(6*time.Hour, 1, "new", "new")
}

func TestAPatchWaitsADayForAHeldCanaryAndAPairStartsOneByOne(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"), regional("c"))
	f.Annotate(mgmt, "Cluster", "a", map[string]string{fleetv1.HoldAnnotation: "a demo"})
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.wantFleet(6*time.Hour, 1, initial, initial, initial)
	f.wantAdvice("^$")
	f.Annotate(mgmt, "Cluster", "a", nil, fleetv1.HoldAnnotation)
	f.await(6*time.Hour, "b", "^Succeeded")
	if got := f.started("c-md"); got != 0 {
		t.Errorf("%d workers of c were replaced beside b", got)
	}
	f.wantFleet(time.Hour, 1, "new", "new", "new")
}

func TestARolloutEndsOnlyAfterItsLastClusterShowsThatItHasLeft(t *testing.T) {
	t.Parallel()
	f := ordinaryFleet(t, regional("a"), regional("b"))
	f.Owner(mgmt, "b").SetPaused(true)
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.wantFleet(5*time.Hour, 1, "new", initial)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{path("b")}}
	})
	if !f.RunUntil(time.Hour, func() bool { return f.rollout().Status.EndedAt != nil }) {
		t.Fatalf("the rollout has not ended: %+v", f.rollout().Status.Waiting)
	}
	f.await(0, "b", "^Removed Unselected")
}
