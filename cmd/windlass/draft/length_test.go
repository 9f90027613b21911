// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/golden"
)

func read(t *testing.T, text string) *model.Snapshot {
	t.Helper()
	objects, err := input.Read(strings.NewReader(text), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

func inPlace(name string, edits ...func(*fleetv1.WorkloadCluster)) *fleetv1.WorkloadCluster {
	wc := cluster(name, "v1.34.1", "unknown", map[string]string{"tier": "prod"})
	for _, edit := range edits {
		edit(wc)
	}
	return wc
}

func TestTheDraftForOneKindOfClusterHasAtMost35Lines(t *testing.T) {
	templates := func(kind string, fields ...fleetv1.ImageField) func(string) *fleetv1.WorkloadCluster {
		return func(name string) *fleetv1.WorkloadCluster {
			wc := withTemplates(name, "", kind+"MachineTemplate", fields, fields)
			wc.Labels[fleetv1.InfrastructureLabel] = strings.ToLower(kind)
			wc.Labels[fleetv1.DistributionLabel] = "kubeadm"
			return wc
		}
	}
	for kind, newCluster := range map[string]func(string) *fleetv1.WorkloadCluster{
		"in-place": func(name string) *fleetv1.WorkloadCluster { return inPlace(name) },
		"replaced": func(name string) *fleetv1.WorkloadCluster { return replaced(name) },
		"variable": func(name string) *fleetv1.WorkloadCluster { return kubeadm(name, "v1.33.4", "os-v1.33.4") },
		"vsphere":  templates("VSphere", fleetv1.ImageField{Field: "template", Value: "os-v1.33.4", Role: fleetv1.ImageRoleImage}),
		"metal3": templates("Metal3",
			fleetv1.ImageField{Field: "image.url", Value: "https://example.com/os", Role: fleetv1.ImageRoleImage},
			fleetv1.ImageField{Field: "image.checksum", Value: "sum", Role: fleetv1.ImageRoleChecksum}),
	} {
		t.Run(kind, func(t *testing.T) {
			objects := hub()
			for i := range 40 {
				objects.WorkloadClusters = append(objects.WorkloadClusters, newCluster(fmt.Sprint("eu-", i+1)))
			}
			for _, r := range []draft.Request{{Follow: true}, {Target: "v1.34.2"}} {
				r.Namespace = "fleet"
				r.Window = "Sat 22:00-04:00"
				r.Zone = "Europe/Berlin"
				text, err := yamlOf(r, objects)
				if lines := strings.Count(text, "\n"); err != nil || lines > 35 {
					t.Errorf("%d lines, error %v:\n%s", lines, err, text)
				}
				if r.Follow {
					golden.Equal(t, "testdata/follow-"+kind+".yaml", text)
				}
			}
		})
	}
}

func TestADraftIsTheShortestPolicy(t *testing.T) {
	want := fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "kubernetes"}, ClusterAPI: &fleetv1.ClusterAPITarget{}},
		Clusters: fleetv1.ClusterSelection{All: new(true)},
		Canaries: fleetv1.Canaries{Names: []string{"mgmt-eu/shop/test"}},
		AnyTime:  new(true),
	}
	unlabeled := func(wc *fleetv1.WorkloadCluster) { delete(wc.Labels, "tier") }
	got := read(t, followDraft(t, replaced("eu"), replaced("test", unlabeled)).YAML)
	if diff := cmp.Diff(want, got.Policies[0].Spec); diff != "" || len(got.Checks) > 0 {
		t.Errorf("%d Checks; the policy (-want +got):\n%s", len(got.Checks), diff)
	}
}

func TestNamesThatYAMLWouldMisreadAreQuoted(t *testing.T) {
	text, err := yamlOf(draft.Request{Name: "no", Namespace: "2024", Follow: true, Window: "daily 01:00-05:00"}, hubIn("2024", replaced("eu")))
	if err != nil {
		t.Fatal(err)
	}
	if p := read(t, text).Policies[0]; p.Name != "no" || p.Namespace != "2024" {
		t.Errorf("got\n%s", text)
	}
}

func hubIn(namespace string, wc *fleetv1.WorkloadCluster) *model.Snapshot {
	objects := hub(wc)
	objects.ManagementClusters[0].Namespace = namespace
	wc.Namespace = namespace
	return objects
}

func TestOnlyACatalogWithoutASourceNeedsTheFieldRevisions(t *testing.T) {
	for source, want := range map[fleetv1.VersionSource]bool{fleetv1.SourceSnap: false, "": true} {
		objects := hub(inPlace("eu"))
		objects.Catalogs = []*fleetv1.VersionCatalog{{Name: "own", Spec: fleetv1.VersionCatalogSpec{Source: source}}}
		text, err := yamlOf(draft.Request{Namespace: "fleet", Follow: true, FromCatalog: "own"}, objects)
		if err != nil || strings.Contains(text, "revisions: true") != want {
			t.Errorf("with source %q: %v\n%s", source, err, text)
		}
	}
}
