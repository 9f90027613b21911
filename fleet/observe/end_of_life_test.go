// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

func TestAVersionHasUpstreamsEndOfLifeUnlessVendorsSupportAllItsClusters(t *testing.T) {
	catalog := &fleetv1.VersionCatalog{}
	catalog.Spec.EndOfLifeURL = "https://example.com/products/kubernetes"
	catalog.Status.Versions = []fleetv1.SeenVersion{{Version: "v1.33.4"}}
	catalog.Status.Minors = []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: "2026-06-28"}}
	upstream := time.Date(2026, 6, 28, 0, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		kinds []string
		want  time.Time
	}{
		"only a vendor":  {kinds: []string{"CK8sControlPlane"}},
		"a vendor first": {[]string{"CK8sControlPlane", "KubeadmControlPlane"}, upstream},
		"a vendor last":  {[]string{"KubeadmControlPlane", "CK8sControlPlane"}, upstream},
	} {
		t.Run(name, func(t *testing.T) {
			var clusters []*fleetv1.WorkloadCluster
			for _, kind := range tc.kinds {
				wc := &fleetv1.WorkloadCluster{}
				if err := yaml.Unmarshal([]byte("controlPlane: {kind: "+kind+", byKubelet: [{name: v1.33.4, count: 1}]}"), &wc.Status); err != nil {
					t.Fatal(err)
				}
				clusters = append(clusters, wc)
			}
			if diff := cmp.Diff(tc.want, observe.FleetVersions(clusters, []*fleetv1.VersionCatalog{catalog})[0].EndOfLife); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
