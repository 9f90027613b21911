// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Method returns the upgrade method of a target or of a ClusterUpgrade, from its field clusterAPI.
func Method(clusterAPI *fleetv1.ClusterAPITarget) policy.Method {
	return policy.MethodOf(clusterAPI != nil)
}

// Traits returns the traits of the method of a ClusterUpgrade.
func Traits(cu *fleetv1.ClusterUpgrade) policy.MethodTraits {
	return Method(cu.Spec.ClusterAPI).Traits()
}

// SupportsInPlace reports whether the machines of a cluster can be upgraded in place.
func SupportsInPlace(wc *fleetv1.WorkloadCluster) bool {
	return wc.Status.NotInPlace == "" && wc.Status.Unsupported == ""
}

// Target converts the target of a Rollout for package plan.
func Target(t fleetv1.Target) plan.Target {
	replaced := cmp.Or(t.ClusterAPI, &fleetv1.ClusterAPITarget{})
	return plan.Target{
		Replaces: t.ClusterAPI != nil, ClusterClass: replaced.ClusterClass,
		ControlPlaneTemplate: replaced.Templates.ControlPlane, WorkerTemplate: replaced.Templates.Workers,
		MergePools: replaced.Templates.MergePools,

		Text:         Text(t),
		Version:      t.Version,
		Architecture: t.Architecture,
		MinorUpgrade: t.MinorUpgrade == fleetv1.MinorUpgradeAllow,
		OnMovedHalt:  t.OnMoved != fleetv1.OnMovedContinue,

		RefreshedAfter: fleetv1.Instant(t.RefreshedAfter),
	}
}

// MeasuredDurations returns the field of a status with the durations that were measured for the method of an upgrade.
func MeasuredDurations(s *fleetv1.WorkloadClusterStatus, cu *fleetv1.ClusterUpgrade) *[]fleetv1.RoleDuration {
	return [...]*[]fleetv1.RoleDuration{policy.InPlace: &s.Durations, policy.Replace: &s.Replacements}[Method(cu.Spec.ClusterAPI)]
}
