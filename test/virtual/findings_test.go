// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

var (
	replacingRoutes = []route{viaGit, viaVariable, viaCopies}
	allRoutes       = []route{viaSnap, viaVariable, viaCopies, viaGit}
)

// forRoutes demands the same outcome on each route. The sample has the first.
func forRoutes(t *testing.T, routes []route, clusters int, scenario func(*routedFleet)) {
	t.Helper()
	t.Parallel()
	for _, i := range sample.Below(t, len(routes)) {
		t.Run(string(routes[i]), func(t *testing.T) {
			t.Parallel()
			scenario(newRoutedFleet(t, routes[i], []string{"eu1", "eu2", "eu3"}[:clusters]...))
		})
	}
}

func TestAPatchThatBreaksAllClustersLateIsOneAction(t *testing.T) {
	sample.Long(t)
	forRoutes(t, allRoutes, 3, func(f *routedFleet) {
		f.offer(newVersion, "leaks")
		f.wantBuilds(leakTime+4*time.Hour, "leaks", "leaks", "leaks")
		f.wantStatus("^3 clusters are broken: .*\\. 1 action required", "3 broken")
		f.offer(newVersion, "a")
		f.RunUntil(2*time.Hour, func() bool { return f.got["eu1 a"] })
		f.wantBuilds(3*time.Hour, "a", "a", "a")
		f.wantStatus("No action required", "!broken", "!left unfinished")
	})
}

func TestALateFaultOfAnotherClusterIsOnlyReported(t *testing.T) {
	forRoutes(t, allRoutes, 3, func(f *routedFleet) {
		f.Owner(mgmt, "eu3").SetPaused(true)
		f.rebuild("a")
		f.wantBuilds(3*time.Hour, "a", "a", initial)
		f.down["eu2"] = true
		f.Run(11 * time.Minute)
		f.wantStatus("^\\S+ is broken\\. ", "!ACTION REQUIRED", "1 broken")
		f.OnChange = func(_, after client.Object) {
			if run, is := after.(*fleetv1.CheckRun); is && run.Spec.Cluster.Name == "eu2" && run.Spec.Observes {
				f.t.Errorf("an unchanged result was written: %+v", run.Status)
			}
		}
		f.wantBuilds(150*time.Minute, "a", "a", initial)
		f.Owner(mgmt, "eu3").SetPaused(false)
		f.wantBuilds(time.Hour, "a", "a", "a")
		f.wantStatus("^\\S+ is broken\\. ", "!ACTION REQUIRED", "1 broken")
		f.OnChange = func(_, _ client.Object) {}
		f.down["eu2"] = false
		f.Run(11 * time.Minute)
		f.wantStatus("No action required", "!broken")
	})
}

func TestAHalfUpgradedClusterWaitsForAUserIfItsCanaryBreaksAfterThePass(t *testing.T) {
	forRoutes(t, replacingRoutes, 2, func(f *routedFleet) {
		f.rebuild("leaks")
		f.stopMidway("eu2", "leaks")
		f.wantBuilds(leakTime+30*time.Minute, "leaks", "initial+leaks")
		f.wantStatus("^2 clusters are broken: ", "!ACTION REQUIRED", "2 broken")
		f.wantBuilds(3*time.Hour, "leaks", "initial+leaks")
		f.wantStatus("ACTION REQUIRED", "windlass rollback")
	})
}

func TestNoStepInstallsABlockedImageWithoutAWarning(t *testing.T) {
	forRoutes(t, replacingRoutes[:2], 1, func(f *routedFleet) { // Copies need no hold.
		f.offer(newVersion, "a")
		f.stopMidway("eu1", "a")
		f.blockImage("a")
		f.request("cancel", fleetv1.VerbCancel)
		f.Run(20 * time.Minute)
		f.wantStatus(`(^|\. )1 action required`, "windlass catalog add .* which is blocked: windlass cleanup")
	})
}

func TestASuspensionInStagingHoldsADeferredCluster(t *testing.T) {
	forRoutes(t, append(slices.Clone(replacingRoutes), viaSnap), 3, func(f *routedFleet) {
		f.stage("eu3")
		f.Owner(mgmt, "eu2").SetPaused(true)
		f.rebuild("a")
		f.wantBuilds(4*time.Hour, "a", initial, "a")
		f.down["eu3"] = true
		f.Run(40 * time.Minute)
		f.Owner(mgmt, "eu2").SetPaused(false)
		f.wantBuilds(time.Hour, "a", initial, "a")
		f.down["eu3"] = false
		f.wantBuilds(time.Hour, "a", "a", "a")
	})
}

func TestNoClusterReturnsToAnImageThatHasBrokenIt(t *testing.T) {
	forRoutes(t, replacingRoutes, 3, func(f *routedFleet) {
		f.stage("eu2", "eu3")
		f.edit(waitsThreeDays)
		f.rebuild("a")
		f.wantBuilds(90*time.Minute, initial, "a", "a")
		f.down["eu3"] = true
		f.Run(5 * time.Minute)
		f.down["eu2"] = true
		f.Run(40 * time.Minute)
		f.rebuild("bad")
		f.Run(20 * time.Minute)
		clear(f.down)
		f.wantBuilds(2*time.Hour, initial, initial, "a")
	})
}

func TestAClusterDoesNotRepeatAnImageThatGotNoInstance(t *testing.T) {
	forRoutes(t, replacingRoutes, 1, func(f *routedFleet) {
		f.rebuild("missing")
		f.awaitRollback(fleetv1.RolloutSucceeded)
		f.wantNoMachine(2 * time.Hour)
		f.wantStatus("No action required", "!being rolled back")
		if summary, _, _ := strings.Cut(f.status(), "\nAs of "); strings.Contains(summary, "Automatic recovery") {
			f.t.Errorf("only --all should list a recovery that has ended:\n%s", summary)
		}
		f.restoreHub()
		f.wantNoMachine(time.Hour)
		f.rebuild("a")
		f.wantBuilds(time.Hour, "a")
	})
}

func TestAnImageThatAnotherPolicyHasRolledBackInTheCanaryGoesNoFurther(t *testing.T) {
	forRoutes(t, replacingRoutes, 2, func(f *routedFleet) {
		second := &fleetv1.RolloutPolicy{Name: "second", Spec: f.policy(policyName).Spec}
		second.Spec.Paused = true
		f.Create(second)
		f.Run(time.Minute)
		f.rollBackBadImage()
		virtual.Edit(f.Env, "second", func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = false })
		f.wantNoMachine(3 * time.Hour)
		f.Delete(f.policy(policyName))
		f.rebuild("a")
		f.wantBuilds(3*time.Hour, "a", "a")
		f.wantStatus("No action required")
	})
}

func TestARenamedPolicyDoesNotInstallARolledBackImage(t *testing.T) {
	forRoutes(t, replacingRoutes, 2, func(f *routedFleet) {
		f.rollBackBadImage()
		old := f.policy(policyName)
		f.Create(&fleetv1.RolloutPolicy{Name: "renamed", Spec: old.Spec})
		f.Delete(old)
		f.wantNoMachine(3 * time.Hour)
		f.rebuild("a")
		f.wantBuilds(2*time.Hour, "a", "a")
		f.wantStatus("No action required")
	})
}

func TestAnUnrelatedFaultOfTheCanaryCondemnsNoLaterBuild(t *testing.T) {
	sample.Long(t)
	forRoutes(t, allRoutes, 3, func(f *routedFleet) {
		f.stage("eu3")
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = minutes(180) })
		f.offer(newVersion, "a")
		f.await(6*time.Hour, "eu1", "^Succeeded")
		f.down["eu1"] = true
		f.Run(150 * time.Minute)
		f.offer(newVersion, "b")
		f.RunUntil(3*time.Hour, func() bool { return f.got["eu1 b"] })
		if verified := f.policy("staging").Status.Verified; f.route == viaSnap && len(verified) < 2 {
			f.t.Errorf("production has got a revision before staging has passed it: %+v", verified)
		}
		f.wantBuilds(5*time.Hour, "b", "b", "b")
		f.wantStatus("^\\S+ is broken.*\\. 1 action required", "1 broken")
	})
}

func TestACorrectionWithTheSameFaultReachesOneFurtherCluster(t *testing.T) {
	forRoutes(t, allRoutes, 3, func(f *routedFleet) {
		f.offer(newVersion, "a")
		f.await(3*time.Hour, "eu1", "^Succeeded")
		f.down["eu1"] = true
		f.Run(150 * time.Minute)
		f.offer(newVersion, "crashes")
		f.wantBuilds(7*time.Hour, "crashes", "crashes", initial)
	})
}

func TestAFaultAfterThreeDaysIsNotBlamedOnTheUpgrade(t *testing.T) {
	forRoutes(t, allRoutes, 2, func(f *routedFleet) {
		f.Owner(mgmt, "eu2").SetPaused(true)
		f.rebuild("a")
		f.wantBuilds(3*time.Hour, "a", initial)
		f.StopHub()
		f.Run(4 * day)
		f.StartHub()
		f.down["eu1"] = true
		f.Run(3 * time.Hour)
		f.wantStatus(`(^|\. )1 action required`, "4 days after its upgrade, which need not be the cause", "!has broken after", "!windlass (rollback|catalog)")
		f.wantRecorded("eu1")
	})
}

func TestAWrongKubeletRequiresActionButBreaksNoCluster(t *testing.T) {
	forRoutes(t, replacingRoutes, 1, func(f *routedFleet) {
		f.edit(neverRollsBack)
		f.Owner(mgmt, "eu1").ScalePool("MachineDeployment", "eu1-md", 0)
		f.Run(10 * time.Minute)
		f.AddImage(mgmt, "wrong", virtual.Image{Kubelet: "v1.33.5"})
		f.offer(newVersion, "wrong")
		f.Run(2 * time.Hour)
		f.wantStatus(`(^|\. )1 action required`, "!broken")
	})
}

func TestABadImageIsOneActionUntilItsCorrectionRuns(t *testing.T) {
	forRoutes(t, replacingRoutes, 2, func(f *routedFleet) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = minutes(60) })
		f.offer(newVersion, "bad")
		f.Run(3 * time.Hour)
		f.wantStatus(`(^|\. )1 action required`)
		if first := f.wantAdvice("")[0].Steps[0]; first.Verb != "catalog add" {
			f.t.Errorf("the first step is %s", first.Command("", ""))
		}
		f.offer(newVersion, "a")
		f.RunUntil(time.Hour, func() bool { return f.got["eu1 a"] })
		f.Run(time.Minute)
		f.wantStatus("No action required")
		f.wantBuilds(2*time.Hour, "a", "a")
		f.wantStatus("No action required", "!left unfinished")
	})
}

func TestStatusPromisesASkippedClusterNoUpgrade(t *testing.T) {
	forRoutes(t, allRoutes, 2, func(f *routedFleet) {
		f.rebuild("a")
		f.await(3*time.Hour, "eu1", "^Succeeded")
		f.request("skip", fleetv1.VerbSkip, "eu2")
		f.wantBuilds(3*time.Hour, "a", initial)
		f.wantStatus("No action required", "!an hour after", "eu2 .*skipped.* next release")
	})
}

// stickCanary gives the canary a machine that does not boot, and that the hub may not delete. No repair gets past that.
func stickCanary(t *testing.T, version string) *fixture {
	t.Helper()
	c := regional("eu")
	c.ControlPlane = 3
	f := newFixture(t, virtual.ManagementCluster{OldPermissions: true, Variables: []string{"amiID"}}, c)
	f.setValues(version, "bad")
	f.apply(fleetv1.Target{Version: version, ValuesFrom: "upstream"}, imageFromValue, rollsBackPatches)
	f.Run(2 * time.Hour)
	return f
}

func TestCancellingAFailedRollbackLeavesAWayOut(t *testing.T) {
	t.Parallel()
	f := stickCanary(t, virtual.InitialVersion)
	f.Run(time.Hour)
	f.actOnRollback(fleetv1.VerbCancel)
	f.Run(time.Hour)
	f.wantStatus("^\\S+ is broken.*\\. 1 action required", "windlass catalog add .*windlass cancel "+f.rollout().Name)
}

func TestACorrectionThatInstallsNothingDoesNotFailItsImage(t *testing.T) {
	t.Parallel()
	f := stickCanary(t, newVersion)
	f.setValues(newVersion, "good")
	f.Run(5 * time.Hour)
	f.wantStatus(`(^|\. )1 action required`, "!has failed as the correction", "delete machine eu-cp-4")
}

func TestAPlannedRolloutDoesNotRepeatWhatAnotherPolicyHasRolledBack(t *testing.T) {
	forRoutes(t, replacingRoutes, 1, func(f *routedFleet) {
		f.Create(&fleetv1.RolloutPolicy{Name: "second", Spec: f.policy(policyName).Spec})
		virtual.Edit(f.Env, "second", func(p *fleetv1.RolloutPolicy) {
			p.Spec.Canaries = fleetv1.Canaries{None: new(true)}
		})
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Priority = new(int32(1)) })
		freeze := &fleetv1.Freeze{
			Name: "second",
			Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{Policies: []string{"second"}}, By: f.User, Reason: "test"},
		}
		f.Create(freeze)
		f.rollBackBadImage()
		f.Delete(freeze)
		f.wantNoMachine(time.Hour)
		f.wantStatus(`(^|\. )1 action required`, "of another policy.* windlass skip second-")
		f.rebuild("a")
		f.wantBuilds(2*time.Hour, "a")
	})
}

func TestABlockIsTheOnlyActionForADeletedProposal(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "chart image")
	virtual.Edit(f.Env, "clusters", func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = "windlass" })
	f.Run(5 * time.Minute)
	f.DeleteBranch(f.Git.Branches()[0].Name)
	f.await(time.Hour, "eu", "ProposalDeleted")
	f.block(virtual.InitialVersion)
	f.Run(10 * time.Minute)
	f.wantStatus(`(^|\. )1 action required`, "VersionBlocked")
}
