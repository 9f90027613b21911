// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"testing"

	"github.com/windlass-dev/windlass/policy"
)

func dueRollbacks(f *fixture) (all []string) {
	for _, r := range f.Reviewed(noon).DueRollbacks() {
		all = append(all, fmt.Sprintf("%s to %s", r.Upgrade.Path, r.To))
	}
	return all
}

func TestAFailedClusterIsRolledBack(t *testing.T) {
	scenarios{
		"its machine does not join":             {unchanged, "eu-1 to eu-a"},
		"the machine may only be late":          {func(f *fixture) { f.lastUpgrade().RetryUntil = ago(-0.1) }, ""},
		"rollback is Never":                     {func(f *fixture) { f.Settings.RollsBack = false }, ""},
		"an earlier release has created it":     {func(f *fixture) { f.lastRollout().NoRollback = true }, ""},
		"the policy is paused":                  {func(f *fixture) { f.Policy.Paused = true }, ""},
		"a user has skipped the cluster":        {func(f *fixture) { f.lastUpgrade().Skip = true }, ""},
		"a user has retried it":                 {func(f *fixture) { f.lastUpgrade().TriedAgain = true }, ""},
		"a user has cancelled the rollout":      {func(f *fixture) { cancel(f.lastRollout()) }, ""},
		"the rollout is another policy's":       {func(f *fixture) { f.Rollouts = f.Rollouts[:1] }, ""},
		"another client has caused the failure": {func(f *fixture) { f.lastUpgrade().Reason = policy.ReasonChangedByOther }, ""},
		"the upgrade has written nothing":       {func(f *fixture) { f.lastUpgrade().Written = false }, ""},
		"the cluster was recreated":             {func(f *fixture) { f.Workload("eu-1").UID = "new" }, ""},
		"the policy no longer selects it":       {func(f *fixture) { f.unselected = "eu-1" }, ""},
		"a correction has started":              {func(f *fixture) { f.upgrade(f.start(v7, "eu-c"), "eu-1", policy.Progressing) }, ""},
		"each failure has one rollback":         {func(f *fixture) { f.undo(f.lastUpgrade()) }, ""},
		"a failed retry is another failure": {func(f *fixture) {
			f.undo(f.lastUpgrade())
			f.lastUpgrade().Retries++
		}, "eu-1 to eu-a"},
		"a rollback is never rolled back": {func(f *fixture) {
			f.rollBack(f.lastUpgrade()).Phase = policy.PhaseHalted
			f.lastUpgrade().Phase = policy.Failed
		}, ""},
	}.run(t, afterBadImage, dueRollbacks)
}

func TestRollbackImagesUndoesAFaultFromBeforeTheEndOfItsTrial(t *testing.T) {
	inTrial := func() *fixture {
		f := upToDate()
		f.publish(90, v7, "eu-b")
		f.try(f.start(v7, "eu-b"), policy.Succeeded, policy.EvidenceUntested)
		return f
	}
	supersede := func(f *fixture, hoursAgo float64) {
		end(f.lastRollout(), policy.PhaseSuperseded)
		f.lastRollout().EndedAt = ago(hoursAgo)
	}
	scenarios{
		"the rollout is running": {func(f *fixture) { f.becomeUnhealthy("eu-1", 2); f.watch(2, 0) }, "eu-1 to eu-a"},
		"it was superseded after the fault": {func(f *fixture) {
			f.becomeUnhealthy("eu-1", 2)
			f.watch(2, 1)
			supersede(f, 1)
			f.watch(1, 0)
		}, "eu-1 to eu-a"},
		"it was superseded before the fault": {func(f *fixture) {
			supersede(f, 3)
			f.becomeUnhealthy("eu-1", 2)
			f.watch(2, 0)
		}, ""},
	}.run(t, inTrial, dueRollbacks)
}

func TestARollbackStopsWhenSomethingElseTakesOver(t *testing.T) {
	rollingBack := func() *fixture {
		f := afterBadImage()
		f.undo(f.lastUpgrade())
		return f
	}
	scenarios{
		"it waits for its window":         {unchanged, ""},
		"it has started":                  {func(f *fixture) { f.upgrade(f.lastRollout(), "eu-1", policy.Progressing) }, ""},
		"a correction is only planned":    {func(f *fixture) { f.start(v7, "eu-c") }, ""},
		"a correction has started":        {func(f *fixture) { f.upgrade(f.start(v7, "eu-c"), "eu-1", policy.Progressing) }, "obsolete"},
		"the cluster is retried":          {func(f *fixture) { f.lastUpgrade().Retries++ }, "obsolete"},
		"the cluster is deleted":          {func(f *fixture) { f.clusters = f.clusters[1:] }, "obsolete"},
		"the failed upgrade is deleted":   {func(f *fixture) { f.upgrades = nil }, "obsolete"},
		"another client has set an image": {func(f *fixture) { f.images["eu-1"] = "eu-x" }, "obsolete"},
		"the failed rollout is cancelled": {func(f *fixture) { cancel(f.Rollouts[1]) }, "cancelled"},
	}.run(t, rollingBack, func(f *fixture) (all []string) {
		if f.RollbackIsObsolete(f.Rollouts[2]) {
			all = append(all, "obsolete")
		}
		if f.RollbackIsCancelled(f.Rollouts[2]) {
			all = append(all, "cancelled")
		}
		return all
	})
}

func TestARolledBackImageRequiresNoAction(t *testing.T) {
	const broke = "RolledBack; eu-1 has broken with v1.33.7 with image=eu-b, and "
	const failed = "RolledBack; v1.33.7 with image=eu-b has failed in eu-1, which is rolled back to eu-a; the next release starts as usual"
	scenarios{
		"the rollback is due":          {unchanged, broke + "waits for its rollback to eu-a"},
		"something holds the rollback": {func(f *fixture) { f.undo(f.lastUpgrade()) }, broke + "waits for its rollback to eu-a"},
		"it has started": {func(f *fixture) {
			f.reviewAt(ago(1))
			f.lastUpgrade().RolledBackBy = f.undo(f.lastUpgrade()).Name
		}, broke + "is being rolled back to eu-a"},
		"it has succeeded":                           {func(f *fixture) { f.rollBack(f.lastUpgrade()) }, failed},
		"it was cancelled":                           {func(f *fixture) { cancel(f.rollBack(f.lastUpgrade())) }, ""},
		"the change cannot be undone":                {func(f *fixture) { f.cannotRestore = true }, ""},
		"the rollout has stopped for another reason": {func(f *fixture) { f.lastRollout().Reason = policy.ReasonVersionBlocked }, ""},
		"no catalog brings a next image": {func(f *fixture) {
			f.rollBack(f.lastUpgrade())
			f.Policy.Catalog = ""
		}, ""},
	}.run(t, afterBadImage, func(f *fixture) []string {
		if w := f.AwaitRecovery(f.Rollouts[1], &policy.Waiting{Reason: f.Rollouts[1].Reason, RequiresAction: true}, noon); !w.RequiresAction {
			return waiting(w)
		}
		return nil
	})
}
