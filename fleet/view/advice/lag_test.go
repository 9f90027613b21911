// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// laggingFleet changes expiringFleetYAML so that its cluster lacks a patch.
const laggingFleet = `
policy: {metadata: {name: prod}, status: {steps: [{minor: v1.33, rollout: prod-1}]}}
catalog: {status: {versions: [{version: v1.33.5, firstSeen: "2026-01-01T00:00:00Z"}]}}
`

func withRollout(phase fleetv1.RolloutPhase, deferredFor string) func(*hubstate.State) {
	return func(s *hubstate.State) {
		s.Rollouts = []*fleetv1.Rollout{{Name: "prod-1", Status: fleetv1.RolloutStatus{Phase: phase}}}
		if deferredFor != "" {
			s.ClusterUpgrades = []*fleetv1.ClusterUpgrade{{
				Spec:   fleetv1.ClusterUpgradeSpec{Rollout: fleetv1.LocalRef{Name: "prod-1"}, ManagementCluster: "mgmt"},
				Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeDeferred, Reason: deferredFor},
			}}
		}
	}
}

// withMinorUpgrade adds a rollout of another policy that is expected to start the cluster on a day in January.
func withMinorUpgrade(phase fleetv1.RolloutPhase, day int) func(*hubstate.State) {
	return func(s *hubstate.State) {
		ro := &fleetv1.Rollout{Name: "minor-1", Status: fleetv1.RolloutStatus{Phase: phase}}
		ro.Spec.Target.Version = "v1.34.2"
		s.Rollouts = []*fleetv1.Rollout{ro}
		s.ClusterUpgrades = []*fleetv1.ClusterUpgrade{{Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: ro.Name}, ManagementCluster: "mgmt", From: []string{"v1.33.4"},
			Predicted: &fleetv1.Prediction{StartAt: fleetv1.WholeSeconds(time.Date(2026, 1, day, 0, 0, 0, 0, time.UTC))},
		}}}
	}
}

func withStaging(minAge time.Duration, reason string) func(*hubstate.State) {
	return func(s *hubstate.State) {
		prod, staging := s.Policies[0], s.Policies[0].DeepCopy()
		staging.Name = "staging"
		staging.Spec.Target.Follow.MinAge = &metav1.Duration{Duration: minAge}
		staging.Status.Steps[0].Reason = reason
		prod.Spec.Target.Follow.After = staging.Name
		prod.Status.Steps[0].Reason = policy.ReasonVersionNotVerified
		s.Policies = append(s.Policies, staging)
	}
}

func TestWhatExplainsALagOfEightDays(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*hubstate.State)
		listed Item
		want   string
	}{
		"nothing":                               {want: patchOverdue},
		"a pause":                               {change: func(s *hubstate.State) { s.Policies[0].Spec.Paused = true }},
		"an advancing rollout":                  {change: withRollout(fleetv1.RolloutProgressing, "")},
		"not one that waits for other clusters": {change: withRollout(fleetv1.RolloutCatchingUp, ""), want: patchOverdue},
		"not one that has deferred it":          {change: withRollout(fleetv1.RolloutProgressing, policy.ReasonClusterUnhealthy), want: patchOverdue},
		"a deferral by its owner":               {change: withRollout(fleetv1.RolloutCatchingUp, policy.ReasonDeferredByOwner)},
		"a closed window":                       {change: withRollout(fleetv1.RolloutCatchingUp, policy.ReasonWindowClosed)},
		"a minor upgrade in five days":          {change: withMinorUpgrade(fleetv1.RolloutProgressing, 14)},
		"not one in three weeks":                {change: withMinorUpgrade(fleetv1.RolloutProgressing, 30), want: patchOverdue},
		"not one that has halted":               {change: withMinorUpgrade(fleetv1.RolloutHalted, 14), want: patchOverdue},
		"the minAge of staging":                 {change: withStaging(25*time.Hour, "")},
		"not an idle staging":                   {change: withStaging(time.Hour, ""), want: patchOverdue},
		"a cancellation in staging":             {change: withStaging(time.Hour, policy.ReasonStepCancelled)},
		"an action for staging":                 {change: withStaging(time.Hour, ""), listed: Item{Policy: "staging"}},
		"an action for its management cluster":  {listed: Item{Kind: "ManagementCluster", Name: "mgmt"}},
		"not an action for another policy":      {listed: Item{Policy: "other"}, want: patchOverdue},
	} {
		t.Run(name, func(t *testing.T) {
			a := advisor{expiringState(t, laggingFleet), time.Date(2026, 1, 9, 0, 0, 0, 0, time.UTC)}
			if tc.change != nil {
				tc.change(a.State)
			}
			var got []string
			for _, item := range a.overdue(a.Policies[0], []Item{tc.listed}) {
				got = append(got, item.Reason)
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
