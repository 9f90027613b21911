// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func onDay(n int) time.Time { return time.Date(2026, 9, n, 0, 0, 0, 0, time.UTC) }

func TestLagOf(t *testing.T) {
	const running, patch = "v1.33.4", "v1.33.5"
	const a, b, c = running + " with image=a", running + " with image=b", running + " with image=c"
	known := map[string]release.Published{
		a:     {Version: running, VersionSince: onDay(1), Since: onDay(1)},
		b:     {Version: running, VersionSince: onDay(1), Since: onDay(5)},
		c:     {Version: running, VersionSince: onDay(1), Since: onDay(20)},
		"":    {Version: running, VersionSince: onDay(1), Since: onDay(1)},
		patch: {Version: patch, VersionSince: onDay(3), Since: onDay(9)},
		"old": {Version: "v1.33.3", VersionSince: onDay(1), Since: onDay(2)},
	}
	lag := func(day int, has, wants string, missed int) release.Lag {
		return release.Lag{Since: onDay(day), Has: has, Wants: wants, Missed: missed}
	}
	lacksB := new(lag(5, a, b, 0))
	for name, tc := range map[string]struct {
		releases     []string
		has, blocked string
		created      int
		recorded     *release.Lag
		want         release.Lag
	}{
		"up to date":                      {releases: []string{c, b}, has: c, recorded: lacksB},
		"an older version":                {releases: []string{"old"}, has: a},
		"no image for its version":        {releases: []string{""}, has: a, blocked: b},
		"the oldest lacked image":         {releases: []string{c, b, a}, has: a, want: lag(5, a, c, 0)},
		"a patch counts from its version": {releases: []string{patch, a}, has: a, want: lag(3, a, patch, 0)},
		"a new cluster":                   {releases: []string{b, a}, has: a, created: 8, want: lag(8, a, b, 0)},
		"a new image":                     {releases: []string{c, b}, has: b, recorded: &release.Lag{}, want: lag(20, b, c, 0)},
		"a newly selected cluster":        {releases: []string{b, a}, has: a, recorded: &release.Lag{}, want: release.Lag{Since: onDay(20).Add(time.Minute), Has: a, Wants: b}},
		"replaced values":                 {releases: []string{c, a}, has: a, recorded: lacksB, want: lag(5, a, c, 1)},
		"a deleted rollout":               {releases: []string{c}, has: a, recorded: lacksB, want: lag(5, a, c, 1)},
		"an upgrade shortens it":          {releases: []string{c, b}, has: b, recorded: lacksB, want: lag(20, b, c, 0)},
		"an upgrade keeps the selection":  {releases: []string{patch, b}, has: b, recorded: new(lag(8, a, patch, 0)), want: lag(8, b, patch, 0)},
		"an upgrade after a restore":      {releases: []string{patch, b}, has: b, created: 15, recorded: new(lag(3, a, patch, 0)), want: lag(3, b, patch, 0)},
		"a block shortens it":             {releases: []string{c, b, a}, has: a, blocked: b, recorded: lacksB, want: lag(20, a, c, 0)},
		"a block of another release":      {releases: []string{patch, c}, has: a, blocked: patch, recorded: lacksB, want: lag(5, a, c, 1)},
		"only a blocked release":          {releases: []string{b, a}, has: a, blocked: b, recorded: lacksB},
	} {
		t.Run(name, func(t *testing.T) {
			in := release.LagInput{
				Kubelet: running, CreatedAt: onDay(tc.created), Recorded: tc.recorded,
				Installed: func(i int) bool { return tc.releases[i] == tc.has },
				Artifact:  func(i int) string { return tc.releases[i] },
			}
			for _, artifact := range tc.releases {
				p := known[artifact]
				p.Blocked = artifact == tc.blocked
				in.Releases = append(in.Releases, p)
			}
			if diff := cmp.Diff(tc.want, release.LagOf(in, onDay(20).Add(time.Minute))); diff != "" {
				t.Errorf("lag (-want +got):\n%s", diff)
			}
		})
	}
}

func TestWhenALagIsOverdue(t *testing.T) {
	busyStaging := release.Circumstances{Qualifying: true, KeepsValues: true, Unverified: true}
	for name, tc := range map[string]struct {
		days, missed int
		given        release.Circumstances
		want         release.Overdue
	}{
		"within a week of the minAges":  {days: 9},
		"a week beyond them":            {days: 10, want: release.Unexplained},
		"a user's stop":                 {days: 10, given: release.Circumstances{Stopped: true}},
		"an advancing rollout":          {days: 10, given: release.Circumstances{Advancing: true}},
		"a correction waits for minAge": {days: 10, missed: 1, given: release.Circumstances{Qualifying: true}},
		"frequent images":               {days: 10, missed: 2, given: release.Circumstances{Qualifying: true}, want: release.Outpaced},
		"staging catches up":            {days: 16, missed: 2, given: busyStaging},
		"staging passes nothing":        {days: 17, missed: 2, given: busyStaging, want: release.Unexplained},
		"frequent images that are kept": {days: 10, missed: 2, given: release.Circumstances{Qualifying: true, KeepsValues: true}},
	} {
		t.Run(name, func(t *testing.T) {
			tc.given.MinAges = 72 * time.Hour
			got := release.Lag{Since: onDay(1), Missed: tc.missed}.Overdue(tc.given, onDay(1+tc.days))
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("cause (-want +got):\n%s", diff)
			}
		})
	}
}
