// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheTenSecondsStartWhenALeaderHasChangedTheLease(t *testing.T) {
	const never = time.Duration(-1)
	start := time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)
	held := func(version string) controllerLease {
		return controllerLease{Version: version, Held: true}
	}
	for name, c := range map[string]struct {
		at fleetv1.CheckPoint
		// reads are a minute apart.
		reads []controllerLease
		want  time.Duration
	}{
		"it stays the same":             {fleetv1.AfterMachine, []controllerLease{held("1"), held("1")}, never},
		"it is renewed":                 {fleetv1.AfterMachine, []controllerLease{held("1"), held("1"), held("2"), held("3")}, 130 * time.Second},
		"it is only released":           {fleetv1.AfterCluster, []controllerLease{held("1"), {Version: "2"}}, never},
		"it is released, and then held": {fleetv1.AfterCluster, []controllerLease{held("1"), {Version: "2"}, held("3")}, 130 * time.Second},
		"none, after a machine":         {fleetv1.AfterMachine, []controllerLease{{}, {}}, 10 * time.Second},
		"none, after the second read":   {fleetv1.AfterCluster, []controllerLease{{}}, 0},
	} {
		var wait settling
		for i, lease := range c.reads {
			wait = wait.next(lease, c.at, start.Add(time.Duration(i)*time.Minute))
		}
		got := never
		if !wait.endsAt.IsZero() {
			got = wait.endsAt.Sub(start)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
