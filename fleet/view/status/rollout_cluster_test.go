// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func TestAMachineWithoutAStartHasFailedOnlyIfItsUpgradeHasWaitedForIt(t *testing.T) {
	for name, tc := range map[string]struct{ reason, current, want string }{
		"it was not ready in time":       {policy.ReasonProgressDeadlineExceeded, "md-1", MachineFailed},
		"another one was not ready":      {policy.ReasonProgressDeadlineExceeded, "md-0", MachineWaiting},
		"a check has failed before that": {policy.ReasonCheckFailed, "md-1", MachineWaiting},
	} {
		cu := &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeFailed, Reason: tc.reason, CurrentMachine: tc.current}}
		got := machineState(fleetv1.MachineProgress{Name: "md-1", State: string(protocol.Idle)}, "channel=1.35-classic/stable", cu)
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
