// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/version"
)

// A GitOps tool applies one object after another, so a cluster can have a part of a commit.

const topologyVersionPart, classPart = "the version of the Cluster", "the ClusterClass"

func versionPart(group string) string { return "the version of " + group }

// missingParts returns CommitStatus.Missing for the cluster as it is now.
func missingParts(u method.Upgrade) []string {
	parts, target := missingInTopology(u), u.Groups[0].Version
	for _, g := range u.State.Groups {
		if !version.SpecFits(g.Version, target) {
			parts = append(parts, versionPart(g.ID()))
		}
	}
	return parts
}

func missingInTopology(u method.Upgrade) (parts []string) {
	if c := u.State.Cluster; c.Class != "" && !version.SpecFits(c.TopologyVersion, u.Groups[0].Version) {
		parts = append(parts, topologyVersionPart)
	}
	if changesClass(u) {
		parts = append(parts, classPart)
	}
	changes, _ := u.State.VariableChanges(u.Object.Spec.ClusterAPI) // missingInSpecs reports the error.
	for _, c := range changes {
		parts = append(parts, fleetv1.Bound("variable "+c.Label()))
	}
	return parts
}

// arrivedPart describes a part of the commit that has reached the cluster; empty if there is none.
func arrivedPart(u method.Upgrade) string {
	c, missing := u.Object.Status.Commit, missingInTopology(u)
	for _, part := range c.Missing {
		if !isVersionOfGroup(c, part) && !slices.Contains(missing, part) {
			return part + " has changed to the target"
		}
	}
	for _, g := range u.State.Groups {
		if part := arrivedInGroup(u, g); part != "" {
			return part
		}
	}
	return ""
}

// isVersionOfGroup also recognizes the parts of node groups that were deleted since.
func isVersionOfGroup(c *fleetv1.CommitStatus, part string) bool {
	for id := range c.Templates {
		if part == versionPart(id) {
			return true
		}
	}
	return false
}

func arrivedInGroup(u method.Upgrade, g workload.NodeGroup) string {
	c, target := u.Object.Status.Commit, u.Groups[0].Version
	// Once the cluster is deferred, any other commit may rename a template.
	if g.TemplateChanged(c.Templates) && !u.Object.Status.Settled {
		return g.ID() + " has a new template"
	}
	if !slices.Contains(c.Missing, versionPart(g.ID())) {
		return ""
	}
	if version.SpecFits(g.Version, target) {
		return g.ID() + " has version " + g.Version
	}
	for _, m := range u.State.MachinesOf(g) { // The tool may have applied the revert as well, while the hub was down.
		if version.SpecFits(m.Version, target) && m.Created.After(c.Since.Time) {
			return "machine " + m.Name + " has version " + m.Version
		}
	}
	return ""
}
