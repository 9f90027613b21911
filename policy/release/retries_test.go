// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// afterTimeout is afterBadImage without rollbacks, if eu-1 has timed out half an hour ago.
func afterTimeout() *fixture {
	f := afterBadImage()
	f.Settings.RollsBack = false
	r, u := haltedPair(f)
	r.Reason = policy.ReasonCanaryFailed
	r.Failed = 1
	u.Reason = policy.ReasonProgressDeadlineExceeded
	u.Settled = true
	u.EndedAt = ago(0.5)
	u.RetryUntil = ago(-0.5)
	return f
}

func haltedPair(f *fixture) (*release.Record, *release.Upgrade) {
	for _, u := range f.upgrades {
		if u.Phase == policy.Failed {
			return f.Rollouts[len(f.Rollouts)-1], u
		}
	}
	return nil, nil
}

func changeHalted(change func(*release.Record, *release.Upgrade)) func(*fixture) {
	return func(f *fixture) { change(haltedPair(f)) }
}

func TestAnExpectedRetryRequiresNoAction(t *testing.T) {
	const waits, acts = "waits until -0.5h", "requires action"
	alsoFailed := func(leftOut bool) func(*fixture) {
		return func(f *fixture) {
			r, _ := haltedPair(f)
			f.upgrades = append(f.upgrades, &release.Upgrade{RolloutUID: r.UID, Phase: policy.Failed, LeftOut: leftOut})
		}
	}
	scenarios{
		"within an hour of the timeout":             {unchanged, waits},
		"after that hour":                           {changeHalted(func(_ *release.Record, u *release.Upgrade) { u.EndedAt = ago(1) }), acts},
		"the release is blocked":                    {func(f *fixture) { f.block(v7, "eu-b") }, acts},
		"another cluster has failed for good":       {alsoFailed(false), acts},
		"a user has skipped that cluster":           {alsoFailed(true), waits},
		"a check has halted the rollout regardless": {changeHalted(func(r *release.Record, _ *release.Upgrade) { r.Reason = policy.ReasonSoakCheckFailed }), acts},
	}.run(t, afterTimeout, func(f *fixture) []string {
		r, _ := haltedPair(f)
		w := f.AwaitRecovery(r, &policy.Waiting{Reason: r.Reason, RequiresAction: true}, noon)
		if w.RequiresAction {
			return []string{acts}
		}
		return []string{"waits until " + age(w.Until)}
	})
}

func TestACorrectedClassAllowsARetry(t *testing.T) {
	scenarios{
		"after the cleanup":                 {unchanged, "true"},
		"during the cleanup":                {changeHalted(func(_ *release.Record, u *release.Upgrade) { u.Settled = false }), "false"},
		"the cluster is rolled back":        {changeHalted(func(_ *release.Record, u *release.Upgrade) { u.RolledBackBy = "undo" }), "false"},
		"the release is blocked":            {func(f *fixture) { f.block(v7, "eu-b") }, "false"},
		"another upgrade has the cluster":   {func(f *fixture) { f.Workload("eu-1").Claimed = true }, "false"},
		"the inventory is from before that": {func(f *fixture) { f.Workload("eu-1").ObservedAt = ago(1) }, "false"},
	}.run(t, afterTimeout, func(f *fixture) []string {
		return []string{fmt.Sprint(f.MayRetryWithOtherTemplates(haltedPair(f)))}
	})
}
