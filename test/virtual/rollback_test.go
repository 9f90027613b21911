// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func rollsBack(s *fleetv1.RolloutPolicySpec) {
	s.Recovery = fleetv1.RecoveryAutomatic
	s.Rollback = fleetv1.RollbackImages
	s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
}

// rollback returns the newest rollback, or an empty Rollout.
func (f *fixture) rollback() *fleetv1.Rollout {
	newest := &fleetv1.Rollout{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.IsRollback() && ro.Spec.Number > newest.Spec.Number {
			newest = ro
		}
	}
	return newest
}

func (f *fixture) awaitRollback(phase fleetv1.RolloutPhase) {
	f.t.Helper()
	f.RunUntil(6*time.Hour, func() bool { return f.rollback().Status.Phase == phase })
	if s := f.rollback().Status; s.Phase != phase {
		f.t.Fatalf("the rollback is %q, want %s: %+v %+v\n%s", s.Phase, phase, s.Waiting, s.Conditions, f.state(f.canary))
	}
}

func (f *fixture) actOnRollback(verb fleetv1.Verb, clusters ...string) {
	f.Create(&fleetv1.RolloutAction{
		Name: "on-rollback",
		Spec: fleetv1.RolloutActionSpec{Rollout: f.rollback().Name, Verb: verb, Clusters: clusters, By: f.User, Reason: "test"},
	})
}

func (f *fixture) failCanary() {
	f.setImages("bad")
	f.await(time.Hour, "eu1", "^Failed")
}

// freezeRollback breaks the canary, and keeps its rollback from starting.
func (f *fixture) freezeRollback() *fleetv1.Freeze {
	f.failCanary()
	freeze := f.freeze()
	f.wantFleet(time.Hour, 2, halfBad, initial, initial)
	return freeze
}

// wantUndone expects the initial image everywhere, which no catalog has had, and that the next image starts as usual.
func (f *fixture) wantUndone(rollouts int) {
	f.t.Helper()
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantFleet(3*time.Hour, rollouts, initial, initial, initial)
	f.wantAdvice("^$")
	f.setImages("good")
	f.wantFleet(3*time.Hour, rollouts+1, "good", "good", "good")
	f.wantAdvice("^$")
}

// splitOffProduction leaves eu1 to the policy, and gives the other clusters one that follows it.
func (f *fixture) splitOffProduction(minAge *metav1.Duration) {
	production := &fleetv1.RolloutPolicy{Name: "production", Spec: *f.policy(policyName).Spec.DeepCopy()}
	production.Spec.Target.Follow.After = policyName
	production.Spec.Target.Follow.MinAge = minAge
	production.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{path("us1"), path("us2")}}
	production.Spec.Canaries.Names = []string{path("us1")}
	f.Create(production)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu1")}}
	})
}

// rollbackScenarios start with the canary eu1, and the clusters us1 and us2.
var rollbackScenarios = map[string]func(*fixture){
	"a machine does not boot": func(f *fixture) {
		f.failCanary()
		f.wantUndone(2)
		var actions []fleetv1.RecordedAction
		for _, r := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
			actions = append(actions, r.Spec.Actions...)
		}
		recorded := fmt.Sprint(actions)
		for _, want := range []string{"image=bad, and its upgrade has failed: machine eu1-cp", "returns it to initial", "eu1 runs initial again"} {
			if !regexp.MustCompile(want).MatchString(recorded) {
				f.t.Errorf("the records lack %q:\n%s", want, recorded)
			}
			if events := fmt.Sprint(f.Events); !strings.Contains(events, want) { // Notifications forward these.
				f.t.Errorf("the events lack %q:\n%s", want, events)
			}
		}
	},
	"a check fails": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.AfterCluster, "workloads"))
		f.setImages("crashes")
		f.wantUndone(2)
	},
	"a soak fails, and cannot be resumed on the previous image": func(f *fixture) {
		f.setImages("crashes")
		f.awaitRollback(fleetv1.RolloutSucceeded)
		f.request("resume", fleetv1.VerbResume)
		f.Run(time.Minute)
		if got := f.action("resume").Status; got.Result != fleetv1.ActionRefused {
			f.t.Errorf("the resume was not refused: %+v", got)
		}
		f.wantUndone(2)
	},
	"a node stays unready during the soak": func(f *fixture) {
		f.setImages("flaky")
		f.await(time.Hour, "eu1", "^Succeeded")
		for _, m := range f.Objects(mgmt, "Machine") {
			if strings.HasPrefix(m.GetName(), "eu1-md") {
				f.breakNode(m.GetName())
			}
		}
		f.wantUndone(2)
	},
	"a late machine is retried instead": func(f *fixture) {
		f.NextBootTime = 35 * time.Minute
		f.setImages("good")
		f.wantFleet(5*time.Hour, 1, "good", "good", "good")
	},
	"one region fails, and later rollouts omit its image": func(f *fixture) {
		f.setImages("bad us", "good")
		f.wantFleet(6*time.Hour, 2, "good", initial, initial)
		f.wantAdvice("^$")
		f.setImages("bad us", "better")
		f.wantFleet(5*time.Hour, 3, "better", initial, initial)
		f.wantAdvice("^$")
	},
	"several clusters break": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries = fleetv1.Canaries{None: new(true)}
			s.Checks = nil
		})
		f.setImages("bad")
		f.wantFleet(3*time.Hour, 4, initial, initial, initial)
	},
	"a version is not reverted, nor after a correction": func(f *fixture) {
		f.setValues(newVersion, "crashes")
		f.wantFleet(5*time.Hour, 1, "crashes", initial, initial)
		f.setValues(newVersion, "bad")
		f.wantFleet(3*time.Hour, 2, "bad+crashes", initial, initial)
		f.wantAdvice("CanaryFailed")
	},
	"a correction arrives first, and fails too": func(f *fixture) {
		f.failCanary()
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Rollback = fleetv1.RollbackNever })
		f.Run(2 * time.Hour)
		f.setImages("crashes")
		f.await(time.Hour, "eu1", "^Succeeded")
		f.edit(rollsBack)
		f.wantUndone(3)
	},
	"a correction arrives while it waits": func(f *fixture) {
		freeze := f.freezeRollback()
		f.setImages("good")
		f.Run(10 * time.Minute)
		f.Delete(freeze)
		f.wantFleet(4*time.Hour, 3, "good", "good", "good")
		f.wantAdvice("^$")
	},
	"a correction arrives while it runs": func(f *fixture) {
		f.setImages("crashes")
		f.awaitRollback(fleetv1.RolloutProgressing)
		f.Run(time.Minute)
		f.setImages("good")
		f.wantFleet(4*time.Hour, 3, "good", "good", "good")
		f.wantAdvice("^$")
	},
	"it waits for a Freeze and a pause": func(f *fixture) {
		freeze := f.freezeRollback()
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
		f.Delete(freeze)
		f.wantFleet(time.Hour, 2, halfBad, initial, initial)
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
		f.wantUndone(2)
	},
	"it waits for a window": func(f *fixture) {
		f.openDailyFor(45)
		f.failCanary()
		f.wantFleet(22*time.Hour, 2, halfBad, initial, initial)
		f.wantAdvice("^ClusterBroken; .*windlass upgrade-now " + f.rollback().Name + " .*--bypass.calendar")
		f.wantFleet(2*time.Hour, 2, initial, initial, initial)
		f.wantAdvice("^$")
	},
	"it needs the approvals of its wave": func(f *fixture) {
		f.failCanary()
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Approval = &fleetv1.ApprovalGate{Count: 1} })
		f.wantFleet(2*time.Hour, 2, halfBad, initial, initial)
		ro := f.rollback()
		f.wantAdvice("AwaitingApproval.* approve " + ro.Name + " rollback")
		f.Create(&fleetv1.Approval{Name: "undo", Spec: fleetv1.ApprovalSpec{
			Rollout: ro.Name, Wave: fleetv1.WaveRollback, PlanDigest: ro.Status.Digest, Decision: fleetv1.DecisionApproved, By: "approver", Reason: "test",
		}})
		f.wantFleet(time.Hour, 2, initial, initial, initial)
	},
	"cancelling the failed rollout stops it": func(f *fixture) {
		freeze := f.freezeRollback()
		f.request("cancel", fleetv1.VerbCancel)
		f.Run(time.Minute)
		f.Delete(freeze)
		f.wantFleet(2*time.Hour, 2, halfBad, initial, initial)
	},
	"a cancelled one leaves the failure to a person": func(f *fixture) {
		freeze := f.freezeRollback()
		f.actOnRollback(fleetv1.VerbCancel)
		f.Run(time.Minute)
		f.Delete(freeze)
		f.wantFleet(2*time.Hour, 2, halfBad, initial, initial)
		f.wantAdvice("CanaryFailed")
	},
	"a deleted one is not created again": func(f *fixture) {
		freeze := f.freezeRollback()
		f.Delete(f.rollback())
		f.Delete(freeze)
		f.wantFleet(2*time.Hour, 1, halfBad, initial, initial)
	},
	"it fails itself": func(f *fixture) {
		f.setImages("crashes")
		f.await(time.Hour, "eu1", "^Succeeded")
		f.NextBootTime = 999 * time.Hour
		f.wantFleet(9*time.Hour, 2, "crashes+initial", initial, initial)
		f.wantAdvice("retry " + f.rollback().Name)
		f.setImages("good")
		f.wantFleet(4*time.Hour, 3, "good", "good", "good")
		f.wantAdvice("^$")
	},
	"staging is undone, and production never starts": func(f *fixture) {
		f.splitOffProduction(nil)
		f.setImages("crashes")
		f.wantFleet(8*time.Hour, 2, initial, initial, initial)
		f.wantAdvice("^$")
		f.setImages("good")
		f.wantFleet(6*time.Hour, 4, "good", "good", "good")
	},
}

func TestEachFormOfRollback(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(rollbackScenarios))
	for _, i := range sample.Below(t, len(names)) {
		name := names[i]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "us1", "us2")
			f.edit(rollsBack)
			rollbackScenarios[name](f)
		})
	}
}

func TestStagingThatBreaksAfterItsSoakWaitsForAnotherImage(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := trialFleet(t, "eu1", "us1", "us2")
	f.edit(rollsBack)
	f.splitOffProduction(minutes(180))
	f.setImages("leaks")
	f.wantFleet(3*time.Hour, 1, "leaks", initial, initial)
	f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
	f.wantFleet(4*time.Hour, 1, "leaks", initial, initial)
	f.wantAdvice("^ClusterBroken")
	f.setImages("good")
	f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsAvailable)
	f.wantFleet(8*time.Hour, 3, "good", "good", "good")
}

func TestWorkersThatAreRebuiltForEverFailTheirSoak(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1", "us2")
	f.AddHealthCheck(mgmt, "eu1")
	f.edit(rollsBack)
	f.setImages("flaky")
	f.await(time.Hour, "eu1", "^Succeeded")
	f.RunUntil(3*time.Hour, func() bool {
		for _, name := range f.Nodes() {
			if n := f.Node(name); strings.HasPrefix(name, "eu1-md") && n.Image == "flaky" && !n.NotReady {
				f.breakNode(name)
			}
		}
		return f.rollback().Name != ""
	})
	f.wantUndone(2)
}

func TestRollbackOfCopiedTemplates(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.setImages("bad")
	images := &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}}
	f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream", ClusterAPI: images}, rollsBack)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantFleet(2*time.Hour, 2, firstImage)
	f.wantAdvice("^$")
	f.setImages("good")
	f.wantFleet(2*time.Hour, 3, "good")
}

func TestPoolsWithImagesOfTheirOwnReturnToACommonOne(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.PublishImage("new-"+fleetv1.ControlPlanePool, virtual.Image{})
	f.PublishImage("new-md", virtual.Image{})
	f.setImages("new")
	images := &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}-${pool}"}}}
	f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream", ClusterAPI: images}, rollsBack)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantFleet(time.Hour, 2, firstImage)
}

func TestRollbackInGit(t *testing.T) {
	t.Parallel()
	for _, shape := range []string{"chart image", "class image"} {
		t.Run(shape, func(t *testing.T) {
			f := newGitShape(t, shape)
			before := f.Git.File(virtual.FileOf("eu"))
			f.setImages("bad")
			f.edit(rollsBack)
			f.awaitRollback(fleetv1.RolloutSucceeded)
			f.wantFleet(2*time.Hour, 2, initial)
			f.wantAdvice("^$")
			f.wantCommits(2)
			if diff := cmp.Diff(before, f.Git.File(virtual.FileOf("eu"))); diff != "" {
				t.Errorf("the file (-want +got):\n%s", diff)
			}
			f.setImages("good")
			f.wantFleet(2*time.Hour, 3, "good")
			f.wantAdvice("^$")
		})
	}
}

func TestRollbackSurvivesACrash(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := recoveringFleet(t, "bad", rollsBack)
	f.await(time.Hour, "eu", "^Failed")
	f.Run(25 * time.Minute)
	for _, point := range f.crashPoints(func() { f.awaitRollback(fleetv1.RolloutSucceeded) }) {
		f := point.fork(t)
		f.StartHub()
		f.wantFleet(time.Hour, 2, initial, initial)
		f.wantAdvice("^$")
	}
}
