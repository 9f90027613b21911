// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// countingMethod counts the writes of permissions.
type countingMethod struct {
	method.Method
	writes int
}

func (m *countingMethod) Prepare(context.Context, method.Upgrade, cluster.Step) error {
	m.writes++
	return nil
}

func TestStatusWritesWaitForTheStopsOfOtherClusters(t *testing.T) {
	type turn struct {
		at      time.Duration
		upgrade types.UID
		action  cluster.Action
	}
	const ms, stop, status = time.Millisecond, cluster.SetPermission, cluster.None
	for name, c := range map[string]struct {
		turns []turn
		// want has the writes so far, and whether the last turn waits.
		want string
	}{
		"a single cluster reports at once":   {[]turn{{0, "a", stop}, {ms, "a", status}}, "1 false"},
		"an outdated cache repeats no write": {[]turn{{0, "a", stop}, {ms, "a", stop}}, "1 true"},
		"a write that was lost is repeated":  {[]turn{{0, "a", stop}, {maxWaitAfterStop, "a", stop}}, "2 true"},
		"another cluster has just stopped":   {[]turn{{0, "a", stop}, {ms, "b", stop}, {2 * ms, "a", status}}, "2 true"},
		"the stops are over":                 {[]turn{{0, "a", stop}, {ms, "b", stop}, {ms + stopQuietPeriod, "a", status}}, "2 false"},
		"the stops do not end":               {[]turn{{0, "a", stop}, {maxWaitAfterStop - ms, "b", stop}, {maxWaitAfterStop, "a", status}}, "2 false"},
		"a cluster that was not stopped":     {[]turn{{0, "b", stop}, {ms, "a", status}}, "1 false"},
	} {
		t.Run(name, func(t *testing.T) {
			start, m := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC), &countingMethod{}
			clock := clocktesting.NewFakePassiveClock(start)
			r, known, wait := &Reconciler{Clock: clock}, map[types.UID]*uncached{"a": {}, "b": {}}, time.Duration(0)
			for _, turn := range c.turns {
				cu := &fleetv1.ClusterUpgrade{}
				cu.UID, cu.Generation, cu.Spec.Intent, cu.Status.StartedAt = turn.upgrade, 2, fleetv1.IntentHold, fleetv1.WholeSeconds(start)
				clock.SetTime(start.Add(turn.at))
				s := &clusterSnapshot{Object: cu, method: m}
				wait = r.stopFirst(t.Context(), s, cluster.Step{Action: turn.action, Phase: policy.Holding}, known[turn.upgrade], clock.Now())
			}
			if diff := cmp.Diff(c.want, fmt.Sprint(m.writes, wait > 0)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
