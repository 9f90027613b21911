// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/version"
)

// An in-place upgrade has refreshed one control plane machine of three when Cluster API replaces another. k8sd refuses the new machine
// while the versions of the Nodes differ, and the upgrade would wait for a healthy control plane, so each would wait for the other. The
// upgrade therefore continues without that machine, which can join afterward.

// withoutRefusedMachines returns a cluster without the control plane machines that k8sd refuses until it is upgraded in place, and the
// name of the first. They are no members of the datastore, so the usual rules for health and quorum apply to the rest.
func withoutRefusedMachines(cu *fleetv1.ClusterUpgrade, reach Reach, w workload.ClusterState) (workload.ClusterState, string) {
	first := slices.IndexFunc(w.Machines, capi.Machine.Unjoined)
	if first < 0 || !model.Traits(cu).InstallsSnap || w.Unaccounted() != "" {
		return w, ""
	}
	rest := w
	rest.Machines = slices.DeleteFunc(slices.Clone(w.Machines), capi.Machine.Unjoined)
	rest.Groups = slices.Clone(w.Groups)
	cp := &rest.Groups[0]
	joined := int32(len(rest.MachinesOf(*cp)))
	if joined == 0 || cp.Deleting || cp.Unavailable || !refusesJoins(cu, reach, &rest) {
		return w, ""
	}
	cp.Replicas = &joined
	if cp.ReadyReplicas >= joined {
		cp.Health = capi.Verdict{Status: capi.True}
	}
	return rest, w.Machines[first].Name
}

// refusesJoins reports whether k8sd refuses a new control plane machine: during an in-place upgrade, while the versions of two Nodes
// differ, or if it has another patch version. Otherwise the machine is about to join, which a refresh would prevent.
func refusesJoins(cu *fleetv1.ClusterUpgrade, reach Reach, joined *workload.ClusterState) bool {
	if reach.OpenUpgrade || cu.Spec.Repair || stored.FirstWrite(&cu.Status).Started() {
		return true
	}
	cp := joined.Groups[0]
	runs := joined.MachinesOf(cp)[0].KubeletVersion
	if slices.ContainsFunc(joined.Machines, func(m capi.Machine) bool { return m.KubeletVersion != "" && m.KubeletVersion != runs }) {
		return true
	}
	newerPatch := func(p fleetv1.UpgradeOwner) bool {
		return version.Fits(p.Version, runs) && !version.Fits(runs, p.Version)
	}
	return slices.ContainsFunc(cu.Spec.Owners, newerPatch) && installsLatestPatch(cp, runs)
}

// installsLatestPatch reports whether a new machine installs a channel of the minor version that the others run.
func installsLatestPatch(cp workload.NodeGroup, runs string) bool {
	target := cmp.Or(cp.TemplateRelease, cmp.Or(cp.SnapConfig, &capi.SnapConfig{}).Target)
	if target == "" {
		return version.MinorOf(cp.Version) == version.MinorOf(runs)
	}
	return isChannel(target) && !tracksOtherMinor(target, runs)
}
