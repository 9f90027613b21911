// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The previous hub's permission to start machines is still on the Cluster. In a large fleet, the next hub needs seconds
// for its first decision.
func TestNoMachineStartsIfTheRolloutWasStoppedAfterAHubCrash(t *testing.T) {
	t.Parallel()
	f := failingFleet(t)
	points := samplePoints(t, f.crashPoints(f.operate))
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

func TestAPausedPolicyIsPlannedAndStopsAtTheNextMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"))
	pause, unpause := func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }, func(s *fleetv1.RolloutPolicySpec) { s.Paused = false }
	f.apply(inPlace(), pause)
	f.wantPhase(fleetv1.RolloutPaused, "0/1")
	f.wantRefreshes("eu", 0, 0, 0, 0)
	if intent, left := f.upgrade("eu").Spec.Intent, f.Leftovers(mgmt); intent != fleetv1.IntentWait || len(left) > 0 {
		t.Errorf("the cluster has the intent %s and the annotations %q", intent, left)
	}

	f.edit(unpause)
	f.awaitStart("eu-cp")
	f.edit(pause)
	f.wantPhase(fleetv1.RolloutPaused, "0/1")
	f.await(0, "eu", "^Holding Paused")
	f.wantRefreshes("eu", 1, 0, 0, 0)

	f.edit(unpause)
	f.wantUpgradedOnce()
}

func TestNoPoolStartsBeforeARestartedHubHasSeenAFreeze(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}})
	f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}})
	f.awaitStart("-cp")
	f.StopHub()
	freeze := f.freeze()
	f.Run(8 * time.Minute)
	f.StartHub().Stuck = []string{"Rollout"}
	f.Run(30 * time.Second)
	f.Hub.Stuck = nil
	f.Run(time.Hour)
	f.wantGroupOrder("cp")
	f.Delete(freeze)
	f.wantSuccess()
}
