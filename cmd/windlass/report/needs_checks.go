// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// waysAroundCheck returns the commands for a rollout that waits for a check; none if it does not.
func (ro Rollout) waysAroundCheck() []Way {
	pending := slices.IndexFunc(ro.clusters(), func(c Cluster) bool { return c.Phase == string(policy.Pending) })
	switch {
	case ro.Why.Reason == policy.ReasonWaitingForCheck && pending >= 0:
		return []Way{ro.listCheckRuns(), ro.bypassChecks(ro.clusters()[pending].Name)}
	case ro.Why.Reason == policy.ReasonSoakWaitsForCheck:
		return []Way{ro.listCheckRuns(), {"Or end the soak without the check:", act(ro, "promote")}}
	}
	return nil
}

func (ro Rollout) listCheckRuns() Way {
	return Way{"Fix the cause, and it continues. See all results:", fmt.Sprintf("kubectl get checkruns -n %s -l %s=%s", ro.Namespace, observe.RolloutLabel, ro.Name)}
}

func (ro Rollout) bypassChecks(cluster string) Way {
	return Way{"Or continue without its checks:", act(ro, "upgrade-now", cluster, "--bypass=checks", "--for=8h")}
}
