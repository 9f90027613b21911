// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const followingPolicies = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: upstream, namespace: fleet}
spec:
  versions: [{version: v1.32.11}, {version: v1.33.7}, {version: v1.33.8, blocked: true}]
  minors: [{minor: v1.32, endOfLife: "2026-02-28"}, {minor: v1.33, endOfLife: "2026-09-21"}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target: {follow: {catalog: upstream}, clusterAPI: {}}
  clusters: {names: [mgmt/shop/test-1, mgmt/shop/test-2]}
  canaries: {none: true}
  waves: [{name: rest, rest: true, maxConcurrency: 2}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target: {follow: {catalog: upstream, after: staging, minAge: 72h, upTo: v1.33}, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {names: [mgmt/shop/eu-1, mgmt/shop/old]}
  canaries: {none: true}
  waves: [{name: rest, rest: true}]
  anyTime: true
`

func TestCommandsReportTheStepsOfAPolicy(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for _, c := range [][2]string{{"test-1", "v1.32.1"}, {"test-2", "v1.33.8"}, {"eu-1", "v1.32.9"}, {"old", "v1.29.1"}} {
		e.AddCluster(mgmt, virtual.Cluster{Name: c[0], Version: c[1], Kind: virtual.Kubeadm, ControlPlane: 1})
	}
	e.Settle()
	s := newSession(t, e)
	s.write("policies.yaml", followingPolicies)
	s.write("events.yaml", "- {at: 2026-09-10T00:00:00Z, kind: ReleasePublished, version: v1.33.9}")
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	s.windlass("plan -f ./policies.yaml --policy production")
	s.windlass("simulate -f ./policies.yaml -f ./fleet.yaml --policy production --events ./events.yaml --from 2026-09-01T12:00:00Z")
	objects, err := input.Read(os.Stdin, filepath.Join(s.dir, "policies.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	objects.Catalogs[0].Spec.Versions[1].Version = "v1.33.9"
	e.Create(objects.Catalogs[0], objects.Policies[0], objects.Policies[1])
	e.Run(time.Minute)
	s.windlass("versions")
	s.windlass("status")
	s.windlass("cancel staging --reason=test")
	s.windlass("skip staging test-2 --reason=test")
	e.Run(time.Hour)
	s.windlass("status")
	golden.Equal(t, "testdata/steps.txt", s.transcript.String())
}
