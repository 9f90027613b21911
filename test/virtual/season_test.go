// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const day, week = 24 * time.Hour, 7 * 24 * time.Hour

// delivery is how a release reaches the nodes.
type delivery string

const (
	byVariable delivery = "variable"
	byCopies   delivery = "copies"
	bySnap     delivery = "snap"
)

// seasonSpec describes a season.
type seasonSpec struct {
	seed                       uint64
	weeks, staging, production int
	delivery                   delivery
	// cadence is the time between two images. With regional, each region has its own.
	cadence  time.Duration
	regional bool
	// monthly gives the last production cluster one window a month.
	monthly bool
	// badBuilds and incidents are by the number of their build. If they are nil, they are drawn.
	badBuilds map[int]flaw
	incidents map[int]incident
}

func days(d time.Duration) float64 { return d.Hours() / 24 }

func TestAFleetStaysPatchedForASeasonWithoutACommand(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 7, delivery: byVariable, cadence: week / 2, regional: true,
		badBuilds: map[int]flaw{
			1:  {damage: breaksApplication, delay: afterSoak},
			3:  {damage: breaksApplication, delay: 2 * time.Hour, tier: "production"},
			5:  {damage: neverBoots},
			9:  {damage: breaksWorkers, delay: 2 * time.Hour},
			11: {damage: breaksApplication, tier: "production"},
		},
		incidents: map[int]incident{0: {pausedCluster, beforeUpgrade, 0, 3 * day}, 10: {slowMachine, duringUpgrade, 1, 35 * time.Minute}},
	})
	if slices.ContainsFunc(virtual.List[*fleetv1.Rollout](s.Env), func(ro *fleetv1.Rollout) bool { return ro.Spec.Number == 1 }) {
		t.Error("historyLimit has not deleted the first Rollout of each policy")
	}
	for _, verb := range []fleetv1.Verb{fleetv1.VerbRestart, fleetv1.VerbRetry, fleetv1.VerbUpgradeNow, fleetv1.VerbPromote} {
		if s.recoveries[verb] == 0 {
			t.Errorf("the recoveries %v lack %s", s.recoveries, verb)
		}
	}
}

func TestAFleetStaysPatchedForASeasonByCopies(t *testing.T) {
	sample.SkipInSweeps(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 8, delivery: byCopies, cadence: week, monthly: true,
		badBuilds: map[int]flaw{3: {damage: neverReady}, 6: {damage: breaksApplication, tier: "production"}},
		incidents: map[int]incident{
			0: {blockedDrain, beforeUpgrade, 2, 13 * day},
			2: {applicationOutage, duringSoak, 2, 30 * time.Minute},
			5: {slowDrains, beforeUpgrade, 0, week},
		},
	})
	for _, region := range regions {
		if copies := s.Copies(region); len(copies) == 0 || len(copies) > 4*len(s.Objects(region, "Cluster")) {
			t.Errorf("%s has the copies %q, want some, and at most two for each node group", region, copies)
		}
	}
}

func TestASeasonWhoseRolloutsOutlastTheirReleases(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	shortSeason(t, seasonSpec{
		weeks: 2, delivery: byVariable, cadence: day, badBuilds: map[int]flaw{},
		incidents: map[int]incident{0: {applicationOutage, duringUpgrade, 2, 30 * time.Minute}, 2: {slowMachine, duringUpgrade, 3, 35 * time.Minute}},
	})
}

func TestASeasonWithOutagesOfTheSnapStore(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	shortSeason(t, seasonSpec{
		weeks: 7, delivery: bySnap, cadence: patchInterval, badBuilds: map[int]flaw{},
		incidents: map[int]incident{0: {storeOutage, duringUpgrade, 0, 10 * time.Minute}, 1: {storeOutage, duringUpgrade, 2, 10 * time.Minute}},
	})
}

func TestStagingIsRolledBackInASeason(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		flaw       flaw
		wantUndone int
	}{
		"one region, after which no action is required": {flaw{damage: neverBoots, region: "us"}, 1},
		"both clusters that break after the soak":       {flaw{damage: breaksApplication, delay: afterSoak}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSeason(t, seasonSpec{
				weeks: 2, staging: 2, production: 2, delivery: byVariable, cadence: week,
				regional: tc.flaw.region != "", badBuilds: map[int]flaw{1: tc.flaw},
			})
			if s.live(); s.undone != tc.wantUndone {
				s.fail(fmt.Sprintf("%d clusters were rolled back, want %d", s.undone, tc.wantUndone))
			}
		})
	}
}

func TestASeasonInWhichStagingCatchesUpWhileProductionStarts(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 2, delivery: byVariable, cadence: week, regional: true, badBuilds: map[int]flaw{},
		incidents: map[int]incident{0: {blockedDrain, beforeUpgrade, 0, 12*day - 4*time.Hour}},
	})
	if !slices.ContainsFunc(s.history, func(line string) bool { return strings.HasSuffix(line, " is Paused") }) {
		s.fail("production has not waited for the trial in staging")
	}
}

func TestASeasonInWhichStagingBreaksDuringABlockedDrain(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	for _, damage := range []damage{breaksWorkers, breaksApplication} {
		s := newSeason(t, seasonSpec{
			seed: 1, weeks: 2, staging: 2, production: 2, delivery: byVariable, cadence: week, regional: true,
			badBuilds: map[int]flaw{1: {damage: damage, delay: 2 * time.Hour, region: "eu"}},
			incidents: map[int]incident{1: {blockedDrain, beforeUpgrade, 0, 2 * week}},
		})
		s.disturb()
		if s.live(); len(s.builds[1].broken["staging"]) != 1 {
			s.fail("staging has not broken")
		}
	}
}

// shortSeason has two staging and three production clusters. The first of each tier is its canary.
func shortSeason(t *testing.T, spec seasonSpec) *season {
	t.Helper()
	spec.staging = 2
	spec.production = 3
	s, _ := compareSeasons(t, spec)
	for n, f := range spec.badBuilds {
		if len(s.builds[n].broken) == 0 {
			t.Errorf("build %d %s, but has broken no cluster and so tests nothing", n, f)
		}
	}
	if s.struck != len(spec.incidents) {
		s.fail(fmt.Sprintf("%d of %d incidents have happened", s.struck, len(spec.incidents)))
	}
	return s
}

// BenchmarkSeason reports the figures of docs/operations/benchmarks.md.
func BenchmarkSeason(b *testing.B) {
	for _, cadence := range []time.Duration{week, patchInterval} {
		for seed := uint64(1); seed <= 10; seed++ {
			spec := seasonSpec{
				seed: seed, weeks: 26, staging: 2, production: 4, cadence: cadence,
				delivery: []delivery{byCopies, byVariable}[seed%2], regional: seed%4 >= 2, monthly: seed%3 == 0,
			}
			b.Run(fmt.Sprintf("days=%g/seed=%d", days(cadence), seed), func(b *testing.B) { measureSeason(b, spec) })
		}
	}
}

func measureSeason(b *testing.B, spec seasonSpec) {
	b.Helper()
	s, calm := compareSeasons(b, spec)
	lags := s.lags()
	needed, needless := s.daysWithAction()
	b.ReportMetric(float64(s.upgrades), "upgrades")
	b.ReportMetric(float64(s.struck), "incidents")
	b.ReportMetric(float64(len(s.doubted)), "doubted-builds")
	b.ReportMetric(float64(s.undone), "undone")
	b.ReportMetric(s.longestUndo.Hours(), "undo-hours")
	b.ReportMetric(float64(s.mostMissed), "missed-windows")
	b.ReportMetric(float64(needed), "needed-action-days")
	b.ReportMetric(float64(needless), "needless-action-days")
	b.ReportMetric(days(slices.Max(calm.lags())), "calm-days")
	b.ReportMetric(days(lags[len(lags)/2]), "median-days")
	b.ReportMetric(days(slices.Max(lags)), "worst-days")
}

// compareSeasons runs a season twice. The calm run has the same releases, good and bad, and the same Freeze, but no other event.
func compareSeasons(tb testing.TB, spec seasonSpec) (s, calm *season) {
	tb.Helper()
	s = newSeason(tb, spec)
	s.disturb()
	s.live()
	spec.monthly = false
	calm = newSeason(tb, spec)
	calm.live()
	calm.judgeCalm()
	s.compareWith(calm)
	return s, calm
}
