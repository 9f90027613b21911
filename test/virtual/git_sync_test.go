// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// whileUnapplied are scenarios that start with a commit and a suspended GitOps tool.
var whileUnapplied = map[string]func(gitFixture){
	"a slow sync": func(f gitFixture) {
		hash := f.Git.Pushed()[0].Hash[:7]
		f.wantAfter(syncTimeout-time.Minute, "WaitingForSync .*"+hash)
		f.wantAdvice("^$")
		f.wantAfter(2*time.Minute, "SyncTimedOut .*"+hash)
		f.wantAdvice(hash)
		f.wantAfter(3*time.Hour, "SyncTimedOut")
		f.SuspendSync(false)
		f.wantDone(1)
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a Freeze": func(f gitFixture) {
		freeze := f.freeze()
		f.Run(time.Hour)
		f.SuspendSync(false)
		f.wantWorkersStopped()
		f.Delete(freeze)
		f.wantDone(1)
	},
	"a paused Cluster": func(f gitFixture) {
		f.eu().SetPaused(true)
		f.Run(time.Hour)
		f.eu().SetPaused(false)
		f.SuspendSync(false)
		f.wantDone(1)
	},
	"a new pool": func(f gitFixture) {
		f.eu().AddPool("MachineDeployment", "eu-md3", 1)
		f.Run(5 * time.Minute)
		freeze := f.freeze()
		f.SuspendSync(false)
		f.wantWorkersStopped()
		f.Delete(freeze)
		f.wantSuccess()
	},
	"a cancel": func(f gitFixture) {
		f.cancel()
		f.wantAfter(time.Minute, "WaitingForSync")
		if message := virtual.List[*fleetv1.RolloutAction](f.Env)[0].Status.Message; !strings.Contains(message, "a pushed commit stays in Git") {
			f.t.Errorf("the result %q does not mention the commit", message)
		}
		f.wantAfter(2*time.Hour, "SyncTimedOut")
		f.wantClaimed(true)
		f.wantOnlyControlPlane()
		f.request("restart", fleetv1.VerbRestart)
		f.wantDone(1)
	},
	"a cancel and a revert": func(f gitFixture) {
		f.cancel()
		f.eu().Revert()
		f.Run(syncTimeout - time.Minute)
		f.wantClaimed(true)
		f.Run(10 * time.Minute)
		f.wantUntouched()
	},
	"a skip": func(f gitFixture) {
		f.request("skip", fleetv1.VerbSkip, "eu")
		f.wantGivenUp()
	},
	"a cancel, and then a skip": func(f gitFixture) {
		f.cancel()
		f.Run(time.Second)
		f.request("skip", fleetv1.VerbSkip, "eu")
		f.wantGivenUp()
	},
	"a cancel without the ClusterRepository": func(f gitFixture) {
		f.cancel()
		deleteAll[*fleetv1.ClusterRepository](f.fixture)
		f.wantGivenUp()
	},
	"a deleted Rollout": func(f gitFixture) {
		f.deleteRollouts()
		f.Run(time.Hour)
		f.wantOnlyControlPlane()
	},
	"a deleted Rollout and a new one": func(f gitFixture) {
		f.deleteRollouts()
		f.applyAnother()
		f.wantAfter(5*time.Minute, "^(Pending|Progressing)")
		f.SuspendSync(false)
		f.wantDone(1)
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a deleted Rollout, a revert and a new one": func(f gitFixture) {
		f.deleteRollouts()
		f.eu().Revert()
		f.Run(time.Hour)
		f.SuspendSync(false)
		f.applyAnother()
		f.wantDone(2)
	},
	"a new target": func(f gitFixture) {
		f.setValues(f.version, "newer")
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI.ClusterClass = virtual.VariableClass("amiID") })
		f.Run(5 * time.Minute)
		f.wantCommits(1)
		f.SuspendSync(false)
		f.wantFleet(2*time.Hour, 2, "newer")
		f.wantSuccess()
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a revert and a retry": func(f gitFixture) {
		f.eu().Revert()
		f.wantAfter(2*time.Minute, "^Failed ChangedByOther .*values.yaml:")
		f.wantClaimed(true)
		f.SuspendSync(false)
		f.Run(time.Hour)
		f.wantUntouched()
		f.wantNoRequests(time.Hour)
		f.request("again", fleetv1.VerbRetry, "eu")
		f.wantDone(2)
	},
	"a revert and an immediate retry": func(f gitFixture) {
		f.eu().Revert()
		f.wantAfter(2*time.Minute, "^Failed ChangedByOther")
		f.SuspendSync(false)
		f.request("again", fleetv1.VerbRetry, "eu")
		f.wantDone(2)
	},
}

// applyAnother creates a policy with another name, since the first one would not repeat its deleted Rollout.
func (f gitFixture) applyAnother() {
	f.follow("another", fleetv1.Follow{Catalog: "upstream"}, imageFromValue, "eu")
}

// wantGivenUp requires that an upgrade keeps its claim until syncTimeout, and its holds afterward.
func (f gitFixture) wantGivenUp() {
	f.t.Helper()
	f.Run(syncTimeout - time.Minute)
	f.wantClaimed(true)
	f.wantAfter(10*time.Minute, "^Skipped")
	f.wantClaimed(false)
	f.wantOnlyControlPlane()
}

func TestPoolsStayHeldWhileACommitMayBeApplied(t *testing.T) {
	virtual.RaiseBudget(t, 10_000) // It has many short cases.
	scenarios := map[string]func(gitFixture){}
	for name, run := range whileUnapplied {
		scenarios[name] = func(f gitFixture) { f.edit(noCanaries); f.pushUnapplied(); run(f) }
	}
	runGitScenarios(t, scenarios)
}

// revertDuring reverts the commit while a node group is replaced. The GitOps tool may be too slow to apply that.
func revertDuring(group string, suspended bool) func(gitFixture) {
	return func(f gitFixture) {
		f.awaitStart(group)
		f.SuspendSync(suspended)
		f.eu().Revert()
		f.await(2*time.Minute, "eu", "^Failed ChangedByOther")
		f.wantWorkersStopped()
		f.wantAuthorNamed(true)
		f.wantCommits(1)
		f.request("again", fleetv1.VerbRetry, "eu")
		f.Run(5 * time.Minute)
		f.SuspendSync(false)
		f.wantSuccess()
		f.wantCommits(2)
	}
}

// wantAuthorNamed checks whether the advice attributes a failure to a change in Git.
func (f gitFixture) wantAuthorNamed(want bool) {
	f.t.Helper()
	if step := f.wantAdvice("retry")[0].Steps[0].When; strings.Contains(step, "author") != want {
		f.t.Errorf("the first step is %q", step)
	}
}

// wantRevertSeen reverts the commit of a cluster that is about to succeed.
func (f gitFixture) wantRevertSeen() {
	f.t.Helper()
	f.wantAfter(5*time.Second, "^Verifying")
	f.SuspendSync(true)
	f.eu().Revert()
	f.wantAfter(time.Hour, "^Failed ChangedByOther")
}

var afterSync = map[string]func(gitFixture){
	"a revert during the control plane": revertDuring("-cp", false),
	"a revert during a pool":            revertDuring("-md-", false),
	"a revert that is not applied":      revertDuring("-md-", true),
	"a revert just before the success": func(f gitFixture) {
		f.awaitDrain("eu-md2-1")
		f.Run(f.DrainTime - time.Second)
		f.SuspendSync(true)
		f.eu().Revert()
		f.wantAfter(time.Hour, "^Failed ChangedByOther")
	},
	"a revert between the two reads": func(f gitFixture) {
		f.await(2*time.Hour, "eu", "^Verifying Confirming")
		f.wantRevertSeen()
	},
	"a revert during a check": func(f gitFixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.Create(&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}})
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Checks = []fleetv1.PolicyCheck{at(fleetv1.AfterCluster, "smoke")}
		})
		f.await(2*time.Hour, "eu", "^Verifying Checking")
		f.Run(40 * time.Second)
		f.StartHub() // Its next periodic read is after the end of the Job.
		f.wantRevertSeen()
	},
	"a revert after a restart": func(f gitFixture) {
		f.awaitStart("-cp")
		f.cancelAndRestart()
		f.awaitStart("-md-")
		f.SuspendSync(true)
		f.eu().Revert()
		f.wantAfter(2*time.Minute, "^Failed ChangedByOther")
		f.wantCommits(1)
	},
	"unrelated commits": func(f gitFixture) {
		f.awaitStart("-cp")
		f.editFile("# Created", "# Edited\n# Created")
		f.CommitFile("README.md", "Clusters")
		f.wantDone(1)
	},
	"an outage": func(f gitFixture) {
		f.awaitStart("-cp")
		f.Git.Unreachable = "i/o timeout"
		f.wantAfter(3*time.Hour, "RepositoryUnreachable")
		f.Git.Unreachable = ""
		f.wantDone(1)
	},
	"a retry without a revert": func(f gitFixture) {
		f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.await(2*time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
		f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
		f.Run(time.Minute)
		f.request("again", fleetv1.VerbRetry, "eu")
		if f.wantDone(1); f.recorded().Commit != f.Git.Pushed()[0].Hash {
			f.t.Errorf("the record has the commit %q", f.recorded().Commit)
		}
	},
}

func TestGitIsWatchedUntilTheSuccess(t *testing.T) { runGitScenarios(t, afterSync) }

func TestARollbackByHelmIsNoSuccessAndKeepsThePoolsHeld(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		for _, group := range []string{"-cp", "-md-", "-md2"} {
			f := newGitFixture(t, version, inGit("eu", false))
			f.awaitStart(group)
			f.Run(time.Minute)
			f.eu().RollBack()
			f.wantWorkersStopped()
			f.wantAfter(0, "^Failed ChangedByOther .*was applied, and then rolled back in the management cluster")
			f.wantAuthorNamed(false)
			f.SuspendSync(false)
			f.wantWorkersStopped()
			f.request("again", fleetv1.VerbRetry, "eu")
			f.wantSuccess()
			f.wantCommits(1)
		}
	})
}

// The marker of this image uses no value of a release, and the commit keeps the version.
func TestAnUnappliedCommitOfAnImageNameIsNoSuccess(t *testing.T) {
	t.Parallel()
	for name, retry := range map[string]bool{"the first commit": false, "the commit of a retry": true} {
		t.Run(name, func(t *testing.T) {
			c := inGit("eu", false)
			c.Image = "os-" + virtual.InitialVersion
			f := gitFixture{newFixture(t, virtual.ManagementCluster{}, c), newVersion}
			f.editFile("${values.image}", "os-${version}")
			f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}}, noCanaries)
			f.planFrozen(func() {
				f.eu().Commit("version", newVersion)
				f.Run(3 * time.Hour)
			})
			if f.pushUnapplied(); retry {
				f.eu().Revert()
				f.wantAfter(time.Hour, "^Failed ChangedByOther")
				f.request("again", fleetv1.VerbRetry, "eu")
			}
			f.wantAfter(3*time.Hour, "SyncTimedOut .*no node group has a new template")
			f.SuspendSync(false)
			f.wantSuccess()
		})
	}
}

func TestAFailedClusterDoesNotRecoverByACommitThatIsNotApplied(t *testing.T) {
	t.Parallel()
	for name, restarts := range map[string]bool{"its own commit": false, "the commit of an earlier rollout": true} {
		t.Run(name, func(t *testing.T) {
			f := newGitFixture(t, virtual.InitialVersion, inGit("eu", false))
			if f.awaitStart("-cp"); restarts {
				f.cancelAndRestart()
			}
			f.await(2*time.Hour, "eu", "^Verifying Confirming")
			f.editFile("new", "third")
			f.wantAfter(time.Hour, "^Failed ChangedByOther")
			f.SuspendSync(true)
			f.editFile("third", "new")
			f.wantAfter(2*time.Hour, "^Failed")
			f.SuspendSync(false)
			f.await(2*time.Hour, "eu", "^Succeeded")
			if problems := f.NotAtTarget(mgmt, "eu", f.rollout().Spec.Target); len(problems) > 0 {
				t.Errorf("false success: %q", problems)
			}
		})
	}
}
