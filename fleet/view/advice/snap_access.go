// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// OptionalAccess is like MissingAccess for the writes without which in-place upgrades work, but leave manual steps.
func OptionalAccess(s model.Snapshot) (steps []Step) {
	members := model.ByName(s.ManagementClusters)
	s.Policies = slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool {
		return !model.Target(p.Spec.Target).Traits().InstallsSnap
	})
	for _, name := range slices.Sorted(maps.Keys(neededAccess(s))) {
		mc := members[name]
		if mc.Spec.SetWorkerRelease && mc.Spec.CompleteK8sdUpgrades {
			continue
		}
		reads := access{workloads: []fleetv1.WorkloadAccess{fleetv1.WorkloadAccessRead}}
		steps = append(steps, Step{
			When: "let the hub give new workers their cluster's release, and complete k8sd's own upgrade if it stays open",
			Verb: "register", Args: []string{name}, Namespace: mc.Namespace,
			Flags: slices.Concat([]string{"--member-context=…"}, reads.flags(mc, s.WorkloadClusters), []string{"--set-worker-release", "--complete-k8sd-upgrades"}),
		})
	}
	return steps
}
