// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Three control plane machines are enough samples to replace the expected duration. The only worker is not.
func TestOnlyMachinesWhoseMeasuredDurationFitsIntoTheWindowStart(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"))
	f.apply(inPlace())
	f.wantSuccess()
	measured := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Durations[0]
	if measured.Role != fleetv1.RoleControlPlane || measured.Samples != 3 || measured.P90.Duration < f.RefreshTime {
		t.Fatalf("the inventory has measured %+v", measured)
	}

	closes := f.Clock.Now().Add(15 * time.Minute).Truncate(time.Minute)
	f.openDailyFor(15)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade.Machine = &fleetv1.PolicyMachine{Expected: minutes(40), Timeout: minutes(60)}
	})
	f.switchChannel("v1.33.10")
	f.await(time.Minute, "eu", "^Progressing Upgrading")
	if s := f.upgrade("eu").Spec; !s.NotAfter.Time.Equal(closes.Add(-measured.P90.Duration)) || s.NotAfterFor != fleetv1.RoleControlPlane {
		t.Errorf("machines of role %s may start until %s, and the window closes at %s", s.NotAfterFor, s.NotAfter, closes)
	}
	f.await(10*time.Minute, "eu", "^Holding NotEnoughTimeLeft")
	f.Run(time.Hour)
	f.wantRefreshes("eu", 2, 2, 2, 1)

	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.AnyTime, s.Calendars = new(true), nil })
	f.wantSuccess()
	f.wantRefreshes("eu", 2, 2, 2, 2)
}

func TestAnOutageOfTheHubIsNotTheDurationOfAMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"))
	f.apply(inPlace())
	f.await(time.Minute, "eu", "is being upgraded")
	f.StopHub()
	f.Run(25 * time.Minute)
	f.StartHub()
	f.wantSuccess()
	if measured := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.Durations[0]; measured.Samples != 2 || measured.P90.Duration > 10*time.Minute {
		t.Errorf("the inventory has measured %+v", measured)
	}
}
