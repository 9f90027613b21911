// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Cluster API remediates no worker until its pool has the version of the control plane. The control plane therefore starts
// only if it fits into the window and the first worker can follow soon.
func TestControlPlaneStartsOnlyIfWorkersCanFollow(t *testing.T) {
	nights, weekly := opens("nights", "0 2 * * *", 2*time.Hour), opens("weekly", "0 2 * * 2", 2*time.Hour) // 2026-12-01 is a Tuesday
	replaced := func(controlPlane, within time.Duration) func(*policy.Fleet) {
		return func(f *policy.Fleet) {
			f.Clusters[1].Work = []policy.Work{
				{Machines: 1, AtOnce: 1, Each: controlPlane, Whole: true, WorkersWithin: within},
				{Machines: 4, AtOnce: 1, Each: 10 * time.Minute},
			}
		}
	}
	const day = 24 * time.Hour
	at := func(c policy.Calendar, controlPlane, within time.Duration, now string, want outcome) timeCase {
		return timeCase{build(fleet(1, 1), sets(done), calendars(c), replaced(controlPlane, within)), now, want}
	}
	for name, tc := range map[string]timeCase{
		"both fit into the window": at(weekly, time.Hour, day, "2026-12-01T02:00:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T03:00:00Z", Recheck: "2026-12-01T02:49:00.000000001Z"}),
		"the first worker follows in the next night": at(nights, 115*time.Minute, day, "2026-12-01T02:00:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:05:00Z", Recheck: "2026-12-01T02:05:00.000000001Z"}),
		"it would follow a week later": at(weekly, time.Hour, day, "2026-12-01T02:50:00Z",
			outcome{Waiting: "WorkersTooLate until 2026-12-08T02:00:00Z", Recheck: "2026-12-01T03:00:00.000000001Z"}),
		"it would always follow a week later": at(weekly, 115*time.Minute, day, "2026-12-01T02:00:00Z",
			outcome{Waiting: "WorkersTooLate act", Recheck: "2026-12-01T02:05:00.000000001Z"}),
		"that is allowed": at(weekly, 115*time.Minute, 8*day, "2026-12-01T02:00:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:05:00Z", Recheck: "2026-12-01T02:05:00.000000001Z"}),
		"the control plane does not fit": at(nights, 3*time.Hour, day, "2026-12-01T02:00:00Z",
			outcome{Waiting: "WindowTooShort act", Recheck: "2026-12-01T04:00:00Z"}),
	} {
		t.Run(name, tc.check)
	}
}

func TestAnInPlaceUpgradeStartsOnlyIfItDoesNotPauseForLong(t *testing.T) {
	weekly := opens("weekly", "0 2 * * 2", 2*time.Hour)
	at := func(within time.Duration, now string, want outcome) timeCase {
		return timeCase{build(fleet(1, 1), sets(done), calendars(weekly), func(f *policy.Fleet) {
			f.Clusters[1].Work = []policy.Work{
				{Machines: 3, AtOnce: 1, Each: 10 * time.Minute, WorkersWithin: within}, {Machines: 8, AtOnce: 2, Each: 10 * time.Minute},
			}
		}), now, want}
	}
	for name, tc := range map[string]timeCase{
		"all machines fit": at(time.Hour, "2026-12-01T02:00:00Z", outcome{Intents: "c1=Run until 2026-12-01T03:50:00Z", Recheck: "2026-12-01T02:01:00Z"}),
		"the last workers would wait a week": at(time.Hour, "2026-12-01T03:00:00Z",
			outcome{Waiting: "WorkersTooLate until 2026-12-08T02:00:00Z", Recheck: "2026-12-01T03:50:00.000000001Z"}),
		"that is allowed": at(8*24*time.Hour, "2026-12-01T03:00:00Z", outcome{Intents: "c1=Run until 2026-12-01T03:50:00Z", Recheck: "2026-12-01T03:01:00Z"}),
	} {
		t.Run(name, tc.check)
	}
}
