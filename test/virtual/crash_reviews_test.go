// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// awaitBranch runs until eu has one.
func (f *fixture) awaitBranch() virtual.GitBranch {
	f.t.Helper()
	if !f.RunUntil(time.Hour, func() bool { return len(f.Git.Branches()) > 0 }) {
		f.t.Fatalf("nothing is proposed: %s", f.state("eu"))
	}
	return f.Git.Branches()[0]
}

// mergeOpen merges each branch that has not been merged.
func (f *fixture) mergeOpen(method virtual.MergeMethod) {
	f.t.Helper()
	for _, b := range f.Git.Branches() {
		if !f.Git.IsOvertaken(b) {
			f.mergeBranch(b.Name, method)
		}
	}
}

// finishReview merges whatever the hub proposes, and requires that each machine is replaced once, in order, and that no branch is left.
func (f *fixture) finishReview() {
	f.t.Helper()
	f.Run(5 * time.Minute)
	f.mergeOpen(virtual.Squash)
	f.wantUpgradedOnce()
	f.wantNoBranch()
}

func (f *fixture) wantNoBranch() {
	f.t.Helper()
	f.Run(5 * time.Minute)
	if left := slices.Concat(f.LeftBranches(), f.Leftovers(mgmt)); len(left) > 0 || len(f.Git.Pushed()) > 0 {
		f.t.Errorf("%q are left after %d pushes to the main branch: %s", left, len(f.Git.Pushed()), f.state("eu"))
	}
}

// reviewSteps each have what precedes the step, the step in which the hub crashes, and how the next hub must end.
var reviewSteps = map[string]struct{ before, during, after func(*fixture) }{
	"proposal": {
		func(*fixture) {},
		func(f *fixture) { f.awaitBranch(); f.Run(10 * time.Second) },
		(*fixture).finishReview,
	},
	"a merge while no hub runs": {
		func(*fixture) {},
		func(f *fixture) { f.awaitBranch(); f.Run(10 * time.Second) },
		func(f *fixture) {
			f.StopHub()
			for _, b := range f.Git.Branches() {
				f.mergeBranch(b.Name, virtual.Squash)
				f.DeleteBranch(b.Name)
			}
			f.Run(90 * time.Second)
			f.StartHub()
			f.finishReview()
		},
	},
	"merge": {
		func(f *fixture) { f.awaitBranch(); f.Run(time.Minute) },
		func(f *fixture) { f.mergeOpen(virtual.MergeCommit); f.Run(3 * time.Minute) },
		(*fixture).finishReview,
	},
	"rewrite": {
		func(f *fixture) { f.awaitBranch(); f.Run(time.Minute) },
		func(f *fixture) { f.commentOn("image"); f.Run(5 * time.Minute) },
		(*fixture).finishReview,
	},
	"deleted branch": {
		func(f *fixture) { f.awaitBranch(); f.Run(time.Minute) },
		func(f *fixture) { f.DeleteBranch(f.awaitBranch().Name); f.Run(10 * time.Minute) },
		func(f *fixture) {
			f.await(time.Hour, "eu", "^Deferred ProposalDeleted")
			f.request("again", fleetv1.VerbRetry, "eu")
			f.finishReview()
		},
	},
	"cancel": {
		func(f *fixture) { f.awaitBranch(); f.Run(time.Minute) },
		func(f *fixture) { f.request("stop", fleetv1.VerbCancel); f.Run(5 * time.Minute) },
		func(f *fixture) { f.Run(time.Hour); f.wantNoBranch(); f.wantGroupOrder() },
	},
}

func TestAReviewSurvivesAHubCrashAtAnyStep(t *testing.T) {
	t.Parallel()
	sample.Long(t)
	for i, name := range slices.Sorted(maps.Keys(reviewSteps)) {
		step := reviewSteps[name]
		for _, shape := range []string{gitShapes[i%len(gitShapes)], gitShapes[(i+3)%len(gitShapes)]} {
			t.Run(name+"/"+shape, func(t *testing.T) {
				f := newGitShape(t, shape)
				f.Git.Protected = "protected branch"
				f.setPushBranch("windlass")
				f.planFrozen(func() {})
				step.before(f.fixture)
				crashAtEach(t, f.crashPoints(func() { step.during(f.fixture) }), step.after)
			})
		}
	}
}

func crashAtEach(t *testing.T, points []crashPoint, finish func(*fixture)) {
	t.Helper()
	if len(points) == 0 {
		t.Fatal("the hub has written nothing")
	}
	for _, point := range points {
		passed := t.Run(point.text, func(t *testing.T) {
			f := point.fork(t)
			f.StartHub()
			finish(f)
		})
		if !passed {
			return
		}
	}
}
