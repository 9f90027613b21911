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
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// nightlyFleet has the canary eu1, eu2 in the wave early, and the others in the wave rest. It starts at noon.
func nightlyFleet(t *testing.T, names ...string) *fixture {
	t.Helper()
	f := trialFleet(t, names...)
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 22 * * *", duration: 6h}],
		clusterSelector: {matchExpressions: [{key: region, operator: Exists}]}}}`)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = nil
		s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{Name: "early", Names: []string{path("eu2")}, SoakDuration: minutes(600)})
	})
	f.skipTo(f.Clock.Now().Truncate(day).Add(36 * time.Hour))
	return f
}

// skipTo lets time pass, in jumps of two hours while no cluster is in progress.
func (f *fixture) skipTo(end time.Time) {
	for f.Clock.Now().Before(end) {
		f.Run(20 * time.Second)
		if slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), isAtWork) {
			f.Run(10 * time.Minute)
			continue
		}
		f.Jump(policy.Earlier(end, f.Clock.Now().Truncate(2*time.Hour).Add(2*time.Hour)))
	}
}

// openMonthly limits a cluster to one night of the month.
func (f *fixture) openMonthly(cluster string, first time.Time, length string) {
	f.Owner(mgmt, cluster).SetLabel("window", "monthly")
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: monthly}, spec: {
		windows: [{schedule: "0 22 %d * *", duration: %s}], clusterSelector: {matchLabels: {window: monthly}}}}`, first.Day(), length))
	f.Run(time.Minute)
}

func (f *fixture) wantImageIn(image string, clusters ...string) {
	f.t.Helper()
	for _, node := range f.Nodes() {
		if cluster, _, _ := strings.Cut(node, "-"); slices.Contains(clusters, cluster) && f.Node(node).Image != image {
			f.t.Fatalf("at %s, %s has the image %s, want %s\n%+v", f.Clock.Now(), node, f.Node(node).Image, image, f.rollout().Status.Waiting)
		}
	}
}

func TestAMonthlyWindowDelaysNoOtherCluster(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	// The image a is published on day 0, and b on day 10. Without a monthly window, each takes two nights, and one more after staging.
	for name, tc := range map[string]struct {
		cluster string
		opensOn int
		staging []string
		want    string
	}{
		"the canary":                  {cluster: "eu1", opensOn: 14, want: "b"},
		"a whole wave":                {cluster: "eu2", opensOn: 14, want: "b"},
		"in the last wave":            {cluster: "eu3", opensOn: 14, want: "b"},
		"just after the next release": {cluster: "eu3", opensOn: 10, want: "a"},
		"in staging":                  {cluster: "eu4", opensOn: 14, staging: []string{"eu4", "eu5"}, want: "b"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			names := []string{"eu1", "eu2", "eu3", "eu4", "eu5"}
			f := nightlyFleet(t, names...)
			start := f.Clock.Now()
			others := slices.DeleteFunc(names, func(name string) bool { return name == tc.cluster })
			f.openMonthly(tc.cluster, start.AddDate(0, 0, tc.opensOn), "6h")
			if tc.staging != nil {
				f.addStaging(tc.staging...)
			}
			f.setImages("a")
			f.skipTo(start.Add(3 * day))
			f.wantImageIn("a", others...)
			f.skipTo(start.Add(10 * day))
			f.wantAdvice("^$")
			f.setImages("b")
			f.skipTo(start.Add(13 * day))
			f.wantImageIn("b", others...)
			f.skipTo(start.Add(15 * day))
			f.wantImageIn(tc.want, tc.cluster)
			f.wantAdvice("^$")
		})
	}
}

func TestARolloutOfOnlyAMonthlyWindowIsSuperseded(t *testing.T) {
	t.Parallel()
	f := nightlyFleet(t, "eu1", "eu2", "us1")
	start := f.Clock.Now()
	f.openMonthly("us1", start.Add(6*day), "6h")
	f.setImages("a us", initial)
	f.skipTo(start.Add(day))
	f.setImages("a us", "b")
	f.skipTo(start.Add(3 * day))
	f.wantFleet(0, 2, "b", "b", initial)
	f.skipTo(start.Add(7 * day))
	f.wantFleet(0, 2, "b", "b", "a")
}

func TestWavesWaitIfMostClustersHaveAMonthlyWindow(t *testing.T) {
	t.Parallel()
	f := nightlyFleet(t, "eu1", "eu2", "eu3")
	f.Owner(mgmt, "eu2").SetLabel("window", "monthly")
	f.openMonthly("eu1", f.Clock.Now().Add(week), "6h")
	f.setImages("a")
	f.skipTo(f.Clock.Now().Add(2 * day))
	f.wantFleet(0, 1, initial, initial, initial)
}

func TestAMonthlyWindowIsUsedWhileLaterWavesRun(t *testing.T) {
	t.Parallel()
	f := nightlyFleet(t, "eu1", "eu2", "eu3")
	start := f.Clock.Now()
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].SoakDuration.Duration = week })
	f.openMonthly("eu1", start.Add(3*day), "6h")
	f.setImages("a")
	f.skipTo(start.Add(4 * day))
	f.wantFleet(0, 1, "a", "a", initial)
}

func TestAClusterThatOutlastsItsMonthlyWindowFreesItsSlot(t *testing.T) {
	t.Parallel()
	f := nightlyFleet(t, "eu1", "eu2", "eu3")
	start := f.Clock.Now()
	f.BootTime = 15 * time.Minute
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(600)
		s.Upgrade.Machine = &fleetv1.PolicyMachine{Expected: minutes(3)}
	})
	f.openMonthly("eu2", start.Add(day), "15m")
	f.setImages("a")
	f.skipTo(start.Add(3 * day))
	f.wantFleet(0, 1, "a", "a+initial", "a")
	f.wantAdvice("^$")
	f.BootTime = time.Minute
	f.Jump(start.Add(30 * day))
	f.skipTo(start.Add(33 * day))
	f.wantFleet(0, 1, "a", "a", "a")
}

func TestAShortFaultDoesNotCostTheLastWaveItsTurn(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	// The last wave starts in the night of day 4, when the next image has long been waiting.
	for name, tc := range map[string]struct {
		paused    []string
		unhealthy string
		at        time.Duration
	}{
		"one of its clusters is paused":  {paused: []string{"eu4"}, at: 4 * day},
		"all of its clusters are paused": {paused: []string{"eu3", "eu4"}, at: 4 * day},
		"a soak is interrupted":          {unhealthy: "eu2-md", at: 3 * day},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := nightlyFleet(t, "eu1", "eu2", "eu3", "eu4")
			start := f.Clock.Now()
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].SoakDuration.Duration = 90 * time.Hour })
			setFault := func(on bool) {
				for _, cluster := range tc.paused {
					f.Owner(mgmt, cluster).SetPaused(on)
				}
				for _, node := range f.Nodes() {
					if tc.unhealthy != "" && strings.HasPrefix(node, tc.unhealthy) {
						f.EditNode(node, func(n *virtual.Node) { n.NotReady = on })
					}
				}
			}
			f.setImages("a")
			f.skipTo(start.Add(2 * day))
			f.setImages("b")
			f.skipTo(start.Add(tc.at + 9*time.Hour))
			setFault(true)
			f.Run(4 * time.Hour)
			setFault(false)
			f.skipTo(start.Add(8 * day))
			f.wantImageIn("a", "eu3", "eu4")
		})
	}
}

func TestTheLongestLagGoesFirstInItsWave(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "eu3")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = nil })
	f.Owner(mgmt, "eu3").SetPaused(true)
	f.setImages("a")
	f.Run(4 * time.Hour)
	f.setImages("b")
	f.Run(time.Hour)
	f.Owner(mgmt, "eu3").SetPaused(false)
	f.await(3*time.Hour, "eu3", "^Verifying")
	f.wantFleet(0, 2, "b", "a", "b")
}
