// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const timeoutPolicies = `apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: upstream, namespace: fleet}
spec: {versions: [{version: v1.33.9}]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: staging, namespace: fleet}
spec:
  target: {follow: {catalog: upstream}, clusterAPI: {}}
  clusters: {names: [mgmt/shop/rebuilt]}
  canaries: {none: true}
  waves: [{name: rest, rest: true, soakDuration: 240h}]
  anyTime: true
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: production, namespace: fleet}
spec:
  target: {follow: {catalog: upstream, after: staging, afterTimeout: 168h}, clusterAPI: {}}
  clusters: {names: [mgmt/shop/eu-1]}
  canaries: {names: [mgmt/shop/eu-1]}
  waves: [{name: rest, rest: true}]
  recovery: Automatic
  anyTime: true
`

func TestCommandsShowUntilWhenProductionWaitsForStaging(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for _, c := range [][2]string{{"rebuilt", "v1.33.9"}, {"slow", "v1.33.4"}, {"eu-1", "v1.33.4"}} {
		e.AddCluster(mgmt, virtual.Cluster{Name: c[0], Version: c[1], Kind: virtual.Kubeadm, ControlPlane: 1})
	}
	e.Settle()
	s := newSession(t, e)
	s.write("policies.yaml", timeoutPolicies)
	s.write("slow.yaml", strings.ReplaceAll(timeoutPolicies, "rebuilt", "slow"))
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	s.windlass("plan -f ./policies.yaml --policy production")
	s.windlass("simulate -f ./slow.yaml -f ./fleet.yaml --policy production --from 2026-09-01T12:00:00Z")
	objects, err := input.Read(os.Stdin, filepath.Join(s.dir, "policies.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e.Create(objects.Catalogs[0], objects.Policies[0], objects.Policies[1])
	e.Run(time.Hour)
	s.windlass("status")
	s.windlass("explain eu-1")
	golden.Equal(t, "testdata/after-timeout.txt", s.transcript.String())
}
