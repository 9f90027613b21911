// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestAnUnreadyNodeEndsABlockedUpgrade(t *testing.T) {
	broken, unrepaired := cluster.UnreadyWithTarget, cluster.UnreadyBeforeRepair
	for name, c := range map[string]struct {
		unready    cluster.Unreadiness
		manual     bool
		blockedFor time.Duration
		wantPhase  policy.ClusterPhase
		wantReason string
	}{
		"it is not deferred":                {broken, false, 29 * time.Minute, policy.Progressing, policy.ReasonEngineWaits},
		"it fails at machine.timeout":       {broken, false, 30 * time.Minute, policy.Failed, policy.ReasonProgressDeadlineExceeded},
		"also with manual recovery":         {broken, true, 30 * time.Minute, policy.Failed, policy.ReasonProgressDeadlineExceeded},
		"another cause defers it":           {"", false, 30 * time.Minute, policy.Holding, policy.ReasonEngineWaits},
		"the engine has time for a repair":  {unrepaired, false, 9 * time.Minute, policy.Progressing, policy.ReasonEngineWaits},
		"an earlier agent starts no repair": {unrepaired, false, 10 * time.Minute, policy.Holding, policy.ReasonRefreshNotStarted},
	} {
		o := idle()
		claimed(&o)
		granted("cp")(&o)
		group := find(&o, "cp")
		group.EngineWaits = "MachineUnhealthy"
		group.Machines[0].Unready = c.unready
		o.Recovery.Automatic = !c.manual
		o.MachineTimeout = 30 * time.Minute
		o.Blocked = policy.Clock{Since: noon.Add(-c.blockedFor)}
		step := cluster.Next(o, noon)
		if diff := cmp.Diff(c.wantPhase, step.Phase) + cmp.Diff(c.wantReason, step.Reason); diff != "" {
			t.Errorf("%s: %v (-want +got):\n%s", name, step, diff)
		}
	}
}
