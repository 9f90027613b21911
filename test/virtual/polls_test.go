// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// rollOutOverTwoDays has a canary whose soak is restarted once, and a second cluster that waits for the next window. It returns the
// time and object of each write, except that it only counts those that renew the result of a check.
func rollOutOverTwoDays(t *testing.T, everyPoll bool) (writes []string, heartbeats int) {
	t.Helper()
	f := checkedFleet(t, replaceWith("good"), at(fleetv1.Soak, "workloads"))
	f.EveryPoll = everyPoll
	f.OnChange = func(before, after client.Object) {
		previous, existed := before.(*fleetv1.CheckRun)
		current, exists := after.(*fleetv1.CheckRun)
		switch {
		case existed && exists && previous.Status.Since.Equal(current.Status.Since):
			heartbeats++
		case after != nil:
			writes = append(writes, fmt.Sprint(f.Clock.Since(fakeapi.Start), " ", fakeapi.KindOf(after), " ", after.GetName()))
		}
	}
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(187) })
	f.openDailyFor(60)
	f.After(103*time.Minute, func() { f.EditNode("canary-cp-2", func(n *virtual.Node) { n.NotReady = true }) })
	f.After(105*time.Minute, func() { f.EditNode("canary-cp-2", func(n *virtual.Node) { n.NotReady = false }) })
	f.Run(30 * time.Hour)
	if got := f.rollout().Status; got.Phase != fleetv1.RolloutSucceeded {
		t.Fatalf("the rollout is %s: %+v", got.Phase, got.Waiting)
	}
	return writes, heartbeats
}

func TestSkippingIdlePollsMovesNoWrite(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	want, allHeartbeats := rollOutOverTwoDays(t, true)
	got, heartbeats := rollOutOverTwoDays(t, false)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("writes (-with every poll +without idle ones):\n%s", diff)
	}
	if heartbeats > allHeartbeats/4 {
		t.Errorf("%d of %d heartbeats are left, want at most a quarter", heartbeats, allHeartbeats)
	}
}
