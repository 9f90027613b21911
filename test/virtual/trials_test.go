// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// initial is the image of a new cluster, and halfBad are the images of one whose first new machine does not boot.
const initial, halfBad = "initial", "bad+initial"

// trialFleet has clusters whose names start with their region, and the first is the canary. Its policy follows a catalog with
// automatic recovery, and upgrades all other clusters at once. Only canaries have a soak, of two hours, and a check.
// The image "crashes" breaks the application.
func trialFleet(t *testing.T, names ...string) *fixture {
	t.Helper()
	var clusters []virtual.Cluster
	for _, name := range names {
		c := regional(name)
		c.Pools = []int{1}
		c.Labels["region"] = name[:2]
		clusters = append(clusters, c)
	}
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, clusters...)
	for _, name := range names {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	f.OnChange = f.crashApplications
	f.publish()
	f.Create(
		&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
		&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}},
	)
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}}, imageFromValue, automatic, func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(120)
		s.Waves[0].MaxConcurrency = new(intstr.FromInt(len(names)))
		s.Change = &fleetv1.Change{RequestedBy: "editor"}
	}, checkIn(fleetv1.WaveCanaries, fleetv1.Soak, "workloads"))
	return f
}

func (f *fixture) crashApplications(before, after client.Object) {
	previous, existed := before.(*fleetv1.ClusterUpgrade)
	cu, exists := after.(*fleetv1.ClusterUpgrade)
	if !existed || !exists || previous.Status.Phase == cu.Status.Phase || cu.Status.Phase != fleetv1.UpgradeVerifying {
		return
	}
	state := virtual.WorkloadsAvailable
	if cu.Spec.ClusterAPI.VariableList()[0].Value == "crashes" {
		state = virtual.WorkloadsBroken
	}
	f.After(0, func() { f.SetWorkloads(mgmt, cu.Spec.Cluster.Name, state) })
}

func checkIn(wave string, point fleetv1.CheckPoint, name string) func(*fleetv1.RolloutPolicySpec) {
	return func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = append(s.Checks, fleetv1.PolicyCheck{Name: name, At: point, Waves: []string{wave}})
	}
}

func manual(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryManual }

func (f *fixture) setImages(entries ...string) { f.setValues(virtual.InitialVersion, entries...) }

// stopMachinesOf keeps the new machines of one cluster from booting. No other cluster may be upgraded beside it.
func (f *fixture) stopMachinesOf(cluster string) {
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = nil })
	usual := f.BootTime
	f.OnChange = func(_, after client.Object) {
		if cu, is := after.(*fleetv1.ClusterUpgrade); is && cu.Status.Phase == fleetv1.UpgradeProgressing && cu.Spec.Intent == fleetv1.IntentRun {
			f.BootTime = usual
			if cu.Spec.Cluster.Name == cluster {
				f.BootTime = 999 * time.Hour
			}
		}
	}
}

// trialScenarios start with the canary eu1, and the clusters eu2, us1 and us2.
var trialScenarios = map[string]func(*fixture){
	"a canary that has failed keeps its check": func(f *fixture) {
		f.setImages("bad")
		f.wantFleet(2*time.Hour, 1, halfBad, initial, initial, initial)
		f.setImages("crashes")
		f.wantFleet(4*time.Hour, 2, "crashes", initial, initial, initial)
		f.wantAdvice("^ClusterBroken; check workloads fails")
		f.setImages("good")
		f.wantFleet(3*time.Hour, 3, "good", "good", "good", "good")
	},
	"a minor version without a canary has its approval, check and soak": func(f *fixture) {
		if err := f.Owner(mgmt, "eu1").Upgrade("v1.34.0"); err != nil {
			f.t.Fatal(err)
		}
		f.Run(time.Hour)
		f.edit(manual)
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Approval = &fleetv1.ApprovalGate{Count: 1} })
		f.setValues(newVersion, "crashes")
		f.wantFleet(time.Hour, 1, initial, initial, initial, initial)
		f.wantAdvice("^AwaitingApproval.* approve k8s-\\w+ rest")
		digest := f.rollout().Status.Digest
		f.approve("first")
		f.wantFleet(4*time.Hour, 1, initial, "crashes", initial, initial)
		f.wantAdvice("^SoakCheckFailed; mgmt/shop/eu2 tried v1.33.9 with image=crashes")
		if diff := cmp.Diff(digest, f.rollout().Status.Digest); diff != "" {
			f.t.Errorf("the trial has changed the digest (-want +got):\n%s", diff)
		}
	},
	"a shorter soak of the canaries voids the approval of a trial": func(f *fixture) {
		f.Run(time.Minute) // A canary that the hub has never seen would be a typing error.
		f.RemoveCluster(mgmt, "eu1")
		f.edit(needsApproval)
		f.setImages("good")
		f.Run(5 * time.Minute)
		f.approve("first")
		f.wantFleet(time.Hour, 1, "good", initial, initial)
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(0) })
		f.wantFleet(time.Hour, 1, "good", initial, initial)
		f.wantAdvice("^AwaitingApproval")
	},
	"a region without a canary soaks outside the deadline of its wave": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Deadline = minutes(60) })
		f.setImages("b us", "a")
		f.wantFleet(4*time.Hour, 1, "a", "a", "b", initial)
		f.wantAdvice("^$")
		f.wantFleet(time.Hour, 1, "a", "a", "b", "b")
		f.wantPhase(fleetv1.RolloutSucceeded, "4/4")
	},
	"a failed image stops only its region, until it is replaced": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{Name: "us", Names: []string{path("us1"), path("us2")}, SoakDuration: minutes(30)})
		})
		f.setImages("crashes us", "a")
		f.wantFleet(6*time.Hour, 1, "a", "a", "crashes", initial)
		f.wantAdvice("^ClusterBroken; check workloads fails.*/us1")
		f.setImages("crashes us", "b")
		f.wantFleet(4*time.Hour, 2, "b", "b", "crashes", initial)
		f.wantAdvice("^ClusterBroken; check workloads fails.*/us1")
		if verified := f.policy(policyName).Status.Verified; len(verified) > 0 {
			f.t.Errorf("a release with a failed image is verified: %+v", verified)
		}
		f.setImages("c us", "b")
		f.wantFleet(4*time.Hour, 3, "b", "b", "c", "c")
		f.wantAdvice("^$")
	},
	"resume repeats a soak that has stopped one region": func(f *fixture) {
		f.setImages("crashes us", "a")
		f.wantFleet(5*time.Hour, 1, "a", "a", "crashes", initial)
		f.wantAdvice("^ClusterBroken")
		f.SetWorkloads(mgmt, "us1", virtual.WorkloadsAvailable)
		f.request("again", fleetv1.VerbResume)
		f.wantFleet(time.Hour, 1, "a", "a", "crashes", initial)
		f.wantFleet(90*time.Minute, 1, "a", "a", "crashes", "crashes")
	},
	"a failure outlives its Rollout, and a restart tries the same cluster": func(f *fixture) {
		f.setImages("crashes us", "initial")
		f.wantFleet(3*time.Hour, 1, initial, initial, "crashes", initial)
		f.Delete(f.rollout())
		f.Run(5 * time.Minute)
		f.setImages("crashes us", "a")
		f.wantFleet(3*time.Hour, 1, "a", "a", "crashes", initial)
		f.request("again", fleetv1.VerbRestart)
		f.wantFleet(3*time.Hour, 2, "a", "a", "crashes", initial)
	},
	"an unfinished trial continues in the next rollout": func(f *fixture) {
		f.setImages("b us", "initial")
		f.wantFleet(time.Hour, 1, initial, initial, "b", initial)
		f.cancelAndRestart()
		f.wantFleet(time.Hour, 2, initial, initial, "b", initial)
		f.wantFleet(2*time.Hour, 2, initial, initial, "b", "b")
	},
	"promote ends the soak of a trial": func(f *fixture) {
		f.setImages("b us", "initial")
		f.wantFleet(30*time.Minute, 1, initial, initial, "b", initial)
		f.request("go", fleetv1.VerbPromote)
		f.wantFleet(30*time.Minute, 1, initial, initial, "b", "b")
	},
	"the stand-in for a paused canary has the checks of its own wave": func(f *fixture) {
		f.edit(checkIn("rest", fleetv1.BeforeWave, "smoke"))
		f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsBroken)
		f.Owner(mgmt, "eu1").SetPaused(true)
		f.setImages("good")
		f.wantFleet(day+2*time.Hour, 1, initial, initial, initial, initial)
		f.wantAdvice("^WaitingForCheck")
	},
	"a trial has the check before the canaries": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeWave, "smoke"))
		f.SetWorkloads(mgmt, "us1", virtual.WorkloadsBroken)
		f.setImages("b us", "initial")
		f.wantFleet(time.Hour, 1, initial, initial, initial, initial)
		f.wantAdvice("^WaitingForCheck; mgmt/shop/us1: the trial .* delete checkrun")
	},
	"a canary that is passed over keeps its check": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "smoke"))
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
		f.setImages("good")
		f.wantFleet(day+8*time.Hour, 1, initial, "good", "good", "good")
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsAvailable)
		f.wantFleet(2*time.Hour, 1, "good", "good", "good", "good")
	},
	"failed clusters wait for the canary": func(f *fixture) {
		f.setImages("a")
		f.Run(time.Hour)
		f.AddImage(mgmt, "a", virtual.Image{NeverBoots: true})
		f.wantFleet(4*time.Hour, 1, "a", "a+initial", "a+initial", "a+initial")
		f.setImages("good")
		f.wantFleet(2*time.Hour, 2, "good", "a+initial", "a+initial", "a+initial")
		f.wantFleet(time.Hour, 2, "good", "good", "good", "good")
	},
	"a cluster that boots no machine halts only once": func(f *fixture) {
		f.stopMachinesOf("eu2")
		f.setImages("a")
		f.wantFleet(5*time.Hour, 1, "a", "a+initial", initial, initial)
		for i, image := range []string{"b", "c"} {
			f.setImages(image)
			f.wantFleet(5*time.Hour, i+2, image, image+"+initial", image, image)
			f.wantAdvice("^PoolHeld; machine eu2-cp-.* no progress for 30m")
		}
	},
	"a cluster that has failed two trials lets another one try": func(f *fixture) {
		f.stopMachinesOf("us1")
		for i, image := range []string{"a", "b"} {
			f.setImages(image+" us", "initial")
			f.wantFleet(2*time.Hour, i+1, initial, initial, image+"+initial", initial)
		}
		f.setImages("c us", "initial")
		f.wantFleet(4*time.Hour, 3, initial, initial, "c+initial", "c")
	},
	"a failed cluster that its owner holds delays no other": func(f *fixture) {
		f.setImages("bad us", "initial")
		f.wantFleet(2*time.Hour, 1, initial, initial, halfBad, initial)
		f.Annotate(mgmt, "Cluster", "us1", map[string]string{"fleet.windlass.dev/hold": "investigating"})
		f.setImages("good")
		f.wantFleet(3*time.Hour, 2, "good", "good", halfBad, "good")
	},
	"a missing Check leaves the canary in place": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "missing"))
		f.setImages("good")
		f.wantFleet(8*time.Hour, 1, initial, initial, initial, initial)
		f.wantAdvice("^CanaryDeferred; canary mgmt/shop/eu1 .*check missing")
	},
	"a cluster that is behind has the gates of its own wave": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
			s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{
				Name: "za", Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"region": "za"}}, Approval: &fleetv1.ApprovalGate{Count: 1},
			})
		})
		f.edit(checkIn("za", fleetv1.BeforeCluster, "missing"))
		f.setImages("a")
		f.Run(3 * time.Hour)
		f.AddCluster(mgmt, regional("za"))
		f.Run(time.Hour)
		f.wantAdvice("^AwaitingApproval")
		f.approve("late")
		f.wantFleet(time.Hour, 2, "a", "a", "a", "a", initial)
		f.wantAdvice("check missing")
	},
}

func TestWhoeverGoesFirstIsACanary(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range trialScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(trialFleet(t, "eu1", "eu2", "us1", "us2"))
		})
	}
}

func TestATrialKeepsItsGatesAfterACrash(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1", "us2")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(30) })
	f.setImages("b us", "initial")
	for _, point := range samplePoints(t, f.crashPoints(func() { f.await(time.Hour, "us1", "^Progressing Upgrading") })) {
		f := point.fork(t)
		f.StartHub()
		f.wantFleet(30*time.Minute, 1, initial, "b", initial)
		f.wantFleet(30*time.Minute, 1, initial, "b", "b")
	}
}
