// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// gkeStandard has two MachinePools with nodeRefs, but without Machines and versions. The hub has workload access.
func gkeStandard(t *testing.T, class bool) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.GKE, ControlPlane: 1, MachinePools: []int{2, 1}, Class: class})
	for _, pool := range []string{"eu-mp", "eu-mp2"} {
		f.SetField(mgmt, "MachinePool", pool, true, "spec", "reportsNoVersions")
	}
	f.Run(time.Minute)
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.Run(time.Minute)
	return f
}

func TestPoolsWithoutVersionsAreVerifiedByTheirNodesAndAreNotBehindAfterwards(t *testing.T) {
	t.Parallel()
	for _, class := range []bool{false, true} {
		t.Run(fmt.Sprint("class=", class), func(t *testing.T) {
			f := gkeStandard(t, class)
			f.Create(&fleetv1.MaintenanceCalendar{Name: "daily", Spec: fleetv1.MaintenanceCalendarSpec{
				Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(f.Clock.Now().UTC().Format("4 15 * * *"))), Duration: minutes(600)}},
			}})
			f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) {
				s.AnyTime, s.Calendars, s.CatchUp = nil, []string{"daily"}, &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
			})
			f.awaitStart("-mp-4")
			f.Run(time.Minute)
			if got := f.upgrade("eu").Status.Summary.Workers; got != "1/3" {
				t.Errorf("progress after the first Node: %s", got)
			}
			f.wantUpgradedOnce()
			if diff := cmp.Diff([]string{"eu-cp-2", "eu-mp-3", "eu-mp-4", "eu-mp2-2"}, f.Created); diff != "" {
				t.Errorf("new machines (-want +got):\n%s", diff)
			}
			f.SetField(mgmt, "MachinePool", "eu-mp", int64(3), "spec", "replicas")
			f.Run(5 * time.Hour)
			if n, behind := f.rollout().Spec.Number, f.policy(policyName).Status.Behind; n != 1 || behind.Count > 0 {
				t.Errorf("%d rollouts; behind: %+v", n, behind)
			}
		})
	}
}

func TestCatchUpOfPoolsWithoutVersionsEndsWithoutAnyHistory(t *testing.T) {
	t.Parallel()
	f := gkeStandard(t, false)
	f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) {
		s.HistoryLimit, s.CatchUp = new(int32(0)), &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
	})
	f.wantSuccess()
	f.AddCluster(mgmt, virtual.Cluster{Name: "late", Kind: virtual.GKE, ControlPlane: 1, MachinePools: []int{1}})
	f.SetField(mgmt, "MachinePool", "late-mp", true, "spec", "reportsNoVersions")
	f.SetWorkloads(mgmt, "late", virtual.WorkloadsAvailable)
	f.Run(8 * time.Hour)
	f.wantUpgradedOnce()
	if ro := f.rollout(); ro.Spec.Number != 2 || ro.Status.Plan.Total != 2 {
		t.Errorf("the last rollout is number %d, with %d clusters; want 2 and 2", ro.Spec.Number, ro.Status.Plan.Total)
	}
}

func TestAPoolWithoutVersionsDoesNotStartAfterWorkloadAccessIsRevoked(t *testing.T) {
	t.Parallel()
	f := gkeStandard(t, false)
	f.apply(to(newVersion))
	f.awaitStart("-cp-")
	virtual.Edit(f.Env, mgmt, func(mc *fleetv1.ManagementCluster) {
		mc.Spec.WorkloadAccess = fleetv1.WorkloadAccessNone
		mc.Status.ObservedGeneration++
	})
	if f.await(time.Hour, "eu", "^Deferred VersionRefused .*--workload-access Read"); f.started("-mp") > 0 {
		t.Errorf("created %q", f.Created)
	}
}

func TestAPoolWithoutVersionsIsGuardedByItsNodes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		edit func(*fixture)
		want string
	}{
		"a newer Node": {
			func(f *fixture) { f.ReportInWorkload(mgmt, "eu", "eu-mp-1", "v1.34.5-gke.100") }, "^Ineligible Downgrade .*eu-mp runs v1.34.5-gke.100",
		},
		"an unreachable cluster": {
			func(f *fixture) { f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable) }, "^Deferred VersionRefused .*eu-mp .*is unreachable",
		},
		"missing Nodes": {
			func(f *fixture) {
				f.distort("MachinePool", "eu-mp2", withField("nodeRefs", []any{status{"name": "gone"}}))
			},
			"^Deferred VersionRefused .*eu-mp2 .*status.nodeRefs",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := gkeStandard(t, false)
			c.edit(f)
			f.apply(to("v1.34.0"))
			if f.await(time.Hour, "eu", c.want); len(f.Created) > 0 {
				t.Errorf("created %q", f.Created)
			}
		})
	}
}

func TestAPoolIsNotVerifiedByItsSpecAloneEvenAfterARestart(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		fault             func(*fixture)
		failed, restarted string
	}{
		"an old Node": {
			func(f *fixture) { f.ReportInWorkload(mgmt, "eu", "eu-mp2-2", "v1.33.4-gke.100") }, `kubelet "v1.33.4-gke.100"`, "^Progressing",
		},
		"an unreachable cluster": {
			func(f *fixture) { f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable) }, "could not be read", "^Deferred VersionRefused",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := gkeStandard(t, false)
			f.apply(to(newVersion))
			f.awaitStart("-mp2-")
			c.fault(f)
			f.await(3*time.Hour, "eu", "^Failed ProgressDeadlineExceeded .*"+c.failed)
			f.request("cancel", fleetv1.VerbCancel)
			f.Run(time.Hour)
			f.request("restart", fleetv1.VerbRestart)
			f.Run(20 * time.Minute)
			f.await(0, "eu", c.restarted)
			f.ReportInWorkload(mgmt, "eu", "eu-mp2-2", newVersion+"-gke.100")
			f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
			f.await(2*time.Minute, "eu", "^Succeeded")
			f.wantUpgradedOnce()
		})
	}
}

func TestACancelledUpgradeFollowsAPoolWithoutVersionsToItsEnd(t *testing.T) {
	t.Parallel()
	f := gkeStandard(t, false)
	f.apply(to(newVersion))
	f.awaitStart("-mp-")
	f.request("cancel", fleetv1.VerbCancel)
	f.await(time.Minute, "eu", "still upgrading MachinePool/eu-mp,")
	f.Run(15 * time.Minute)
	if left := f.Leftovers(mgmt); len(left) > 0 || f.started("-mp2") > 0 {
		t.Errorf("created %q; left behind: %q", f.Created, left)
	}
}
