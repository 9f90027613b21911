// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

// rollbackChecks returns the checks of a rollback: those after an upgrade, and the Jobs and webhooks at the other points. A broken
// cluster would fail the checks before an upgrade that only read. A Check that does not exist may be a backup, so it is kept.
func (h Hub) rollbackChecks() (kept []fleetv1.PolicyCheck) {
	keepsJobs := h.Rollout.Status.Plan == nil || h.Rollout.Status.Plan.KeepsJobs
	undone := h.UndoneUpgrade()
	for _, rule := range h.Policy.Spec.ChecksOf(h.Rollout, h.Checks) {
		onlyReads := rule.SpecIn(h.Checks).IsReadOnly()
		isKept := func(other fleetv1.PolicyCheck) bool { return other.Name == rule.Name && other.At == rule.At }
		switch {
		case stored.ChecksAfterUpgrade(rule.At):
			kept = append(kept, rule)
		case onlyReads, !keepsJobs:
		case undone == nil:
			kept = append(kept, rule)
		case rule.Gates(undone) && !slices.ContainsFunc(kept, isKept):
			rule.Waves = nil // A rollback is no trial, even if its cluster has gone first.
			kept = append(kept, rule)
		}
	}
	return kept
}
