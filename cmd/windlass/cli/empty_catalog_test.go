// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestThePrintedStepFillsACatalogWithoutASource(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{Variables: []string{"amiID"}},
		virtual.Cluster{Name: "eu-1", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {}}")
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {
		target: {follow: {catalog: images}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}},
		clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}], anyTime: true}}`)
	s := newSession(t, e)
	command := s.expect(time.Hour, "NoClusters: catalog add")["catalog add"].Command("", "")
	s.windlass(strings.NewReplacer("windlass ", "", "v1.36.…", "v1.36.7", "=…", "=new").Replace(command))
	s.expect(time.Hour)
	golden.Equal(t, "testdata/catalog-without-source.txt", s.transcript.String())
}
