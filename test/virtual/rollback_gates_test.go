// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// addBackup creates the Check backup, whose Job runs in the management cluster and always passes.
func (f *fixture) addBackup() {
	job := &fleetv1.JobCheck{CronJob: virtual.CronJob, In: fleetv1.InManagement}
	f.Create(&fleetv1.Check{Name: "backup", Spec: fleetv1.CheckSpec{Job: job}})
}

// watchRollbackChecks returns the checks that rollbacks run from now on, in order.
func (f *fixture) watchRollbackChecks() *[]string {
	var all []string
	next := f.OnChange
	f.OnChange = func(before, after client.Object) {
		next(before, after)
		if run, is := after.(*fleetv1.CheckRun); is && before == nil && run.Spec.Wave == fleetv1.WaveRollback && !run.Spec.RecordsBaseline {
			all = append(all, string(run.Spec.At)+" "+run.Spec.Check)
		}
	}
	return &all
}

func TestARollbackKeepsTheJobsOfItsUpgrade(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		images, fleet, want []string
	}{
		"a canary": {
			images: []string{"crashes"}, fleet: []string{initial, initial},
			want: []string{"BeforeCluster backup", "Soak workloads", "Finally backup"},
		},
		"a trial": {
			images: []string{"bad us", "good"}, fleet: []string{"good", initial},
			want: []string{"BeforeWave backup", "BeforeCluster backup", "Finally backup"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "us1")
			f.addBackup()
			f.edit(rollsBack)
			f.edit(checkIn("rest", fleetv1.BeforeWave, "backup"))
			f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "backup"))
			f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "workloads"))
			f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.Finally, "backup"))
			ran := f.watchRollbackChecks()
			f.setImages(tc.images...)
			f.awaitRollback(fleetv1.RolloutSucceeded)
			f.wantFleet(time.Hour, 2, tc.fleet...)
			f.wantAdvice("^$")
			if diff := cmp.Diff(slices.Sorted(slices.Values(tc.want)), slices.Sorted(slices.Values(*ran))); diff != "" {
				t.Errorf("the checks of the rollback (-want +got):\n%s", diff)
			}
		})
	}
}

// wantIncident compares the state and the result of the first incident.
func (f *fixture) wantIncident(want string) {
	f.t.Helper()
	x := f.policy(policyName).Status.Incidents[0]
	if got := string(x.State) + "/" + string(x.Result); got != want {
		f.t.Fatalf("the incident is %s, want %s: %+v", got, want, x)
	}
}

// failedJobScenarios start with the canary eu1, whose application is down with the image a. The Job before its rollback has failed.
var failedJobScenarios = map[string]func(*applications){
	"it is bypassed": func(a *applications) {
		a.Create(&fleetv1.RolloutAction{Name: "bypass", Spec: fleetv1.RolloutActionSpec{
			Rollout: a.rollback().Name, Verb: fleetv1.VerbUpgradeNow, By: a.User, Reason: "test", Clusters: []string{path("eu1")},
			Bypass: []fleetv1.Bypass{fleetv1.BypassChecks}, Until: new(metav1.NewTime(a.Clock.Now().Add(time.Hour))),
		}})
		a.RunUntil(time.Hour, func() bool { return a.image["eu1"] == initial })
		a.setDown("eu1", false)
		a.wantFleet(time.Hour, 2, initial, initial)
		a.wantIncident("Failed/Healed")
		a.wantAdvice("^$")
	},
	"the cluster recovers": func(a *applications) {
		a.setDown("eu1", false)
		a.Run(3 * time.Hour)
		if got := a.rollback().Status; got.Phase != fleetv1.RolloutSuperseded || got.Done > 0 {
			a.t.Errorf("the rollback is %s with %d upgrades, want none", got.Phase, got.Done)
		}
		a.wantFleet(0, 3, "a", "a")
		a.wantAdvice("^$")
	},
	"the rollback is cancelled": func(a *applications) {
		a.actOnRollback(fleetv1.VerbCancel)
		a.wantFleet(time.Hour, 2, "a", initial)
		a.wantIncident("Suspended/")
		a.wantAdvice("^ClusterBroken")
	},
	"the policy stops allowing the rollback": func(a *applications) {
		a.edit(neverRollsBack)
		a.awaitRollback(fleetv1.RolloutSuperseded)
		a.wantFleet(time.Hour, 2, "a", initial)
		a.wantIncident("Suspended/")
		a.wantAdvice("^ClusterBroken; [^;]*; kubectl [^;]*; windlass rollback [^;]*; windlass catalog add [^;]*; kubectl annotate[^;]*$")
	},
	"catch-up ends": func(a *applications) {
		a.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp.Until = minutes(30) })
		a.wantFleet(90*time.Minute, 2, "a", initial)
		a.wantIncident("Suspended/")
		a.wantAdvice("ClusterBroken|check smoke failed")
	},
}

func TestAFailedJobBeforeARollbackIsNoEvidence(t *testing.T) {
	t.Parallel()
	for p, point := range []fleetv1.CheckPoint{fleetv1.BeforeCluster, fleetv1.BeforeWave} {
		for _, name := range slices.Sorted(maps.Keys(failedJobScenarios)) {
			if !sample.Runs(t, p == 0 && name == "the rollback is cancelled") {
				continue
			}
			t.Run(string(point)+" "+name, func(t *testing.T) {
				t.Parallel()
				a := draftedFleet(t, "eu1", "eu2")
				a.edit(checkIn(fleetv1.WaveCanaries, point, "smoke"))
				a.outageInSoak(52 * week)
				a.wantFleet(140*time.Minute, 2, "a", initial)
				a.wantIncident("Suspended/")
				a.wantAdvice("check smoke failed.*windlass upgrade-now " + a.rollback().Name + " .*--bypass=checks")
				failedJobScenarios[name](a)
			})
		}
	}
}

func TestARollbackSurvivesACrashAroundItsJob(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.addBackup()
	f.edit(rollsBack)
	f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.BeforeCluster, "backup"))
	f.failCanary()
	f.awaitRollback(fleetv1.RolloutProgressing)
	f.Run(50 * time.Second)
	if f.upgradeUndone() {
		t.Fatal("the rollback has started before its Job has passed")
	}
	for _, point := range samplePoints(t, f.crashPoints(func() { f.RunUntil(time.Minute, f.upgradeUndone) })) {
		f := point.fork(t)
		f.StartHub()
		f.wantFleet(10*time.Minute, 2, initial, initial)
		f.wantIncident("Failed/Healed")
	}
}

// upgradeUndone reports whether the hub has recorded the start of a rollback.
func (f *fixture) upgradeUndone() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" })
}

func TestAWaitingRollbackFollowsThePolicy(t *testing.T) {
	t.Parallel()
	for name, forbid := range map[string]func(*fleetv1.RolloutPolicySpec){"rollback: Never": neverRollsBack, "recovery: Manual": manual} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "us1", "us2")
			f.edit(rollsBack)
			freeze := f.freezeRollback()
			f.edit(forbid)
			f.Run(10 * time.Minute)
			f.edit(rollsBack)
			f.wantFleet(10*time.Minute, 3, halfBad, initial, initial)
			f.edit(forbid)
			f.Delete(freeze)
			f.wantFleet(2*time.Hour, 3, halfBad, initial, initial)
			f.wantAdvice("^CanaryFailed")
			f.edit(rollsBack)
			f.wantFleet(time.Hour, 4, initial, initial, initial)
			f.wantAdvice("^$")
		})
	}
}

func TestARollbackThatHasStartedFinishes(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.edit(rollsBack)
	f.setImages("crashes")
	f.awaitRollback(fleetv1.RolloutProgressing)
	f.Run(time.Minute)
	f.edit(neverRollsBack)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantFleet(0, 2, initial, initial)
}
