// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// misledHubs start with a proposal of a real hub. Each makes that hub miss a duty, for a cause that the judge does not know.
var misledHubs = map[string]struct {
	mislead func(gitFixture, *virtual.Judge)
	want    []string
}{
	"a branch outlives its Rollout": {func(f gitFixture, _ *virtual.Judge) {
		f.setPassword("wrong")
		f.Run(2 * time.Minute)
		f.request("stop", fleetv1.VerbCancel)
		f.Run(15 * time.Minute)
	}, []string{"can still be merged"}},
	"a conflict stays": {func(f gitFixture, _ *virtual.Judge) {
		f.setPassword("wrong")
		f.commentOn("version")
		f.Run(15 * time.Minute)
	}, []string{"keeps its conflict"}},
	"a merge in a stop requires no action": {func(f gitFixture, j *virtual.Judge) {
		j.Closed = func(virtual.Start) string { return "frozen" }
		f.mergeOpen(virtual.Squash)
		f.Run(2 * time.Minute)
	}, []string{"no action is required"}},
	"a success without a merge": {func(f gitFixture, _ *virtual.Judge) {
		f.StopHub()
		virtual.Edit(f.Env, f.upgrade("eu").Name, func(cu *fleetv1.ClusterUpgrade) { cu.Status.Phase = fleetv1.UpgradeSucceeded })
	}, []string{"has kubelet", "Git"}},
	"a deleted branch returns": {func(f gitFixture, j *virtual.Judge) {
		f.StopHub()
		f.DeleteBranch(f.awaitBranch().Name)
		forger{fixture: f.fixture, judge: j}.propose()
	}, []string{"second proposal"}},
}

func TestTheJudgeFindsAHubThatMissesADutyOfAReview(t *testing.T) {
	t.Parallel()
	for name, tt := range misledHubs {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGitShape(t, "chart version")
			j := f.StartJudge(mgmt) // It replaces that of the fixture.
			f.setPushBranch("windlass")
			f.awaitBranch()
			f.Run(time.Minute)
			tt.mislead(f, j)
			wantViolations(t, j, tt.want...)
		})
	}
}
