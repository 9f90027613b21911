// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// seasonSpec describes a season.
type seasonSpec struct {
	seed                       uint64
	weeks, staging, production int
	delivery                   method
	// cadence is the time between two images. With regional, each region has its own.
	cadence  time.Duration
	regional bool
	// controlPlane is the number of its machines, by default one.
	controlPlane int
	// monthly gives the last production cluster one window a month.
	monthly bool
	// lateImages lists each new version two days before its image.
	lateImages bool
	// badBuilds and incidents are by the number of their build. If they are nil, they are drawn.
	badBuilds map[int]flaw
	incidents map[int][]incident
}

func days(d time.Duration) float64 { return d.Hours() / 24 }

func TestAFleetStaysPatchedForASeasonWithoutACommand(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 7, delivery: withVariable, cadence: week / 2, regional: true,
		badBuilds: map[int]flaw{
			1:  {damage: breaksApplication, delay: afterSoak},
			3:  {damage: breaksApplication, delay: 2 * time.Hour, tier: production},
			5:  {damage: neverBoots},
			9:  {damage: breaksWorkers, delay: 2 * time.Hour},
			11: {damage: breaksApplication, tier: production},
		},
		// The slow machine has to time out within its window, or no Retry follows.
		incidents: map[int][]incident{0: {{pausedCluster, beforeUpgrade, 0, 3 * day}}, 11: {{slowMachine, duringUpgrade, 1, 35 * time.Minute}}},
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
	sample.Long(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 6, delivery: withImages, cadence: week, monthly: true, lateImages: true,
		badBuilds: map[int]flaw{1: {damage: breaksApplication, tier: production}, 3: {damage: neverReady}},
		incidents: map[int][]incident{
			0: {{blockedDrain, beforeUpgrade, 2, 9 * day}},
			2: {{applicationOutage, duringSoak, 2, 30 * time.Minute}},
			4: {{slowDrains, beforeUpgrade, 0, week}},
		},
	})
	for _, region := range imageRegions {
		if copies := s.Copies(region); len(copies) == 0 || len(copies) > 4*len(s.Objects(region, "Cluster")) {
			t.Errorf("%s has the copies %q, want some, and at most two for each node group", region, copies)
		}
	}
}

func TestASeasonWhoseRolloutsOutlastTheirReleases(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	shortSeason(t, seasonSpec{
		weeks: 2, delivery: withVariable, cadence: day, badBuilds: map[int]flaw{},
		incidents: map[int][]incident{0: {{applicationOutage, duringUpgrade, 2, 30 * time.Minute}}, 2: {{slowMachine, duringUpgrade, 3, 35 * time.Minute}}},
	})
}

func TestASeasonWithOutagesOfTheSnapStore(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	shortSeason(t, seasonSpec{
		weeks: 6, delivery: byChannel, cadence: patchInterval, badBuilds: map[int]flaw{},
		incidents: map[int][]incident{
			0: {{storeDown, duringUpgrade, 0, 10 * time.Minute}, {failingDownloads, duringUpgrade, 2, 5 * time.Hour}},
			1: {{longRefreshes, duringUpgrade, 0, time.Hour}, {storeDown, duringUpgrade, 2, 3 * day}, {snapConflict, duringUpgrade, 3, 10 * time.Minute}},
		},
	})
}

// overlappingSeasons have weekly images of one version, with 2 staging and 3 production clusters unless they say otherwise.
var overlappingSeasons = map[string]struct {
	spec seasonSpec
	// wantCalls counts the causes that call a person, and wantLost are the good builds that are lost.
	wantCalls int
	wantLost  []int
}{
	"long outages": {
		spec: seasonSpec{weeks: 3, incidents: map[int][]incident{
			0: {{deletion, duringSoak, 2, 0}},
			1: {{applicationOutage, duringUpgrade, 1, 12 * time.Hour}, {deadWorker, duringSoak, 4, week}, {applicationOutage, duringUpgrade, 3, 5 * time.Hour}},
			2: {{hubOutage, duringSoak, 0, day}},
		}},
		wantCalls: 3,
	},
	"local failures": {
		spec: seasonSpec{weeks: 3, incidents: map[int][]incident{
			0: {{unreadyPod, beforeUpgrade, 0, 9 * day}, {pausedCluster, duringSoak, 2, 4 * day}},
			1: {{attachedVolume, duringUpgrade, 3, 3 * day}, {oldManifest, duringUpgrade, 2, 0}},
			2: {{noQuota, beforeUpgrade, 0, 2 * day}},
		}},
		wantCalls: 4,
	},
	"a sole staging cluster": {
		spec: seasonSpec{weeks: 4, staging: 1, production: 2, incidents: map[int][]incident{
			0: {{pausedCluster, beforeUpgrade, 0, 10 * day}},
			1: {{applicationOutage, duringSoak, 0, 12 * time.Hour}, {flappingOutage, duringSoak, 2, 8 * time.Hour}},
			2: {{rebuild, beforeUpgrade, 0, 0}},
		}},
		wantCalls: 3,
	},
	"lasting damage": {
		spec: seasonSpec{
			weeks: 3, staging: 2, production: 2,
			badBuilds: map[int]flaw{1: {damage: corruptsData, tier: production}, 2: {damage: getsNoInstance}},
			incidents: map[int][]incident{1: {{suddenStop, duringSoak, 2, day}}},
		},
		wantCalls: 2, // Build 2 has replaced build 1 when the cluster recovers, so that is not tried again.
	},
}

func TestASeasonWithOverlappingFaults(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range overlappingSeasons {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.spec.delivery = withVariable
			tc.spec.cadence = week
			s := shortSeason(t, tc.spec)
			if calls, lost := s.calls.count().first, slices.Sorted(maps.Keys(s.lost)); len(calls) != tc.wantCalls || !slices.Equal(lost, tc.wantLost) {
				s.object("got the calls %q and the lost builds %v, want %d and %v", calls, lost, tc.wantCalls, tc.wantLost)
			}
		})
	}
}

func TestASeasonOfTwentyClustersOfWhichOneIsUnhealthy(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	const unhealthy = 10 // It has no MachineHealthCheck.
	s := newSeason(t, seasonSpec{
		weeks: 2, staging: 2, production: 18, delivery: withVariable, cadence: week,
		badBuilds: map[int]flaw{1: {damage: breaksApplication, delay: afterSoak, tier: production}},
		incidents: map[int][]incident{0: {{deadWorker, beforeUpgrade, unhealthy, 3 * week}}},
	})
	s.disturb()
	s.live()
	s.calls.requireOnePerCause()
	for i, c := range s.clusters {
		if oldest, newest := s.buildsIn(c); i != unhealthy && oldest != newest {
			s.object("%s runs the builds %d to %d", c.name, oldest, newest)
		}
	}
	if s.repairs[undone].count > 0 {
		s.object("%d clusters were rolled back for a fault after the pass", s.repairs[undone].count)
	}
	if len(s.builds[1].broken[production]) == 0 || len(s.faultOf(s.clusters[unhealthy], deadWorker).calls) != 1 {
		s.object("the bad image has broken no cluster, or the unhealthy one has not called once")
	}
}

func TestStagingIsRolledBackInASeason(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		flaw       flaw
		wantUndone int
	}{
		"one region": {flaw{damage: neverBoots, region: "us"}, 1},
		"neither cluster that breaks after the soak": {flaw{damage: breaksApplication, delay: 8 * time.Hour}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSeason(t, seasonSpec{
				weeks: 2, staging: 2, production: 2, delivery: withVariable, cadence: week,
				regional: tc.flaw.region != "", badBuilds: map[int]flaw{1: tc.flaw},
			})
			if s.live(); s.repairs[undone].count != tc.wantUndone {
				s.object("%d clusters were rolled back, want %d", s.repairs[undone].count, tc.wantUndone)
			}
			s.calls.requireOnePerCause()
		})
	}
}

func TestASeasonInWhichStagingCatchesUpWhileProductionStarts(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	s := shortSeason(t, seasonSpec{
		weeks: 2, delivery: withVariable, cadence: week, regional: true, badBuilds: map[int]flaw{},
		incidents: map[int][]incident{0: {{blockedDrain, beforeUpgrade, 0, 12*day - 4*time.Hour}}},
	})
	if !s.hasPaused {
		s.object("production has not waited for the trial in staging")
	}
}

func TestASeasonInWhichStagingBreaksDuringABlockedDrain(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, damage := range []damage{breaksWorkers, breaksApplication} {
		s := newSeason(t, seasonSpec{
			seed: 1, weeks: 2, staging: 2, production: 2, delivery: withVariable, cadence: week, regional: true,
			badBuilds: map[int]flaw{1: {damage: damage, delay: 2 * time.Hour, region: "eu"}},
			incidents: map[int][]incident{1: {{blockedDrain, beforeUpgrade, 0, 2 * week}}},
		})
		s.disturb()
		if s.live(); len(s.builds[1].broken[staging]) != 1 {
			s.object("staging has not broken")
		}
		s.calls.requireOnePerCause()
	}
}

// shortSeason has two staging and three production clusters by default, and only the bad builds that it names. The first cluster of each
// tier is its canary.
func shortSeason(t *testing.T, spec seasonSpec) *season {
	t.Helper()
	spec.staging = cmp.Or(spec.staging, 2)
	spec.production = cmp.Or(spec.production, 3)
	if spec.badBuilds == nil {
		spec.badBuilds = map[int]flaw{}
	}
	s, _ := compareSeasons(t, spec)
	s.calls.requireOnePerCause()
	for n, f := range spec.badBuilds {
		if len(s.builds[n].broken) == 0 {
			s.object("build %d %s, but has broken no cluster and so tests nothing", n, f)
		}
	}
	if want := len(slices.Concat(slices.Collect(maps.Values(spec.incidents))...)); s.struck != want {
		s.object("%d of %d incidents have happened", s.struck, want)
	}
	return s
}

// BenchmarkSeason reports the figures of docs/reference/benchmarks.md.
//
// A call is given to a current cause in a cluster that it names, preferably one that has had no call. Where causes overlap, that can hide
// a repetition, so the repeated and needless calls are lower bounds.
func BenchmarkSeason(b *testing.B) {
	for _, spec := range []seasonSpec{
		{seed: 1, weeks: 13, staging: 2, cadence: week, delivery: withVariable},
		{seed: 2, weeks: 13, staging: 2, cadence: week, delivery: withImages, regional: true},
		{seed: 3, weeks: 13, staging: 2, cadence: week, delivery: withVariable, regional: true, monthly: true},
		{seed: 4, weeks: 13, staging: 1, cadence: week, delivery: withImages},
		{seed: 5, weeks: 26, staging: 2, cadence: patchInterval, delivery: withVariable},
		{seed: 6, weeks: 26, staging: 1, cadence: patchInterval, delivery: byChannel, badBuilds: map[int]flaw{}},
		{seed: 7, weeks: 26, staging: 2, cadence: patchInterval, delivery: withImages, controlPlane: 3},
	} {
		spec.production = 4
		spec.lateImages = spec.delivery != byChannel
		b.Run(fmt.Sprint("seed=", spec.seed), func(b *testing.B) { measureSeason(b, spec) })
	}
}

func measureSeason(b *testing.B, spec seasonSpec) {
	b.Helper()
	s, calm := compareSeasons(b, spec)
	if spec.cadence == patchInterval && spec.badBuilds == nil && s.repairs[aborted].count+s.repairs[corrected].count == 0 {
		s.object("no bad patch has been repaired, so the season tests none")
	}
	lags := s.lags()
	b.ReportMetric(float64(s.upgrades), "upgrades")
	b.ReportMetric(float64(s.struck), "incidents")
	b.ReportMetric(float64(len(s.lost)), "lost-builds")
	b.ReportMetric(float64(len(s.untold)), "untold-builds")
	for _, kind := range []repairKind{undone, aborted, corrected} {
		b.ReportMetric(float64(s.repairs[kind].count), string(kind))
		b.ReportMetric(s.repairs[kind].longest.Hours(), string(kind)+"-hours")
	}
	b.ReportMetric(float64(s.mostMissed), "missed-windows")
	s.reportCalls(b)
	b.ReportMetric(days(slices.Max(calm.lags())), "calm-days")
	b.ReportMetric(days(lags[len(lags)/2]), "median-days")
	b.ReportMetric(days(slices.Max(lags)), "worst-days")
}

func (s *season) reportCalls(b *testing.B) {
	b.Helper()
	count := s.calls.count()
	b.Logf("first calls: %q\nrepeated: %q\nneedless: %q", count.first, count.repeated, count.needless)
	b.ReportMetric(float64(len(count.first)+len(count.repeated)+len(count.needless)), "calls")
	b.ReportMetric(float64(len(count.first)), "called-causes")
	b.ReportMetric(float64(len(count.repeated)), "repeated-calls")
	b.ReportMetric(float64(len(count.needless)), "needless-calls")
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
