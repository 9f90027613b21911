// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newRegionalFleet has a cluster for each name, whose region is that without its last character. It is Tuesday, 12:00 UTC. The region eu
// has its window on Thursday from 02:00 to 06:00, and us from 08:00 to 12:00.
func newRegionalFleet(t *testing.T, names ...string) *fixture {
	t.Helper()
	var clusters []virtual.Cluster
	for _, name := range names {
		clusters = append(clusters, virtual.Cluster{
			Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{3}, Labels: map[string]string{"region": name[:len(name)-1]},
		})
	}
	f := newFixture(t, virtual.ManagementCluster{}, clusters...)
	f.SkipIdlePolls = true
	for i, region := range []string{"eu", "us"} {
		f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {windows: [{schedule: "0 %d * * 4", duration: 4h}],
			clusterSelector: {matchLabels: {region: %[1]s}}}}`, region, 2+6*i))
	}
	f.Run(time.Minute)
	return f
}

func byRegion(s *fleetv1.RolloutPolicySpec) {
	s.AnyTime = nil
	s.CalendarsByCluster = []string{"eu", "us"}
}

func september(day, hour int) time.Time {
	return time.Date(2026, time.September, day, hour, 0, 0, 0, time.UTC)
}

// passUntil jumps from hour to hour while no cluster is busy.
func (f *fixture) passUntil(end time.Time) {
	for f.Run(2 * time.Minute); f.Clock.Now().Before(end); f.Run(2 * time.Minute) {
		if !slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), isBusy) {
			f.Jump(f.Clock.Now().Truncate(time.Hour).Add(time.Hour))
		}
	}
}

func (f *fixture) wantStartIn(cluster string, hour time.Time) {
	f.t.Helper()
	if got := fleetv1.Instant(f.upgrade(cluster).Status.StartedAt); !got.Truncate(time.Hour).Equal(hour) {
		f.t.Errorf("%s has started at %s, want in the hour from %s", cluster, got, hour)
	}
}

func TestAClusterWithoutACalendarWaitsAndHoldsNoWave(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "eu2", "usa1", "us1")
	f.apply(replaceWith("good"), byRegion, func(s *fleetv1.RolloutPolicySpec) {
		s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{Name: "early", Names: []string{path("eu2"), path("usa1")}})
	})
	f.Run(time.Minute)
	f.wantStatus("^1 action required", "usa1: NoCalendar.* us selects region=us")
	f.passUntil(september(3, 10))
	f.wantStartIn("eu1", september(3, 2))
	f.wantStartIn("us1", september(3, 8))
	f.await(0, "usa1", "^Deferred NoCalendar")
	f.wantStatus("^1 action required")
	f.Owner(mgmt, "usa1").SetLabel("region", "us")
	f.await(2*time.Hour, "usa1", "^Succeeded")
	f.Run(time.Minute)
	f.Owner(mgmt, "eu2").SetLabel("region", "europe")
	f.Run(time.Minute)
	f.wantStatus("^1 action required", "has no maintenance window for 1 cluster .*eu2: NoCalendar")
}

func TestStatusShowsEachClusterItsOwnWindow(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1", "us1")
	f.apply(replaceWith("good"), byRegion, noCanaries)
	f.Run(time.Minute)
	state, err := hubstate.Read(t.Context(), f.Operator(), hubstate.Scope{With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	r, err := show.ReportOf(state, policyName, f.Clock.Now())
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for c := range r.Rollouts[0].Clusters {
		got[c.Name] = c.Why.Until
	}
	if diff := cmp.Diff(map[string]string{path("eu1"): "2026-09-03T02:00:00Z", path("us1"): "2026-09-03T08:00:00Z"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// newSlowFleet has a canary that takes more than two hours with its soak, so that the next cluster does not fit into the same window.
func newSlowFleet(t *testing.T, finishInWindow bool) *fixture {
	t.Helper()
	f := newRegionalFleet(t, "eu1", "eu2")
	f.BootTime = 25 * time.Minute
	f.apply(replaceWith("good"), byRegion, func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(60)
		s.Upgrade.FinishInWindow = &finishInWindow
	})
	f.passUntil(september(3, 2))
	f.Run(3 * time.Hour)
	return f
}

func TestAClusterThatFitsIntoAWindowDoesNotStartInTheRestOfOne(t *testing.T) {
	t.Parallel()
	f := newSlowFleet(t, true)
	f.wantStatus("^No action required", "too soon for a cluster that takes 2h", "!paused")
	f.passUntil(september(10, 6))
	f.wantStartIn("eu2", september(10, 2))
	f.await(0, "eu2", "^Succeeded")
}

func TestAClusterThatFitsIntoNoWindowStartsWithAWarning(t *testing.T) {
	t.Parallel()
	f := newRegionalFleet(t, "eu1")
	f.apply(replaceWith("good"), byRegion, func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade = &fleetv1.PolicyUpgrade{FinishInWindow: new(true), Machine: &fleetv1.PolicyMachine{Timeout: minutes(90)}}
	})
	f.Run(2 * time.Minute)
	f.wantStatus("eu1: .* stay paused until Thu 10 Sep 2026 02:00 UTC")
	f.passUntil(september(3, 3))
	f.wantStartIn("eu1", september(3, 2))
}

func TestADeadWorkerOfAPoolThatIsPausedBetweenWindowsRequiresAction(t *testing.T) {
	t.Parallel()
	f := newSlowFleet(t, false)
	f.passUntil(september(3, 8))
	f.edit(announces)
	f.passUntil(september(9, 3))
	f.wantNotices("on Thu 2026-09-10 02:00 UTC .* in mgmt/shop/eu2")
	f.wantStatus("^No action required", "eu2: .* stay paused until Thu 10 Sep 2026 02:00 UTC")
	f.EditNode("eu2-md-3", func(n *virtual.Node) { n.NotReady = true })
	f.Run(40 * time.Minute)
	f.wantStatus("^eu2 is broken. 1 action required", "eu2-md .* has 1 unready machine, and is not remediated", "--hold=MachineDeployment/shop/eu2-md")
	f.CreateFromYAML(&fleetv1.RolloutAction{}, fmt.Sprintf(`{metadata: {name: now}, spec: {rollout: %s, verb: UpgradeNow, clusters: [mgmt/shop/eu2],
		bypass: [Calendar], until: "2026-09-09T12:00:00Z", reason: test, by: operator@example.com}}`, f.rollout().Name))
	f.await(4*time.Hour, "eu2", "^Succeeded")
}
