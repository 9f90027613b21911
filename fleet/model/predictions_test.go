// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

func TestAPredictionDoesNotWaitForWhatIsNotSimulated(t *testing.T) {
	from := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	for name, edit := range map[string]func(*policy.Fleet){
		"the confirmation of health":       func(f *policy.Fleet) { f.HealthAsOf = map[string]time.Time{"mgmt": from} },
		"an older rollout":                 func(f *policy.Fleet) { f.OtherActive = 1 },
		"the rollout of another version":   func(f *policy.Fleet) { f.BesideActive = 1 },
		"another policy with a site limit": func(f *policy.Fleet) { f.Limits[0].Elsewhere = map[string]int{"berlin": 1} },
		"a full management cluster": func(f *policy.Fleet) {
			f.Members["mgmt"] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 1, Active: 1}
		},
	} {
		f := policy.Fleet{
			Committed: true, Members: map[string]policy.Member{"mgmt": {Ready: true, Upgrade: true}}, Limits: []policy.Limit{{Label: "site", Max: 1}},
			Waves: []policy.Wave{{Name: "canaries", Canary: true, Planned: 1, Soak: time.Hour}, {Name: "rest", Planned: 1}},
		}
		for wave, id := range []string{"canary", "other"} {
			f.Clusters = append(f.Clusters, policy.Cluster{
				ID: id, Path: "mgmt/shop/" + id, Member: "mgmt", Wave: wave, Groups: []string{"berlin"},
				Work: []policy.Work{{Machines: 1, Each: 5 * time.Minute}},
			})
		}
		edit(&f)
		got := map[string]string{}
		for id, p := range model.Predictions(f, from) {
			got[id] = p.StartAt.UTC().Format("15:04")
		}
		if diff := cmp.Diff(map[string]string{"canary": "12:00", "other": "13:05"}, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAClusterThatIsBeingVerifiedKeepsTheETA(t *testing.T) {
	end := fleetv1.WholeSeconds(time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC))
	h := model.Hub{Rollout: &fleetv1.Rollout{}, ClusterUpgrades: []*fleetv1.ClusterUpgrade{
		{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeVerifying}},
		{Spec: fleetv1.ClusterUpgradeSpec{Predicted: &fleetv1.Prediction{EndAt: end}}},
	}}
	if diff := cmp.Diff(end, model.ETA(h)); diff != "" {
		t.Errorf("ETA (-want +got):\n%s", diff)
	}
}
