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

// outage makes the Deployment of a cluster unavailable for a while.
func (f *fixture) outage(cluster string, lasts time.Duration) {
	f.SetWorkloads(mgmt, cluster, virtual.WorkloadsBroken)
	f.After(lasts, func() { f.SetWorkloads(mgmt, cluster, virtual.WorkloadsAvailable) })
}

// outageAfterUpgrade publishes the image a, and starts an outage when a cluster has it.
func (f *fixture) outageAfterUpgrade(cluster string, lasts time.Duration) {
	f.setImages("a")
	f.await(4*time.Hour, cluster, "^Verifying")
	f.outage(cluster, lasts)
}

// outageScenarios start with the canary eu1, and the clusters eu2 and eu3.
var outageScenarios = map[string]func(*fixture){
	"the soak starts again, also after a restart of the hub": func(f *fixture) {
		f.outageAfterUpgrade("eu1", 30*time.Minute)
		f.Run(25 * time.Minute)
		f.wantAdvice("^$")
		f.StartHub()
		f.wantFleet(2*time.Hour, 1, "a", initial, initial)
		f.wantFleet(time.Hour, 1, "a", "a", "a")
		f.wantRecoveries(fleetv1.VerbRetry)
	},
	"no other cluster starts meanwhile": func(f *fixture) {
		f.edit(checkIn("rest", fleetv1.AfterCluster, "workloads"))
		f.Owner(mgmt, "eu3").SetPaused(true)
		f.outageAfterUpgrade("eu2", 110*time.Minute)
		f.Run(20 * time.Minute)
		f.Owner(mgmt, "eu3").SetPaused(false)
		f.wantFleet(85*time.Minute, 1, "a", "a", initial)
		f.wantAdvice("^$")
		f.wantFleet(time.Hour, 1, "a", "a", "a")
		f.wantRecoveries(fleetv1.VerbRetry)
	},
	"a longer failure stands": func(f *fixture) {
		f.outageAfterUpgrade("eu1", 125*time.Minute)
		f.wantFleet(5*time.Hour, 1, "a", initial, initial)
		f.wantAdvice("^SoakCheckFailed")
		f.wantRecoveries()
	},
	"a second failure stands": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.AfterCluster, "workloads"))
		f.outageAfterUpgrade("eu1", 30*time.Minute)
		f.Run(time.Hour)
		f.outage("eu1", 30*time.Minute)
		f.wantFleet(3*time.Hour, 1, "a", initial, initial)
		f.wantAdvice("^SoakCheckFailed")
	},
	"the next image is forgiven again": func(f *fixture) {
		f.outageAfterUpgrade("eu1", 30*time.Minute)
		f.wantFleet(3*time.Hour, 1, "a", "a", "a")
		f.setImages("b")
		f.Run(time.Hour)
		f.outage("eu1", 30*time.Minute)
		f.wantFleet(3*time.Hour, 2, "b", "b", "b")
	},
	"a failed Job stands": func(f *fixture) {
		f.edit(checkIn(fleetv1.WaveCanaries, fleetv1.AfterCluster, "smoke"))
		f.outageAfterUpgrade("eu1", 30*time.Minute)
		f.Run(time.Hour)
		f.wantAdvice("^CanaryFailed")
	},
	"manual recovery forgives nothing": func(f *fixture) {
		f.edit(manual)
		f.outageAfterUpgrade("eu1", 30*time.Minute)
		f.Run(time.Hour)
		f.wantAdvice("^SoakCheckFailed")
	},
	"staging pauses production, and requires action only the second time": func(f *fixture) {
		f.addStaging("eu3")
		f.keepValues()
		f.setImages("a")
		f.Run(7 * time.Hour)
		f.outage("eu3", 110*time.Minute)
		f.wantFleet(105*time.Minute, 2, "a", initial, "a")
		f.wantAdvice("^$")
		f.freeze()
		f.Run(15 * time.Minute)
		f.outage("eu3", time.Hour)
		f.Run(50 * time.Minute)
		f.wantAdvice("VersionSuspended")
	},
	"staging requires no action before production has started": func(f *fixture) {
		f.addStaging("eu3")
		f.setImages("a")
		f.Run(time.Hour)
		f.outage("eu3", 110*time.Minute)
		f.Run(105 * time.Minute)
		f.wantAdvice("^$")
		f.wantFleet(7*time.Hour, 2, "a", "a", "a")
	},
}

func TestAReadOnlyCheckIsForgivenOnce(t *testing.T) {
	t.Parallel()
	for name, scenario := range outageScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "eu2", "eu3")
			f.OnChange = func(_, _ client.Object) {}
			scenario(f)
		})
	}
}
