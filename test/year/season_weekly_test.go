// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// weeklySeason has the drafted policies, one window a week in each region, and a patch on any day of every third week.
type weeklySeason struct {
	*season
	// patch is the newest one.
	patch int
}

func newWeeklySeason(tb testing.TB, seed uint64, patches, perRegion int) *weeklySeason {
	tb.Helper()
	s := &weeklySeason{season: emptySeason(tb, seasonSpec{seed: seed, weeks: 3*patches + 7, delivery: byVersion}), patch: 4}
	s.BootTime = 10 * time.Minute
	s.addManagementCluster(mgmt, virtual.ManagementCluster{})
	for _, region := range slices.Concat(regions, []calendar{{"ap", "Asia/Tokyo", "0 1 * * 4"}}) {
		s.addRegion(region, perRegion)
	}
	s.startWriteJudges(func(virtual.Start) string { return "" }) // windowOf judges the windows.
	s.start(func(before, after client.Object) {
		s.fleet.observe(before, after)
		s.promises.Observe(before, after, s.now(), s.windowOf)
	})
	s.applyDraft(func(drafted *model.Snapshot) {
		drafted.Catalogs[0].Spec.Source = ""
		drafted.Catalogs[0].Spec.Versions = []fleetv1.ListedVersion{{Version: virtual.InitialVersion}}
	})
	for n := range patches {
		s.schedule(time.Duration(3*n)*week+time.Duration(s.flawRandom.IntN(7*24))*time.Hour, func() {
			s.patch++
			virtual.Edit(s.Env, s.catalog(), func(c *fleetv1.VersionCatalog) {
				c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: fmt.Sprint("v1.33.", s.patch)})
			})
		})
	}
	s.begin()
	return s
}

func (s *weeklySeason) addRegion(region calendar, clusters int) {
	s.addRegionalCalendar(region)
	tier := production
	if region == regions[0] {
		tier = staging
		clusters = 2
	}
	for i := range clusters {
		c := &cluster{name: fmt.Sprint(region.name, i), member: mgmt, tier: tier, region: region.name, calendar: region.name}
		s.provision(c, virtual.Cluster{ControlPlane: 1, Pools: []int{1 + i%3}})
	}
}

// windowOf returns the local start of the window that a cluster is in.
func (s *weeklySeason) windowOf(name string) string {
	opened := s.openedAt(s.cluster(name), s.now())
	if opened.IsZero() {
		s.object("%s starts outside its window", name)
	}
	return opened.Format("Mon 2006-01-02 15:04 MST")
}

// addEvents draws some for the first weeks. None of them asks for an earlier start.
func (s *weeklySeason) addEvents(weeks int) {
	random := rand.New(rand.NewPCG(s.seed, 1))
	for n := range 2 * weeks {
		name, lasts := s.clusters[random.IntN(len(s.clusters))].name, time.Duration(1+random.IntN(9*24))*time.Hour
		events := []func(){
			func() {
				s.Annotate(mgmt, "Cluster", name, map[string]string{fleetv1.DeferUntilAnnotation: s.now().Add(2*week).UTC().Format(time.RFC3339) + "; busy"})
			},
			func() {
				s.Owner(mgmt, name).SetPaused(true)
				s.schedule(lasts, func() { s.Owner(mgmt, name).SetPaused(false) })
			},
			s.restartHub,
			func() {
				s.SetUnreachable(mgmt, "connection refused")
				s.schedule(lasts/10, func() { s.SetUnreachable(mgmt, "") })
			},
		}
		s.schedule(time.Duration(random.IntN(weeks*7*24))*time.Hour, events[n%len(events)])
	}
	s.schedule(2*week, func() { s.freeze(8 * day) })
}

func (s *weeklySeason) run() {
	s.pass(s.judgeWrites)
	s.judgePromises()
	for _, problem := range s.Leftovers(mgmt) {
		if !strings.HasSuffix(problem, fleetv1.DeferUntilAnnotation) { // The owners have left those.
			s.t.Error(problem)
		}
	}
	for _, node := range s.Nodes() {
		if kubelet := s.NodeState(node).Kubelet; kubelet != fmt.Sprint("v1.33.", s.patch) {
			s.t.Errorf("%s runs %s", node, kubelet)
		}
	}
}

func TestNoClusterStartsEarlierThanAnnouncedInWeeklyWindows(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for seed := range uint64(3) {
		s := newWeeklySeason(t, seed, 2, 2)
		s.addEvents(6)
		if s.run(); s.promises.Writes < s.promises.Starts {
			t.Errorf("seed %d has %d announcements for %d starts", seed, s.promises.Writes, s.promises.Starts)
		}
	}
}

// BenchmarkSeasonOfWeeklyWindows reports the figures of docs/reference/benchmarks.md.
func BenchmarkSeasonOfWeeklyWindows(b *testing.B) {
	s := newWeeklySeason(b, 1, 8, 4)
	s.run()
	p := s.promises
	share := 100 * float64(p.Punctual) / float64(p.Starts)
	b.ReportMetric(float64(p.Starts), "upgrades")
	b.ReportMetric(share, "%-as-announced")
	b.ReportMetric(float64(p.Writes)/float64(p.Starts), "writes/upgrade")
	b.ReportMetric(float64(strings.Count(fmt.Sprint(s.Events), "UpgradeAnnounced")), "messages")
	if share < 95 {
		b.Errorf("%d of %d clusters have started in the window that was announced a day before", p.Punctual, p.Starts)
	}
}
