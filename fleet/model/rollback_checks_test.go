// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestTheChecksOfARollback(t *testing.T) {
	rules := []fleetv1.PolicyCheck{
		{Name: "webhook", At: fleetv1.BeforeWave, Waves: []string{"rest"}},
		{Name: "job", At: fleetv1.BeforeCluster, Waves: []string{fleetv1.WaveCanaries}},
		{Name: "reads", At: fleetv1.BeforeCluster},
		{Name: "missing", At: fleetv1.BeforeCluster, Waves: []string{"early"}},
		{Name: "reads", At: fleetv1.AfterCluster},
		{Name: "reads", At: fleetv1.Finally},
		{Name: "webhook", At: fleetv1.Finally},
	}
	for name, tc := range map[string]struct {
		undone fleetv1.ClusterUpgradeSpec
		plan   fleetv1.RolloutPlan
		want   []string
	}{
		"the webhooks of its wave": {
			undone: fleetv1.ClusterUpgradeSpec{Wave: "rest"}, plan: fleetv1.RolloutPlan{KeepsJobs: true},
			want: []string{"BeforeWave webhook", "AfterCluster reads", "Finally webhook"},
		},
		"a trial also has the Job of the canaries": {
			undone: fleetv1.ClusterUpgradeSpec{Wave: "rest", Trial: true}, plan: fleetv1.RolloutPlan{KeepsJobs: true},
			want: []string{"BeforeWave webhook", "BeforeCluster job", "AfterCluster reads", "Finally webhook"},
		},
		"a missing Check may be a Job": {
			undone: fleetv1.ClusterUpgradeSpec{Wave: "early"}, plan: fleetv1.RolloutPlan{KeepsJobs: true},
			want: []string{"BeforeCluster missing", "AfterCluster reads", "Finally webhook"},
		},
		"the plan of an earlier release": {
			undone: fleetv1.ClusterUpgradeSpec{Wave: "rest", Trial: true}, want: []string{"AfterCluster reads"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := model.Hub{
				Policy: &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{Checks: rules}},
				Rollout: &fleetv1.Rollout{
					Spec: fleetv1.RolloutSpec{Rollback: &fleetv1.RolloutRollback{Upgrade: "undone"}}, Status: fleetv1.RolloutStatus{Plan: &tc.plan},
				},
				ClusterUpgrades: []*fleetv1.ClusterUpgrade{{Name: "undone", Spec: tc.undone}},
				Checks: []*fleetv1.Check{
					{Name: "job", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{}}},
					{Name: "webhook", Spec: fleetv1.CheckSpec{Webhook: &fleetv1.WebhookCheck{}}},
					{Name: "reads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
				},
			}
			var got []string
			for _, rule := range h.CheckRules() {
				if rule.AppliesTo(fleetv1.WaveRollback) {
					got = append(got, string(rule.At)+" "+rule.Name)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
