// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// CompleteK8sdUpgrade returns the command that makes k8sd stop waiting for the nodes of an Upgrade.
func CompleteK8sdUpgrade(name string) string {
	return protocol.CompleteK8sdUpgradeCommand(name)
}

// resolveK8sdUpgrade offers the write to one of k8sd's Upgrades that the hub may not make, or else a look at them.
func resolveK8sdUpgrade(s subject) []Step {
	if len(s.clusters) == 0 {
		return nil
	}
	cu := s.clusters[0]
	if cu.Status.WorkloadCommand == "" {
		return []Step{{
			When: "fix the cause, and it continues. See k8sd's Upgrades in workload cluster " + cu.Path(),
			Tool: WorkloadShell, Verb: "kubectl --context=… describe upgrades.k8sd.io", ReadOnly: true,
		}}
	}
	steps := []Step{{When: "run this in workload cluster " + cu.Path() + ", and it continues", Tool: WorkloadShell, Verb: cu.Status.WorkloadCommand}}
	if mc := s.ManagementCluster(s.namespace, cu.Spec.ManagementCluster); mc != nil && !mc.Spec.CompleteK8sdUpgrades {
		steps = append(steps, register("let the hub do that, now and in later rollouts", "--complete-k8sd-upgrades")(s.with(cu))...)
	}
	return steps
}

// allowSingleControlPlane offers the annotation, which a running rollout reads. A policy with Refuse ignores it.
func allowSingleControlPlane(s subject) []Step {
	if len(s.clusters) == 0 {
		return edit(s)
	}
	if s.clusters[0].Spec.Upgrade.SingleControlPlane != fleetv1.SingleControlPlaneAllowMarked {
		return editForNextRollout("to accept that for single clusters, remove any upgrade.singleControlPlane: Refuse from the policy")(s)
	}
	return inManagementCluster("accept that its API is unavailable during upgrades, until you remove this annotation", "annotate",
		"--overwrite", fleetv1.AllowSingleControlPlaneAnnotation+"=true")(s)
}

// deleteRefusedMachine applies once all other machines are upgraded. Until then, k8sd would refuse the replacement too.
func deleteRefusedMachine(s subject) []Step {
	if len(s.clusters) == 0 {
		return nil
	}
	cu := s.clusters[0]
	wc := s.ClusterOf(cu)
	if wc == nil || !model.Traits(cu).InstallsSnap || !model.HasUnjoinedControlPlane(wc) {
		return nil
	}
	unfinished := slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.Done < o.Total })
	return stepsIf(len(cu.Status.Owners) > 0 && !unfinished, Step{
		When: "delete the control plane machine that has not joined, so that it is replaced", Tool: MemberKubectl, Verb: "delete",
		Args: []string{"machines.cluster.x-k8s.io/…"}, Namespace: cu.Spec.Cluster.Namespace,
	})
}
