// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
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
			if diff := cmp.Diff(tc.want, model.FleetVersionsAt(clusters, []*fleetv1.VersionCatalog{catalog}, time.Time{})[0].EndOfLife); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheDatesOfAManagedServiceApplyOnlyToItsClusters(t *testing.T) {
	var catalogs []*fleetv1.VersionCatalog
	for product, date := range map[string]string{"google-kubernetes-engine": "2026-04-11", "azure-kubernetes-service": "2026-05-31", "kubernetes": "2026-06-28"} {
		c := &fleetv1.VersionCatalog{}
		c.Name = product
		c.Spec.EndOfLifeURL = "https://example.com/products/" + product + "/"
		c.Status.Versions = []fleetv1.SeenVersion{{Version: "v1.33.4"}}
		c.Status.Minors = []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: date}}
		catalogs = append(catalogs, c)
	}
	for kind, want := range map[string]string{"GCPManagedControlPlane": "2026-04-11", "AzureManagedControlPlane": "2026-05-31", "KubeadmControlPlane": "2026-06-28"} {
		wc := &fleetv1.WorkloadCluster{}
		wc.Status.ControlPlane = &fleetv1.OwnerStatus{Kind: kind, ByKubelet: []fleetv1.VersionCount{{Name: "v1.33.4", Count: 1}}}
		got := model.FleetVersionsAt([]*fleetv1.WorkloadCluster{wc}, catalogs, time.Time{})[0].EndOfLife
		if diff := cmp.Diff(want, got.Format(time.DateOnly)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind, diff)
		}
	}
}
