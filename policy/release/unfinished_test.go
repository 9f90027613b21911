// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// withUnfinishedVersion has v9, but the upgrade of eu-2 to v8 has stopped before its last worker.
func withUnfinishedVersion() *fixture {
	f := withImages()
	f.publish(95, v8, "eu-b")
	f.publish(85, v9, "eu-c")
	f.succeed(v8, "eu-b")
	f.lastUpgrade().Phase = policy.Deferred
	f.Workload("eu-2").HasClass = true
	f.pool("eu-2").Kubelets = []string{v7, v8}
	return f
}

func TestAClusterWithAClassFinishesItsVersionBeforeTheNext(t *testing.T) {
	const both, omitted = "eu-1; eu-2", "eu-1; eu-2 is EarlierStepUnfinished"
	next := func() *fixture {
		f := withUnfinishedVersion()
		f.start(v9, "eu-c")
		return f
	}
	scenarios{
		"a worker lacks the version":              {unchanged, omitted},
		"a machine without a Node does not count": {func(f *fixture) { f.pool("eu-2").Kubelets = []string{release.Unreported, v8} }, both},
		"the cluster has no ClusterClass":         {func(f *fixture) { f.Workload("eu-2").HasClass = false }, both},
		"recovery is Manual":                      {func(f *fixture) { f.Policy.Recovers = false }, both},
		"a rollout that finishes it has no other cluster": {func(f *fixture) {
			f.addCluster("eu-3", v7, "eu-a")
			f.start(v8, "eu-b").Finishes = true
			f.lastRollout().First = []string{"eu-2"}
		}, "eu-2"},
		"the newer version then omits a cluster that has failed with it": {func(f *fixture) {
			f.upgrade(f.lastRollout(), "eu-1", policy.Failed)
			f.pool("eu-1").Kubelets = []string{v8}
			f.start(v8, "eu-b").Finishes = true
			f.upgrade(f.lastRollout(), "eu-2", policy.Succeeded)
			f.start(v9, "eu-c")
		}, "eu-2; eu-1 is FailedBefore"},
	}.run(t, next, planned)
}

func TestOnlyAWorkingVersionIsFinished(t *testing.T) {
	const finishes, none = "start v1.33.8@eu-b; supersede r2, first [eu-2]", "NoNewerVersion"
	othersDone := func() *fixture {
		f := withUnfinishedVersion()
		r := f.start(v9, "eu-c")
		r.Done = 1
		f.try(r, policy.Succeeded, policy.EvidencePassed)
		end(r, policy.PhaseSucceeded)
		return f
	}
	scenarios{
		"the other clusters are done":    {unchanged, finishes},
		"the version is blocked":         {func(f *fixture) { f.block(v8) }, none},
		"its rollout was cancelled":      {func(f *fixture) { cancel(f.Rollouts[0]) }, none},
		"a user has skipped the cluster": {func(f *fixture) { f.upgrades[1].Skip = true }, none},
		"another client has started it":  {func(f *fixture) { f.upgrades[1].Written = false }, none},
		"its image has failed":           {func(f *fixture) { f.Rollouts[0].Artifacts[0].Evidence = policy.EvidenceFailed }, none},
		"that image is corrected": {func(f *fixture) {
			f.Rollouts[0].Artifacts[0].Evidence = policy.EvidenceFailed
			f.publish(1, v8, "eu-d")
		}, "start v1.33.8@eu-d; supersede r2, first [eu-2]"},
	}.run(t, othersDone, nextRollout)
}
