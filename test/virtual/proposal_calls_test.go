// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// brokenInReview returns a fleet whose only cluster has merged a bad image and has failed. Its window closes within two hours of that.
func brokenInReview(t *testing.T, shape string) (gitFixture, *callLog) {
	t.Helper()
	f := newGitShape(t, shape)
	f.requireReviews()
	f.setValues(f.version, "bad")
	f.edit(rollsBackPatches)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream", MinAge: minutes(30)}, ClusterAPI: s.Target.ClusterAPI}
	})
	f.openDailyFor(150)
	f.squashAndDelete(f.awaitProposal("eu"))
	f.await(2*time.Hour, "eu", "^Failed")
	return f, newCallLog(t, f.Env)
}

// wantOneCall lets time pass, and requires that windlass status has listed the cluster once and without a gap.
func (f gitFixture) wantOneCall(log *callLog, d time.Duration) {
	f.t.Helper()
	calls := slices.DeleteFunc(slices.Clone(log.run(d, time.Minute)), func(c call) bool { return c.Source != inStatus })
	if len(calls) != 1 {
		f.t.Fatalf("%d calls, want one: %+v", len(calls), calls)
	}
}

// wantMergeWanted requires that reviewers are told of a branch.
func (f gitFixture) wantMergeWanted(b virtual.GitBranch) {
	f.t.Helper()
	for _, events := range f.Events {
		if slices.ContainsFunc(events, func(e string) bool { return strings.HasPrefix(e, "MergeWanted") && strings.Contains(e, b.Name) }) {
			return
		}
	}
	f.t.Errorf("no event names %s", b.Name)
}

func TestACorrectionByPullRequestIsOneCallUntilItsWindow(t *testing.T) {
	t.Parallel()
	f, log := brokenInReview(t, "class version")
	f.wantOneCall(log, 2*time.Hour)
	f.setValues(f.version, "good")
	f.wantOneCall(log, 5*time.Minute)
	f.wantAdvice("^ClusterBroken; [^;]*; branch [^;]* repairs the cluster[^;]*; windlass explain [^;]*; windlass upgrade-now [^;]*--bypass=calendar")
	b := f.awaitBranch()
	f.wantMergeWanted(b)
	f.squashAndDelete(b)
	f.wantOneCall(log, time.Hour)
	f.wantAdvice("^ClusterBroken; .*next maintenance window opens")
}

func TestTheCallForARollbackByPullRequestHasAllStepsToRepairTheCluster(t *testing.T) {
	t.Parallel()
	f, log := brokenInReview(t, "chart image")
	f.wantOneCall(log, 2*time.Hour)
	items := f.wantAdvice("^ClusterBroken; [^;]*; branch [^;]* repairs the cluster[^;]*; windlass explain [^;]*; windlass upgrade-now [^;]*--bypass=calendar")
	step := items[0].Steps[1]
	f.Create(&fleetv1.RolloutAction{Name: "hurry", Spec: fleetv1.RolloutActionSpec{
		Rollout: step.Args[0], Clusters: step.Clusters, Verb: fleetv1.VerbUpgradeNow, By: f.User, Reason: "test",
		Bypass: []fleetv1.Bypass{fleetv1.BypassCalendar}, Until: new(metav1.NewTime(f.Clock.Now().Add(10 * time.Minute))),
	}})
	f.wantOneCall(log, 20*time.Minute) // The merge comes after the action has expired.
	f.mergeOpen(virtual.Squash)
	f.wantOneCall(log, time.Hour)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantAdvice("^$")
}
