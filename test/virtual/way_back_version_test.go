// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestNoImageIsRestoredUnderAVersionThatItNeverRan(t *testing.T) {
	t.Parallel()
	const ownersVersion = "v1.34.2"
	for name, target := range map[string]func(f *fixture, version string) fleetv1.Target{
		"named templates": func(f *fixture, version string) fleetv1.Target {
			f.Owner(mgmt, "eu").AddTemplate("for-"+version, "bad")
			templates := fleetv1.MachineTemplates{ControlPlane: "for-" + version, Workers: "for-" + version}
			return fleetv1.Target{Version: version, ClusterAPI: &fleetv1.ClusterAPITarget{Templates: templates}}
		},
		"copied templates": func(f *fixture, version string) fleetv1.Target {
			f.PublishImage("bad-"+version, virtual.Image{Kubelet: version, NeverBoots: true})
			return withImages(version, "bad-"+version)
		},
	} {
		t.Run(name, func(t *testing.T) {
			eu := onVSphere("eu")
			eu.Pools = []int{1}
			f := newFixture(t, virtual.ManagementCluster{CopyTemplates: []string{vsphereKind}, RollbackPatches: true}, eu)
			f.apply(target(f, newVersion))
			f.await(2*time.Hour, "eu", "^Failed")
			if err := f.Owner(mgmt, "eu").Upgrade(ownersVersion); err != nil {
				t.Fatal(err)
			}
			f.Run(time.Minute)
			next := target(f, ownersVersion)
			next.MinorUpgrade = fleetv1.MinorUpgradeAllow
			f.retarget(next)
			f.Run(time.Minute)
			f.await(3*time.Hour, "eu", "^Failed")
			f.requestRollback("eu", "^Refused .*eu-cp is not known to have run its previous image with "+ownersVersion)
		})
	}
}
