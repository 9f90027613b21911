// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Decisions read the result of Snapshot.Migrated, so none of them waits until it is stored. The status of a Rollout is stored first:
// once its ClusterUpgrades have artifacts, nothing else shows that its plan had none.

// migrateStatus stores the migrated status of the Rollout, and reports whether that was due.
func (w writer) migrateStatus(ctx context.Context, h model.Hub) (due bool, err error) {
	h.Rollouts = []*fleetv1.Rollout{h.Rollout}
	migrated := h.Migrated().Rollouts
	if migrated[0] == h.Rollout {
		return false, nil
	}
	return true, w.writeStatus(ctx, h.Rollout, migrated[0].Status)
}

// migrateUpgrades stores a batch of the Rollout's migrated ClusterUpgrades. Their events cause the next reconcile.
func (w writer) migrateUpgrades(ctx context.Context, migrated model.Hub, stored []*fleetv1.ClusterUpgrade) error {
	var wants []desiredSpec
	for i, cu := range migrated.ClusterUpgrades {
		if cu != stored[i] && cu.Spec.Rollout.UID == migrated.Rollout.UID {
			wants = append(wants, desiredSpec{stored[i], cu.Spec})
		}
	}
	return w.writeSpecs(ctx, firstBatch(wants))
}
