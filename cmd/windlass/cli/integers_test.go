// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// templateSession has three clusters that follow the catalog images, and one without a policy. All have the integer 100 as their image.
func templateSession(t *testing.T) *session {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{Variables: []string{"templateID"}})
	for _, name := range []string{"eu-1", "eu-2", "us-1", "za-1"} {
		e.AddCluster(mgmt, virtual.Cluster{
			Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "templateID", Image: "100", Labels: map[string]string{"region": name[:2]},
		})
	}
	s := newSession(t, e)
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: images}, spec: {versions: [{version: v1.33.4, values: [{name: image, value: '100'}]}]}}")
	s.addPolicy("prod", "target: {follow: {catalog: images, minAge: 24h}, clusterAPI: {variables: [{name: templateID, value: '${values.image}'}]}}",
		"clusters: {names: [mgmt/shop/eu-1, mgmt/shop/eu-2, mgmt/shop/us-1]}", oneWave)
	e.Run(time.Minute)
	return s
}

// mentions reports whether some output has a phrase, wherever its lines are wrapped.
func mentions(output, phrase string) bool {
	return strings.Contains(strings.Join(strings.Fields(output), " "), phrase)
}

func TestPlanPredictsThatAnIntegerVariableIsRefused(t *testing.T) {
	type result struct{ Refused, Succeeds bool }
	for value, want := range map[string]result{"101": {Succeeds: true}, "null": {Refused: true}, "0101": {Refused: true}} {
		t.Run(value, func(t *testing.T) {
			s := templateSession(t)
			s.windlass("catalog add images v1.33.4 --value image=" + value)
			out := s.windlass("plan prod")
			got := result{mentions(out, "waits ("+policy.Phrase(policy.ReasonVersionRefused)+"), because variable templateID is an integer"), mentions(out, "Succeeded")}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, out)
			}
		})
	}
}

func TestAnInventoryFromFilesTellsIntegersFromStrings(t *testing.T) {
	const cluster = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: eu-1, namespace: shop}
spec:
  topology:
    classRef: {name: base}
    version: v1.33.4
    variables: [{name: templateID, value: 100}, {name: imageID, value: "100"}, {name: pin, value: 1234}]
`
	s := newSession(t, virtual.New(t, fakeapi.Start))
	s.write("mgmt.yaml", cluster)
	_, out, errs := windlass(t, "inventory", "-f", filepath.Join(s.dir, "mgmt.yaml"), "-o", "yaml")
	if !strings.Contains(out, "fleet.windlass.dev/integer-variables: templateID\n") {
		t.Errorf("want only templateID as an integer:\n%s%s", out, errs)
	}
}
