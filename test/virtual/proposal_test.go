// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// reviewTimeout is short, so that the scenarios are.
const reviewTimeout = 5 * time.Hour

// requireReviews protects the main branch, and lets the hub propose.
func (f gitFixture) requireReviews() {
	f.Git.Protected = "protected branch"
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) {
		s.PushBranch, s.ReviewTimeout = "windlass", minutes(int(reviewTimeout/time.Minute))
	})
}

// awaitProposal returns the branch of a cluster once that awaits its merge.
func (f gitFixture) awaitProposal(cluster string) virtual.GitBranch {
	f.t.Helper()
	f.await(2*time.Hour, cluster, "^Progressing WaitingForMerge")
	b, found := f.Git.ProposalOf(cluster)
	if !found {
		f.t.Fatalf("%s has no branch: %s", cluster, f.state(cluster))
	}
	return b
}

// squashAndDelete merges as most forges do.
func (f gitFixture) squashAndDelete(b virtual.GitBranch) {
	f.t.Helper()
	f.mergeBranch(b.Name, virtual.Squash)
	f.DeleteBranch(b.Name)
}

// wantMergedAndDone requires a success that replaces each machine once, and leaves nothing behind.
func (f gitFixture) wantMergedAndDone() {
	f.t.Helper()
	f.wantUpgradedOnce()
	f.wantNoBranch()
	f.wantAdvice("^$")
}

func (f gitFixture) wantBranches(want int) {
	f.t.Helper()
	if got := f.Git.Branches(); len(got) != want {
		f.t.Fatalf("%d branches, want %d: %s", len(got), want, f.state("eu"))
	}
}

// wantHeldPools lets the control plane finish, and requires that no pool has followed.
func (f gitFixture) wantHeldPools(advice string) {
	f.t.Helper()
	f.Run(time.Hour)
	f.wantAdvice(advice)
	f.wantOutdatedPools()
	f.wantNoErrors()
}

// wantOutdatedPools allows for the first machine of a pool if the hub can see the merge only in the cluster.
func (f gitFixture) wantOutdatedPools() {
	f.t.Helper()
	if f.started("-cp") != 1 || f.started("-md-") > 1 {
		f.t.Errorf("new machines: %q: %s", f.Created, f.state("eu"))
	}
}

// inReview runs each scenario from the moment at which the proposal of eu awaits its merge.
func inReview(scenarios map[string]func(gitFixture, virtual.GitBranch)) map[string]func(gitFixture) {
	all := map[string]func(gitFixture){}
	for name, run := range scenarios {
		all[name] = func(f gitFixture) {
			f.requireReviews()
			run(f, f.awaitProposal("eu"))
		}
	}
	return all
}

func mergedBy(method virtual.MergeMethod) func(gitFixture, virtual.GitBranch) {
	return func(f gitFixture, b virtual.GitBranch) {
		f.mergeBranch(b.Name, method)
		f.wantMergedAndDone()
		f.wantGroupOrder("cp", "md", "md2")
	}
}

// mergedWith merges a proposal after a reviewer has replaced some text in it.
func mergedWith(f gitFixture, b virtual.GitBranch, pairs ...string) {
	path := virtual.FileOf("eu")
	f.EditBranch(b.Name, path, strings.NewReplacer(pairs...).Replace(b.File(path)))
	f.Run(2 * time.Minute)
	f.squashAndDelete(b)
}

var merges = map[string]func(gitFixture, virtual.GitBranch){
	"a merge commit": mergedBy(virtual.MergeCommit),
	"a squash":       mergedBy(virtual.Squash),
	"a rebase":       mergedBy(virtual.Rebase),
	"by hand":        mergedBy(virtual.ByHand),
	"a long review holds no pool, writes nothing and requires no action": func(f gitFixture, b virtual.GitBranch) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Machine = &fleetv1.PolicyMachine{Timeout: minutes(30)} })
		f.Run(10 * time.Minute)
		before, requests := f.upgrade("eu").ResourceVersion, f.Git.Requests
		f.wantAfter(4*time.Hour, "^Progressing WaitingForMerge .*branch windlass/mgmt/shop/eu/v.* awaits its merge into main$")
		if got := f.Git.Requests - requests; got > 4*60 || f.upgrade("eu").ResourceVersion != before {
			f.t.Errorf("%d requests; resourceVersion %s, was %s", got, f.upgrade("eu").ResourceVersion, before)
		}
		if holds := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Holds; len(holds) > 0 {
			f.t.Errorf("holds: %v", holds)
		}
		f.wantAdvice("^$")
		f.wantClaimed(true)
		f.squashAndDelete(b)
		f.wantMergedAndDone()
	},
	"the tool applies the merge before the next read": func(f gitFixture, b virtual.GitBranch) {
		f.Git.SyncDelay = time.Second
		f.squashAndDelete(b)
		f.wantMergedAndDone()
	},
	"the cluster shows the merge while Git is unreachable": func(f gitFixture, b virtual.GitBranch) {
		f.squashAndDelete(b)
		f.Git.Unreachable = "connection refused"
		if f.Run(30 * time.Minute); !f.upgrade("eu").Status.Commit.OnlyTemplates {
			f.wantOutdatedPools()
		}
		f.Git.Unreachable = ""
		f.wantMergedAndDone()
	},
	"the hub is down from before the merge until the end": func(f gitFixture, b virtual.GitBranch) {
		f.StopHub()
		f.squashAndDelete(b)
		f.Run(2 * time.Hour)
		f.StartHub()
		f.wantMergedAndDone()
	},
	"the branch disappears before the merge shows": func(f gitFixture, b virtual.GitBranch) {
		f.DeleteBranch(b.Name)
		f.Run(90 * time.Second)
		f.commitTarget()
		f.wantMergedAndDone()
	},
	"syncTimeout starts at the merge": func(f gitFixture, b virtual.GitBranch) {
		f.Run(time.Hour)
		f.SuspendSync(true)
		f.squashAndDelete(b)
		f.wantAfter(syncTimeout-time.Minute, "^Progressing WaitingForSync")
		f.wantAfter(3*time.Minute, "^Holding SyncTimedOut")
		f.request("stop", fleetv1.VerbCancel)
		f.Run(time.Minute)
		f.request("skip", fleetv1.VerbSkip, "eu")
		f.Run(time.Minute)
		f.wantOnlyControlPlane()
	},
	"an extra change": func(f gitFixture, b virtual.GitBranch) {
		mergedWith(f, b, "version:", "# Reviewed\nversion:")
		f.wantMergedAndDone()
	},
	"another image": func(f gitFixture, b virtual.GitBranch) {
		mergedWith(f, b, `"new"`, `"other"`)
		f.wantAfter(time.Hour, `^Failed ChangedByOther .*was edited before its merge.*has "other" instead of "new"`)
		f.wantHeldPools("CanaryFailed")
	},
	"other commits cause no rewrite": func(f gitFixture, b virtual.GitBranch) {
		f.CommitFile("README.md", "Clusters")
		f.CommitFile(virtual.FileOf("eu"), "# Edited\n"+f.Git.File(virtual.FileOf("eu")))
		if f.Run(10 * time.Minute); f.awaitProposal("eu").Tip.Hash != b.Tip.Hash {
			f.t.Error("the commit was rewritten")
		}
		mergedBy(virtual.MergeCommit)(f, b)
	},
	"a conflict causes one rewrite": func(f gitFixture, b virtual.GitBranch) {
		f.commentOn("image")
		if f.Run(10 * time.Minute); f.awaitProposal("eu").Rewrites != 1 {
			f.t.Errorf("%d rewrites", f.awaitProposal("eu").Rewrites)
		}
		mergedBy(virtual.MergeCommit)(f, b)
	},
	"the commit of a reviewer is not overwritten": func(f gitFixture, b virtual.GitBranch) {
		f.EditBranch(b.Name, "README.md", "Reviewed")
		f.commentOn("image")
		if f.wantAfter(10*time.Minute, "WaitingForMerge .*Check that it still has all marked values"); f.awaitProposal("eu").Rewrites != 0 {
			f.t.Error("the branch was rewritten")
		}
	},
}

func TestAProposalIsJudgedByItsResult(t *testing.T) { runGitScenarios(t, inReview(merges)) }

func TestAProposalWithAnotherVersionIsNoSuccess(t *testing.T) {
	edited := func(pattern string, pairs ...string) func(gitFixture, virtual.GitBranch) {
		return func(f gitFixture, b virtual.GitBranch) {
			mergedWith(f, b, pairs...)
			f.wantAfter(time.Hour, pattern)
			f.wantGroupOrder("cp")
		}
	}
	runChartScenarios(t, inReview(map[string]func(gitFixture, virtual.GitBranch){
		"a later patch": edited("^(Failed ChangedByOther|Ineligible Downgrade)", newVersion[1:]+" ", newVersion[1:]+"9 "),
		"a later patch that arrives first": func(f gitFixture, b virtual.GitBranch) {
			f.Git.SyncDelay = time.Second
			edited("^(Failed ChangedByOther|Ineligible Downgrade)", newVersion[1:]+" ", newVersion[1:]+"9 ")(f, b)
		},
		"only the image": edited("^Failed ChangedByOther .*was edited before its merge", newVersion[1:]+" ", virtual.InitialVersion[1:]+" "),
	}))
}

func TestThePushOfAProposal(t *testing.T) {
	timesOut := func(timeout virtual.WriteTimeout) func(gitFixture) {
		return func(f gitFixture) {
			f.requireReviews()
			f.Git.Timeouts = []virtual.WriteTimeout{timeout}
			b := f.awaitProposal("eu")
			f.Run(5 * time.Minute)
			f.wantBranches(1)
			mergedBy(virtual.Squash)(f, b)
		}
	}
	runChartScenarios(t, map[string]func(gitFixture){
		"a lost response": timesOut(virtual.WriteTimeout{}),
		"a lost request":  timesOut(virtual.WriteTimeout{Dropped: true}),
		"a late request":  timesOut(virtual.WriteTimeout{Delay: 90 * time.Second}),
		"a rejection defers the cluster": func(f gitFixture) {
			f.requireReviews()
			f.Git.RejectsProposals = "no such permission"
			f.await(time.Hour, "eu", "^Deferred PushRejected .*no such permission")
			f.wantUntouched()
		},
		"pushBranch is added after a rejected push": func(f gitFixture) {
			f.Git.Protected = "protected branch"
			f.await(time.Hour, "eu", "^Deferred PushRejected")
			f.requireReviews()
			f.request("again", fleetv1.VerbRetry, "eu")
			mergedBy(virtual.Squash)(f, f.awaitProposal("eu"))
		},
		"it waits for a Freeze": func(f gitFixture) {
			f.requireReviews()
			f.planFrozen(func() { f.wantBranches(0) })
			f.awaitProposal("eu")
		},
		"it waits for no window, but the pools do": func(f gitFixture) {
			f.requireReviews()
			f.openDailyFor(30)
			f.planFrozen(func() { f.Run(time.Hour) })
			f.squashAndDelete(f.awaitProposal("eu"))
			f.wantAfter(time.Hour, "^Holding WindowClosed")
			f.wantGroupOrder("cp")
			f.wantAdvice("^$")
			f.Run(22 * time.Hour)
			f.wantMergedAndDone()
		},
	})
}

// proposeAfterRejection adds pushBranch while the pools are held for a direct push. During the review, no machine is replaced,
// and the status does not change.
func (f gitFixture) proposeAfterRejection(holdsStay bool) virtual.GitBranch {
	f.t.Helper()
	f.Git.Protected = "protected branch"
	f.await(time.Hour, "eu", "^Holding PushRejected")
	f.wantHolds(true)
	f.requireReviews()
	b := f.awaitProposal("eu")
	f.Run(5 * time.Minute)
	machines, before := len(f.Created), f.upgrade("eu").ResourceVersion
	f.wantAfter(time.Hour, "^Progressing WaitingForMerge")
	if len(f.Created) != machines || f.upgrade("eu").ResourceVersion != before {
		f.t.Errorf("new machines: %q; resourceVersion %s, was %s", f.Created[machines:], f.upgrade("eu").ResourceVersion, before)
	}
	f.wantHolds(holdsStay)
	f.wantNoErrors()
	return b
}

func (f gitFixture) wantHolds(want bool) {
	f.t.Helper()
	left := strings.Join(f.Leftovers(mgmt), "\n")
	if got := strings.Contains(left, capi.PausedAnnotation) || strings.Contains(left, "defer-upgrade"); got != want {
		f.t.Fatalf("pools are held: %t, want %t: %s\n%s", got, want, f.state("eu"), left)
	}
}

func TestPushBranchIsAddedWhileThePoolsAreHeld(t *testing.T) {
	runGitScenarios(t, map[string]func(gitFixture){
		"the holds for the rejected push are released": func(f gitFixture) {
			mergedBy(virtual.Squash)(f, f.proposeAfterRejection(false))
		},
		"the holds of an earlier upgrade stay": func(f gitFixture) {
			f.pushUnapplied()
			f.cancel()
			f.Run(2 * syncTimeout)
			f.request("give-up", fleetv1.VerbSkip, "eu")
			f.Run(time.Minute)
			f.wantOnlyControlPlane()
			f.setValues(f.version, "newer")
			b := f.proposeAfterRejection(true)
			f.wantGroupOrder("cp")
			f.squashAndDelete(b)
			f.await(3*time.Hour, "eu", "^Succeeded Proven")
			f.Run(time.Minute)
			f.wantHolds(false)
		},
	})
}

func TestTheBaselineOfChecksFollowsALongReview(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "chart version")
	f.requireReviews()
	check := &fleetv1.Check{Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}}
	check.Name = "workloads"
	f.Create(check)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = []fleetv1.PolicyCheck{at(fleetv1.AfterCluster, "workloads")}
	})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsBroken)
	b := f.awaitProposal("eu")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.Run(7 * time.Hour)
	f.squashAndDelete(b)
	f.awaitStart("-cp")
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsBroken)
	f.await(2*time.Hour, "eu", "^Failed CheckFailed")
}
