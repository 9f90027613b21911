// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestCompare(t *testing.T) {
	type status = fleetv1.WorkloadClusterStatus
	ami := func(pool, value string) fleetv1.ClusterVariable {
		return fleetv1.ClusterVariable{Name: "amiID", Pool: pool, Value: value}
	}
	for name, c := range map[string]struct {
		change func(*status, *fleetv1.Target)
		want   ImageStatus
	}{
		"up to date":      {func(*status, *fleetv1.Target) {}, ImageStatus{Image: "ami-2", Newest: "ami-2"}},
		"an old variable": {func(s *status, _ *fleetv1.Target) { s.Variables[0].Value = "ami-1" }, ImageStatus{Image: "ami-1", Newest: "ami-2", Old: true}},
		"old machines":    {func(s *status, _ *fleetv1.Target) { s.ControlPlane.Outdated = 1 }, ImageStatus{Image: "ami-2", Newest: "ami-2", Old: true}},
		"an old override": {
			func(s *status, _ *fleetv1.Target) { s.Variables = append(s.Variables, ami("md", "ami-1")) },
			ImageStatus{Image: "ami-2, ami-1", Newest: "ami-2", Old: true},
		},
		"not in the inventory":         {func(s *status, _ *fleetv1.Target) { s.Variables = nil }, ImageStatus{Newest: "ami-2", Unknown: true}},
		"a policy for another version": {func(_ *status, t *fleetv1.Target) { t.Version = "v1.34.1" }, ImageStatus{Image: "ami-2"}},
		"an old template": {
			func(s *status, t *fleetv1.Target) {
				s.Variables, s.ClusterClass, t.ClusterAPI.Templates.ControlPlane = nil, "", "cp-${values.image}"
			},
			ImageStatus{Image: "cp-ami-1", Newest: "cp-ami-2", Old: true},
		},
		"only a catalog": {func(_ *status, t *fleetv1.Target) { t.ClusterAPI = nil }, ImageStatus{Image: "ami-2", Newest: "ami-2"}},
		"only a catalog, and a longer ID": {
			func(s *status, t *fleetv1.Target) { s.Variables[0].Value, t.ClusterAPI = "ami-20", nil },
			ImageStatus{Image: "ami-20", Newest: "ami-2", Old: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			wc, p, catalog := &fleetv1.WorkloadCluster{}, &fleetv1.RolloutPolicy{}, &fleetv1.VersionCatalog{}
			wc.Status.ClusterClass, wc.Status.Variables = "base", []fleetv1.ClusterVariable{ami("", "ami-2")}
			wc.Status.ControlPlane = &fleetv1.OwnerStatus{Version: "v1.33.4", MachineTemplate: "cp-ami-1"}
			p.Spec.Clusters.All, p.Spec.Target, catalog.Name = new(true), fleetv1.Target{Version: "v1.33.4", ValuesFrom: "images"}, "images"
			p.Spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{ami("", "${values.image}")}}
			catalog.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.33.4", Values: []fleetv1.ReleaseValue{{Name: "image", Value: "ami-2"}}}}
			c.change(&wc.Status, &p.Spec.Target)
			got := CompareImage(&model.Snapshot{
				WorkloadClusters: []*fleetv1.WorkloadCluster{wc}, ManagementClusters: []*fleetv1.ManagementCluster{{}},
				Policies: []*fleetv1.RolloutPolicy{p}, Catalogs: []*fleetv1.VersionCatalog{catalog},
			})
			if diff := cmp.Diff(c.want, got[wc]); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestABlockedImageMakesNoClusterOld(t *testing.T) {
	for name, c := range map[string]struct {
		runs     string
		retained bool
		want     ImageStatus
	}{
		"nothing else is known":      {"ami-1", false, ImageStatus{Image: "ami-1"}},
		"it has the retained image":  {"ami-1", true, ImageStatus{Image: "ami-1", Newest: "ami-1"}},
		"it lacks the retained one":  {"ami-0", true, ImageStatus{Image: "ami-0", Newest: "ami-1", Old: true}},
		"it has the blocked one now": {"ami-2", true, ImageStatus{Image: "ami-2", Newest: "ami-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			image := func(value string) []fleetv1.ClusterVariable {
				return []fleetv1.ClusterVariable{{Name: "amiID", Value: value}}
			}
			wc, p, catalog := &fleetv1.WorkloadCluster{}, &fleetv1.RolloutPolicy{}, &fleetv1.VersionCatalog{}
			wc.Status = fleetv1.WorkloadClusterStatus{ClusterClass: "base", Variables: image(c.runs), ControlPlane: &fleetv1.OwnerStatus{Version: "v1.33.4"}}
			p.Spec.Clusters.All = new(true)
			p.Spec.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "images"}, ClusterAPI: &fleetv1.ClusterAPITarget{Variables: image("${values.image}")}}
			p.Name = "k8s"
			catalog.Name = "images"
			if !c.retained {
				catalog.Spec.KeepValuesFor = &metav1.Duration{}
			}
			for day, value := range []string{"ami-1", "ami-2"} {
				catalog.Spec.Versions = []fleetv1.ListedVersion{
					{Version: "v1.33.4", Values: []fleetv1.ReleaseValue{{Name: "image", Value: value}}, BlockedValues: []string{"image=ami-2"}},
				}
				catalog.Status.Versions = model.WithListed(catalog, nil, time.Date(2026, 9, 1+day, 0, 0, 0, 0, time.UTC))
			}
			for basis, policies := range map[string][]*fleetv1.RolloutPolicy{"a policy": {p}, "only the catalog": nil} {
				got := CompareImage(&model.Snapshot{
					WorkloadClusters: []*fleetv1.WorkloadCluster{wc}, ManagementClusters: []*fleetv1.ManagementCluster{{}},
					Policies: policies, Catalogs: []*fleetv1.VersionCatalog{catalog},
				})
				if diff := cmp.Diff(c.want, got[wc]); diff != "" {
					t.Errorf("with %s (-want +got):\n%s", basis, diff)
				}
			}
		})
	}
}

func TestLabelsDifferByAnOmittedValue(t *testing.T) {
	label := func(last string) string {
		return ImageLabel(fleetv1.Target{Values: []fleetv1.ReleaseValue{{Value: "a"}, {Value: "b"}, {Value: last}}})
	}
	if c, d := label("c"), label("d"); c == d || !strings.HasPrefix(c, "a and 2 more") {
		t.Errorf("the labels are %q and %q", c, d)
	}
}
