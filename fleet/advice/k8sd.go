// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import "github.com/windlass-dev/windlass/fleet/internal/snap"

// CompleteK8sdUpgrade returns the command that makes k8sd stop waiting for the nodes of an Upgrade.
func CompleteK8sdUpgrade(name string) string {
	return Step{Tool: WorkloadShell, Verb: snap.CompleteCommand(name)}.Command("", "")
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
			Tool: WorkloadShell, Verb: "kubectl describe upgrades.k8sd.io", ReadOnly: true,
		}}
	}
	steps := []Step{{When: "run this in workload cluster " + cu.Path() + ", and it continues", Tool: WorkloadShell, Verb: cu.Status.WorkloadCommand}}
	if mc := s.ManagementCluster(s.namespace, cu.Spec.ManagementCluster); mc != nil && !mc.Spec.CompleteK8sdUpgrades {
		steps = append(steps, register("let the hub do that, now and in later rollouts", "--complete-k8sd-upgrades")(s.with(cu))...)
	}
	return steps
}
