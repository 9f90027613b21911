// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestAClusterIsBehindIfItIsNotAtTheTargetAndWillNotBeUpgraded(t *testing.T) {
	atTarget := func(wc *fleetv1.WorkloadCluster) {
		wc.Status.ControlPlane = new(owner("cp", already, map[string]int32{"v1.33.9": 3}))
	}
	ended := func(h *model.Hub) { h.Rollout.Status.EndedAt = new(metav1.NewTime(now)) }
	phase := func(p fleetv1.UpgradePhase) func(*model.Hub) {
		return func(h *model.Hub) { h.ClusterUpgrades[0].Status.Phase = p }
	}
	succeeded := func(after time.Duration) func(*model.Hub) {
		return func(h *model.Hub) {
			s := &h.ClusterUpgrades[0].Status
			s.Phase, s.EndedAt = fleetv1.UpgradeSucceeded, new(metav1.NewTime(now.Add(after)))
		}
	}
	const planned, joined = "mgmt-a/shop/a", "mgmt-a/shop/b"
	for name, c := range map[string]struct {
		joined func(*fleetv1.WorkloadCluster)
		change func(*model.Hub)
		want   []string
	}{
		"a cluster that joined later":                 {want: []string{joined}},
		"one at the target":                           {joined: atTarget},
		"one that has not been seen":                  {joined: func(wc *fleetv1.WorkloadCluster) { wc.Status.ObservedTime = nil }},
		"one that is not selected":                    {change: func(h *model.Hub) { h.Policy.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{planned}} }},
		"one that failed":                             {joined: atTarget, change: phase(fleetv1.UpgradeFailed), want: []string{planned}},
		"one that is deferred":                        {joined: atTarget, change: phase(fleetv1.UpgradeDeferred)},
		"one that was left at the end":                {joined: atTarget, change: ended, want: []string{planned}},
		"one that is ineligible for the target":       {joined: func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.ByKubelet[0].Name = "v1.34.0" }},
		"one that succeeded before it was recorded":   {joined: atTarget, change: succeeded(-time.Hour), want: []string{planned}},
		"one that succeeded, and whose record is old": {joined: atTarget, change: succeeded(time.Second)},
		"one that another rollout failed to upgrade": {joined: atTarget, change: func(h *model.Hub) {
			other := h.ClusterUpgrades[0].DeepCopy()
			other.Spec.Rollout.UID, other.Status.Phase = "other", fleetv1.UpgradeFailed
			h.ClusterUpgrades = append(h.ClusterUpgrades, other)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if c.joined == nil {
				c.joined = func(*fleetv1.WorkloadCluster) {}
			}
			a, b := seen(planned), seen(joined, c.joined)
			h := hubOf(anyTime(), nil, a)
			h.Policy.Spec.Clusters.All = new(true)
			if c.change != nil {
				c.change(&h)
			}
			h.WorkloadClusters = []*fleetv1.WorkloadCluster{a, b}
			got, err := model.Behind(h)
			if diff := cmp.Diff(c.want, got); diff != "" || err != nil {
				t.Errorf("%v (-want +got):\n%s", err, diff)
			}
		})
	}
}

func TestAClusterThatWasRefreshedAgainIsNotBehind(t *testing.T) {
	a := seen("mgmt-a/shop/a")
	a.Status.ControlPlane = new(owner("cp", already, map[string]int32{"v1.33.9": 3}))
	h := hubOf(anyTime(), nil, a)
	h.Policy.Spec.Clusters.All, h.Rollout.Spec.Target.RefreshedAfter = new(true), new(metav1.NewTime(now.Add(-2*time.Hour)))
	for phase, want := range map[fleetv1.UpgradePhase]int{fleetv1.UpgradeSucceeded: 0, fleetv1.UpgradeFailed: 1} {
		h.ClusterUpgrades[0].Status.Phase, h.ClusterUpgrades[0].Status.EndedAt = phase, new(metav1.NewTime(now.Add(-time.Hour)))
		if got, err := model.Behind(h); len(got) != want || err != nil {
			t.Errorf("%s: %v, %v", phase, got, err)
		}
	}
}

// Only the prediction in the spec has changed (invariant "Intent before effect").
func TestAPredictionUsesNoSlot(t *testing.T) {
	predicted := func(generation string) func(*fleetv1.ClusterUpgrade) {
		return func(cu *fleetv1.ClusterUpgrade) {
			cu.Annotations = map[string]string{model.PredictionAnnotation: generation}
		}
	}
	cases := map[string]struct {
		cu       *fleetv1.ClusterUpgrade
		inFlight bool
	}{
		"predicted once":                     {upgrade("a", intent(fleetv1.IntentWait, 2, 1), predicted("2")), false},
		"started after it was predicted":     {upgrade("a", intent(fleetv1.IntentRun, 3, 1), predicted("2")), true},
		"revoked, not yet observed":          {upgrade("a", intent(fleetv1.IntentWait, 4, 3), predicted("2")), true},
		"revoked and released":               {upgrade("a", intent(fleetv1.IntentWait, 4, 4), predicted("2")), false},
		"an annotation that is not a number": {upgrade("a", intent(fleetv1.IntentWait, 2, 1), predicted("two")), true},
		"a negative annotation":              {upgrade("a", intent(fleetv1.IntentWait, 1, 0), predicted("-1")), false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := model.InFlight(c.cu); got != c.inFlight {
				t.Errorf("in flight: %t", got)
			}
		})
	}
}

func TestAPlanPredictsWhenEachClusterIsUpgraded(t *testing.T) {
	berlin := func(wc *fleetv1.WorkloadCluster) { wc.Status.TimeZone = "Europe/Berlin" }
	a, b := seen("mgmt-a/shop/a", berlin), seen("mgmt-a/shop/b", berlin)
	h := hubOf(policyWithCalendars("nights"), []*fleetv1.MaintenanceCalendar{calendar("nights", "0 22 * * *", 2*time.Hour, perCluster)}, a, b)
	h.Rollout.Status.Waves = []fleetv1.WaveStatus{{Name: "early", Planned: 2, MaxConcurrency: 1}}
	h.Members["mgmt-a"].Spec.Access = fleetv1.AccessUpgrade
	h.Members["mgmt-a"].Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	for i, cu := range h.ClusterUpgrades {
		cu.Spec.Position = int32(i + 1)
		planned()(cu) // Three machines take half an hour each.
	}
	got, predictions := map[string]string{}, model.Predictions(model.Fleet(h), now)
	for _, cu := range h.ClusterUpgrades {
		p := predictions[cu.Name]
		cu.Spec.Predicted = &p
		got[cu.Name] = p.StartAt.UTC().Format("02T15:04") + " " + p.EndAt.UTC().Format("02T15:04") + " " + p.Window
	}
	want := map[string]string{
		"a": "30T21:00 30T22:30 Mon 2026-11-30 22:00 CET – Tue 2026-12-01 00:00 CET",
		// The first night is too short for a machine of b.
		"b": "01T21:00 01T22:30 Tue 2026-12-01 22:00 CET – Wed 2026-12-02 00:00 CET",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if eta := model.ETA(h); !eta.Equal(h.ClusterUpgrades[1].Spec.Predicted.EndAt) {
		t.Errorf("the last wave is complete at %s", eta)
	}
	h.ClusterUpgrades[1].Spec.Predicted = nil
	if eta := model.ETA(h); eta != nil {
		t.Errorf("it is complete at %s, though nobody knows when one of it is upgraded", eta)
	}
}

func TestOnlyRelevantClusterChangesAffectARollout(t *testing.T) {
	cases := map[string]struct {
		change  func(*fleetv1.WorkloadCluster)
		matters bool
	}{
		"none": {func(*fleetv1.WorkloadCluster) {}, false},
		"the observation time": {func(wc *fleetv1.WorkloadCluster) {
			wc.Status.ObservedTime = new(metav1.NewTime(now.Add(time.Hour)))
		}, false},
		"the health message": {func(wc *fleetv1.WorkloadCluster) { wc.Status.Conditions[0].Message = "fine" }, false},
		"the claim holder":   {func(wc *fleetv1.WorkloadCluster) { wc.Status.ClaimedBy = "hub/ns/ro" }, false},
		"its health":         {func(wc *fleetv1.WorkloadCluster) { wc.Status.Conditions[0].Status = "False" }, true},
		"a label":            {func(wc *fleetv1.WorkloadCluster) { wc.Labels["tier"] = "prod" }, true},
		"its time zone":      {func(wc *fleetv1.WorkloadCluster) { wc.Status.TimeZone = "Asia/Tokyo" }, true},
		"its ClusterClass":   {func(wc *fleetv1.WorkloadCluster) { wc.Status.ClusterClass = "quick-start" }, true},
		"no longer observed": {func(wc *fleetv1.WorkloadCluster) { wc.Status.ObservedTime = nil }, true},
		"its machines":       {func(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.ByKubelet[0].Count = 2 }, true},
		"machine durations": {func(wc *fleetv1.WorkloadCluster) {
			wc.Status.Durations = []fleetv1.RoleDuration{{Role: fleetv1.RoleWorkers, Samples: 3}}
		}, true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := model.AffectsRollout(seen("mgmt-a/shop/a"), seen("mgmt-a/shop/a", c.change)); got != c.matters {
				t.Errorf("it matters: %t", got)
			}
		})
	}
}
