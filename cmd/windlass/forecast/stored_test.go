// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/simulate"
)

func TestAForecastKnowsWhoRequestedAnEarlierRollout(t *testing.T) {
	objects, err := input.Read(nil, "testdata/fleet.yaml")
	if err != nil {
		t.Fatal(err)
	}
	name := objects.Policies[0].Name
	first, err := forecast.Rollouts(objects, name, "", now)
	if err != nil {
		t.Fatal(err)
	}
	earlier := first[0].Hub.Rollout
	earlier.Status.Phase = fleetv1.RolloutCancelled
	earlier.Status.EndedAt = fleetv1.WholeSeconds(now)
	earlier.Status.RequestedBy = []string{"jane"}
	objects.Rollouts = append(objects.Rollouts, earlier)

	restarted, err := forecast.NewSeries(objects, name, "", now.Add(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	result, err := restarted.Simulate(simulate.Input{Quiet: true, Until: now.Add(2 * time.Hour)}, time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"jane"}, result.Steps[0].Rollout.Fleet.RequestedBefore); diff != "" {
		t.Errorf("the users who may not approve the restart (-want +got):\n%s", diff)
	}
}
