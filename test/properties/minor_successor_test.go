// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// endOfCanarySoak returns when the first wave of the only Rollout of a policy will have soaked.
func (f *stagedFleet) endOfCanarySoak(policy string) (until time.Time) {
	f.t.Helper()
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == policy && ro.Status.Waves[0].Soak != nil {
			until = fleetv1.Instant(ro.Status.Waves[0].Soak.Until)
		}
	}
	f.require(until.After(f.Clock.Now()), "the canary does not soak")
	return until
}

func TestASuccessorRepeatsNoLongSoakWhoseResultIsLate(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.publish(urgentPatch)
		f.publish(newerMinor)
		f.want(expedite + " " + newerMinor)
		f.wantOnly(time.Hour, newerMinor, "s1")
		f.Run(f.endOfCanarySoak("minor-1-34").Sub(f.Clock.Now()) - time.Second)

		f.Hub.Stuck = []string{"Rollout"}
		f.Run(3 * time.Minute)
		f.Hub.Stuck = nil
		f.Run(5 * time.Minute)
		f.wantRollouts("minor-1-34", nextMinor, newerMinor)
		f.approveMinor()
		f.wantOnly(time.Hour, newerMinor, "s1", "p1")
	})
}
