// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/plan"
)

func TestFollowingSelectsTheNewestEligibleRelease(t *testing.T) {
	now := time.Date(2026, 9, 10, 0, 0, 0, 0, time.UTC)
	ago := func(days int) time.Time { return now.AddDate(0, 0, -days) }
	type releases = []plan.Release
	aged := plan.Following{MinAge: 72 * time.Hour}
	after := plan.Following{MinAge: 72 * time.Hour, After: "staging"}
	channel := plan.Following{MinAge: 72 * time.Hour, OnlyNewest: true}
	old, young := plan.Release{Version: "v1.34.9", FirstSeen: ago(5)}, plan.Release{Version: "v1.34.10", FirstSeen: ago(1)}
	unbuilt := func(r plan.Release) plan.Release {
		r.Missing = "it has no image"
		return r
	}
	for name, c := range map[string]struct {
		following  plan.Following
		releases   releases
		last, want string
	}{
		"a new release does not delay an older one": {aged, releases{old, young}, "", "v1.34.9 "},
		"the newest that is old enough":             {plan.Following{}, releases{old, young}, "", "v1.34.10 "},
		"the first that will qualify":               {aged, releases{{Version: "v1.34.9", FirstSeen: ago(2)}, young}, "", "v1.34.9 VersionTooNew until 11"},
		"never the last one again":                  {aged, releases{old, young}, "v1.34.9", "v1.34.10 VersionTooNew until 12"},
		"never downwards":                           {aged, releases{old}, "v1.34.10", " "},
		"a blocked one":                             {aged, releases{old, {Version: "v1.34.10", FirstSeen: ago(4), Blocked: true}}, "", "v1.34.9 "},
		"a later build":                             {aged, releases{{Version: "v1.34.9+rke2r1"}, {Version: "v1.34.9+rke2r2"}}, "v1.34.9+rke2r1", "v1.34.9+rke2r2 "},
		"not verified":                              {after, releases{old, young}, "", "v1.34.10 VersionNotVerified"},
		"minAge counts from verification":           {after, releases{{Version: "v1.34.9", FirstSeen: ago(9), Verified: ago(1)}, young}, "", "v1.34.9 VersionTooNew until 12"},
		"no value is due before minAge":             {aged, releases{unbuilt(young)}, "", "v1.34.10 VersionTooNew until 12"},
		"no value is due before verification":       {after, releases{unbuilt(old)}, "", "v1.34.9 VersionNotVerified"},
		"a value is due after minAge":               {aged, releases{unbuilt(old)}, "", "v1.34.9 ValueMissing"},
		"a due value stays due":                     {aged, releases{unbuilt(old), unbuilt(young)}, "", "v1.34.9 ValueMissing"},
		"a newer release makes a value needless":    {aged, releases{unbuilt(old), young}, "", "v1.34.10 VersionTooNew until 12"},
		"an accepted release needs its value":       {after, releases{unbuilt(plan.Release{Version: "v1.34.9", Restored: true})}, "", "v1.34.9 ValueMissing"},
		"a channel has only its newest":             {channel, releases{old, young}, "", "v1.34.10 VersionTooNew until 12"},
		"a channel with a blocked release":          {channel, releases{old, {Version: "v1.34.10", Blocked: true}}, "", " NoNewerVersion"},
	} {
		next, why := c.following.Next(c.releases, c.last, now)
		got := next + " " + why.Reason
		if !why.Until.IsZero() {
			got += fmt.Sprint(" until ", why.Until.Day())
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
