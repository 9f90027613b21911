// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAnExpectedStartIsNeverInThePast(t *testing.T) {
	now := time.Date(2027, 1, 8, 22, 13, 0, 0, time.UTC)
	expectedAt := func(at time.Time) string {
		return phaseOrStart(&fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{Predicted: &fleetv1.Prediction{StartAt: fleetv1.WholeSeconds(at)}}}, now)
	}
	if diff := cmp.Diff(expectedAt(now), expectedAt(now.Add(-3*time.Minute))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
