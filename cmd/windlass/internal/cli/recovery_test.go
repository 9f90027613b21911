// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheCommandsShowEachRecovery(t *testing.T) {
	s := imageSession(t)
	objects, err := files.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e := s.env
	e.AddImage(mgmt, "bad", virtual.Image{NeverBoots: true})
	e.Create(objects.Catalogs[0], objects.Policies[0], objects.Policies[1])
	s.windlass("catalog add images v1.33.7 --value image=bad")
	e.Run(40 * time.Minute)
	s.windlass("status")
	e.Run(time.Hour)
	e.RemoveCluster(mgmt, "eu-1")
	e.Owner(mgmt, "test-us").SetPaused(true)
	s.windlass("catalog add images v1.33.7 --value image=good")
	e.Run(time.Hour)
	s.windlass("plan --policy production")
	e.Run(90 * time.Minute)
	s.windlass("status")
	e.Run(time.Hour)
	s.windlass("report " + virtual.List[*fleetv1.Rollout](e)[0].Name)
	golden.Equal(t, "testdata/recovery.txt", s.transcript.String())
}

func TestASimulationFollowsAutomaticRecovery(t *testing.T) {
	s := imageSession(t)
	s.write("events.yaml", `
- {at: 2026-09-03, kind: ReleasePublished, version: v1.33.7, values: {image: bad}}
- {at: 2026-09-03, kind: MachineFails, cluster: mgmt/shop/test-eu}
- {at: 2026-09-04, kind: ClusterPaused, cluster: mgmt/shop/test-us}
- {at: 2026-09-04, kind: ClusterPaused, cluster: mgmt/shop/eu-1}
- {at: 2026-09-05, kind: ReleasePublished, version: v1.33.7, values: {image: good}}
- {at: 2026-09-07, kind: ClusterResumed, cluster: mgmt/shop/eu-1}
- {at: 2026-09-08, kind: ReleasePublished, version: v1.33.7, values: {image: better}}
`)
	s.windlass("simulate --policy production --from 2026-09-02 --events ./events.yaml -f ./fleet.yaml -f ./guide.yaml")
	golden.Equal(t, "testdata/recovery-simulated.txt", s.transcript.String())
}
