// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// A user raises machine.timeout because a machine is slow, and the machine fails all the same: a rollout keeps the settings that it
// has copied at planning. This file has the row that tells them.

func pendingEdits(in *Input, s model.Series) (all []string) {
	for _, ro := range s.OwnRollouts {
		upgrades := in.UpgradesIn(ro)
		if outcome.Ended(ro.Status.Phase) || ro.IsRollback() || len(upgrades) == 0 {
			continue
		}
		if edited := editedSettings(upgrades[0].Spec.Upgrade, s.Policy.Spec.Settings()); len(edited) > 0 {
			all = append(all, "the edit of "+strings.Join(edited, ", ")+" applies from the next rollout on. To apply it now, cancel rollout "+
				ro.Name+" and restart it")
		}
	}
	return all
}

// editedSettings returns the sorted names of the fields that differ. It omits those that are derived from another one, or from the cluster.
func editedSettings(planned, current fleetv1.UpgradeSettings) []string {
	same := equality.Semantic.DeepEqual
	isSame := map[string]bool{
		"upgrade.order":                 planned.Order == current.Order,
		"upgrade.maxConcurrentMachines": planned.MaxConcurrentMachines == current.MaxConcurrentMachines,
		"upgrade.machine.timeout":       planned.Machine.Timeout == current.Machine.Timeout,
		"upgrade.machine.expected":      same(planned.Machine.Expected, current.Machine.Expected),
		"upgrade.machine.maxAttempts":   planned.Machine.MaxAttempts == current.Machine.MaxAttempts,
		"upgrade.machine.backoff":       planned.Machine.Backoff == current.Machine.Backoff,
		"upgrade.singleControlPlane":    planned.SingleControlPlane == current.SingleControlPlane,
		"upgrade.managedTopology":       planned.ManagedTopology == current.ManagedTopology,
		"upgrade.imageCheck":            planned.ImageCheck == current.ImageCheck,
		"upgrade.finishInWindow":        planned.FinishInWindow == current.FinishInWindow,
		"upgrade.workersWithin":         same(planned.WorkersWithin, current.WorkersWithin),
		"upgrade.hostedTimeout":         same(planned.HostedTimeout, current.HostedTimeout),
		"unreachable.beforeStart":       planned.BeforeStart == current.BeforeStart,
		"deferral.max":                  same(planned.DeferralMax, current.DeferralMax),
	}
	maps.DeleteFunc(isSame, func(_ string, unchanged bool) bool { return unchanged })
	return slices.Sorted(maps.Keys(isSame))
}
