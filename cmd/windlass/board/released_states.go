// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import "github.com/windlass-dev/windlass/fleet/status"

// Before the dashboard showed status.State, it had states of its own. No page shows them, but bookmarks such as
// /clusters?state=failed still select the same clusters.

// releasedStates are the further values of the parameter state.
var releasedStates = []string{
	"failed", "action-required", "broken", "unhealthy", "unknown", "upgrading", "holding", "waiting", "blocked", "behind", "not-compared",
	"awaiting-release", "up-to-date",
}

// releasedStateOf returns the one of releasedStates that selects a cluster. It is empty for a deleted cluster.
func releasedStateOf(c *status.Cluster) string {
	if c == nil {
		return ""
	}
	switch activity := c.Progress.Activity; {
	case activity == status.Failed:
		return "failed"
	case c.RequiresAction():
		return "action-required"
	case c.Health == status.Broken:
		return "broken"
	case c.Health == status.HealthUnknown:
		return "unknown"
	case activity == status.Upgrading:
		return "upgrading"
	case c.Health == status.Unhealthy:
		return "unhealthy"
	case activity == status.Holding:
		return "holding"
	case c.Release.State == status.AwaitingCorrection:
		return "awaiting-release"
	case activity == status.Waiting, activity == status.Deferred, c.Progress.CatchesUpIn != nil:
		return "waiting"
	case activity == status.AwaitingRollout:
		return "awaiting-release"
	}
	return idleStates[c.Release.State]
}

// idleStates are the released states of healthy clusters that no rollout is going to upgrade.
var idleStates = map[status.ReleaseState]string{
	status.Current: "up-to-date", status.Lacking: "behind", status.Blocked: "blocked", status.ReleaseUnknown: "not-compared",
}
