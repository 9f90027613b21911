// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"slices"

	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// unheldReach returns why the next write must not be made, if it can reach a pool that nothing would hold; otherwise it is empty.
// It applies the rules with which a plan predicts that, to the current state and to the actual commit.
func unheldReach(u method.Upgrade, groups []cluster.NodeGroup) string {
	if !together(u) || !writeIsDue(u, groups) {
		return ""
	}
	pools := u.State.UnheldPools()
	if why := u.State.VariableRefusal(u.Object.Spec.ClusterAPI); why != "" || len(pools) == 0 {
		return why
	}
	write := obstacle.Upgrade{
		Name: u.State.Cluster.Name, Cluster: declaredStatus(u), Target: u.Groups[0].Version, ClusterAPI: u.Object.Spec.ClusterAPI,
		Declared: u.Object.Spec.Repository != nil,
	}
	write.Cluster.UnheldPools = pools // A status lists only the first.
	if u.Repository != nil {
		edits, _ := (Method{}).PlannedEdits(u) // A commit is due only without an error.
		write.Edits = commit.Reach(edits)
	}
	return write.Causes(policy.ReasonVersionRefused)
}

func writeIsDue(u method.Upgrade, groups []cluster.NodeGroup) bool {
	if c := u.Observation.Replacement.Commit; c != nil {
		return c.Phase == cluster.CommitDue
	}
	return slices.ContainsFunc(groups, func(o cluster.NodeGroup) bool { return o.Replacement.Spec == cluster.SpecOutdated })
}
