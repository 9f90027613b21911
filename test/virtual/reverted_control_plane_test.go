// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAControlPlaneThatIsSetBackBehindAHeldPoolIsNamed(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{3}, Class: true})
	f.apply(to(newVersion))
	f.awaitStart("-md")
	freeze := f.freeze()
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
	f.Run(time.Hour)
	f.Delete(freeze)
	f.await(time.Hour, "eu", "eu-cp was set back to "+virtual.InitialVersion+".*Set spec.version of KubeadmControlPlane/eu-cp to "+newVersion)

	f.await(3*time.Hour, "eu", "^Failed")
	f.Run(10 * time.Minute)
	var versions []string
	for _, hold := range advice.HoldsOf(virtual.List[*fleetv1.WorkloadCluster](f.Env)[0], nil) {
		versions = append(versions, hold.Version)
	}
	if diff := cmp.Diff([]string{newVersion}, versions); diff != "" {
		t.Errorf("versions that releasing the holds installs (-want +got):\n%s", diff)
	}

	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", newVersion, "spec", "version")
	f.request("retry", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
}
