// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

const rollbackPatchesFlag = "--rollback-patches"

// RollbackAccess is like MissingAccess for the registrations that allow the upgrades of the policies, but not all of their rollbacks.
// The commands of MissingAccess already cover the others.
func RollbackAccess(s model.Snapshot) (steps []Step) {
	needed, members := neededAccess(s), model.ByName(s.ManagementClusters)
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		a, mc := needed[name], members[name]
		if !a.lacksRollbacks(mc) || len(a.lacking(mc)) > 0 {
			continue
		}
		steps = append(steps, Step{
			When: "its registration lacks " + rollbackPatchesFlag + ", so rollback: Patches cannot return " +
				policy.JoinNames(union(a.abortable)) + " to the previous patch if a new one does not boot",
			Verb: "register", Args: []string{name}, Namespace: mc.Namespace, Flags: []string{"--member-context=…", rollbackPatchesFlag},
		})
	}
	return steps
}

// lacksRollbacks is false for a registration that has yet to get --cluster-api, which includes the flag.
func (a access) lacksRollbacks(mc *fleetv1.ManagementCluster) bool {
	return len(a.abortable) > 0 && replacesMachines(mc) && !mc.Spec.RollbackPatches
}

// mayAbort reports whether a policy could return a node group of a cluster that is not declared in Git to an earlier patch.
func mayAbort(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) bool {
	writesVersion := model.Method(p.Spec.Target.ClusterAPI).Traits().WritesVersion
	if p.Spec.RollbackOf(nil) != fleetv1.RollbackPatches || !writesVersion || wc.Status.ClusterClass != "" {
		return false
	}
	for _, group := range model.NodeGroupsOf(wc, policy.Order(p.Spec.Upgrade.Settings().Order)) {
		if group.Kind == "KubeadmControlPlane" || group.Kind == "MachineDeployment" {
			return true
		}
	}
	return false
}
