// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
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

// weeklyWindows each last six hours. Staging has its own.
var weeklyWindows = map[string]struct{ zone, schedule string }{
	"lab": {"Europe/Berlin", "0 9 * * 2"},
	"eu":  {"Europe/Berlin", "0 22 * * 6"},
	"us":  {"America/New_York", "0 22 * * 6"},
	"ap":  {"Asia/Tokyo", "0 1 * * 4"},
}

// weeklySeason has the drafted policies, one window a week in each region, and a patch on any day of every third week.
type weeklySeason struct {
	*season
	// regionOf is by the name of a cluster, and patch is the newest one.
	regionOf map[string]string
	patch    int
}

func newWeeklySeason(tb testing.TB, seed uint64, patches, perRegion int) *weeklySeason {
	tb.Helper()
	s := &weeklySeason{season: emptySeason(tb, seasonSpec{seed: seed}), regionOf: map[string]string{}, patch: 4}
	s.Delete(virtual.List[*fleetv1.MaintenanceCalendar](s.Env)[0])
	s.BootTime = 10 * time.Minute
	s.AddManagementCluster(mgmt, virtual.ManagementCluster{})
	s.judges = append(s.judges, s.StartJudge(mgmt))
	for _, region := range slices.Sorted(maps.Keys(weeklyWindows)) {
		s.addRegion(region, perRegion)
	}
	s.OnChange = func(before, after client.Object) { s.promises.observe(before, after, s.Clock.Now(), s.windowOf) }
	s.StartHub()
	s.Run(time.Minute)
	s.applyDraft(func(drafted *model.Snapshot) {
		drafted.Catalogs[0].Spec.Source = ""
		drafted.Catalogs[0].Spec.Versions = []fleetv1.ListedVersion{{Version: virtual.InitialVersion}}
	})
	for n := range patches {
		s.After(time.Duration(3*n)*week+time.Duration(s.releases.IntN(7*24))*time.Hour, func() {
			s.patch++
			virtual.Edit(s.Env, s.catalog, func(c *fleetv1.VersionCatalog) {
				c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: fmt.Sprint("v1.33.", s.patch)})
			})
		})
	}
	s.lasts = period{s.Clock.Now(), s.Clock.Now().Add(time.Duration(3*patches+7) * week)}
	return s
}

func (s *weeklySeason) addRegion(region string, clusters int) {
	w, tier := weeklyWindows[region], "production"
	s.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {timeZone: %s, windows: [{schedule: %q, duration: 6h}],
		clusterSelector: {matchLabels: {region: %[1]s}}}}`, region, w.zone, w.schedule))
	if region == "lab" {
		tier = "staging"
		clusters = 2
	}
	for i := range clusters {
		name := fmt.Sprint(region, i)
		s.regionOf[name] = region
		s.AddCluster(mgmt, virtual.Cluster{
			Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1 + i%3}, Labels: map[string]string{"tier": tier, "region": region},
		})
	}
}

// windowOf returns the local start of the window that a cluster is in.
func (s *weeklySeason) windowOf(cluster string) string {
	w := weeklyWindows[s.regionOf[cluster]]
	zone, err := time.LoadLocation(w.zone)
	if err != nil {
		s.tb.Fatal(err)
	}
	for hours := range 6 {
		at := s.Clock.Now().Truncate(time.Hour).Add(-time.Duration(hours) * time.Hour).In(zone)
		if fmt.Sprintf("0 %d * * %d", at.Hour(), at.Weekday()) == w.schedule {
			return at.Format("Mon 2006-01-02 15:04 MST")
		}
	}
	s.tb.Errorf("%s starts outside its window, at %s", cluster, s.Clock.Now())
	return "never"
}

// addEvents draws some for the first weeks. None of them asks for an earlier start.
func (s *weeklySeason) addEvents(weeks int) {
	random, names := rand.New(rand.NewPCG(s.seed, 1)), slices.Sorted(maps.Keys(s.regionOf))
	for n := range 2 * weeks {
		name, lasts := names[random.IntN(len(names))], time.Duration(1+random.IntN(9*24))*time.Hour
		events := []func(){
			func() {
				s.Annotate(mgmt, "Cluster", name, map[string]string{fleetv1.DeferUntilAnnotation: s.Clock.Now().Add(2*week).UTC().Format(time.RFC3339) + "; busy"})
			},
			func() {
				s.Owner(mgmt, name).SetPaused(true)
				s.After(lasts, func() { s.Owner(mgmt, name).SetPaused(false) })
			},
			func() { s.StartHub() },
			func() {
				s.SetUnreachable(mgmt, "connection refused")
				s.After(lasts/10, func() { s.SetUnreachable(mgmt, "") })
			},
		}
		s.After(time.Duration(random.IntN(weeks*7*24))*time.Hour, events[n%len(events)])
	}
	s.After(2*week, func() { s.freeze(8 * day) })
}

func (s *weeklySeason) run() {
	for s.lasts.contains(s.Clock.Now()) {
		s.Run(30 * time.Second)
		switch {
		case slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](s.Env), isBusy):
			s.Run(time.Minute)
		case s.needsChecks(): // A soak counts only while its check is evaluated.
			s.keepChecking()
		default:
			s.Jump(s.Clock.Now().Truncate(time.Hour).Add(time.Hour))
		}
	}
	for _, problem := range slices.Concat(s.promises.broken, s.judges[0].Violations, s.Leftovers(mgmt)) {
		if !strings.HasSuffix(problem, fleetv1.DeferUntilAnnotation) { // The owners have left those.
			s.tb.Error(problem)
		}
	}
	for _, node := range s.Nodes() {
		if kubelet := s.NodeState(node).Kubelet; kubelet != fmt.Sprint("v1.33.", s.patch) {
			s.tb.Errorf("%s runs %s", node, kubelet)
		}
	}
}

func TestNoClusterStartsEarlierThanAnnouncedInWeeklyWindows(t *testing.T) {
	sample.OnlyInSweeps(t)
	t.Parallel()
	for seed := range uint64(3) {
		s := newWeeklySeason(t, seed, 2, 2)
		s.addEvents(6)
		if s.run(); s.promises.writes < s.promises.starts {
			t.Errorf("seed %d has %d announcements for %d starts", seed, s.promises.writes, s.promises.starts)
		}
	}
}

// BenchmarkSeasonOfWeeklyWindows reports the figures of docs/reference/benchmarks.md.
func BenchmarkSeasonOfWeeklyWindows(b *testing.B) {
	s := newWeeklySeason(b, 1, 8, 4)
	s.run()
	p := s.promises
	share := 100 * float64(p.punctual) / float64(p.starts)
	b.ReportMetric(float64(p.starts), "upgrades")
	b.ReportMetric(share, "%-as-announced")
	b.ReportMetric(float64(p.writes)/float64(p.starts), "writes/upgrade")
	b.ReportMetric(float64(strings.Count(fmt.Sprint(s.Events), "UpgradeAnnounced")), "messages")
	if share < 95 {
		b.Errorf("%d of %d clusters have started in the window that was announced a day before", p.punctual, p.starts)
	}
}
