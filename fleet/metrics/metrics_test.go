// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package metrics_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/metrics"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
)

var now = time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC)

const target = "channel=1.33-classic/stable"

func at(d time.Duration) *metav1.Time { return new(metav1.NewTime(now.Add(d))) }

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "fleet", Name: name} }

// world is a small fleet: one policy with two rollouts, the last of which has halted.
func world() []client.Object {
	mc := &fleetv1.ManagementCluster{ObjectMeta: named("mgmt-a")}
	mc.Status = fleetv1.ManagementClusterStatus{
		Conditions:    []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: "Available"}},
		LastProbeTime: at(-time.Minute), CredentialExpiry: at(240 * time.Hour),
	}
	mc.Spec.RenewToken = true
	silent := &fleetv1.ManagementCluster{ObjectMeta: named("mgmt-b"), Spec: fleetv1.ManagementClusterSpec{RenewToken: true}}
	silent.Status.Conditions = []metav1.Condition{
		{Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: fleetv1.RenewalFailedReason},
	}
	calendar := &fleetv1.MaintenanceCalendar{ObjectMeta: named("nights")}
	calendar.Status = fleetv1.MaintenanceCalendarStatus{Open: fleetv1.CalendarIsPartlyOpen, Zones: []fleetv1.CalendarZone{
		{TimeZone: "Asia/Tokyo", Next: []fleetv1.CalendarOpening{{OpensAt: *at(9 * time.Hour)}}},
		{TimeZone: "UTC", Next: []fleetv1.CalendarOpening{{OpensAt: *at(time.Hour)}}},
	}}
	p := &fleetv1.RolloutPolicy{ObjectMeta: named("k8s")}
	p.Status.Behind = &fleetv1.ClustersBehind{Count: 2}
	before := rollout("k8s-1", 1)
	before.Status.Phase = fleetv1.RolloutSucceeded
	last := rollout("k8s-2", 2)
	last.Status = fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutHalted, Until: fleetv1.UntilAct, ETA: at(5 * time.Hour),
		Waiting: &fleetv1.Waiting{Reason: "CanaryFailed"},
		Waves:   []fleetv1.WaveStatus{{Name: "canaries", Succeeded: 1, Failed: 1}, {Name: "rest", Pending: 7}},
	}
	failed, running := upgrade("a", "k8s-2"), upgrade("b", "k8s-2")
	failed.Status = fleetv1.ClusterUpgradeStatus{
		Reason: "MachineFailed", EndedAt: at(-time.Hour), Owners: []fleetv1.OwnerProgress{{Name: "cp", Done: 1}},
		Machines: []fleetv1.MachineProgress{
			{Name: "cp-0", Owner: "cp", State: "Idle", Release: target, StartedAt: at(-3 * time.Hour), EndedAt: at(-3*time.Hour + 7*time.Minute)},
			{Name: "cp-1", Owner: "cp", State: "FailedAttempt", StartedAt: at(-2 * time.Hour), EndedAt: at(-time.Hour)},
		},
	}
	running.Status = fleetv1.ClusterUpgradeStatus{
		Reason: "MachineUnhealthy", RunningSince: at(-time.Minute),
		Machines: []fleetv1.MachineProgress{{Name: "cp-0", State: "InProgress", StartedAt: at(-time.Minute)}},
	}
	last.Status.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}}
	checked := &fleetv1.CheckRun{
		ObjectMeta: named("a-1"), Spec: fleetv1.CheckRunSpec{Check: "workloads", At: fleetv1.AfterCluster, Rollout: &failed.Spec.Rollout, ClusterUpgrade: "a"},
		Status: fleetv1.CheckRunStatus{Result: fleetv1.CheckFailed, ObservedAt: at(-time.Hour)},
	}
	catalog := &fleetv1.VersionCatalog{ObjectMeta: named("upstream"), Spec: fleetv1.VersionCatalogSpec{Minors: []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: "2026-06-28"}}}}
	catalog.Status.Versions = []fleetv1.SeenVersion{{Version: "v1.33.9", FirstSeen: *at(0)}}
	old := &fleetv1.WorkloadCluster{ObjectMeta: named("old")}
	old.Status.ControlPlane = &fleetv1.OwnerStatus{ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.9", Count: 2}, {Name: "v1.33.4", Count: 1}}}
	return []client.Object{catalog, old, checked, mc, silent, calendar, p, before, last, failed, running, upgrade("c", "k8s-1")}
}

func rollout(name string, number int64) *fleetv1.Rollout {
	ro := &fleetv1.Rollout{ObjectMeta: named(name)}
	ro.Spec.Policy.Name, ro.Spec.Number = "k8s", number
	return ro
}

func upgrade(name, rollout string) *fleetv1.ClusterUpgrade {
	cu := &fleetv1.ClusterUpgrade{ObjectMeta: named(name)}
	cu.Spec.Rollout.Name = rollout
	cu.Spec.Owners = []fleetv1.UpgradeOwner{{Name: "cp", Target: target}}
	return cu
}

func TestWhatAMonitoringSystemReads(t *testing.T) {
	elected := make(chan struct{})
	c := &metrics.Collector{Hub: fakeapi.Hub(t, world()...).Build(), Elected: elected}
	if n := testutil.CollectAndCount(c); n != 1 {
		t.Errorf("a replica that does not lead tells %d series", n)
	}
	close(elected)
	if problems, err := testutil.CollectAndLint(c); err != nil || len(problems) > 0 {
		t.Errorf("%v, %v", problems, err)
	}
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(c)
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var text bytes.Buffer
	for _, f := range families {
		if _, err := expfmt.MetricFamilyToText(&text, f); err != nil {
			t.Fatal(err)
		}
	}
	golden.Equal(t, "testdata/metrics.txt", text.String())
}
