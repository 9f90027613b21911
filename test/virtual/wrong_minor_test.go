// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const olderMinor, newerMinor = "v1.32.9", "v1.34.2"

// withWrongImage has a cluster to which a policy has written newVersion, with an image of another kubelet for one pool or for all.
// The catalog has a correction since, and a release of that kubelet's minor version.
func withWrongImage(t *testing.T, kubelet, pool string) *fixture {
	t.Helper()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{1} })
	f.PublishImage("wrong", virtual.Image{Kubelet: kubelet})
	f.PublishImage("right", virtual.Image{Kubelet: newVersion})
	target := withImages("", "${values.image}")
	if pool != "" {
		target = withImages("", "right", fleetv1.TemplateImage{Pool: pool, Value: "${values.image}"})
	}
	target.Follow = &fleetv1.Follow{Catalog: "upstream"}
	f.setValues(newVersion, "wrong")
	f.apply(target, automatic)
	f.await(3*time.Hour, "eu", "^Failed")
	f.setValues(newVersion, "right")
	f.setValues("v1.32.10", "older")
	f.setValues("v1.34.3", "newer")
	return f
}

func (f *fixture) wantCorrected() {
	f.t.Helper()
	f.Run(time.Hour)
	f.wantAdvice("^$")
	f.wantFleet(0, 2, "right")
	if diff := cmp.Diff([]string{newVersion}, f.versions()); diff != "" {
		f.t.Errorf("kubelets (-want +got):\n%s", diff)
	}
}

func TestAnImageOfTheWrongMinorVersionIsCorrected(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ kubelet, pool string }{
		"an older control plane": {olderMinor, ""},
		"older workers":          {olderMinor, "md"},
		"newer workers":          {newerMinor, "md"},
	} {
		t.Run(name, func(t *testing.T) { withWrongImage(t, c.kubelet, c.pool).wantCorrected() })
	}
}

func TestAControlPlaneWithANewerImageIsLeftToItsOwner(t *testing.T) {
	t.Parallel()
	f := withWrongImage(t, newerMinor, "")
	f.wantFleet(time.Hour, 2, firstImage+"+wrong")
	f.wantAdvice("KubeadmControlPlane/eu-cp has version v1.33.9 but runs kubelet v1.34.2")

	f.Owner(mgmt, "eu").AddTemplate("corrected", "right")
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "corrected", "spec", "machineTemplate", "spec", "infrastructureRef", "name")
	f.SetField(mgmt, machineDeployment, "eu-md", "corrected", "spec", "template", "spec", "infrastructureRef", "name")
	f.wantCorrected()
}
