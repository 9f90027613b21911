// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package crash_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The permission of the last hub is still on the cluster. In a large fleet the next one needs seconds for its first decision.
func TestLaw22_NoMachineBeginsThatWasPausedWhileNoHubRan(t *testing.T) {
	t.Parallel()
	_, points, copies := crashPoints()
	for i, w := range copies {
		p := w.objects["RolloutPolicy/"+namespace+"/k8s"].(*fleetv1.RolloutPolicy).DeepCopy()
		p.Spec.Paused = true
		w.put(p)
		before, h := w.refreshes(), w.newHub()
		h.slow = true
		h.runFor(10 * time.Minute)
		if begun := w.refreshes() - before; begun > 0 || !h.engineRuns {
			t.Errorf("the hub ends %s: the next one begins %d refreshes; its engine runs: %t", points[i], begun, h.engineRuns)
		}
	}
}
