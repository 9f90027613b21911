// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestEachWaitForValuesIsListedUntilItsStepResolvesIt(t *testing.T) {
	const target = "target: {clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}, follow: {catalog: upstream"
	e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}})
	for _, name := range []string{"eu-1", "us-1", "us-2"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID", Labels: map[string]string{"region": name[:2]}})
	}
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.4}]}}")
	s.windlass("catalog add upstream v1.33.4 --value image=initial -l region=eu")
	s.addPolicy("staging", target+"}}", "clusters: {names: [mgmt/shop/eu-1]}", oneWave)
	s.addPolicy("prod", target+", after: staging}}", "clusters: {selector: {matchLabels: {region: us}}}", oneWave)

	add := s.expect(time.Minute, "ValueMissing: catalog add edit")["catalog add"]
	s.windlass(strings.ReplaceAll(strings.Join(add.Words(), " "), "…", "ami-us1"))
	s.expect(time.Minute, "ValuesNotVerified: annotate edit edit") //nolint:dupword // both policies; staging has no rollout to restart
	s.windlass("catalog add upstream v1.33.4 --value image=ami-eu1 -l region=eu")
	s.expect(time.Hour)

	s.windlass("catalog add upstream v1.33.4 --value image=ami-us2")
	s.take(s.expect(time.Minute, "ValuesNotVerified: restart edit edit")["restart"]) //nolint:dupword // both policies
	e.Run(time.Minute)
	s.windlass("skip prod us-2 --reason=test")
	s.take(s.expect(time.Hour, "LeftBehind: restart")["restart"])
	s.expect(time.Hour)
	golden.Equal(t, "testdata/stop-values.txt", s.transcript.String())
}

func TestARolloutWhoseValuesWereRemovedAsksForThem(t *testing.T) {
	e := virtual.NewFleet(t, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}})
	for _, name := range []string{"eu-1", "eu-2"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	}
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.4, values: [{name: image, value: ami-1}]}]}}")
	s.addPolicy("prod", "target: {clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}, follow: {catalog: upstream}}", "clusters: {all: true}", oneWave)
	e.Run(time.Minute)
	s.windlass("skip prod eu-2 --reason=test")
	s.expect(time.Hour, "LeftBehind: restart")
	e.Delete(virtual.List[*fleetv1.VersionCatalog](e)[0])
	s.expect(time.Minute, "CatalogUnavailable: apply", "LeftBehind: apply")
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.4}]}}")
	add := s.expect(time.Minute, "ValueMissing: catalog add edit", "LeftBehind: catalog add")["catalog add"]
	s.windlass(strings.ReplaceAll(strings.Join(add.Words(), " "), "…", "ami-2"))
	s.expect(time.Hour)
}
