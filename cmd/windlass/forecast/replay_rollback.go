// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// awaitNextImage replaces the wait of a simulated Rollout that requires action if the hub would report RolledBack instead.
func awaitNextImage(h model.Hub, now time.Time) {
	status := &h.Rollout.Status
	if status.Waiting == nil {
		return
	}
	reason := status.Waiting.Reason
	if reason == policy.ReasonRolledBack { // It has replaced the reason of a failure, and its message follows the rollback.
		reason = policy.ReasonCanaryFailed
	} else if status.Until != fleetv1.UntilAct {
		return
	}
	w := h.AwaitRecovery(&policy.Waiting{Reason: reason, RequiresAction: true}, now)
	if w.Reason == policy.ReasonRolledBack {
		status.Waiting = &fleetv1.Waiting{Reason: w.Reason, Message: w.Message, Since: status.Waiting.Since}
		status.Until = fleetv1.UntilEvent
	}
}

// applyRollbacks gives the Rollouts of an instant the state that follows from their rollbacks. A recording also has later ones.
func applyRollbacks(hubs []model.Hub, now time.Time) {
	var rollouts []*fleetv1.Rollout
	for _, h := range hubs {
		rollouts = append(rollouts, h.Rollout)
	}
	byName := model.ByName(rollouts)
	for _, h := range hubs {
		for _, cu := range h.ClusterUpgrades {
			if byName[cu.Spec.RolledBackBy] == nil {
				cu.Spec.RolledBackBy = ""
			}
		}
		if slices.ContainsFunc(h.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" }) {
			h.Rollouts = rollouts
			awaitNextImage(h, now)
		}
	}
}
