// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// stuckRebuild describes a topology whose control plane has got a build that Cluster API cannot order after that of its workers.
func stuckRebuild(state *workload.ClusterState) cluster.Blocker {
	c := state.Cluster
	if !c.Topology.Failed() || !strings.Contains(c.Topology.Message, "to determine version") {
		return cluster.Blocker{}
	}
	for _, g := range state.Groups {
		if !g.ControlPlane && release.ChangesOnlyBuild(g.Version, c.TopologyVersion) {
			return cluster.Blocker{
				Cause: fmt.Sprintf("Cluster API cannot order the builds %s and %s, so it neither upgrades nor scales the workers", g.Version, c.TopologyVersion),
				Advice: fmt.Sprintf(`Write the version into each pool, starting with: kubectl --context=… patch %s -n %s --type=merge `+
					`-p '{"spec":{"template":{"spec":{"version":%q}}}}'`, strings.ToLower(g.ID()), g.Namespace, c.TopologyVersion),
				ActionRequired: true,
			}
		}
	}
	return cluster.Blocker{}
}

// rebuildRefusal gives the same advice to a later upgrade, whose version Cluster API would reject.
func rebuildRefusal(u method.Upgrade) string {
	b := stuckRebuild(&u.State)
	if b.Cause == "" || version.SpecFits(u.State.Cluster.TopologyVersion, u.Groups[0].Version) {
		return ""
	}
	return b.Cause + ". " + b.Advice
}

// withAutopilot names the Plan through which k0s updates a control plane in place. The provider does not report its failure.
func withAutopilot(g group, b cluster.Blocker) cluster.Blocker {
	if g.GVK.Kind != "K0sControlPlane" || g.Recreates || b.ActionRequired {
		return b
	}
	b = cmp.Or(b, cluster.Blocker{Cause: g.ID() + " has not finished its update in place", Routine: true})
	b.Advice = strings.TrimPrefix(b.Advice+". Check the Plan autopilot in the workload cluster. If it has failed, k0s starts no other "+
		"update until you run there: kubectl --context=… delete plans.autopilot.k0sproject.io autopilot", ". ")
	return b
}
