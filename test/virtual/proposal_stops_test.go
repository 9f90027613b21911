// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (f gitFixture) restoreAndMerge(b virtual.GitBranch) {
	f.RestoreBranch(b.Name)
	f.squashAndDelete(b)
}

func (f gitFixture) wantRollouts(want int) {
	f.t.Helper()
	if got := len(virtual.List[*fleetv1.Rollout](f.Env)); got != want {
		f.t.Fatalf("%d Rollouts, want %d: %s", got, want, f.state("eu"))
	}
}

var stopsOfAReview = map[string]func(gitFixture, virtual.GitBranch){
	"a Freeze keeps the branch": func(f gitFixture, b virtual.GitBranch) {
		freeze := f.freeze()
		f.wantAfter(time.Hour, "^Holding Frozen .*do not merge branch "+b.Name)
		f.Delete(freeze)
		mergedBy(virtual.Squash)(f, f.awaitProposal("eu"))
	},
	"a merge during a Freeze": func(f gitFixture, b virtual.GitBranch) {
		freeze := f.freeze()
		f.Run(time.Minute)
		f.squashAndDelete(b)
		f.wantHeldPools("UnexpectedMerge")
		f.wantAfter(0, "^Holding UnexpectedMerge .*frozen by")
		f.Delete(freeze)
		f.wantMergedAndDone()
	},
	"a cancel deletes the branch": func(f gitFixture, _ virtual.GitBranch) {
		f.request("stop", fleetv1.VerbCancel)
		f.wantAfter(time.Minute, "^Skipped Withdrawn")
		f.wantBranches(0)
		f.wantUntouched()
		f.Run(10 * time.Minute)
		f.wantNoRequests(time.Hour)
	},
	"a merge just before the deletion": func(f gitFixture, b virtual.GitBranch) {
		f.beforePush(func() { f.mergeBranch(b.Name, virtual.Squash) })
		f.request("stop", fleetv1.VerbCancel)
		f.await(time.Minute, "eu", "^Holding UnexpectedMerge")
		f.wantHeldPools("PoolHeld")
		f.wantClaimed(false)
	},
	"a restored branch is merged after the rollout has ended": func(f gitFixture, b virtual.GitBranch) {
		f.request("stop", fleetv1.VerbCancel)
		f.Run(time.Hour)
		f.restoreAndMerge(b)
		f.wantHeldPools("PoolHeld")
		f.wantAfter(0, "^Skipped .*was merged after the upgrade had ended")
		f.wantClaimed(false)
	},
	"a restart proposes again, and the old upgrade ignores that merge": func(f gitFixture, b virtual.GitBranch) {
		f.request("stop", fleetv1.VerbCancel)
		f.Run(5 * time.Minute)
		f.request("again", fleetv1.VerbRestart)
		f.Run(time.Minute)
		if next := f.awaitProposal("eu"); next.Name != b.Name {
			mergedBy(virtual.Squash)(f, next)
			return
		}
		f.t.Errorf("both branches are named %s", b.Name)
	},
	"the deletion is refused": func(f gitFixture, _ virtual.GitBranch) {
		f.Git.RejectsDeletions = "no such permission"
		f.request("stop", fleetv1.VerbCancel)
		f.wantAfter(10*time.Minute, "^Skipped")
		f.wantBranches(1)
		f.Git.RejectsDeletions = ""
		f.Run(5 * time.Minute)
		f.wantNoBranch()
	},
	"the Rollout is deleted while Git is unreachable, and the hub restarts": func(f gitFixture, _ virtual.GitBranch) {
		f.Git.Unreachable = "connection refused"
		f.Delete(virtual.List[*fleetv1.RolloutPolicy](f.Env)[0])
		f.Delete(f.rollout())
		f.Run(10 * time.Minute)
		f.StartHub()
		f.Run(10 * time.Minute)
		f.Git.Unreachable = ""
		f.wantNoBranch()
		f.wantUntouched()
	},
	"a deleted branch waits for a retry": func(f gitFixture, b virtual.GitBranch) {
		f.DeleteBranch(b.Name)
		f.wantAfter(3*time.Hour, "^Deferred ProposalDeleted")
		f.wantAdvice("retry")
		f.wantUntouched()
		f.wantNoRequests(time.Hour)
		f.request("again", fleetv1.VerbRetry, "eu")
		mergedBy(virtual.Squash)(f, f.awaitProposal("eu"))
	},
	"a deleted branch is restored and merged": func(f gitFixture, b virtual.GitBranch) {
		f.DeleteBranch(b.Name)
		f.Run(10 * time.Minute)
		f.restoreAndMerge(b)
		f.wantHeldPools("was merged after it had been deleted.*windlass retry")
		f.wantAfter(0, "^Deferred UnexpectedMerge")
		f.request("again", fleetv1.VerbRetry, "eu")
		f.wantMergedAndDone()
	},
	"a canary keeps its slot after reviewTimeout": func(f gitFixture, b virtual.GitBranch) {
		f.wantAfter(reviewTimeout+time.Minute, "^Holding ReviewTimedOut")
		f.wantAdvice("ReviewTimedOut")
		mergedBy(virtual.Squash)(f, b)
	},
}

func TestAReviewStops(t *testing.T) { runGitScenarios(t, inReview(stopsOfAReview)) }

// afterTheCanary runs each scenario once eu has succeeded, and us awaits its merge. za follows in the same wave.
func afterTheCanary(scenarios map[string]func(gitFixture, virtual.GitBranch)) map[string]func(gitFixture) {
	all := map[string]func(gitFixture, virtual.GitBranch){}
	for name, run := range scenarios {
		all[name] = func(f gitFixture, b virtual.GitBranch) {
			f.squashAndDelete(b)
			run(f, f.awaitProposal("us"))
		}
	}
	return inReview(all)
}

// ignoreReview lets the review of us time out, and za succeed.
func (f gitFixture) ignoreReview() {
	f.t.Helper()
	f.await(reviewTimeout+time.Minute, "us", "^Deferred ReviewTimedOut")
	f.squashAndDelete(f.awaitProposal("za"))
	f.await(time.Hour, "za", "^Succeeded")
	f.wantAdvice("ReviewTimedOut")
}

// halt fails za, which is proposed beside us.
func (f gitFixture) halt() {
	f.t.Helper()
	za := f.awaitProposal("za")
	f.EditBranch(za.Name, virtual.FileOf("za"), strings.ReplaceAll(za.File(virtual.FileOf("za")), `"new"`, `"other"`))
	f.squashAndDelete(za)
	f.await(time.Hour, "us", "ProposalWithdrawn")
	f.Run(5 * time.Minute)
	f.wantBranches(0)
}

var laterReviews = map[string]func(gitFixture, virtual.GitBranch){
	"a late merge finishes the upgrade": func(f gitFixture, b virtual.GitBranch) {
		f.ignoreReview()
		f.squashAndDelete(b)
		f.wantMergedAndDone()
	},
	"the pools of a late merge wait for a slot": func(f gitFixture, b virtual.GitBranch) {
		f.await(reviewTimeout+time.Minute, "us", "^Deferred ReviewTimedOut")
		za := f.awaitProposal("za")
		f.squashAndDelete(b)
		if f.Run(time.Hour); f.started("us-cp") != 1 || f.started("us-md") > 0 {
			f.t.Errorf("new machines: %q: %s", f.Created, f.state("us"))
		}
		f.squashAndDelete(za)
		f.wantMergedAndDone()
	},
	"a late merge during a Freeze": func(f gitFixture, b virtual.GitBranch) {
		f.ignoreReview()
		freeze := f.freeze()
		f.await(time.Minute, "us", "^Deferred Frozen .*do not merge")
		f.squashAndDelete(b)
		f.Run(time.Hour)
		f.await(0, "us", "UnexpectedMerge")
		f.wantAdvice("UnexpectedMerge")
		f.Delete(freeze)
		f.wantMergedAndDone()
	},
	"the end of catch-up deletes the branch": func(f gitFixture, _ virtual.GitBranch) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Until: minutes(60)} })
		f.ignoreReview()
		f.Run(2 * time.Hour)
		f.await(0, "us", "^Deferred ProposalWithdrawn .*has ended")
		if f.wantNoBranch(); f.rollout().Status.EndedAt == nil {
			f.t.Errorf("the rollout is %s", f.rollout().Status.Phase)
		}
	},
	"a skip deletes the branch": func(f gitFixture, _ virtual.GitBranch) {
		f.ignoreReview()
		f.request("skip", fleetv1.VerbSkip, "us")
		f.await(time.Minute, "us", "^Skipped")
		f.wantNoBranch()
	},
	"the deletion of the cluster deletes the branch": func(f gitFixture, b virtual.GitBranch) {
		f.RemoveCluster(mgmt, "us")
		f.await(time.Hour, "us", "^Removed")
		f.Run(time.Minute)
		if left, found := f.Git.ProposalOf("us"); found {
			f.t.Errorf("%s is left of %s", left.Name, b.Name)
		}
	},
	"catch-up does not repeat a deleted proposal": func(f gitFixture, b virtual.GitBranch) {
		f.edit(automatic)
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.CatchUp = &fleetv1.CatchUp{Until: minutes(60), Behind: fleetv1.BehindUpgrade}
		})
		f.DeleteBranch(b.Name)
		f.squashAndDelete(f.awaitProposal("za"))
		f.Run(4 * time.Hour)
		f.wantRollouts(1)
		f.wantBranches(0)
	},
	"a newer release waits for a review, and supersedes one that has timed out": func(f gitFixture, _ virtual.GitBranch) {
		f.edit(automatic)
		f.setValues(f.version, "newer")
		f.Run(time.Hour)
		f.wantRollouts(1)
		f.ignoreReview()
		f.Run(2 * time.Hour)
		f.wantRollouts(2)
		f.awaitProposal("eu")
		f.wantBranches(1)
	},
}

func TestReviewsInALaterWave(t *testing.T) {
	sample.Long(t)
	runChartScenarios(t, afterTheCanary(laterReviews), inGit("us", false), inGit("za", false))
}

func TestTheWaveOfAReview(t *testing.T) {
	twoAtOnce := func(f gitFixture) {
		f.requireReviews()
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Waves[0].MaxConcurrency, s.Waves[0].Deadline = new(intstr.FromInt32(2)), minutes(90)
		})
		f.squashAndDelete(f.awaitProposal("eu"))
		f.awaitProposal("us")
	}
	runChartScenarios(t, map[string]func(gitFixture){
		"reviews share fetches, and use no time of the deadline": func(f gitFixture) {
			twoAtOnce(f)
			f.DeleteBranch(f.awaitProposal("za").Name)
			f.Run(10*time.Minute + 20*time.Second)
			f.request("again", fleetv1.VerbRetry, "za")
			f.awaitProposal("za")
			before := f.Git.Requests
			if f.Run(3 * time.Hour); f.Git.Requests-before > 3*60+2 {
				f.t.Errorf("%d requests", f.Git.Requests-before)
			}
			f.wantAdvice("^$")
			f.finishReview()
		},
		"a halt deletes the branch, and a resume proposes again": func(f gitFixture) {
			twoAtOnce(f)
			f.halt()
			f.request("skip", fleetv1.VerbSkip, "za")
			f.Run(20 * time.Minute)
			f.request("continue", fleetv1.VerbResume)
			f.squashAndDelete(f.awaitProposal("us"))
			f.await(time.Hour, "us", "^Succeeded Proven")
		},
		"a merge during a halt": func(f gitFixture) {
			twoAtOnce(f)
			b := f.awaitProposal("us")
			f.halt()
			f.restoreAndMerge(b)
			if f.Run(time.Hour); f.started("us-cp") != 1 || f.started("us-md") > 0 {
				f.t.Errorf("new machines: %q", f.Created)
			}
			f.await(0, "us", "^Holding UnexpectedMerge")
		},
	}, inGit("us", false), inGit("za", false))
}

func TestARepairIsProposedAndRequiresActionAtOnce(t *testing.T) {
	t.Parallel()
	sample.Long(t)
	f := newGitShape(t, "chart image")
	f.requireReviews()
	f.setImages("bad")
	f.edit(rollsBack)
	f.squashAndDelete(f.awaitProposal("eu"))
	f.await(2*time.Hour, "eu", "^Failed")
	f.awaitBranch()
	f.Run(time.Minute)
	f.wantAdvice("repairs the cluster")
	f.Run(reviewTimeout)
	f.mergeOpen(virtual.Squash)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantFleet(2*time.Hour, 2, initial)
	f.wantAdvice("^$")
}
