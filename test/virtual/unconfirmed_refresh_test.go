// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAClusterWithAnUnconfirmedRefreshIsPlannedDespiteItsVersion(t *testing.T) {
	t.Parallel()
	const candidate = "1.33-classic/candidate"
	for name, c := range map[string]struct {
		mc        virtual.ManagementCluster
		interrupt func(*fixture)
	}{
		"a move hides the result from the providers": {virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, func(f *fixture) {
			if _, err := f.Owner(mgmt, "eu").Move(mgmt, time.Second); err != nil {
				f.t.Fatal(err)
			}
		}},
		"a pause hides it from the engine": {virtual.ManagementCluster{}, func(f *fixture) { f.Owner(mgmt, "eu").SetPaused(true) }},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, c.mc, virtual.Cluster{Name: "eu", ControlPlane: 1})
			f.Releases["channel="+candidate] = newVersion
			f.script("eu-cp-1", virtual.NeverAnswers, virtual.Succeeds)
			f.apply(fleetv1.Target{Channel: new(candidate), Version: newVersion}, noCanaries)
			f.Run(20 * time.Second)
			f.request("skip", fleetv1.VerbSkip, "eu")
			f.Run(2 * time.Second)
			c.interrupt(f)
			f.Run(2 * time.Hour)
			f.Owner(mgmt, "eu").SetPaused(false)
			f.Run(5 * time.Minute)

			f.retarget(inPlace())
			f.Run(3 * time.Hour)
			f.wantSent("channel=" + candidate + " " + stableTarget)
			f.await(0, "eu", "^Succeeded")
		})
	}
}
