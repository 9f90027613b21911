// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestAVersionIsFinishedBetweenOtherRollouts(t *testing.T) {
	const unfinished, newer, newest = "v1.33.7", "v1.33.8", "v1.33.9"
	at := time.Date(2026, 9, 1, 0, 0, 0, 0, time.UTC)
	ended := release.Rollout{Version: newer, Phase: policy.PhaseSucceeded}
	finishingIn := func(days int) release.Rollout {
		return release.Rollout{
			Version: unfinished, Phase: policy.PhaseProgressing, Running: true, Finishes: true, Pending: 1,
			WaitingSince: at, WaitingUntil: at.AddDate(0, 0, days),
		}
	}
	for name, tc := range map[string]struct {
		last    release.Rollout
		triedAt time.Time
		want    release.Action
	}{
		"after a rollout":        {last: ended, want: release.Finish},
		"at most once a day":     {last: ended, triedAt: at.Add(-time.Hour), want: release.Start},
		"not during a rollout":   {last: release.Rollout{Version: newer, Phase: policy.PhaseProgressing, Running: true, Pending: 1}},
		"not in place of a halt": {last: release.Rollout{Version: newer, Phase: policy.PhaseHalted, Running: true}, want: release.Supersede},
		"in a near window":       {last: finishingIn(2)},
		"not in a distant one":   {last: finishingIn(20), want: release.Supersede},
	} {
		t.Run(name, func(t *testing.T) {
			tc.last.Name = "last"
			tc.last.Planned = true
			d := release.Next(release.Policy{
				Following: &plan.Following{}, Recovers: true,
				Preview: func(release.Proposal) release.Preview { return release.Preview{Upgrades: 1} },
				Steps: []release.Step{{
					Last: tc.last, Releases: []plan.Release{{Version: newest}},
					Unfinished: []release.Unfinished{{Releases: []plan.Release{{Version: unfinished}}, TriedAt: tc.triedAt}},
				}},
			}, at)
			var got release.Action
			if d.Start != nil {
				got = d.Start.Action
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("action (-want +got):\n%s", diff)
			}
		})
	}
}
