// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheRecordsSayWhoHasGotARelease(t *testing.T) {
	cluster := func(name, image string, result fleetv1.UpgradePhase) fleetv1.RecordedCluster {
		return fleetv1.RecordedCluster{Name: name, Result: result, Variables: []fleetv1.VariableChange{{To: image}}}
	}
	type row struct {
		Received       int
		State, TriedIn string
	}
	for name, tc := range map[string]struct {
		policy, image string
		installed     int
		phase         fleetv1.RolloutPhase
		want          row
	}{
		"one has moved on":            {"prod", "ami-eu", 1, fleetv1.RolloutCompletedWithFailures, row{2, "Passed", "eu-1"}},
		"all still run it":            {"prod", "ami-eu", 2, fleetv1.RolloutCompletedWithFailures, row{0, "Passed", "eu-1"}},
		"the image of another region": {"prod", "ami-us", 0, fleetv1.RolloutCompletedWithFailures, row{1, "Passed", "us-1"}},
		"a cancelled rollout":         {"prod", "ami-eu", 1, fleetv1.RolloutCancelled, row{2, "Untested", ""}},
		"another policy":              {"staging", "ami-eu", 0, fleetv1.RolloutSucceeded, row{0, "Untested", ""}},
	} {
		ref := fleetv1.LocalRef{Name: "prod-1"}
		records := []*fleetv1.RolloutRecord{
			{Namespace: "fleet", Spec: fleetv1.RolloutRecordSpec{
				Rollout: ref, Part: 1, Policy: "prod", Version: "v1.35.5", Phase: tc.phase,
				Values: []fleetv1.ReleaseValue{{Name: "image", Value: "ami-eu"}, {Name: "image", Value: "ami-us"}},
			}},
			{Namespace: "fleet", Spec: fleetv1.RolloutRecordSpec{Rollout: ref, Part: 2, Clusters: []fleetv1.RecordedCluster{
				cluster("eu-1", "ami-eu", fleetv1.UpgradeSucceeded), cluster("eu-2", "ami-eu", fleetv1.UpgradeSucceeded),
				cluster("eu-3", "ami-eu", fleetv1.UpgradeFailed), cluster("us-1", "ami-us", fleetv1.UpgradeSucceeded),
			}}},
		}
		got := show.ReleaseProgress{
			Namespace: "fleet", Policy: tc.policy, Artifact: "v1.35.5 with image=" + tc.image, Version: "v1.35.5", State: "Untested", Installed: tc.installed,
		}.WithRecords(records)
		if diff := cmp.Diff(tc.want, row{got.Received, got.State, got.TriedIn}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
