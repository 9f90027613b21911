// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// startRollbacks creates a Rollout for each cluster that returns to its previous image. One that a stale cache has caused ends
// before it has a plan.
func (r *PolicyReconciler) startRollbacks(ctx context.Context, p *fleetv1.RolloutPolicy, due []fleetv1.RolloutSpec) error {
	for _, spec := range due {
		if _, err := createRollout(ctx, r.Hub, p, spec); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// markRolledBack ends the attempt of an upgrade before its rollback starts. Otherwise a retry or a soak could pass with the previous
// image. Until then, the cluster may still recover.
func (w writer) markRolledBack(ctx context.Context, h observe.Hub, d policy.Decision) error {
	if !slices.ContainsFunc(d.Intents, func(change policy.IntentChange) bool { return change.Intent == policy.Run }) {
		return nil
	}
	undone := h.UndoneUpgrade()
	if undone == nil {
		return nil
	}
	spec := undone.Spec
	spec.RolledBackBy = h.Rollout.Name
	return w.writeSpecs(ctx, []desiredSpec{{undone, spec}})
}
