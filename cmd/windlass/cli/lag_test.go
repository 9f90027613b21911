// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestImagesThatNeverQualifyAreListedUntilTheCatalogKeepsThem(t *testing.T) {
	e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}},
		virtual.Cluster{Name: "eu-1", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {keepValuesFor: 0s, versions: [{version: v1.33.4}]}}")
	s.addPolicy("prod", "target: {clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}, follow: {catalog: upstream, minAge: 30h}}",
		"clusters: {all: true}", oneWave)
	publish := func(n int) {
		(&session{t: t, env: e}).windlass(fmt.Sprintf("catalog add upstream v1.33.4 --value image=ami-%d", n))
	}
	for n := range 8 {
		publish(n)
		e.Run(24 * time.Hour)
	}
	publish(8)
	s.expect(5 * time.Hour)
	step := s.expect(2*time.Hour, "ImagesTooFrequent: patch")["patch"]
	s.windlass("versions")

	patch := client.RawPatch(types.MergePatchType, []byte(step.Flags[len(step.Flags)-1]))
	if err := e.Operator().Patch(t.Context(), virtual.List[*fleetv1.VersionCatalog](e)[0], patch); err != nil {
		t.Fatal(err)
	}
	s.expect(17 * time.Hour)
	for n := 9; n < 15; n++ { // The policy installs a replaced image once the catalog shows a week of them.
		publish(n)
		e.Run(24 * time.Hour)
	}
	publish(15)
	e.Run(8 * time.Hour)
	s.windlass("versions")
	s.windlass("versions -o yaml")
	golden.Equal(t, "testdata/stop-frequent-images.txt", s.transcript.String())
}
