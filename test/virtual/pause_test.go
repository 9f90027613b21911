// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The previous hub's permission to start machines is still on the Cluster. In a large fleet, the next hub needs seconds
// for its first decision.
func TestNoMachineStartsIfTheRolloutWasStoppedWhileTheHubWasDown(t *testing.T) {
	t.Parallel()
	f := failingFleet(t)
	points := f.crashPoints(f.operate)
	for name, stop := range map[string]func(*fixture){
		"by a pause":  func(f *fixture) { f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }) },
		"by a Freeze": func(f *fixture) { f.freeze() },
		"by a cancel": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
	} {
		t.Run(name, func(t *testing.T) {
			for _, point := range points {
				f := point.fork(t)
				if name == "by a cancel" && f.rollout().Name == "" {
					continue // there is nothing to cancel yet
				}
				stop(f)
				before := f.refreshes()
				f.StartHub().Slow = true
				f.Run(10 * time.Minute)
				if begun := f.refreshes() - before; begun > 0 || len(f.Engines) == 0 {
					t.Errorf("the hub crashed %s: the next one starts %d refreshes and %d engines", point.text, begun, len(f.Engines))
				}
			}
		})
	}
}
