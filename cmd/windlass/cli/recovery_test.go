// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const recoveryGuide = "docs/concepts/failures.md"

func policyOfRecoveryGuide(t *testing.T) *fleetv1.RolloutPolicy {
	t.Helper()
	return policyOf(t, shortWaits.Replace(codeBlocks(t, recoveryGuide, "yaml")[0]))
}

func TestTheCommandsShowEachRecovery(t *testing.T) {
	s := imageSession(t)
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e := s.env
	e.AddImage(mgmt, "bad", virtual.Image{NeverBoots: true})
	e.Create(objects.Catalogs[0], objects.Policies[0], objects.Policies[1])
	s.windlass("catalog add images v1.36.7 --value image=bad")
	e.Run(40 * time.Minute)
	s.windlass("status")
	e.Run(time.Hour)
	e.RemoveCluster(mgmt, "eu-1")
	e.Owner(mgmt, "test-us").SetPaused(true)
	s.windlass("catalog add images v1.36.7 --value image=good")
	e.Run(time.Hour)
	s.windlass("plan --policy production")
	e.Run(90 * time.Minute)
	s.windlass("status")
	e.Run(time.Hour)
	s.windlass("report " + virtual.List[*fleetv1.Rollout](e)[0].Name)
	golden.Equal(t, "testdata/recovery.txt", s.transcript.String())
}

func TestAFailureRequiresActionOnlyWhenTheHubHasStoppedWaiting(t *testing.T) {
	s := imageSession(t)
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	s.env.AddImage(mgmt, "bad", virtual.Image{NeverBoots: true})
	s.env.Create(objects.Catalogs[0], objects.Policies[0])
	s.windlass("catalog add images v1.36.7 --value image=bad")
	for _, step := range []struct {
		after time.Duration
		want  bool
	}{{40 * time.Minute, false}, {time.Hour, true}} {
		s.env.Run(step.after)
		out := strings.Join(strings.Fields(s.windlass("watch --until-done")), " ")
		if !strings.Contains(out, "test-eu: Failed") || strings.Contains(out, "(action required)") != step.want {
			t.Errorf("want a failed cluster, and action required: %t, in:\n%s", step.want, out)
		}
		for command, mark := range map[string]string{"status --all": ", action required)", "status -o json": `"until": "act"`, "explain test-eu": "until action is taken"} {
			if out := strings.Join(strings.Fields(s.windlass(command)), " "); strings.Contains(out, mark) != step.want {
				t.Errorf("%s: want %q: %t, in:\n%s", command, mark, step.want, out)
			}
		}
	}
}

// rolledBackSession has a staging policy that has installed a good image, and then undone one that does not boot.
func rolledBackSession(t *testing.T, staging *fleetv1.RolloutPolicy) *session {
	t.Helper()
	s := imageSession(t)
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e := s.env
	e.AddImage(mgmt, "broken", virtual.Image{NeverBoots: true})
	e.Create(objects.Catalogs[0], staging)
	s.windlass("catalog add images v1.36.7 --value image=good")
	e.Run(2 * time.Hour)
	s.windlass("catalog add images v1.36.7 --value image=broken")
	e.Run(2 * time.Hour)
	return s
}

func TestAnImageThatFailedWithoutCanariesIsNotUntested(t *testing.T) {
	staging := policyOfRecoveryGuide(t)
	staging.Spec.Canaries = fleetv1.Canaries{None: new(true)}
	const want = "image=broken, published 2h ago\n    staging: 0 of 2 clusters, failed in mgmt/shop/test-eu"
	if got := rolledBackSession(t, staging).windlass("versions"); !strings.Contains(got, want) {
		t.Errorf("want %q in:\n%s", want, got)
	}
}

func TestTheCommandsShowARollback(t *testing.T) {
	s := rolledBackSession(t, policyOfRecoveryGuide(t))
	s.windlass("status")
	s.windlass("versions")
	s.windlass("explain test-eu")
	golden.Equal(t, "testdata/recovery-rollback.txt", s.transcript.String())
}

func TestAnImageThatFailedInStagingLeavesProductionUpToDate(t *testing.T) {
	s := imageSession(t)
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	s.env.AddImage(mgmt, "broken", virtual.Image{NeverBoots: true})
	s.env.Create(objects.Catalogs[0], policyOfRecoveryGuide(t), objects.Policies[1])
	s.windlass("catalog add images v1.36.4 --value image=broken")
	s.env.Run(2 * time.Minute)
	if got := s.windlass("versions"); strings.Count(got, "(behind broken)") < 2 {
		t.Errorf("want clusters that are behind during the trial:\n%s", got)
	}
	s.env.Run(2 * time.Hour)
	if got := s.windlass("versions"); strings.Contains(got, "behind broken") || !strings.Contains(got, "failed in mgmt/") {
		t.Errorf("want a failed image that no cluster is behind:\n%s", got)
	}
}

func TestTheRecoveryGuideShowsRealOutput(t *testing.T) {
	wantExcerpts(t, recoveryGuide, goldenOutput(t, "recovery.txt", "recovery-rollback.txt"))
}

func TestASimulationFollowsAutomaticRecovery(t *testing.T) {
	s := imageSession(t)
	s.write("events.yaml", `
- {at: 2026-09-03, kind: ReleasePublished, version: v1.36.7, values: {image: bad}}
- {at: 2026-09-03, kind: MachineFails, cluster: mgmt/shop/test-eu}
- {at: 2026-09-04, kind: ClusterPaused, cluster: mgmt/shop/test-us}
- {at: 2026-09-04, kind: ClusterPaused, cluster: mgmt/shop/eu-1}
- {at: 2026-09-05, kind: ReleasePublished, version: v1.36.7, values: {image: good}}
- {at: 2026-09-07, kind: ClusterResumed, cluster: mgmt/shop/eu-1}
- {at: 2026-09-08, kind: ReleasePublished, version: v1.36.7, values: {image: better}}
`)
	s.windlass("simulate --policy production --from 2026-09-02 --events ./events.yaml -f ./fleet.yaml -f ./guide.yaml")
	golden.Equal(t, "testdata/recovery-simulated.txt", s.transcript.String())
}
