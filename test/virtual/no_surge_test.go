// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (f *fixture) wantWorkers(want ...string) {
	f.t.Helper()
	got := slices.DeleteFunc(f.Nodes(), func(name string) bool { return !strings.Contains(name, "-md") })
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("workers (-want +got):\n%s\n%s", diff, f.state("eu"))
	}
}

func TestAStopFinishesTheMachineOfAPoolWithoutSurgeDespiteACrash(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"a Freeze":       func(f *fixture) { f.freeze() },
		"a cancellation": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
	} {
		for drained, want := range map[string][]string{
			"eu-md-1": {"eu-md-2", "eu-md-3", "eu-md-4"}, "eu-md-3": {"eu-md-4", "eu-md-5", "eu-md-6"},
		} {
			t.Run(name+" while "+drained+" drains", func(t *testing.T) {
				withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
					f.RemoveSurge(mgmt, "eu-md", 1)
					f.apply(replaceWith("good"))
					f.awaitDrain(drained)
					stop(f)
					for _, point := range samplePoints(t, f.crashPoints(func() { f.Run(5 * time.Minute) })) {
						crashed := point.fork(f.t)
						crashed.StartHub()
						crashed.Run(time.Hour)
						crashed.wantWorkers(want...)
					}
				})
			})
		}
	}
}

func TestAClosingWindowFinishesTheMachineOfAPoolWithoutSurge(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{3}})
	f.RemoveSurge(mgmt, "eu-md", 1)
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	calendar := &fleetv1.MaintenanceCalendar{Spec: fleetv1.MaintenanceCalendarSpec{
		Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Format("4 15 * * *"))), Duration: minutes(20)}},
	}}
	calendar.Name = "daily"
	f.Create(calendar)
	f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) {
		s.AnyTime, s.Calendars, s.Upgrade.Machine = nil, []string{"daily"}, &fleetv1.PolicyMachine{Expected: minutes(3)}
	})
	f.await(25*time.Minute, "eu", "^Holding Window")
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
	f.Run(23 * time.Hour)
	f.wantWorkers("eu-md-2", "eu-md-3", "eu-md-4")
	f.wantUpgradedOnce()
}

func TestAStoppedPoolIsNotRefilledIfItWouldLoseAnotherMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.RemoveSurge(mgmt, "eu-md", 2)
	f.EditNode("eu-md-2", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	f.apply(replaceWith("good"))
	f.awaitDrain("eu-md-2")
	freeze := f.freeze()
	f.Run(10 * time.Minute)
	f.wantWorkers("eu-md-2", "eu-md-3", "eu-md-4")
	f.EditNode("eu-md-2", func(n *virtual.Node) { n.DisruptionBudget = "" })
	f.await(time.Minute, "eu", "eu-md lacks 1 machine until it continues")
	f.Run(time.Hour)
	f.wantWorkers("eu-md-3", "eu-md-4")
	f.Delete(freeze)
	f.wantUpgradedOnce()
}

func TestACancellationWaitsForADrainOnlyUntilTheTimeout(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.RemoveSurge(mgmt, "eu-md", 1)
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	f.apply(replaceWith("good"))
	f.awaitDrain("eu-md-1")
	f.request("stop", fleetv1.VerbCancel)
	f.await(time.Minute, "eu", "^Holding .*its machine in progress is replaced first")
	f.await(31*time.Minute, "eu", "^(Skipped|Failed)")
	f.Run(time.Minute)
	f.wantOnlyListedHolds()
}
