// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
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

// markRolledBack makes the failure of an upgrade final before its rollback is planned. Otherwise a retry or a soak could pass
// with the previous image.
func (w writer) markRolledBack(ctx context.Context, h observe.Hub) error {
	undone := h.UndoneUpgrade()
	if undone == nil {
		return nil
	}
	spec := undone.Spec
	spec.RolledBackBy = h.Rollout.Name
	return w.writeSpecs(ctx, []desiredSpec{{undone, spec}})
}
