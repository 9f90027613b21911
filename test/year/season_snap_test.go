// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/sample"
)

func TestAFleetStaysPatchedInPlaceForASeason(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		seed       uint64
		byRevision bool
		flaw       flaw
	}{
		"by revision": {1, true, flaw{damage: failsToInstall}},
		"by channel":  {2, false, flaw{damage: breaksApplication}},
		"unready":     {3, true, flaw{damage: neverReady}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSnapSeason(t, snapSeasonSpec{
				seed: tc.seed, weeks: 4, staging: 1, production: 2, badBuilds: map[int]flaw{1: tc.flaw},
				byRevision: tc.byRevision, minorFrom: 2, outages: map[int]time.Duration{0: 10 * time.Minute},
			})
			// By channel, the replacement installs the bad revision before its rollout starts.
			s.schedule(week+day, func() { s.remediateOldest(s.clusters[0], "-md-") })
			s.run()
		})
	}
}

// BenchmarkSeasonInPlace reports the figures of docs/reference/benchmarks.md.
func BenchmarkSeasonInPlace(b *testing.B) {
	badBuilds := map[int]flaw{
		2:  {damage: breaksApplication, tier: production},
		7:  {damage: neverReady},
		16: {damage: failsToInstall},
		22: {damage: breaksApplication, delay: 2 * time.Hour},
	}
	for i, by := range []string{"revision", "channel"} {
		spec := snapSeasonSpec{
			seed: uint64(i + 1), weeks: 26, staging: 1, production: 3, badBuilds: badBuilds,
			byRevision: by == "revision", minorFrom: 11,
			outages: map[int]time.Duration{0: 10 * time.Minute, 5: 2 * time.Hour, 19: 8 * time.Hour},
		}
		b.Run("by="+by, func(b *testing.B) { measureSnapSeason(b, spec) })
	}
}

func measureSnapSeason(b *testing.B, spec snapSeasonSpec) {
	b.Helper()
	s := newSnapSeason(b, spec)
	s.run()
	lags := s.lags()
	climbedAt := slices.MaxFunc(slices.Collect(maps.Values(s.climbed)), time.Time.Compare)
	b.ReportMetric(float64(s.upgrades), "upgrades")
	b.ReportMetric(float64(s.exposures), "exposures")
	s.reportCalls(b)
	b.ReportMetric(days(lags[len(lags)/2]), "median-days")
	b.ReportMetric(days(slices.Max(lags)), "worst-days")
	b.ReportMetric(days(climbedAt.Sub(s.minorPublishedAt())), "minor-days")
}

func TestARevisionThatLeavesAStagingNodeNotReadyDoesNotTimeOut(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	s := newSnapSeason(t, snapSeasonSpec{
		seed: 1, weeks: 2, staging: 1, production: 2, badBuilds: map[int]flaw{1: {damage: neverReady}},
		byRevision: true, minorFrom: 2,
	})
	s.lasts.until = s.lasts.until.Add(2 * day)
	s.pass(func() {})
	if broken := s.builds[1].broken; len(broken[staging]) != 1 || len(broken[production]) > 0 {
		s.object("the revision must break only staging")
	}
}
