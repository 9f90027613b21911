// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// awaitUpgrade returns once a cluster has a new machine, and awaitSoak once it has soaked for a while.
func (f *fixture) awaitUpgrade(cluster string) {
	f.t.Helper()
	if !f.RunUntil(time.Hour, func() bool { return f.started(cluster+"-cp") > 0 }) {
		f.t.Fatalf("%s has not started: %s", cluster, f.state(cluster))
	}
	f.Run(10 * time.Second)
}

func (f *fixture) awaitSoak(cluster string) {
	f.t.Helper()
	f.await(time.Hour, cluster, "^Succeeded")
	f.Run(10 * time.Minute)
}

func (f *fixture) wantVerified(want int) {
	f.t.Helper()
	if got := f.policy(policyName).Status.Verified; len(got) != want {
		f.t.Errorf("got the verified releases %+v, want %d", got, want)
	}
}

func TestTheDeletionOfASoakingCanaryLetsAnotherClusterTry(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "us1")
	f.setImages("a")
	f.awaitSoak("eu1")
	f.RemoveCluster(mgmt, "eu1")
	f.wantFleet(2*time.Hour, 1, "a", initial)
	f.wantAdvice("^$")
	f.wantFleet(time.Hour, 1, "a", "a")
	f.wantRecoveries(fleetv1.VerbUpgradeNow)
	f.wantVerified(1)
}

// lostWitnessScenarios start with the canary eu1, and the clusters eu2, us1 and us2.
var lostWitnessScenarios = map[string]func(*fixture){
	"a canary is deleted during its upgrade, and the stand-in has its check": func(f *fixture) {
		f.setImages("crashes")
		f.awaitUpgrade("eu1")
		f.RemoveCluster(mgmt, "eu1")
		f.wantFleet(6*time.Hour, 1, "crashes", initial, initial)
		f.wantAdvice("^ClusterBroken; check workloads fails.*/eu2")
	},
	"a trial is deleted during its soak": func(f *fixture) {
		f.setImages("b us", initial)
		f.awaitSoak("us1")
		f.RemoveCluster(mgmt, "us1")
		f.wantFleet(time.Hour, 1, initial, initial, "b")
		f.wantAdvice("^$")
		f.wantVerified(0)
		f.Run(2 * time.Hour)
		f.wantRecoveries(fleetv1.VerbUpgradeNow)
		f.wantVerified(1)
	},
	"a canary is paused during its upgrade": func(f *fixture) {
		f.setImages("a")
		f.awaitUpgrade("eu1")
		f.Owner(mgmt, "eu1").SetPaused(true)
		f.wantFleet(23*time.Hour, 1, "a+initial", initial, initial, initial)
		if s := f.rollout().Status; s.Until == fleetv1.UntilAct || s.Waiting.Until == nil {
			f.t.Errorf("the wait has no end: %+v", s.Waiting)
		}
		f.wantAdvice("^$")
		f.wantFleet(2*time.Hour, 1, "a+initial", "a", initial, initial)
		f.wantFleet(2*time.Hour, 1, "a+initial", "a", "a", "a")
		f.wantRecoveries(fleetv1.VerbUpgradeNow, fleetv1.VerbPromote)
		f.wantAdvice("^$")
		f.Owner(mgmt, "eu1").SetPaused(false)
		f.wantFleet(time.Hour, 1, "a", "a", "a", "a")
	},
	"a canary is paused during its soak": func(f *fixture) {
		f.setImages("a")
		f.awaitSoak("eu1")
		f.Owner(mgmt, "eu1").SetPaused(true)
		f.wantFleet(23*time.Hour, 1, "a", initial, initial, initial)
		f.wantAdvice("^$")
		f.wantFleet(90*time.Minute, 1, "a", "a", initial, initial)
		f.Owner(mgmt, "eu1").SetPaused(false)
		f.wantFleet(time.Hour, 1, "a", "a", initial, initial)
		f.wantFleet(2*time.Hour, 1, "a", "a", "a", "a")
		f.wantRecoveries(fleetv1.VerbUpgradeNow)
	},
	"a short pause only suspends the soak": func(f *fixture) {
		f.setImages("a")
		f.awaitSoak("eu1")
		f.Owner(mgmt, "eu1").SetPaused(true)
		f.Run(3 * time.Hour)
		f.Owner(mgmt, "eu1").SetPaused(false)
		f.wantFleet(100*time.Minute, 1, "a", initial, initial, initial)
		f.wantFleet(time.Hour, 1, "a", "a", "a", "a")
		f.wantRecoveries()
	},
	"a canary that returns before its stand-in has started tries again": func(f *fixture) {
		f.edit(needsApproval)
		f.setImages("a")
		f.awaitUpgrade("eu1")
		f.Owner(mgmt, "eu1").SetPaused(true)
		f.Run(25 * time.Hour)
		f.Owner(mgmt, "eu1").SetPaused(false)
		f.Run(time.Minute)
		f.approve("first")
		f.wantFleet(time.Hour, 1, "a", initial, initial, initial)
		f.wantFleet(2*time.Hour, 1, "a", "a", "a", "a")
	},
	"a second deletion requires action": func(f *fixture) {
		f.setImages("a")
		for _, cluster := range []string{"eu1", "eu2"} {
			f.awaitSoak(cluster)
			f.RemoveCluster(mgmt, cluster)
		}
		f.wantFleet(3*time.Hour, 1, initial, initial)
		f.wantAdvice("^CanaryRemoved; mgmt/shop/eu2 tried .* resume")
		f.request("again", fleetv1.VerbResume)
		f.wantFleet(time.Hour, 1, "a", initial)
		f.wantFleet(2*time.Hour, 1, "a", "a")
	},
	"a canary that has failed stays a failure": func(f *fixture) {
		f.setImages("crashes")
		f.Run(4 * time.Hour)
		f.RemoveCluster(mgmt, "eu1")
		f.wantFleet(3*time.Hour, 1, initial, initial, initial)
		f.wantVerified(0)
	},
	"a halt for a deleted canary outlasts the change to automatic recovery": func(f *fixture) {
		f.edit(manual)
		f.setImages("a")
		f.awaitUpgrade("eu1")
		f.RemoveCluster(mgmt, "eu1")
		f.Run(time.Hour)
		f.edit(automatic)
		f.wantFleet(time.Hour, 1, initial, initial, initial)
		f.wantAdvice("^CanaryRemoved")
	},
}

func TestALostWitnessLeavesItsArtifactUntested(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range lostWitnessScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(trialFleet(t, "eu1", "eu2", "us1", "us2"))
		})
	}
}

func TestTheLossOfTheOnlyClusterVerifiesNothing(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	remove := func(f *fixture) { f.RemoveCluster(mgmt, "eu1") }
	pause := func(f *fixture) { f.Owner(mgmt, "eu1").SetPaused(true) }
	for name, tc := range map[string]struct {
		await func(*fixture, string)
		lose  func(*fixture)
	}{
		"deleted during its upgrade": {(*fixture).awaitUpgrade, remove},
		"deleted during its soak":    {(*fixture).awaitSoak, remove},
		"paused during its upgrade":  {(*fixture).awaitUpgrade, pause},
		"paused during its soak":     {(*fixture).awaitSoak, pause},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1")
			f.setImages("a")
			tc.await(f, "eu1")
			tc.lose(f)
			f.Run(25 * time.Hour)
			f.wantVerified(0)
			if failed := f.rollout().Status.FailedArtifacts(); len(failed) > 0 {
				t.Errorf("the artifact has failed: %+v", failed)
			}
			f.AddCluster(mgmt, regional("us1"))
			f.SetWorkloads(mgmt, "us1", virtual.WorkloadsAvailable)
			f.setImages("b")
			f.await(4*time.Hour, "us1", "^Succeeded")
		})
	}
}
