// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// observeDeferral decides from the nodes and the management cluster whether a local failure has interrupted an upgrade.
func (h *history) observeDeferral(u *seenUpgrade) {
	if h.policyOf(u).Recovery != fleetv1.RecoveryAutomatic {
		return
	}
	budget := func(name string) bool { return h.env.budgetOf(name) != "" || h.env.nodes[name].DrainTime > 0 }
	untouched := func(name string) bool { return h.env.nodes[name].untouched }
	cluster := key{u.server, "Cluster", ClusterNamespace, u.cluster}
	switch {
	case u.interrupted:
	case h.env.denials[u.server].Code != 0, h.hasNode(u, untouched), h.isReverted(u), h.env.hasTakenBack(u):
		u.interrupted = true
	case h.hasNode(u, budget), h.env.deletionFault(cluster) != "":
		u.interrupted = h.isDrainLocal(u)
	}
}

// isReverted reports whether an upgrade was deferred for a revert, and a node group that it has changed has its old spec again.
func (h *history) isReverted(u *seenUpgrade) bool {
	cu, found := h.env.objects.get(key{hubServer, "ClusterUpgrade", Namespace, u.name}).(*fleetv1.ClusterUpgrade)
	if !found || cu.Status.Reason != "WriteReverted" {
		return false
	}
	if !u.changed { // It continues an earlier upgrade that was reverted.
		return slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool { return other.clusterUID == u.clusterUID && other.interrupted })
	}
	if u.inGit { // The GitOps tool may not have applied the revert yet.
		file := h.env.Git.File(FileOf(u.cluster))
		lacks := func(old string) bool { return !strings.Contains(file, old) }
		if !lacks(u.versionBefore) && !slices.ContainsFunc(u.imagesBefore, lacks) {
			return true
		}
	}
	return slices.ContainsFunc(h.env.groupsOf(key{u.server, "Cluster", ClusterNamespace, u.cluster}), func(g *group) bool {
		isOld := g.version() == u.versionBefore && slices.Contains(u.imagesBefore, h.env.imageOf(u.server, g.template()))
		return isOld && (g.isControlPlane() || slices.ContainsFunc(g.machines, g.outdated))
	})
}

func (h *history) hasNode(u *seenUpgrade, is func(name string) bool) bool {
	for name, n := range h.env.nodes {
		if n.cluster.server == u.server && n.cluster.name == u.cluster && is(name) && h.env.Object(u.server, "Machine", name) != nil {
			return true
		}
	}
	return false
}

// isDrainLocal reports whether the Pods of a cluster with a blocked deletion are ready, or it is the first whose Pods may not be read.
func (h *history) isDrainLocal(u *seenUpgrade) bool {
	if !u.changed {
		return true
	}
	readable := slices.ContainsFunc(List[*fleetv1.ManagementCluster](h.env), func(mc *fleetv1.ManagementCluster) bool {
		return mc.Name == u.server && mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	})
	if readable {
		return h.env.Workloads(u.server, u.cluster) == WorkloadsAvailable
	}
	u.podsUnread = !slices.ContainsFunc(h.upgradesOf(u.rollout), func(other *seenUpgrade) bool {
		return other.podsUnread && other.isInterrupted()
	})
	return u.podsUnread
}

// isInterrupted reports whether an upgrade has had no result since a local failure.
func (u *seenUpgrade) isInterrupted() bool {
	return u.interrupted && u.phase != fleetv1.UpgradeSucceeded && u.phase != fleetv1.UpgradeFailed
}

// yieldsTrial reports whether u is the one further cluster that may go first after a local failure of another.
func (h *history) yieldsTrial(first, u *seenUpgrade) bool {
	if !first.isInterrupted() || first.inProgress {
		return false
	}
	return !slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool {
		isThird := other.clusterUID != first.clusterUID && other.clusterUID != u.clusterUID
		return isThird && first.artifact == u.artifact && other.isInterrupted() && other.changed && !h.isDismissed(other)
	})
}
