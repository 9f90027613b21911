// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestNoRolloutAdvancesWithAnUnreadKind(t *testing.T) {
	for _, kind := range []model.Kinds{model.KindFreeze, model.KindHubFreeze, model.KindClusterUpgrade, model.KindApproval, model.KindCheckRun} {
		// The Reconciler has no client, so any write would panic.
		if _, err := new(Reconciler).advance(t.Context(), model.Snapshot{Unread: kind}.Hub(&fleetv1.Rollout{})); err == nil {
			t.Errorf("kind %b counts as empty", kind)
		}
	}
}
