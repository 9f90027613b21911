// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// soakingFleet returns a checkedFleet whose canary has soaked for two minutes of an hour.
func soakingFleet(t *testing.T, target fleetv1.Target, checks ...fleetv1.PolicyCheck) *fixture {
	t.Helper()
	f := checkedFleet(t, target, checks...)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(60)
		s.Upgrade.Machine = &fleetv1.PolicyMachine{Expected: minutes(2)}
	})
	f.await(time.Hour, "canary", "^Succeeded")
	f.Run(2 * time.Minute)
	return f
}

// wantStartAsPredicted finishes the rollout, and compares the start of its last cluster with the present forecast.
func (f *fixture) wantStartAsPredicted() {
	f.t.Helper()
	predicted := f.upgrade("rest").Spec.Predicted
	if predicted == nil {
		f.t.Fatal("the cluster has no spec.predicted")
	}
	f.RunUntil(4*time.Hour, func() bool { return f.rollout().Status.EndedAt != nil })
	f.wantState("in the end", allSucceeded)
	f.wantNear("the cluster started", f.upgrade("rest").Status.StartedAt, predicted.StartAt)
}

func (f *fixture) wantNear(what string, got, want *metav1.Time) {
	f.t.Helper()
	if got.Sub(fleetv1.Instant(want)).Abs() > 10*time.Minute { // The hub does not write smaller changes.
		f.t.Errorf("%s at %s, but was expected to at %v", what, got, want)
	}
}

func TestTheWaveAfterASoakIsForecastAndAnnounced(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		target fleetv1.Target
		checks []fleetv1.PolicyCheck
	}{
		"in place":                {target: inPlace()},
		"by replacement":          {target: replaceWith("good")},
		"with a Soak check":       {inPlace(), []fleetv1.PolicyCheck{at(fleetv1.Soak, "workloads")}},
		"with a BeforeWave check": {inPlace(), []fleetv1.PolicyCheck{at(fleetv1.BeforeWave, "workloads")}},
	} {
		t.Run(name, func(t *testing.T) {
			f := soakingFleet(t, c.target, c.checks...)
			eta := f.rollout().Status.ETA
			f.wantStartAsPredicted()
			f.wantNear("the rollout ended", f.rollout().Status.EndedAt, eta)
			notices := slices.DeleteFunc(f.Events[f.rollout().Name], func(e string) bool { return !strings.HasPrefix(e, "WaveBeginsSoon") })
			if len(notices) != 1 || !strings.Contains(notices[0], "wave rest starts in 15m") {
				t.Errorf("the notices are %q, want one for the wave rest, 15 minutes ahead", notices)
			}
		})
	}
}

func TestTheForecastFollowsAChangeDuringTheSoak(t *testing.T) {
	t.Parallel()
	const hold = "fleet.windlass.dev/hold"
	for name, change := range map[string]func(*fixture){
		"the owner defers the cluster": func(f *fixture) {
			until := f.Clock.Now().Add(3 * time.Hour).Format(time.RFC3339)
			f.Annotate(mgmt, "Cluster", "rest", map[string]string{"fleet.windlass.dev/defer-until": until})
		},
		"the owner ends a hold": func(f *fixture) {
			f.Annotate(mgmt, "Cluster", "rest", map[string]string{hold: "sale"})
			f.Run(5 * time.Minute)
			if predicted := f.upgrade("rest").Spec.Predicted; predicted != nil && predicted.StartAt.Sub(f.Clock.Now()) < day {
				f.t.Errorf("a cluster on hold is expected at %s", predicted.StartAt)
			}
			f.Annotate(mgmt, "Cluster", "rest", nil, hold)
		},
		"a check fails briefly, which restarts the soak": func(f *fixture) {
			f.Run(30 * time.Minute)
			f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
			f.Run(2 * time.Minute)
			f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := soakingFleet(t, inPlace(), at(fleetv1.Soak, "workloads"))
			change(f)
			f.Run(5 * time.Minute)
			f.wantStartAsPredicted()
		})
	}
}
