// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAMachinePoolWithoutACountOfReadyNodesRequiresAction(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{3}})
	f.distort("MachinePool", "eu", func(s status) { delete(s, "deprecated") })
	f.apply(to("v1.34.2"))
	f.Run(26 * time.Hour)
	f.wantAdvice("how many of its Nodes are ready.*fleet.windlass.dev/exclude=true")
	if len(f.Created) > 0 {
		t.Fatalf("the cluster has started, with the new machines %q", f.Created)
	}

	f.Annotate(mgmt, "MachinePool", "eu-mp", map[string]string{"fleet.windlass.dev/exclude": "true"})
	f.Run(6 * time.Hour)
	if phase := f.rollout().Status.Phase; phase != fleetv1.RolloutSucceeded {
		t.Errorf("the rollout is %s: %s", phase, f.state("eu"))
	}
}

func TestAMachinePoolWithMachinesNeedsNoDeprecatedStatus(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, MachinePools: []int{3}, PoolMachines: true})
	f.distort("MachinePool", "eu", func(s status) { delete(s, "deprecated") })
	f.apply(to("v1.34.2"))
	f.wantUpgradedOnce()
}
