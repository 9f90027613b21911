// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestARolloutIsComparedWithTheIntervalOfItsReleases(t *testing.T) {
	const (
		day     = 24 * time.Hour
		weekly  = "its rollout takes 13d, and VersionCatalog c has had a release about every 7d"
		assumed = "its rollout takes 13d, and such releases often come every 7d (VersionCatalog c has too little history to tell)"
	)
	now := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		daysAgo []float64
		assumed time.Duration
		want    string
	}{
		"weekly releases":                       {[]float64{21, 14, 7, 0}, patchInterval, weekly},
		"monthly releases":                      {[]float64{90, 60, 30, 0}, imageInterval, ""},
		"monthly releases that became weekly":   {[]float64{171, 141, 111, 81, 51, 21, 14, 7, 0}, 0, weekly},
		"monthly releases with corrections":     {[]float64{60.2, 60.1, 60, 30.2, 30.1, 30, 0.2, 0.1, 0}, imageInterval, ""},
		"one urgent release":                    {[]float64{62, 32, 2, 0}, imageInterval, ""},
		"releases that have stopped":            {[]float64{51, 44, 37, 30}, imageInterval, ""},
		"releases that were first seen at once": {[]float64{0, 0, 0, 0}, patchInterval, ""},
		"too little history":                    {[]float64{2, 0}, imageInterval, assumed},
		"history that contradicts the guess":    {[]float64{30, 0}, imageInterval, ""},
		"no history and no usual interval":      {nil, 0, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := cadence{catalog: "c", assumed: tc.assumed}
			for _, ago := range tc.daysAgo {
				c.releases = append(c.releases, now.Add(-time.Duration(ago*float64(day))))
			}
			got, _, _ := strings.Cut(c.warning(13*day, now), ". ")
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
