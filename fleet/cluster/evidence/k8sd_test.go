// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestOnlyAFinishedUpgradeIsSelectedForDeletion(t *testing.T) {
	for name, tc := range map[string]struct {
		upgrades K8sdUpgrades
		want     string
	}{
		"none":      {},
		"open ones": {upgrades: K8sdUpgrades{{Name: "a"}, {Name: "b", Phase: NodeUpgrade}, {Name: "c", Phase: featureUpgrade}}},
		"completed": {K8sdUpgrades{{Name: "a", Phase: NodeUpgrade}, {Name: "b", Phase: UpgradeCompleted}}, "b"},
		"failed":    {K8sdUpgrades{{Name: "a", Phase: upgradeFailed}}, "a"},
		"one with a finalizer is deleted only once": {upgrades: K8sdUpgrades{{Name: "a", Phase: UpgradeCompleted, Deleting: true}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := Workload{Upgrades: tc.upgrades}
			if diff := cmp.Diff(tc.want, w.FinishedUpgrade().Upgrade.Name); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
