// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/internal/snap"
)

func TestOnlyAFinishedUpgradeIsSelectedForDeletion(t *testing.T) {
	for name, tc := range map[string]struct {
		upgrades snap.Upgrades
		want     string
	}{
		"none":      {},
		"open ones": {upgrades: snap.Upgrades{{Name: "a"}, {Name: "b", Phase: snap.NodeUpgrade}, {Name: "c", Phase: snap.FeatureUpgrade}}},
		"completed": {snap.Upgrades{{Name: "a", Phase: snap.NodeUpgrade}, {Name: "b", Phase: snap.Completed}}, "b"},
		"failed":    {snap.Upgrades{{Name: "a", Phase: snap.Failed}}, "a"},
		"one with a finalizer is deleted only once": {upgrades: snap.Upgrades{{Name: "a", Phase: snap.Completed, Deleting: true}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := Workload{Upgrades: tc.upgrades}
			if diff := cmp.Diff(tc.want, w.FinishedUpgrade().Upgrade.Name); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
