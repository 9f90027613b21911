// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAnEndOfLifeIsListedUntilItsStepsResolveIt(t *testing.T) {
	e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{})
	for _, name := range []string{"test-1", "eu-1"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1})
	}
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.7}], minors: [{minor: v1.33, endOfLife: '2026-10-02'}]}}")
	s.addPolicy("staging", "target: {follow: {catalog: upstream}, clusterAPI: {}}", "clusters: {names: [mgmt/shop/test-1]}", oneWave)
	s.addPolicy("prod", "target: {follow: {catalog: upstream, after: staging}, clusterAPI: {}}", "clusters: {names: [mgmt/shop/eu-1]}", oneWave)
	s.expect(11 * time.Hour)
	s.expect(time.Hour, "EndOfLife: catalog add policy new edit")
	s.windlass("explain eu-1")
	s.windlass("catalog add upstream v1.34.2")
	e.Run(time.Minute)

	draft := s.expect(0, "EndOfLife: policy new edit")["policy new"]
	objects, err := input.Read(strings.NewReader((&session{t: t, env: e}).windlass(strings.Join(draft.Words(), " "))), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	e.Create(objects.Policies[0])
	s.expect(time.Minute)
	s.windlass("explain eu-1")
	e.User = "approver"
	s.take(s.expect(25*time.Hour, "AwaitingApproval: approve")["approve"])
	s.expect(26 * time.Hour)
	s.windlass("versions")
	golden.Equal(t, "testdata/stop-end-of-life.txt", s.transcript.String())
}

func TestADraftPointsOutThatAnExistingCatalogHasNoDates(t *testing.T) {
	s := kubeadmSituation(t)
	s.StopHub() // It must not read the source.
	catalog := &fleetv1.VersionCatalog{Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes}}
	catalog.Name = "upstream"
	s.Create(catalog)
	s.prints("policy new --follow", "catalog: upstream", "no end-of-life dates", "!kind: VersionCatalog")
}

func TestADraftHasTheDatesOfEachManagedService(t *testing.T) {
	s := kubeadmSituation(t)
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "aks", Kind: virtual.AKS, MachinePools: []int{1}})
	s.AddCluster("mgmt-eu", virtual.Cluster{Name: "gke", Kind: virtual.GKE, MachinePools: []int{1}})
	s.Run(time.Minute)
	draft := s.prints("policy new --follow")
	objects, err := input.Read(strings.NewReader(draft), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for _, c := range objects.Catalogs {
		got[c.Name] = strings.TrimPrefix(c.Spec.EndOfLifeURL, "https://endoflife.date/api/v1/products/")
	}
	want := map[string]string{"aks": "azure-kubernetes-service", "gke": "google-kubernetes-engine", "kubernetes": "kubernetes"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
