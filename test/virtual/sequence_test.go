// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// applications decides whether the Deployment of each cluster is available. The image "crashes" breaks it at once, "leaks" after five
// hours, and "corrupts" at once and for good.
type applications struct {
	*fixture

	image            map[string]string
	byImage, byOwner map[string]bool
}

// draftedFleet is a trialFleet with the checks and the rollback of a draft. Its clusters are upgraded one at a time.
func draftedFleet(t *testing.T, names ...string) *applications {
	t.Helper()
	f := trialFleet(t, names...)
	a := &applications{fixture: f, image: map[string]string{}, byImage: map[string]bool{}, byOwner: map[string]bool{}}
	f.OnChange = a.notice
	f.edit(rollsBack)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Rollback = fleetv1.RollbackPatches
		s.Waves[0].MaxConcurrency = nil
		s.Checks = append(s.Checks, fleetv1.PolicyCheck{Name: "workloads", At: fleetv1.AfterCluster})
	})
	return a
}

func (a *applications) notice(before, after client.Object) {
	previous, existed := before.(*fleetv1.ClusterUpgrade)
	cu, exists := after.(*fleetv1.ClusterUpgrade)
	if !existed || !exists || previous.Status.Phase == cu.Status.Phase || cu.Status.Phase != fleetv1.UpgradeVerifying {
		return
	}
	cluster, image := cu.Spec.Cluster.Name, cu.Spec.ClusterAPI.VariableList()[0].Value
	if a.image[cluster] == image {
		return
	}
	a.image[cluster] = image
	a.byImage[cluster] = image == "crashes"
	a.byOwner[cluster] = a.byOwner[cluster] || image == "corrupts"
	a.After(0, func() { a.apply(cluster) })
	a.After(5*time.Hour, func() {
		a.byImage[cluster] = a.byImage[cluster] || image == "leaks" && a.image[cluster] == image
		a.apply(cluster)
	})
}

func (a *applications) apply(cluster string) {
	state := virtual.WorkloadsAvailable
	if a.byImage[cluster] || a.byOwner[cluster] {
		state = virtual.WorkloadsBroken
	}
	if a.Workloads(mgmt, cluster) != state {
		a.SetWorkloads(mgmt, cluster, state)
	}
}

func (a *applications) setDown(cluster string, down bool) {
	a.byOwner[cluster] = down
	a.apply(cluster)
}

// outage makes the Deployment of a cluster unavailable for a while, whatever its image.
func (a *applications) outage(cluster string, lasts time.Duration) {
	a.setDown(cluster, true)
	a.After(lasts, func() { a.setDown(cluster, false) })
}

// outageAfterUpgrade publishes the image a, and starts an outage when a cluster has it.
func (a *applications) outageAfterUpgrade(cluster string, lasts time.Duration) {
	a.setImages("a")
	a.await(5*time.Hour, cluster, "^Verifying")
	a.outage(cluster, lasts)
}

// outageInSoak is outageAfterUpgrade for the soak of the canary.
func (a *applications) outageInSoak(lasts time.Duration) {
	a.setImages("a")
	a.await(time.Hour, "eu1", "^Succeeded")
	a.Run(10 * time.Minute)
	a.outage("eu1", lasts)
}

// runQuietly fails if action is required at any time.
func (a *applications) runQuietly(d time.Duration) {
	a.t.Helper()
	for end := a.Clock.Now().Add(d); a.Clock.Now().Before(end); {
		a.Run(5 * time.Minute)
		a.wantAdvice("^$")
	}
}

// declareUnrelated runs the last step of the only required action.
func (a *applications) declareUnrelated() {
	a.t.Helper()
	steps := a.wantAdvice("^ClusterBroken; [^;]*;( [a-z][^;]*;)* kubectl annotate [^;]*$")[0].Steps
	step := steps[len(steps)-1]
	key, value, _ := strings.Cut(step.Flags[1], "=")
	virtual.Edit(a.Env, step.Args[1], func(p *fleetv1.RolloutPolicy) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
}

func neverRollsBack(s *fleetv1.RolloutPolicySpec) { s.Rollback = fleetv1.RollbackNever }

// stage makes some clusters staging, with the first as their canary. Production waits for six hours.
func (a *applications) stage(clusters ...string) {
	a.addStaging(clusters...)
	production := a.policy(policyName).Spec
	virtual.Edit(a.Env, "staging", func(p *fleetv1.RolloutPolicy) {
		p.Spec.Canaries = fleetv1.Canaries{Names: []string{path(clusters[0])}, SoakDuration: minutes(60)}
		p.Spec.Checks = production.Checks
		p.Spec.Rollback = production.Rollback
		p.Spec.CatchUp = production.CatchUp
	})
}

// sequenceScenarios start with the canary eu1, which soaks for two hours, and the clusters eu2 and eu3.
var sequenceScenarios = map[string]func(*applications){
	"a short outage restarts the soak, also after a restart of the hub": func(a *applications) {
		a.outageInSoak(45 * time.Minute)
		a.runQuietly(40 * time.Minute)
		a.StartHub()
		a.wantFleet(2*time.Hour, 1, "a", initial, initial)
		a.wantFleet(time.Hour, 1, "a", "a", "a")
	},
	"no cluster starts while a check fails in another one": func(a *applications) {
		a.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt(2)) })
		a.Owner(mgmt, "eu3").SetPaused(true)
		a.outageAfterUpgrade("eu2", 110*time.Minute)
		a.Run(20 * time.Minute)
		a.Owner(mgmt, "eu3").SetPaused(false)
		a.wantFleet(85*time.Minute, 1, "a", "a", initial)
		a.wantAdvice("^$")
		a.wantFleet(time.Hour, 1, "a", "a", "a")
	},
	"the third suspension requires action, and ends with a soak": func(a *applications) {
		a.outageInSoak(40 * time.Minute)
		for range 2 {
			a.runQuietly(time.Hour)
			a.outage("eu1", 40*time.Minute)
		}
		a.wantFleet(38*time.Minute, 1, "a", initial, initial)
		a.wantAdvice("^ClusterBroken")
		a.wantFleet(3*time.Hour, 1, "a", "a", "a")
		a.wantAdvice("^$")
	},
	"an image that breaks the canary after its soak is stopped until the next one": func(a *applications) {
		a.Owner(mgmt, "eu3").SetPaused(true)
		a.setImages("leaks")
		a.wantFleet(330*time.Minute, 1, "leaks", "leaks", initial)
		a.Owner(mgmt, "eu3").SetPaused(false)
		a.wantFleet(4*time.Hour, 1, "leaks", "leaks", initial)
		a.wantAdvice("^ClusterBroken")
		a.setImages("good")
		a.wantFleet(4*time.Hour, 4, "good", "good", "good")
	},
	"a Freeze holds the rollback of a broken canary": func(a *applications) {
		a.setImages("crashes")
		a.await(time.Hour, "eu1", "^Verifying")
		freeze := a.freeze()
		virtual.Edit(a.Env, freeze.Name, func(f *fleetv1.Freeze) { f.Spec.Until = &metav1.Time{Time: a.Clock.Now().Add(3 * time.Hour)} })
		a.runQuietly(2 * time.Hour)
		a.Run(20 * time.Minute)
		a.wantAdvice("^ClusterBroken; [^;]*; rollout .*--bypass=freeze")
		if message := a.rollout().Status.Waiting.Message; strings.Contains(message, "is rolled back") {
			a.t.Errorf("the rollout reports a rollback that has not started: %s", message)
		}
		a.wantFleet(90*time.Minute, 2, initial, initial, initial)
		a.wantAdvice("^$")
	},
	"a rollback that has not started is dropped when the cluster recovers": func(a *applications) {
		a.outageInSoak(3 * time.Hour)
		freeze := a.freeze()
		a.Run(150 * time.Minute)
		a.wantAdvice("ClusterBroken; [^;]*; rollout [^;]*frozen")
		a.Run(40 * time.Minute)
		a.Delete(freeze)
		a.runQuietly(4 * time.Hour)
		a.wantFleet(0, 3, "a", "a", "a")
		if ro := a.rollback(); ro.Status.Phase != fleetv1.RolloutSuperseded || ro.Status.Done > 0 {
			a.t.Errorf("the rollback is %s with %d upgrades, want none", ro.Status.Phase, ro.Status.Done)
		}
	},
	"after an outage that its rollback has not ended, a user decides": func(a *applications) {
		a.outageInSoak(4 * time.Hour)
		a.wantFleet(230*time.Minute, 2, initial, initial, initial)
		a.wantAdvice("^ClusterBroken; [^;]*; a rollback has not repaired the cluster; kubectl [^;]*; kubectl annotate[^;]*$")
		a.wantFleet(time.Hour, 2, initial, initial, initial)
		a.wantAdvice("^PatchOverdue.*windlass cancel.*windlass restart")
		a.cancel()
		a.Run(time.Minute)
		a.request("again", fleetv1.VerbRestart)
		a.wantFleet(4*time.Hour, 3, "a", "a", "a")
	},
	"damage that survives the rollback spreads no further, and another cluster tries the next image": func(a *applications) {
		a.setImages("corrupts")
		a.wantFleet(6*time.Hour, 2, initial, initial, initial)
		a.setImages("crashes")
		a.wantFleet(time.Hour, 3, initial, "crashes", initial)
		a.wantFleet(3*time.Hour, 4, initial, initial, initial)
		a.setImages("good")
		a.wantFleet(5*time.Hour, 5, "good", "good", "good")
		a.wantAdvice("^ClusterBroken; [^;]*; a rollback has not repaired the cluster; kubectl [^;]*; kubectl annotate[^;]*$")
	},
	"without a rollback, the release continues when the canary recovers": func(a *applications) {
		a.edit(neverRollsBack)
		a.outageAfterUpgrade("eu1", 3*time.Hour)
		a.runQuietly(115 * time.Minute)
		a.Run(15 * time.Minute)
		a.wantAdvice("^ClusterBroken; [^;]*; kubectl [^;]*; windlass rollback [^;]*; windlass catalog add [^;]*; kubectl annotate[^;]*$")
		a.Run(55 * time.Minute)
		a.runQuietly(100 * time.Minute)
		a.wantFleet(0, 2, "a", initial, initial)
		a.wantFleet(90*time.Minute, 2, "a", "a", "a")
	},
	"without a rollback, it continues when a user declares the fault unrelated": func(a *applications) {
		a.edit(neverRollsBack)
		a.outageInSoak(week)
		a.Run(3 * time.Hour)
		a.declareUnrelated()
		a.wantFleet(time.Hour, 2, "a", "a", initial)
		a.runQuietly(3 * time.Hour)
		a.wantFleet(0, 2, "a", "a", "a")
	},
	"a cluster that is no witness counts until it is well": func(a *applications) {
		a.outageAfterUpgrade("eu2", 5*time.Hour)
		a.wantFleet(295*time.Minute, 1, "a", "a", initial)
		a.wantFleet(time.Hour, 2, "a", "a", "a")
		a.wantAdvice("^$")
	},
	"a day without the hub counts toward no limit": func(a *applications) {
		a.outageInSoak(day)
		a.Run(40 * time.Minute)
		a.StopHub()
		a.Run(23 * time.Hour)
		a.StartHub()
		a.runQuietly(4 * time.Hour)
		a.wantFleet(0, 1, "a", "a", "a")
	},
	"a failed Job stands": func(a *applications) {
		a.edit(neverRollsBack)
		a.edit(checkIn(fleetv1.WaveCanaries, fleetv1.AfterCluster, "smoke"))
		a.outageAfterUpgrade("eu1", 30*time.Minute)
		a.wantFleet(4*time.Hour, 1, "a", initial, initial)
		a.wantAdvice("^CanaryFailed")
	},
	"manual recovery waits for nothing": func(a *applications) {
		a.edit(func(s *fleetv1.RolloutPolicySpec) { neverRollsBack(s); manual(s) })
		a.outageInSoak(30 * time.Minute)
		a.wantFleet(4*time.Hour, 1, "a", initial, initial)
		a.wantAdvice("^SoakCheckFailed")
	},
	"staging holds a production cluster that was paused": func(a *applications) {
		a.stage("eu3")
		a.Owner(mgmt, "eu2").SetPaused(true)
		a.setImages("a")
		a.wantFleet(10*time.Hour, 2, "a", initial, "a")
		a.outage("eu3", 100*time.Minute)
		a.Run(2 * time.Minute)
		a.Owner(mgmt, "eu2").SetPaused(false)
		a.runQuietly(150 * time.Minute)
		a.wantFleet(0, 2, "a", initial, "a")
		a.wantFleet(time.Hour, 2, "a", "a", "a")
	},
	"an outage in staging holds production until a user declares it unrelated": func(a *applications) {
		a.stage("eu2", "eu3")
		a.outageAfterUpgrade("eu3", 4*week)
		a.wantFleet(11*time.Hour, 1, initial, "a", "a")
		a.declareUnrelated()
		a.wantFleet(8*time.Hour, 3, "a", "a", "a")
	},
	"the only staging cluster soaks again after a long outage": func(a *applications) {
		a.stage("eu3")
		a.setImages("a")
		a.Run(3 * time.Hour)
		a.outage("eu3", 6*time.Hour)
		a.wantFleet(355*time.Minute, 1, initial, initial, "a")
		a.Run(10 * time.Minute)
		a.runQuietly(5 * time.Hour)
		a.wantFleet(0, 2, "a", "a", "a")
	},
}

func TestWhatFollowsAFault(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	names := slices.Sorted(maps.Keys(sequenceScenarios))
	for _, i := range sample.Below(t, len(names)) {
		t.Run(names[i], func(t *testing.T) {
			t.Parallel()
			sequenceScenarios[names[i]](draftedFleet(t, "eu1", "eu2", "eu3"))
		})
	}
}

func TestOneDeadWorkerOfACanaryCostsNoImage(t *testing.T) {
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2")
	a.Owner(mgmt, "eu1").ScalePool("MachineDeployment", "eu1-md", 2)
	a.Run(30 * time.Minute)
	a.setImages("a")
	a.await(time.Hour, "eu1", "^Succeeded")
	worker := a.workerOf("eu1")
	a.SwitchOff(worker)
	a.wantFleet(3*time.Hour, 1, "a", initial)
	a.wantAdvice("^ClusterBroken")
	a.SwitchOn(worker)
	a.wantFleet(3*time.Hour, 1, "a", "a")
}

func TestObservationEndsAfterThreeDays(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	a := draftedFleet(t, "eu1", "eu2")
	a.setImages("a")
	a.Run(3*day + 4*time.Hour)
	a.Run(kube.MaxRequeue) // A baseline is deleted at its first poll after the observation.
	if runs := virtual.List[*fleetv1.CheckRun](a.Env); len(runs) > 0 {
		t.Errorf("%d CheckRuns are left, such as %+v", len(runs), runs[0].Spec)
	}
	a.outage("eu1", day)
	a.runQuietly(3 * time.Hour)
	a.wantFleet(0, 1, "a", "a")
}
