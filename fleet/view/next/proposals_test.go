// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

func TestWhichReleaseQualifiesByTheTenth(t *testing.T) {
	const next = "v1.35.9"
	day := func(d int) *metav1.Time { return fleetv1.WholeSeconds(time.Date(2027, 1, d, 0, 0, 0, 0, time.UTC)) }
	unverified := fleetv1.PolicyStep{Reason: policy.ReasonVersionNotVerified, Next: next}
	endsOn := func(d int) fleetv1.RolloutStatus {
		return fleetv1.RolloutStatus{Phase: fleetv1.RolloutProgressing, ETA: day(d)}
	}
	for name, c := range map[string]struct {
		step    fleetv1.PolicyStep
		staging fleetv1.RolloutStatus
		want    bool
	}{
		"one that waits only for the running rollout": {step: fleetv1.PolicyStep{Reason: policy.ReasonWaitingForStep, Next: next}, want: true},
		"one that is old enough on that day":          {step: fleetv1.PolicyStep{Reason: policy.ReasonVersionTooNew, Next: next, NotBefore: day(10)}, want: true},
		"not one that is still too new":               {step: fleetv1.PolicyStep{Reason: policy.ReasonVersionTooNew, Next: next, NotBefore: day(11)}},
		"none without a next release":                 {step: fleetv1.PolicyStep{Reason: policy.ReasonWaitingForStep}},
		"one that staging ends two days earlier":      {step: unverified, staging: endsOn(8), want: true},
		"not one whose minAge ends later":             {step: unverified, staging: endsOn(9)},
		"not one without an expected end":             {step: unverified, staging: fleetv1.RolloutStatus{Phase: fleetv1.RolloutProgressing}},
		"not one that has halted in staging":          {step: unverified, staging: fleetv1.RolloutStatus{Phase: fleetv1.RolloutHalted, ETA: day(8)}},
		"not one that staging has not started":        {step: fleetv1.PolicyStep{Reason: policy.ReasonVersionNotVerified, Next: "v1.35.10"}, staging: endsOn(8)},
	} {
		t.Run(name, func(t *testing.T) {
			ro := &fleetv1.Rollout{Name: "staging-1", Status: c.staging}
			staging := &fleetv1.RolloutPolicy{Name: "staging"}
			staging.Spec.Target.Follow = &fleetv1.Follow{Catalog: "k8s"}
			staging.Status.Steps = []fleetv1.PolicyStep{{Version: next, Rollout: ro.Name}}
			production := &fleetv1.RolloutPolicy{Name: "production"}
			production.Spec.Target.Follow = &fleetv1.Follow{Catalog: "k8s", After: staging.Name, MinAge: &metav1.Duration{Duration: 48 * time.Hour}}
			state := &hubstate.State{}
			state.Policies, state.Rollouts = []*fleetv1.RolloutPolicy{production, staging}, []*fleetv1.Rollout{ro}

			if got := NewFinder(state, day(1).Time).qualifiesBy(production, c.step, day(10).Time); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}
