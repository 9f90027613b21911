// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func waitOnTimeout(s *fleetv1.ClusterRepositorySpec) { s.OnSyncTimeout = fleetv1.OnSyncTimeoutWait }

// behindSyncWindow has a cluster whose Application compares each commit, and applies none.
func behindSyncWindow(t *testing.T, shape string) gitFixture {
	t.Helper()
	c, version := inGit("eu", strings.HasPrefix(shape, "class")), newVersion
	if strings.HasSuffix(shape, "image") {
		version = virtual.InitialVersion
	}
	c.Tool = virtual.Application
	f := newGitFixture(t, version, c)
	f.edit(noCanaries)
	f.setSyncWindow(false)
	return f
}

func (f gitFixture) setSyncWindow(open bool) { f.SuspendSync(!open) }

// wantRestored requires that the file is as it was first committed, apart from some replacements.
func (f gitFixture) wantRestored(commits int, pairs ...string) {
	f.t.Helper()
	f.wantCommits(commits)
	want := strings.NewReplacer(pairs...).Replace(f.Git.FirstFile(virtual.FileOf("eu")))
	if diff := cmp.Diff(want, f.Git.File(virtual.FileOf("eu"))); diff != "" {
		f.t.Fatalf("file (-want +got):\n%s", diff)
	}
}

func (f gitFixture) awaitDeferral() {
	f.t.Helper()
	f.await(time.Hour, "eu", "^Deferred CommitReverted")
	f.Run(time.Minute)
}

const runningOperation = "operation: {sync: {}}"

// afterUnappliedPush are scenarios that start with a commit behind a closed sync window.
var afterUnappliedPush = map[string]func(gitFixture){
	"a Freeze, and then the window opens": func(f gitFixture) {
		freeze := f.freeze()
		f.awaitDeferral()
		f.wantAfter(0, "reverted it with commit "+f.Git.Pushed()[1].Hash[:12]+": Application shop/eu is OutOfSync .*sync window")
		f.setSyncWindow(true)
		f.Run(12 * time.Hour)
		f.wantRestored(2)
		f.wantUntouched()
		f.Delete(freeze)
		f.wantDone(3)
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a window that stays closed": func(f gitFixture) {
		f.Run(12 * time.Hour)
		f.wantAdvice("^$")
		f.wantAfter(12*time.Hour, "^Deferred CommitReverted .*3 times in a row")
		f.wantRestored(6)
		f.wantAdvice("3 times in a row.*sync window.*windlass retry")
		f.Run(24 * time.Hour)
		f.wantRestored(8)
		f.wantUntouched()
		f.setSyncWindow(true)
		f.request("again", fleetv1.VerbRetry, "eu")
		f.await(2*time.Minute, "eu", "WaitingForSync")
		f.wantDone(9)
	},
	"a cancel": func(f gitFixture) {
		f.cancel()
		f.wantAfter(time.Hour, "^Skipped")
		f.wantRestored(2)
		f.wantUntouched()
	},
	"a skip": func(f gitFixture) {
		f.request("skip", fleetv1.VerbSkip, "eu")
		f.wantAfter(time.Hour, "^Skipped")
		f.wantRestored(2)
		f.wantUntouched()
	},
	"a paused Cluster and an edit of another line": func(f gitFixture) {
		f.eu().SetPaused(true)
		f.beforePush(func() { f.editFile("# Created", "# Edited\n# Created") })
		f.Run(time.Hour)
		f.wantRestored(2, "# Created", "# Edited\n# Created")
	},
	"a race against a change of a marked value": func(f gitFixture) {
		f.beforePush(func() { f.eu().Commit("image", "third") })
		f.wantAfter(time.Hour, "^Failed ChangedByOther")
		f.wantCommits(1)
	},
	"a new marker": func(f gitFixture) {
		f.editFile("# Created", "spare: new # windlass: ${values.image}\n# Created")
		f.wantAfter(time.Hour, "SyncTimedOut .*does not revert it, because markers were added")
		f.wantCommits(1)
	},
	"a running operation": func(f gitFixture) {
		f.eu().Configure("Application", runningOperation)
		f.wantAfter(time.Hour, "SyncTimedOut .*does not revert it, because Application shop/eu has a sync operation")
		f.eu().Configure("Application", "operation: null")
		f.awaitDeferral()
		f.wantRestored(2)
	},
	"a race against an operation": func(f gitFixture) {
		f.beforePush(func() { f.CommitFile("README.md", "Clusters"); f.eu().Configure("Application", runningOperation) })
		f.wantAfter(time.Hour, "SyncTimedOut .*sync operation")
		f.wantCommits(1)
	},
	"a race against the sync": func(f gitFixture) {
		f.beforePush(func() { f.CommitFile("README.md", "Clusters"); f.setSyncWindow(true); f.eu().Sync() })
		f.wantDone(1)
	},
	"an Application that cannot be read": func(f gitFixture) {
		f.eu().Configure("Cluster", `metadata: {annotations: {argocd.argoproj.io/tracking-id: "other:x"}}`)
		f.wantAfter(time.Hour, "SyncTimedOut .*because the hub cannot read Application argocd/other")
		f.wantCommits(1)
	},
	"a setting that is added later": func(f gitFixture) {
		f.editRepository(waitOnTimeout)
		f.wantAfter(time.Hour, "SyncTimedOut .*sync window")
		f.wantCommits(1)
		f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.OnSyncTimeout = fleetv1.OnSyncTimeoutRevert })
		f.awaitDeferral()
		f.wantRestored(2)
	},
	"a rejected revert": func(f gitFixture) {
		f.Git.Protected = "protected branch"
		f.wantAfter(syncTimeout+time.Minute, "SyncTimedOut .*cannot revert it: .*protected branch")
		f.wantAdvice("protected branch")
		before := f.Git.Requests
		if f.Run(time.Hour); f.Git.Requests-before > 200 {
			f.t.Errorf("%d requests in an hour", f.Git.Requests-before)
		}
		f.Git.Protected = ""
		f.awaitDeferral()
		f.wantRestored(2)
	},
	"a rejected revert, and that of a user": func(f gitFixture) {
		f.Git.Protected = "protected branch"
		f.await(time.Hour, "eu", "cannot revert it")
		f.eu().Revert()
		f.wantAfter(time.Hour, "^Failed ChangedByOther")
	},
	"a lost response": revertTimesOut(virtual.WriteTimeout{}),
	"a lost push":     revertTimesOut(virtual.WriteTimeout{Dropped: true}),
	"a late push":     revertTimesOut(virtual.WriteTimeout{Delay: 90 * time.Second}),
	"a user commits the target after the revert": func(f gitFixture) {
		f.awaitDeferral()
		f.eu().Revert()
		f.setSyncWindow(true)
		f.wantAfter(5*time.Minute, "^(Pending|Progressing|Holding ForeignUpgrade)")
		f.wantDone(2)
	},
	"a sync just after the revert": func(f gitFixture) {
		f.await(time.Hour, "eu", "was reverted")
		f.setSyncWindow(true)
		f.wantLateArrivalReported()
	},
	"a cancel, a late sync and the target in Git": func(f gitFixture) {
		f.cancelAndSyncLate()
		f.eu().Revert()
		f.wantAfter(time.Hour, "^Skipped")
	},
	"a cancel, a late sync and no action": func(f gitFixture) {
		f.cancelAndSyncLate()
		if f.wantAfter(24*time.Hour, "^Failed RevertedTooLate"); f.rollout().Status.EndedAt == nil {
			f.t.Error("the rollout has not ended")
		}
	},
	"a sync just after the revert, without a hub": func(f gitFixture) {
		f.AtPoint = func(p virtual.Point) {
			if strings.HasPrefix(p.Text, "after it pushes") {
				f.AtPoint = func(virtual.Point) {}
				p.Process.Kill()
				f.setSyncWindow(true)
				f.eu().Sync()
			}
		}
		f.wantLateArrivalReported()
	},
}

func (f gitFixture) cancelAndSyncLate() {
	f.t.Helper()
	f.cancel()
	f.await(time.Hour, "eu", "was reverted")
	f.setSyncWindow(true)
	f.wantAfter(time.Hour, "^Holding RevertedTooLate")
	f.wantAdvice("RevertedTooLate.*can downgrade.*git revert")
}

func revertTimesOut(timeout virtual.WriteTimeout) func(gitFixture) {
	return func(f gitFixture) {
		f.Git.Timeouts = []virtual.WriteTimeout{timeout}
		f.awaitDeferral()
		f.Run(10 * time.Minute)
		f.wantRestored(2)
		f.wantUntouched()
	}
}

func (f gitFixture) wantLateArrivalReported() {
	f.t.Helper()
	f.await(time.Hour, "eu", "RevertedTooLate .*can downgrade")
	f.Run(time.Second)
	f.wantAdvice("can downgrade.*git revert")
	f.wantAfter(4*time.Hour, "^Deferred RevertedTooLate")
	f.wantAdvice("can downgrade.*windlass retry")
	if n := f.started("-md"); n > 0 {
		f.t.Errorf("%d workers were replaced", n)
	}
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
	f.wantCommits(3)
}

func TestTheHubRevertsACommitThatDoesNotArrive(t *testing.T) {
	virtual.RaiseBudget(t, 11_000) // It has many short cases.
	t.Parallel()
	for i, name := range slices.Sorted(maps.Keys(afterUnappliedPush)) {
		for j, shape := range gitShapes {
			if sample.Runs(t, i%len(gitShapes) == j) {
				t.Run(name+"/"+shape, func(t *testing.T) {
					f := behindSyncWindow(t, shape)
					f.await(5*time.Minute, "eu", "^Progressing WaitingForSync")
					afterUnappliedPush[name](f)
				})
			}
		}
	}
}

func TestTheHubDoesNotRevertTheCommitOfAnotherAuthor(t *testing.T) {
	t.Parallel()
	f := behindSyncWindow(t, "chart version")
	f.beforePush(f.commitTarget)
	f.wantAfter(time.Hour, "SyncTimedOut .*because another author has pushed it")
	f.wantCommits(0)
}

func TestTheHubDoesNotRevertACommitOfWhichAPartHasArrived(t *testing.T) {
	f := withTool(t, virtual.HelmRelease, false)
	f.RejectSync(true)
	f.wantAfter(time.Hour, "SyncTimedOut .*does not revert it, because KubeadmControlPlane/eu-cp has")
	f.RejectSync(false)
	f.wantDone(1)
}

func TestTheHubDoesNotRevertWhileFluxReconciles(t *testing.T) {
	f := withTool(t, virtual.Kustomization, false)
	f.Git.SyncDelay = 2 * time.Hour
	f.wantAfter(syncTimeout-time.Minute, "WaitingForSync")
	// The model keeps the status of an object with upgradeFailures.
	f.eu().Configure("Kustomization", `status: {upgradeFailures: 1, conditions: [{type: Ready, status: Unknown, reason: Progressing}]}`)
	f.wantAfter(time.Hour, "SyncTimedOut .*because Kustomization shop/eu is reconciling")
	f.wantCommits(1)
}

func TestARevertRestoresTheValuesOfTheHeadThatWasPushedOn(t *testing.T) {
	t.Parallel()
	f := behindSyncWindow(t, "chart version")
	f.beforePush(func() { f.eu().Commit("image", "third") })
	f.awaitDeferral()
	f.wantRestored(2, `"`+virtual.InitialImage+`"`, `"third"`)
}

func TestWithoutAKnownToolTheHoldsOutlastTheRevertBySyncTimeout(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "chart version")
	f.SuspendSync(true)
	f.await(5*time.Minute, "eu", "^Progressing WaitingForSync")
	f.wantAfter(2*syncTimeout-time.Minute, "was reverted")
	f.wantClaimed(true)
	f.wantAfter(3*time.Minute, "^Deferred CommitReverted .*knows of no GitOps tool")
	f.wantRestored(2)
	f.wantUntouched()
}

func TestACommitThatArrivesAfterTheDeferralRequiresAction(t *testing.T) {
	f := withTool(t, virtual.Kustomization, true)
	f.await(5*time.Minute, "eu", "WaitingForSync")
	f.SuspendSync(true)
	f.Git.SyncDelay = 6 * time.Hour
	f.awaitDeferral()
	f.wantAfter(4*time.Hour, "SyncBlocked")
	f.StartHub()
	f.Git.SyncDelay = time.Minute
	f.SuspendSync(false)
	f.wantLateArrivalReported()
}

func TestARolloutContinuesByItselfAfterARevert(t *testing.T) {
	t.Parallel()
	eu := inGit("eu", false)
	eu.Tool = virtual.Application
	f := newGitFixture(t, newVersion, eu, inGit("us", false))
	f.edit(automatic)
	f.setSyncWindow(false)
	f.awaitDeferral()
	f.setSyncWindow(true)
	f.Run(2 * time.Hour)
	f.wantAdvice("^$")
	f.Run(2 * time.Hour)
	f.wantDone(4)
}

func TestARollbackThatDoesNotArriveStaysInGit(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "chart image")
	f.wantDone(1)
	f.SuspendSync(true)
	f.request("back", fleetv1.VerbRollback, "eu")
	f.Run(time.Hour)
	f.wantAdvice("SyncTimedOut.*because it rolls back or repairs the cluster")
	f.wantCommits(2)
}

func TestACrashNeverCausesASecondRevert(t *testing.T) {
	t.Parallel()
	for i, shape := range gitShapes {
		if !sample.Runs(t, i == 0) {
			continue
		}
		f := behindSyncWindow(t, shape)
		f.wantAfter(syncTimeout-time.Minute, "WaitingForSync")
		points := f.crashPoints(func() { f.awaitDeferral(); f.await(4*time.Hour, "eu", "WaitingForSync") })
		for _, point := range samplePoints(t, points) {
			f := gitFixture{point.fork(t), f.version}
			f.CommitFile("README.md", "Clusters")
			f.StartHub()
			f.RunUntil(4*time.Hour, func() bool { return len(f.Git.Pushed()) == 3 })
			f.wantGroupOrder()
			f.setSyncWindow(true)
			if f.wantDone(3); t.Failed() {
				t.Fatalf("%s: the hub crashed %s", shape, point.text)
			}
		}
	}
}

func TestTheCommitOfAToolThatSyncsByHandIsNotReverted(t *testing.T) {
	t.Parallel()
	f := withDefaultRepository(behindSyncWindow(t, "chart version"))
	f.eu().Configure("Application", "spec: {syncPolicy: {automated: null}}")
	f.wantAfter(2*time.Hour, "SyncTimedOut")
	f.wantCommits(1)
}
