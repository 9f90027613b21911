// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestAFailedUpgradeThatReachesTheTargetEndsWithItsSuccess(t *testing.T) {
	failed, succeeded := cluster.Step{Phase: policy.Failed}, cluster.Step{Phase: policy.Succeeded}
	cu := &fleetv1.ClusterUpgrade{}
	var got []int
	for i, step := range []cluster.Step{failed, failed, succeeded, succeeded} {
		cu.Status = outcome.Upgrade(cu, outcome.Input{Step: step}, time.Date(2026, 9, 1, 12+i, 0, 0, 0, time.UTC))
		got = append(got, fleetv1.Instant(cu.Status.EndedAt).UTC().Hour())
	}
	if diff := cmp.Diff([]int{12, 12, 14, 14}, got); diff != "" {
		t.Errorf("the hour of endedAt after each step (-want +got):\n%s", diff)
	}
}
