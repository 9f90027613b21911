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

const revisionsPolicy = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: snap, namespace: fleet}
spec: {source: Snap}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patch, namespace: fleet}
spec:
  target: {follow: {catalog: snap, minAge: 2h, revisions: true}, channel: "${minor}-classic/stable"}
  clusters: {all: true}
  canaries: {names: [mgmt/shop/eu-1], soakDuration: 4h}
  waves: [{name: rest, rest: true}]
  anyTime: true
`

func TestCommandsReportSnapRevisions(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for _, name := range []string{"eu-1", "eu-2"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Version: "v1.33.4", Kind: virtual.Canonical, ControlPlane: 3, Snap: &virtual.Snap{Held: true}})
	}
	e.PublishSnap("v1.33.4")
	e.Settle()
	s := newSession(t, e)
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	s.write("events.yaml", `
- {at: 2026-09-10T00:00:00Z, kind: ReleasePublished, version: v1.33.4, values: {revisionAmd64: "4002"}}
- {at: 2026-09-10T05:00:00Z, kind: ReleasePublished, version: v1.33.4, values: {revisionAmd64: "4004"}}`)
	for _, edit := range [][2]string{{"source: Snap", "source: K3s"}, {"/stable", "/edge"}, {}} {
		s.write("policy.yaml", strings.Replace(revisionsPolicy, edit[0], edit[1], 1))
		s.windlass("simulate -f ./policy.yaml -f ./fleet.yaml --events ./events.yaml --from 2026-09-09")
	}
	objects, err := input.Read(os.Stdin, filepath.Join(s.dir, "policy.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	objects.Catalogs[0].Spec.URL = e.ServeSnapStore(t)
	e.Create(objects.Catalogs[0], objects.Policies[0])
	e.Run(3 * time.Hour)
	e.PublishSnap("v1.33.4")
	e.Run(10 * time.Minute)
	s.windlass("versions")
	s.windlass("status")
	s.windlass("catalog block snap v1.33.4 --value revisionAmd64=4004")
	e.Run(3 * time.Hour)
	s.windlass("versions")
	golden.Equal(t, "testdata/revisions.txt", s.transcript.String())
}
