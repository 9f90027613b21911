// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestAPolicyWithOneVersionHasOneRolloutForEachTarget(t *testing.T) {
	first := func() *fixture {
		f := withImages()
		f.name(v8)
		f.Policy.OneVersion = true
		f.publish(100, v8, "eu-b")
		return f
	}
	scenarios{
		"it has had none":                       {unchanged, "start v1.33.8@eu-b"},
		"its rollout has succeeded":             {func(f *fixture) { f.succeed(v8, "eu-b") }, ""},
		"a deleted rollout counts as cancelled": {func(f *fixture) { f.Status = release.Status{Number: 1, Rollout: "r1", HadTarget: true} }, ""},
		"the target was edited":                 {func(f *fixture) { f.start(v7, "eu-a").Wanted = false }, "start v1.33.8@eu-b"},
		"the catalog has a new image": {func(f *fixture) {
			f.succeed(v8, "eu-b")
			f.publish(1, v8, "eu-c")
		}, "start v1.33.8@eu-c"},
		"a rollback is no rollout of another target": {func(f *fixture) {
			f.fail(v8, "eu-b")
			f.undo(f.lastUpgrade()).Wanted = false
		}, ""},
		"the version is blocked": {func(f *fixture) { f.block(v8) }, "VersionBlocked"},
		"a running rollout reports that itself": {func(f *fixture) {
			f.start(v8, "eu-b")
			f.block(v8)
		}, ""},
		"a region has no image": {func(f *fixture) { f.addCluster("us-1", v7, "us-a") }, "ValueMissing"},
	}.run(t, first, nextRollout)
}

func TestAStepContinuesFromItsLastRollout(t *testing.T) {
	published := func() *fixture {
		f := upToDate()
		f.publish(85, v8, "eu-b")
		return f
	}
	deleted := func(phase policy.Phase) func(*fixture) {
		return func(f *fixture) {
			f.Status.Number = 2
			f.Status.Steps = []release.StepStatus{{Minor: 33, Rollout: "r2", Version: v8, Values: "eu-b", Phase: phase}}
		}
	}
	scenarios{
		"it was deleted while it ran":      {deleted(policy.PhaseProgressing), "StepCancelled"},
		"it was deleted after its success": {deleted(policy.PhaseSucceeded), "NoNewerVersion"},
		"it had left a cluster behind": {func(f *fixture) {
			deleted(policy.PhaseSucceeded)(f)
			f.Status.Steps[0].Behind = &release.Behind{Paths: []string{"eu-1"}}
		}, "NoNewerVersion"},
		"the policy no longer has its target": {func(f *fixture) { f.succeed(v8, "eu-x").Wanted = false }, "start v1.33.8@eu-b"},
		"the next release is withdrawn":       {(*fixture).withdrawNewest, "v1.33.8 VersionWithdrawn"},
		"a block skips that release": {func(f *fixture) {
			f.withdrawNewest()
			f.block(v8)
		}, "NoNewerVersion"},
		"a later cluster has no image": {func(f *fixture) {
			f.succeed(v8, "eu-b")
			f.addCluster("us-1", v7, "us-a")
		}, "v1.33.8 ValueMissing"},
		"a named version starts": {func(f *fixture) {
			f.name(v8)
			f.lastRollout().Wanted = false
		}, "start v1.33.8@eu-b"},
		"a blocked named version waits": {func(f *fixture) {
			f.name(v8)
			f.lastRollout().Wanted = false
			f.block(v8)
		}, "v1.33.8 VersionBlocked"},
	}.run(t, published, nextRollout)
}

func TestTheNextRolloutWaitsFiveMinutesForTheInventory(t *testing.T) {
	justUpgraded := func() *fixture {
		f := upToDate()
		f.publish(1, v8, "eu-b")
		f.lastUpgrade().EndedAt = noon.Add(-4 * time.Minute)
		f.pool("eu-2").Kubelets = []string{"v1.33.6"}
		return f
	}
	scenarios{
		"it lacks the last upgrade": {unchanged, "v1.33.8 WaitingForStep"},
		"it has that":               {func(f *fixture) { f.pool("eu-2").Kubelets = []string{v7} }, "start v1.33.8@eu-b"},
		"it still has the claim": {func(f *fixture) {
			f.pool("eu-2").Kubelets = []string{v7}
			f.Workload("eu-2").Claimed = true
		}, "v1.33.8 WaitingForStep"},
		"the time is up": {func(f *fixture) { f.lastUpgrade().EndedAt = noon.Add(-5 * time.Minute) }, "start v1.33.8@eu-b"},
	}.run(t, justUpgraded, nextRollout)
}
