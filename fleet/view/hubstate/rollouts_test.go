// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func TestARestartedStepIsCurrentWhileItsPolicyListsTheOldRollout(t *testing.T) {
	p := &fleetv1.RolloutPolicy{Status: fleetv1.RolloutPolicyStatus{Number: 2, Steps: []fleetv1.PolicyStep{{Rollout: "Cancelled"}}}}
	s := &hubstate.State{Policies: []*fleetv1.RolloutPolicy{p}}
	for i, phase := range []fleetv1.RolloutPhase{fleetv1.RolloutCancelled, fleetv1.RolloutHalted} {
		ro := &fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Step: true, Number: int64(i + 1), Target: fleetv1.Target{Version: "v1.33.9"}}}
		ro.Name, ro.Status.Phase = string(phase), phase
		s.Rollouts = append(s.Rollouts, ro)
	}
	if diff := cmp.Diff(s.Rollouts[1:], s.Relevant()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAHaltedRolloutStaysRelevantWhileItsRecreatedPolicyHasNone(t *testing.T) {
	recreated, halted := &fleetv1.RolloutPolicy{}, &fleetv1.Rollout{}
	recreated.UID, halted.Spec.Policy.UID, halted.Status.Phase = "new", "old", fleetv1.RolloutHalted
	s := &hubstate.State{Policies: []*fleetv1.RolloutPolicy{recreated}, Rollouts: []*fleetv1.Rollout{halted}}
	if diff := cmp.Diff(s.Rollouts, s.Relevant()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
