// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// withSnapWrites sets the optional writes of in-place upgrades. One that no flag repeats is revoked together with the access that it needs.
func (s Settings) withSnapWrites(spec fleetv1.ManagementClusterSpec) fleetv1.ManagementClusterSpec {
	upgrades := spec.Access == fleetv1.AccessUpgrade
	reads := spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	spec.SetWorkerRelease = ptr.Deref(s.SetWorkerRelease, spec.SetWorkerRelease && upgrades)
	spec.CompleteK8sdUpgrades = ptr.Deref(s.CompleteK8sdUpgrades, spec.CompleteK8sdUpgrades && upgrades && reads)
	return spec
}

func checkSnapWrites(spec fleetv1.ManagementClusterSpec) error {
	switch {
	case spec.SetWorkerRelease && spec.Access != fleetv1.AccessUpgrade:
		return errors.New("--set-worker-release requires --access Upgrade")
	case !spec.CompleteK8sdUpgrades:
	case spec.Access != fleetv1.AccessUpgrade, !spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead):
		return errors.New("--complete-k8sd-upgrades requires --access Upgrade, and --workload-access Read or RunJobs")
	}
	return nil
}

func describeSnapWrites(spec fleetv1.ManagementClusterSpec) (lines []string) {
	if spec.SetWorkerRelease {
		lines = append(lines, "After an in-place upgrade, the hub may set the snap of new workers in their MachineDeployment.")
	}
	if spec.CompleteK8sdUpgrades {
		lines = append(lines, "The hub may complete and delete k8sd's Upgrade objects in its clusters.")
	}
	return lines
}
