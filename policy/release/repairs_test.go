// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestARolloutRepairsWhatAnEarlierOneHasBroken(t *testing.T) {
	scenarios{
		"nothing is broken": {func(f *fixture) { f.start(v7, "eu-b") }, ""},
		"the cluster has failed": {func(f *fixture) {
			f.fail(v7, "eu-b")
			f.start(v7, "eu-c")
		}, "failures: 1; repair"},
		"it has failed its soak": {func(f *fixture) {
			f.try(f.start(v7, "eu-b"), policy.Succeeded, policy.EvidenceFailed)
			f.start(v7, "eu-c")
		}, "failures: 1; repair"},
		"a rollback is no success": {func(f *fixture) {
			f.fail(v7, "eu-b")
			f.lastUpgrade().Failures = 1
			f.rollBack(f.lastUpgrade())
			f.start(v7, "eu-c")
		}, "failures: 2; repair"},
		"a deferral keeps the count": {func(f *fixture) {
			f.upgrade(f.start(v7, "eu-b"), "eu-1", policy.Deferred).Failures = 1
			f.start(v7, "eu-c")
		}, "failures: 1; repair"},
		"a success resets it": {func(f *fixture) {
			f.upgrade(f.start(v7, "eu-b"), "eu-1", policy.Succeeded).Failures = 1
			f.start(v7, "eu-c")
		}, ""},
		"a skip resets it": {func(f *fixture) {
			f.upgrade(f.start(v7, "eu-b"), "eu-1", policy.Failed).Skip = true
			f.start(v7, "eu-c")
		}, ""},
		"it has suspended its image": {func(f *fixture) {
			f.Status.Suspensions = suspended("v1.33.7 with image=eu-a", "eu-1", 1)
			f.start(v7, "eu-b")
		}, "repair"},
		"it was left unfinished": {func(f *fixture) { f.start(v7, "eu-b").First = []string{"eu-1"} }, "repair"},
		"the policy returns to a verified image": {func(f *fixture) {
			f.start(v7, "eu-b")
			f.images["eu-1"] = "eu-b"
			f.upgrades = nil
			f.start(v7, "eu-a")
		}, "repair"},
		"the cluster gets an earlier image back": {func(f *fixture) {
			f.images["eu-1"] = "eu-0"
			f.succeed(v7, "eu-b")
			f.start(v7, "eu-0")
		}, "repair"},
	}.run(t, upToDate, func(f *fixture) (all []string) {
		repairs := f.Repairs(f.lastRollout())
		if count := repairs.Failures["eu-1"]; count > 0 {
			all = append(all, fmt.Sprint("failures: ", count))
		}
		u := f.upgrade(f.lastRollout(), "eu-1", policy.Pending)
		u.Written = false
		if repairs.Includes(u) {
			all = append(all, "repair")
		}
		return all
	})
}

func TestRepairsAndThenTheLongestLagGoFirst(t *testing.T) {
	lagging := func() *fixture {
		f := withImages()
		f.addCluster("eu-3", v7, "eu-a")
		since := map[string]time.Time{"eu-1": ago(1), "eu-2": ago(2), "eu-3": ago(3)}
		f.Status.Lag = func(cluster string) release.Lag { return release.Lag{Since: since[cluster]} }
		f.start(v7, "eu-b")
		return f
	}
	scenarios{
		"no cluster needs a repair":       {unchanged, "eu-3; eu-2; eu-1"},
		"one needs a repair":              {func(f *fixture) { f.lastRollout().First = []string{"eu-2"} }, "eu-2; eu-3; eu-1"},
		"manual recovery ignores the lag": {func(f *fixture) { f.Policy.Recovers = false }, "eu-1; eu-2; eu-3"},
	}.run(t, lagging, planned)
}
