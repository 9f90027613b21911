// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// Cluster API defers only versions. Any other change of spec.topology, and any commit to a cluster without a ClusterClass, reaches
// all node groups that are not paused at once. The hub holds the included MachineDeployments. This file finds the others.

// reach is how a write affects a pool.
type reach uint8

const (
	notReached reach = iota
	// withVersion means that it gets all changes together with a new version of spec.topology, which a deferral holds.
	withVersion
	// atOnce means that only a pause holds it.
	atOnce
)

// unheldReach returns why the next write must not be made, if it can reach a pool that nothing would hold; otherwise it is empty.
func unheldReach(u method.Upgrade, groups []cluster.NodeGroup) string {
	if !together(u) || !writeIsDue(u, groups) {
		return ""
	}
	if why := u.State.VariableRefusal(u.Object.Spec.ClusterAPI); why != "" {
		return why
	}
	for _, g := range u.State.Groups {
		// checkMachinePools covers the values of a commit.
		if g.GVK.Kind == capi.MachinePoolKind && changesClass(u) && reachOf(u, g) == atOnce {
			return fmt.Sprintf("ClusterClass %s would reach %s at once, because it has that version already, and its node image can be neither "+
				"held nor verified: change the class together with a newer version, or set it in the Cluster yourself", u.Object.Spec.ClusterAPI.ClusterClass, g.ID())
		}
	}
	for _, g := range u.State.Excluded {
		if advice := protection(u, g); advice != "" {
			return fmt.Sprintf("the change could replace the machines of %s, which is excluded. Remove its annotation %s, or %s", g.ID(), fleetv1.ExcludeAnnotation, advice)
		}
	}
	return ""
}

func writeIsDue(u method.Upgrade, groups []cluster.NodeGroup) bool {
	if c := u.Observation.Replacement.Commit; c != nil {
		return c.Phase == cluster.CommitDue
	}
	return slices.ContainsFunc(groups, func(o cluster.NodeGroup) bool { return o.Replacement.Spec == cluster.SpecOutdated })
}

func reachOf(u method.Upgrade, g workload.NodeGroup) reach {
	switch c, t := u.State.Cluster, u.Object.Spec.ClusterAPI; {
	case g.Deleting:
	case c.Class == "": // The hub cannot know what a chart renders.
		return atOnce
	case c.Pool(g.Meta).Name == "":
	case !u.State.HasTopology(g), !version.SpecFits(g.Version, u.Groups[0].Version):
		return withVersion
	case changesClass(u), len(t.MarkedValues()) > 0, u.State.VariablesReach(g, t):
		return atOnce
	}
	return notReached
}

// protection returns how the cluster owner can keep the write from an excluded pool; empty if it is safe. The hub does not hold such a
// pool itself, because it could never release it.
func protection(u method.Upgrade, g workload.NodeGroup) string {
	switch how, entry := reachOf(u, g), u.State.Cluster.Pool(g.Meta); {
	case how == notReached, how == withVersion && entry.DeferredBy != "":
		return ""
	case how == withVersion:
		return fmt.Sprintf("add the annotation %s to its entry %s in spec.topology.workers of the Cluster", capi.DeferAnnotation, entry.Name)
	case g.GVK.Kind == capi.MachinePoolKind:
		return "keep the change from it, with an override or with a deferral and a newer version. A pause does not stop its provider"
	case g.Paused, g.SpecPaused:
		return ""
	}
	return fmt.Sprintf("pause it, since a deferral holds only a version. In the management cluster, run kubectl --context=… annotate "+
		"machinedeployment %s -n %s %s=true", g.Name, g.Namespace, capi.PausedAnnotation)
}
