// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// withEachRefresher runs a test on the canary eu and the cluster us.
func withEachRefresher(t *testing.T, name string, test func(*fixture)) {
	t.Helper()
	all := maps.Clone(refreshers)
	all["Agent"] = virtual.ManagementCluster{Agent: true}
	for refresher, mc := range all {
		t.Run(name+"/"+refresher, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, mc, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{2}}, virtual.Cluster{Name: "us", ControlPlane: 1, Pools: []int{1}})
			test(f)
		})
	}
}

func (f *fixture) wantNoFailedArtifact() {
	f.t.Helper()
	if failed := f.rollout().Status.FailedArtifacts(); len(failed) > 0 {
		f.t.Errorf("failed artifacts: %v", failed)
	}
}

func TestARefreshThatInstallsNothingIsLocal(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	const notStarted = `^Deferred RefreshNotStarted .*snap store is unreachable.*"sudo snap refresh k8s --amend --channel=` + channel + `" on node eu-cp-1`
	for fault, want := range map[virtual.Fault]string{
		virtual.StoreDown: notStarted, virtual.SnapConflict: notStarted, virtual.DownloadFails: "^Deferred StoreUnreachable .*Download snap",
	} {
		withEachRefresher(t, string(fault), func(f *fixture) {
			f.StartFault(mgmt, "eu", fault)
			f.apply(inPlace(), automatic)
			f.await(time.Hour, "eu", want)
			f.runPastStandIn(3 * time.Hour)
			f.await(time.Second, "us", "^Succeeded")
			f.wantNoFailedArtifact()
			f.EndFault(mgmt, "eu", fault)
			f.await(4*time.Hour, "eu", "^Succeeded Proven")
		})
	}
}

func TestAStoreOutageIsNotAlwaysLocal(t *testing.T) {
	t.Parallel()
	withEachRefresher(t, "without automatic recovery", func(f *fixture) {
		f.StartFault(mgmt, "eu", virtual.StoreDown)
		f.apply(inPlace())
		f.await(time.Hour, "eu", "^Failed MachineQuarantined .*snap store is unreachable")
	})
	withEachRefresher(t, "after an attempt that has reached the node", func(f *fixture) {
		f.script("eu-cp-1", virtual.Fails)
		f.apply(inPlace(), automatic)
		f.RunUntil(time.Hour, func() bool { return f.upgrade("eu").Status.LastError != "" })
		f.StartFault(mgmt, "eu", virtual.StoreDown)
		f.await(time.Hour, "eu", "^Failed MachineQuarantined .*may have changed the node")
	})
}

func TestAnOldMachineThatCannotBeDeletedIsLocal(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, fault := range virtual.DeletionFaults {
		t.Run(string(fault), func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "eu2", "us1")
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Rollback = fleetv1.RollbackImages })
			f.StartFault(mgmt, "eu1", fault)
			f.setImages("a")
			f.runPastStandIn(6 * time.Hour)
			f.await(time.Second, "eu1", "^Deferred DeletionBlocked .*eu1-cp-1 is still being deleted: Waiting for")
			f.wantFleet(0, 1, halfA, "a", "a")
			f.EndFault(mgmt, "eu1", fault)
			f.wantFleet(time.Hour, 1, "a", "a", "a")
			f.wantAdvice("^$")
		})
	}
}

var localRuleScenarios = map[string]func(*fixture){
	"a volume that stays attached requires action after a day": func(f *fixture) {
		f.StartFault(mgmt, "eu1", virtual.VolumeAttached)
		f.setImages("a")
		f.Run(26 * time.Hour)
		f.wantAdvice("^DeletionBlocked; .*shop/data")
	},
	"a volume does not hide an image whose Pods are not ready": func(f *fixture) {
		f.StartFault(mgmt, "eu1", virtual.VolumeAttached)
		f.setImages("a")
		f.awaitDrain("eu1-cp-1")
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
		f.await(time.Hour, "eu1", "^Failed .*Pod shop/web-.* is not ready")
	},
	"a volume is not local without automatic recovery": func(f *fixture) {
		f.edit(manual)
		f.StartFault(mgmt, "eu1", virtual.VolumeAttached)
		f.setImages("a")
		f.await(time.Hour, "eu1", "^Failed ProgressDeadlineExceeded .*volumes")
	},
	"a Pod that was unready before is no evidence, also in the next rollout": func(f *fixture) {
		f.StartFault(mgmt, "eu1", virtual.UnreadyPod)
		f.StartFault(mgmt, "eu1", virtual.DisruptionBudget)
		f.setImages("a")
		f.await(time.Hour, "eu1", "^Deferred DrainBlocked")
		f.runPastStandIn(6 * time.Hour)
		f.wantFleet(0, 1, halfA, "a", "a")
		f.setImages("b")
		f.Run(time.Hour)
		f.setBudget("web", "eu1-md-2")
		f.EndFault(mgmt, "eu1", virtual.DisruptionBudget)
		f.await(8*time.Hour, "eu1", "^Deferred DrainBlocked .*eu1-md-2")
		f.wantNoFailedArtifact()
	},
	"a Pod that becomes unready during the upgrade is evidence": func(f *fixture) {
		f.StartFault(mgmt, "eu1", virtual.DisruptionBudget)
		f.setImages("a")
		f.awaitDrain("eu1-cp-1")
		f.StartFault(mgmt, "eu1", virtual.UnreadyPod)
		f.await(time.Hour, "eu1", "^Failed .*Pod shop/legacy-.* is not ready")
	},
	"an old manifest stops only its cluster, until a retry": func(f *fixture) {
		f.revertCanary()
		f.wantFleet(day+6*time.Hour, 1, initial, "a", "a")
		f.wantNoFailedArtifact()
		f.wantAdvice("^WriteReverted; .*set variable amiID.* retry")
		f.request("again", fleetv1.VerbRetry, "eu1")
		f.wantFleet(time.Hour, 1, "a", "a", "a")
		f.wantAdvice("^$")
	},
	"an old manifest is not overwritten by a later rollout of the same image": func(f *fixture) {
		f.revertCanary()
		f.Run(day + 4*time.Hour)
		f.setImages("b us", "a")
		f.wantFleet(8*time.Hour, 2, initial, "a", "b")
		f.wantAdvice("^WriteReverted")
		f.setImages("c")
		f.wantFleet(8*time.Hour, 3, "c", "c", "c")
	},
	"the upgrade continues when the owner restores its image": func(f *fixture) {
		f.revertCanary()
		f.Run(time.Hour)
		f.Owner(mgmt, "eu1").SetVariable("", "amiID", "a")
		f.wantFleet(6*time.Hour, 1, "a", "a", "a")
		f.wantAdvice("^$")
	},
}

// revertCanary applies the old manifest of eu1 while it gets the image a.
func (f *fixture) revertCanary() {
	f.t.Helper()
	group := f.Owner(mgmt, "eu1")
	group.SetVariable("", "amiID", initial)
	apply := group.SaveManifest()
	f.setImages("a")
	f.awaitDrain("eu1-cp-1")
	if err := apply(); err != nil {
		f.t.Fatal(err)
	}
	f.await(time.Minute, "eu1", "^Deferred WriteReverted")
}

func TestAFailureIsLocalByWhatHasHappened(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range localRuleScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(trialFleet(t, "eu1", "eu2", "us1"))
		})
	}
}

func TestAnOldManifestWithoutAClusterClassIsLocal(t *testing.T) {
	t.Parallel()
	for _, stage := range []string{"eu-cp-1", "eu-md-1"} {
		t.Run(stage, func(t *testing.T) {
			t.Parallel()
			f := plainFleet(t, virtual.Kubeadm)
			apply := f.Owner(mgmt, "eu").SaveManifest()
			f.apply(replaceWith("good"), automatic)
			f.awaitDrain(stage)
			if err := apply(); err != nil {
				t.Fatal(err)
			}
			f.await(policy.StandInAfter+2*time.Hour, "us", "^Succeeded")
			f.await(time.Second, "eu", "^Deferred WriteReverted")
			f.wantNoFailedArtifact()
			f.request("again", fleetv1.VerbRetry, "eu")
			f.await(time.Hour, "eu", "^Succeeded Proven")
		})
	}
}

func TestARevertInGitIsLocal(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]func(gitFixture){
		"before the sync":          func(f gitFixture) { f.SuspendSync(true); f.await(time.Hour, "eu", "WaitingForSync") },
		"during the control plane": func(f gitFixture) { f.awaitStart("-cp") },
		"during a pool":            func(f gitFixture) { f.awaitStart("-md-") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGitFixture(t, newVersion, inGit("eu", false), inGit("us", false))
			f.edit(automatic)
			before(f)
			f.eu().Revert()
			f.Run(2 * time.Minute)
			f.SuspendSync(false)
			f.await(policy.StandInAfter+2*time.Hour, "us", "^Succeeded")
			f.await(time.Second, "eu", "^Deferred WriteReverted .*was changed in Git")
			f.wantAuthorNamed(true)
			f.wantCommits(2)
			f.request("again", fleetv1.VerbRetry, "eu")
			f.await(2*time.Hour, "eu", "^Succeeded Proven")
			f.wantCommits(3)
		})
	}
}

func TestARollbackByHelmIsLocal(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false), inGit("us", false))
	f.edit(automatic)
	f.awaitStart("-cp")
	f.Run(time.Minute)
	f.eu().RollBack()
	f.await(time.Hour, "eu", "^Deferred WriteReverted .*rolled back in the management cluster")
	f.wantAuthorNamed(false)
	f.SuspendSync(false)
	f.request("again", fleetv1.VerbRetry, "eu")
	f.await(3*time.Hour, "us", "^Succeeded")
	f.wantCommits(2)
}

func TestARepairedClusterIsNotRetriedAsLate(t *testing.T) {
	t.Parallel()
	for name, repair := range map[string]func(f *fixture, applyOld func() error) error{
		"a MachineHealthCheck deletes the stuck machine": func(f *fixture, _ func() error) error {
			f.AddHealthCheck(mgmt, "eu")
			f.NoScaling = true // It is not replaced yet.
			return nil
		},
		"the owner applies the old manifest": func(_ *fixture, applyOld func() error) error { return applyOld() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := plainFleet(t, virtual.Kubeadm)
			applyOld := f.Owner(mgmt, "eu").SaveManifest()
			f.apply(replaceWith("bad"), automatic)
			f.await(time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
			f.Run(time.Minute)
			if err := repair(f, applyOld); err != nil {
				t.Fatal(err)
			}
			f.Run(2 * time.Hour)
			if f.Object(mgmt, "Machine", "eu-cp-2") != nil {
				t.Fatal("the stuck machine still exists")
			}
			f.wantRecoveries()
			f.wantAdvice("^CanaryFailed")
		})
	}
}

func TestAMachineWithoutAnInstanceIsRecorded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		image virtual.Image
		quota bool
		want  bool
	}{
		"a quota":                  {quota: true, want: true},
		"a missing image":          {image: virtual.Image{NoInstance: true}, want: true},
		"an instance without Node": {image: virtual.Image{NeverBoots: true}},
	} {
		for _, healthCheck := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", health check ", healthCheck), func(t *testing.T) {
				t.Parallel()
				f := plainFleet(t, virtual.Kubeadm)
				f.AddImage(mgmt, "new", c.image)
				if c.quota {
					f.StartFault(mgmt, "eu", virtual.QuotaExceeded)
				}
				if healthCheck {
					f.AddHealthCheck(mgmt, "eu")
				}
				f.apply(replaceWith("new"), automatic)
				f.await(time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
				f.Run(5 * time.Minute)
				if diff := cmp.Diff(c.want, f.upgrade("eu").Status.NoInstance); diff != "" {
					t.Errorf("status.noInstance (-want +got):\n%s", diff)
				}
				if c.want {
					f.await(0, "eu", "quota, and an image")
				}
				if c.quota {
					f.EndFault(mgmt, "eu", virtual.QuotaExceeded)
					f.await(time.Hour, "eu", "^Succeeded Proven")
				}
			})
		}
	}
}

func TestALongRefreshIsNoSilenceOfTheEngine(t *testing.T) {
	t.Parallel()
	for _, restart := range []time.Duration{0, 3 * time.Minute} {
		withEachRefresher(t, fmt.Sprint("restart ", restart), func(f *fixture) {
			f.RefreshTime = 10 * time.Minute
			f.RestartTime = restart
			f.forbidReason(policy.ReasonEngineSilent)
			f.apply(inPlace())
			f.await(2*time.Hour, "eu", "^Succeeded")
		})
	}
}
