// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

var firstDeferral = time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)

// heldSeries has clusters on hold, whose deferrals have started some time apart.
func heldSeries(clusters int, apart time.Duration) model.Series {
	s := model.Series{Policy: &fleetv1.RolloutPolicy{}, OwnRollouts: []*fleetv1.Rollout{{Name: "first"}}}
	mc := &fleetv1.ManagementCluster{}
	mc.Status.Clusters = new(int32(0))
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	s.ManagementClusters = []*fleetv1.ManagementCluster{mc}
	for i := range clusters {
		wc, cu := &fleetv1.WorkloadCluster{}, &fleetv1.ClusterUpgrade{}
		wc.Name = fmt.Sprint("eu-", i)
		wc.Status.Hold = "sale"
		wc.Status.ObservedTime = fleetv1.WholeSeconds(firstDeferral)
		cu.Spec.Rollout.Name = "first"
		cu.Spec.WorkloadCluster.Name = wc.Name
		cu.Status.DeferredSince = fleetv1.WholeSeconds(firstDeferral.Add(time.Duration(i) * apart))
		s.WorkloadClusters = append(s.WorkloadClusters, wc)
		s.ClusterUpgrades = append(s.ClusterUpgrades, cu)
	}
	return s
}

func TestWhatStopsTheClockOfADeferral(t *testing.T) {
	now := firstDeferral.Add(time.Hour)
	succeed := func(at time.Time) func(*model.Series) {
		return func(s *model.Series) {
			cu := &fleetv1.ClusterUpgrade{}
			cu.Spec.WorkloadCluster.Name = "eu-0"
			cu.Status.Phase = fleetv1.UpgradeSucceeded
			cu.Status.EndedAt = fleetv1.WholeSeconds(at)
			s.ClusterUpgrades = append(s.ClusterUpgrades, cu)
		}
	}
	for name, tc := range map[string]struct {
		change func(*model.Series)
		runs   bool
	}{
		"not the deletion of its rollout": {func(*model.Series) {}, true},
		"not an earlier upgrade":          {succeed(firstDeferral.Add(-time.Hour)), true},
		"an upgrade":                      {succeed(now), false},
		"another version":                 {func(s *model.Series) { s.Policy.Status.Deferrals[0].Has = "v1.33.3" }, false},
		"the end of the request":          {func(s *model.Series) { s.WorkloadClusters[0].Status.Hold = "" }, false},
		"the deletion of the cluster":     {func(s *model.Series) { s.WorkloadClusters = nil }, false},
		"not an incomplete inventory": {func(s *model.Series) {
			s.WorkloadClusters = nil
			s.ManagementClusters[0].Status.Clusters = new(int32(1))
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := heldSeries(1, 0)
			s.Policy.Status.Deferrals = s.Deferrals(now)
			s.OwnRollouts = nil
			s.ClusterUpgrades = nil
			tc.change(&s)
			if got := s.Deferrals(now); (len(got) == 1) != tc.runs {
				t.Errorf("the policy records %+v", got)
			}
			for _, wc := range s.WorkloadClusters {
				if since := model.DeferredSince(wc, []*fleetv1.RolloutPolicy{s.Policy}, s.ClusterUpgrades, now); since.Equal(firstDeferral) != tc.runs {
					t.Errorf("a new upgrade counts from %s", since)
				}
			}
		})
	}
}

func TestTheDeferralsOfAPolicyAreBounded(t *testing.T) {
	type size struct{ Groups, Clusters int }
	for name, tc := range map[string]struct {
		series model.Series
		want   size
	}{
		"many times":    {heldSeries(600, time.Second), size{Groups: 500, Clusters: 500}},
		"many clusters": {heldSeries(10001, 0), size{Groups: 1, Clusters: 10000}},
	} {
		groups := tc.series.Deferrals(firstDeferral.Add(time.Hour))
		got := size{Groups: len(groups)}
		for _, g := range groups {
			got.Clusters += strings.Count(g.Clusters, ",") + 1
		}
		if diff := cmp.Diff(tc.want, got); diff != "" || !groups[0].Since.Time.Equal(firstDeferral) {
			t.Errorf("%s: the first is from %s (-want +got):\n%s", name, groups[0].Since, diff)
		}
	}
}
