// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func expiringToken() *fleetv1.ManagementCluster {
	mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "eu"}
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: fleetv1.ExpiresSoonReason}}
	return mc
}

func TestAnExpiringTokenIsPosted(t *testing.T) {
	bodies := make(chan string, 1)
	recorder, _ := start(t, func(_ http.ResponseWriter, _ *http.Request, body string) { bodies <- body }, "/chat")
	polls := instantClock{clocktesting.NewFakeClock(noon), make(chan time.Duration)}
	r := &RequiredActions{Hub: fakeapi.Hub(t, expiringToken()).Build(), Events: recorder, Clock: polls}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go func() {
		defer close(polls.waits)
		if err := r.Start(ctx); err != nil {
			t.Error(err)
		}
	}()
	for range 3 {
		<-polls.waits
	}
	for range polls.waits {
		stop()
	}
	const want = `{"text":"ActionRequired: ManagementCluster eu in namespace fleet: the hub's credential for management cluster fleet/eu expires soon. ` +
		`For the next steps, run windlass status -n fleet (2026-12-01T12:00:00Z)"}`
	if diff := cmp.Diff(want, <-bodies); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestHowOftenARequiredActionIsReported(t *testing.T) {
	for name, tc := range map[string]struct {
		// minutes are the periods with and without the action, in turn.
		minutes []int
		want    int
	}{
		"in single polls":      {[]int{1, 1, 1}, 0},
		"for two hours":        {[]int{120}, 1},
		"again within an hour": {[]int{2, 59, 2}, 1},
		"again after an hour":  {[]int{2, 60, 2}, 2},
	} {
		recorder := events.NewFakeRecorder(200)
		now := clocktesting.NewFakeClock(noon)
		r := &RequiredActions{Events: recorder, Clock: now}
		for i, minutes := range tc.minutes {
			r.Hub = fakeapi.Hub(t).Build()
			if i%2 == 0 {
				r.Hub = fakeapi.Hub(t, expiringToken()).Build()
			}
			for range minutes {
				now.Step(time.Minute)
				if err := r.Poll(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
		}
		if diff := cmp.Diff(tc.want, len(recorder.Events)); diff != "" {
			t.Errorf("%s: events (-want +got):\n%s", name, diff)
		}
	}
}
