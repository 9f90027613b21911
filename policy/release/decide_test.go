// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// nextRollout describes the rollout that starts now, or else what each step waits for.
func nextRollout(f *fixture) (all []string) {
	v := f.decide()
	if v.Start == nil {
		for _, s := range v.Steps {
			all = append(all, strings.TrimSpace(s.Outcome.Next+" "+s.Outcome.Reason))
		}
		if v.Withheld.Reason != "" {
			all = append(all, v.Withheld.Reason)
		}
		return all
	}
	all = []string{"start " + v.Start.Record.Target.Name()}
	if v.Start.Record.Behind {
		all = append(all, "catch up")
	}
	if s := v.Start.Succession; s != nil {
		all = append(all, fmt.Sprintf("supersede %s, first %v", s.Supersedes, s.First))
	}
	return all
}

func TestRollbacksSeeTheSuspensionsOfTheSameDecision(t *testing.T) {
	const image = "v1.33.7 with image=eu-b"
	verifiedImage := func() *fixture {
		f := stagingPolicy()
		f.succeed(v7, "eu-b")
		return f
	}
	scenarios{
		"a suspension of staging undoes nothing": {func(f *fixture) {
			f.lastUpgrade().EndedAt = ago(5)
			f.becomeUnhealthy("eu-2", 2)
			f.watch(2, 0.05)
		}, "suspended by eu-2"},
		"a suspension that has just ended undoes nothing": {func(f *fixture) { f.Status.Suspensions = suspended(image, "eu-2", 3) }, ""},
	}.run(t, verifiedImage, func(f *fixture) (all []string) {
		v := f.decide()
		for _, s := range v.Staging.Suspensions {
			all = append(all, "suspended by "+s.Cluster)
		}
		for _, r := range v.Rollbacks {
			all = append(all, r.Reason)
		}
		return all
	})
}

func TestAPolicyThatIsNotReadyOnlyRollsBack(t *testing.T) {
	f := afterBadImage()
	f.name(v8)
	f.Policy.OneVersion = true
	f.lastRollout().Wanted = false
	got := f.Decide(release.Selection{Problem: policy.Waiting{Reason: policy.ReasonClusterNotFound}}, noon)
	if got.Start != nil || len(got.Rollbacks) != 1 {
		t.Errorf("got the rollout %v and %d rollbacks, want only one rollback", got.Start, len(got.Rollbacks))
	}
}

func TestACorrectionStartsWithTheUnfinishedClusters(t *testing.T) {
	const supersedes = "start v1.33.7@eu-c; supersede r2, first "
	corrected := func() *fixture {
		f := afterBadImage()
		f.publish(1, v7, "eu-c")
		return f
	}
	scenarios{
		"a failed cluster":                          {unchanged, supersedes + "[eu-1]"},
		"one that has failed its soak":              {func(f *fixture) { f.lastUpgrade().Phase = policy.Succeeded }, supersedes + "[eu-1]"},
		"a partially upgraded one":                  {func(f *fixture) { f.upgrade(f.lastRollout(), "eu-2", policy.Holding) }, supersedes + "[eu-1 eu-2]"},
		"a cluster that has succeeded is finished":  {func(f *fixture) { f.upgrade(f.lastRollout(), "eu-2", policy.Succeeded) }, supersedes + "[eu-1]"},
		"a skipped cluster is finished":             {func(f *fixture) { f.lastUpgrade().Skip = true }, supersedes + "[]"},
		"a rolled back cluster is finished":         {func(f *fixture) { f.rollBack(f.lastUpgrade()) }, supersedes + "[]"},
		"with manual recovery the correction waits": {func(f *fixture) { f.Policy.Recovers = false }, "v1.33.7 WaitingForStep"},
	}.run(t, corrected, nextRollout)
}
