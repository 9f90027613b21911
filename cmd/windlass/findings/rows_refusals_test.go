// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

func TestEachRefusedClusterHasAFix(t *testing.T) {
	for _, reason := range policy.Reasons() {
		cu := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{Ineligible: &fleetv1.Ineligible{Reason: reason.Name}}}
		if reason.Of != policy.OfIneligible || !IsRefused(cu) {
			continue
		}
		found := ineligible(&Input{Upgrades: []next.Planned{{Cluster: &fleetv1.WorkloadCluster{}, Upgrade: cu}}})
		if found[0].AsResult("").Fix == "" {
			t.Errorf("the finding for %s has no fix", reason.Name)
		}
	}
}
