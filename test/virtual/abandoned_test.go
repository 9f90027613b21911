// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAVersionThatAProviderSilentlyRefusesCanBeCorrected(t *testing.T) {
	t.Parallel()
	for name, after := range map[string]time.Duration{"after the timeout": 3 * time.Hour, "before the timeout": 100 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.AKSByASO, ControlPlane: 1})
			f.NoScaling = true
			f.apply(to("v1.34.0"))
			f.await(time.Minute, "eu", "^Progressing Upgrading")
			f.distort(virtual.AKSByASO, "eu", withField("ready", false))
			f.Run(after)
			f.retarget(to("v1.34.1"))
			f.Run(10 * time.Minute)
			if started := f.upgrade("eu").Status.StartedAt != nil; started != (after > 2*time.Hour) {
				t.Errorf("started is %t: %s", started, f.state("eu"))
			}
			f.await(time.Hour, "eu", "^Progressing Upgrading .*expected v1.34.1")
			f.NoScaling = false
			f.undistort()
			f.wantSuccess()
		})
	}
}

func TestAMachinePoolThatTimedOutGetsACorrectedTarget(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.AKSByASO, ControlPlane: 1, MachinePools: []int{2}})
	f.apply(to("v1.34.0"))
	f.awaitStart("-mp-")
	f.NoScaling = true
	f.await(3*time.Hour, "eu", "^Failed")
	f.retarget(to("v1.34.1"))
	f.Run(time.Minute)
	f.await(time.Hour, "eu", "^Progressing Upgrading .*expected v1.34.1")
}

func TestAHostedUpgradeOfAnotherClientIsNotTakenOver(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.AKSByASO, ControlPlane: 1})
	f.NoScaling = true
	f.SetField(mgmt, virtual.AKSByASO, "eu-cp", "v1.34.0", "spec", "version")
	f.distort(virtual.AKSByASO, "eu", withField("ready", false))
	f.apply(to("v1.34.1"))
	f.Run(3 * time.Hour)
	f.await(0, "eu", "^Deferred ForeignUpgrade .*set its spec.version to v1.34.1")
	f.SetField(mgmt, virtual.AKSByASO, "eu-cp", "v1.34.1", "spec", "version")
	f.await(time.Minute, "eu", "^Progressing")
	f.NoScaling = false
	f.undistort()
	f.wantSuccess()
}
