// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheDeniedCleanupOfAPausedClusterKeepsItsReason(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"the window closes": func(f *fixture) { f.openDailyFor(5) },
		"a Freeze starts":   func(f *fixture) { f.freeze() },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1, 1}})
			f.apply(inPlace())
			f.Run(25 * time.Second)
			f.Deny(mgmt, virtual.Denial{Code: 403})
			f.Owner(mgmt, "eu").SetPaused(true)
			f.Run(70 * time.Minute) // The permission expires, so the stop needs no write of its own.
			f.await(0, "eu", "RequestFailed")
			changes := 0
			f.OnChange = func(before, after client.Object) {
				previous, existed := before.(*fleetv1.ClusterUpgrade)
				if next, exists := after.(*fleetv1.ClusterUpgrade); existed && exists && previous.Status.Reason != next.Status.Reason {
					changes++
				}
			}
			stop(f)
			f.Run(10 * time.Minute)
			if changes > 2 {
				t.Fatalf("the reason has changed %d times: %s", changes, f.state("eu"))
			}
			f.wantAdvice(virtual.DenialText)
		})
	}
}
