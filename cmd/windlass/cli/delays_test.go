// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheCommandsShowACheckThatPassesAgainAndAMonthlyWindow(t *testing.T) {
	s := imageSession(t)
	e := s.env
	for _, name := range []string{"eu-1", "us-1", "test-eu", "test-us"} {
		e.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	e.Run(time.Minute)
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	guide := shortWaits.Replace(codeBlocks(t, patchingGuide, "yaml")[0])
	s.write("guide.yaml", strings.TrimSpace(guide)+`
  checks: [{name: workloads, at: Soak}]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: workloads, namespace: fleet}
spec: {builtin: Workloads}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: monthly, namespace: fleet}
spec:
  windows: [{schedule: "0 22 20 * *", duration: 6h}]
  clusterSelector: {matchLabels: {region: us}}
`)
	s.write("events.yaml", `
- {at: 2026-09-03, kind: ReleasePublished, version: v1.36.7, values: {image: good}}
- {at: "2026-09-03T06:10:00Z", kind: CheckFails, name: workloads, cluster: mgmt/shop/eu-1}
- {at: "2026-09-03T06:40:00Z", kind: CheckPasses, name: workloads, cluster: mgmt/shop/eu-1}
- {at: 2026-09-08, kind: ReleasePublished, version: v1.36.7, values: {image: better}}
`)
	s.windlass("simulate --policy production --from 2026-09-02 --events ./events.yaml -f ./fleet.yaml -f ./guide.yaml")
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e.Create(objects.Catalogs[0], objects.Checks[0], objects.Calendars[0], objects.Policies[0], objects.Policies[1])
	s.windlass("catalog add images v1.36.7 --value image=good")
	e.Run(3 * time.Hour)
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
	e.Run(30 * time.Minute)
	s.windlass("status production")
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	e.Run(2 * time.Hour)
	s.windlass("status production")
	golden.Equal(t, "testdata/recovery-delays.txt", s.transcript.String())
}
