// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// imageSession has a staging and a production cluster in each of two regions.
func imageSession(t *testing.T) *session {
	t.Helper()
	const variable = "amiID"
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{Variables: []string{variable}})
	for _, c := range [][3]string{{"eu-1", "prod", "eu"}, {"us-1", "prod", "us"}, {"test-eu", "staging", "eu"}, {"test-us", "staging", "us"}} {
		e.AddCluster(mgmt, virtual.Cluster{
			Name: c[0], Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1},
			ImageVariable: variable, Labels: map[string]string{"tier": c[1], "region": c[2]},
		})
		e.Owner(mgmt, c[0]).SetVariable("", variable, "ami-"+c[2]+"0")
	}
	e.Run(2 * time.Hour)
	s := newSession(t, e)
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	s.write("guide.yaml", shortWaits.Replace(codeBlocks(t, patchingGuide, "yaml")[0]))
	return s
}

// shortWaits replaces the durations of the guide and the default soak of staging, because idle days are slow to run.
var shortWaits = strings.NewReplacer("72h", "2h", "12h", "1h", "test-eu]}", "test-eu], soakDuration: 0s}")

const patchingGuide = "docs/platforms/image-staging.md"

func TestThePatchingGuideWorks(t *testing.T) {
	virtual.RaiseBudget(t, 7_000) // It keeps the output in the manual true.
	s := imageSession(t)
	objects, err := input.Read(nil, filepath.Join(s.dir, "guide.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	e, commands := s.env, codeBlocks(t, patchingGuide, "")
	follow := func(block string) {
		for line := range strings.Lines(strings.ReplaceAll(block, `"kernel panics"`, "panics")) {
			s.windlass(strings.TrimSpace(strings.TrimPrefix(line, "windlass")))
			e.Run(time.Second)
		}
	}
	e.Create(objects.Catalogs[0], objects.Policies[0], objects.Policies[1])
	follow(commands[1])
	s.windlass("plan --policy production")
	e.Run(5 * time.Hour)
	follow(commands[2])
	s.windlass("status")
	e.Run(time.Hour)
	follow("versions\nexplain eu-1")
	e.Run(2 * time.Hour)
	s.windlass("status production")
	follow(commands[3])
	e.Run(2 * time.Hour)
	follow("versions\nstatus")
	for _, ro := range virtual.List[*fleetv1.Rollout](e) {
		if ro.Spec.Policy.Name == "production" && ro.Spec.Number == 2 {
			follow("report " + ro.Name + "\nreport -o csv " + ro.Name)
		}
	}
	golden.Equal(t, "testdata/patching.txt", s.transcript.String())
	for _, output := range codeBlocks(t, patchingGuide, "text") {
		if !strings.Contains(s.transcript.String(), shortWaits.Replace(output)) {
			t.Errorf("no command printed:\n%s", output)
		}
	}
}

func imagePolicy(target string) string {
	return `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: prod}, spec: {target: {` + target + `},
  clusters: {selector: {matchLabels: {tier: prod}}}, canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true}}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images}
spec:
  versions:
  - version: v1.36.4
    values:
    - {name: image, value: ami-eu0, clusters: {matchLabels: {region: eu}}}
    - {name: image, value: ami-us1}
    - {name: class, value: base-eu, clusters: {matchLabels: {region: eu}}}
    - {name: class, value: base}
`
}

func TestImagesArePlannedFromFiles(t *testing.T) {
	const pinned, variables = "version: v1.36.4, valuesFrom: images, ", `clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}`
	s := imageSession(t)
	s.write("events.yaml", "- {at: 2026-09-05, kind: ReleasePublished, version: v1.36.4, values: {image: ami-2}}")
	s.write("invalid.yaml", "- {at: 2026-09-05, kind: ReleasePublished, version: v1.36.4, values: {image: a;b}}")
	for _, c := range [][2]string{
		{"plan", "version: v1.36.7, clusterAPI: {}"},
		{"plan -o json", pinned + variables},
		{"versions -o yaml", pinned + variables},
		{"plan", pinned + `clusterAPI: {clusterClass: "${values.class}", variables: [{name: os, value: "u-${version}"}, {name: amiID, value: ami-3}]}`},
		{"plan", "version: v1.36.7, valuesFrom: images, " + variables},
		{"plan", "version: v1.36.4, valuesFrom: other, " + variables},
		{"simulate --from 2026-09-02 --events ./events.yaml", "follow: {catalog: images, minAge: 24h}, " + variables},
		{"simulate --events ./invalid.yaml", "follow: {catalog: images}, " + variables},
	} {
		s.write("policy.yaml", "---\n"+imagePolicy(c[1]))
		fmt.Fprintf(&s.transcript, "# %s\n", c[1])
		s.windlass(c[0] + " -f ./fleet.yaml -f ./policy.yaml")
	}
	golden.Equal(t, "testdata/images.txt", strings.ReplaceAll(s.transcript.String(), s.dir, "."))
}

func TestPlanWarnsAboutAVariableWithTheCurrentVersion(t *testing.T) {
	s := imageSession(t)
	s.env.Owner(mgmt, "eu-1").SetVariable("", "disk", "ubuntu-1.36.4")
	s.env.Run(time.Hour)
	writeInventory(t, s.env, filepath.Join(s.dir, "fleet.yaml"))
	for target, want := range map[string]bool{"{}": true, `{variables: [{name: disk, value: "ubuntu-${version}"}]}`: false} {
		s.write("policy.yaml", "---\n"+imagePolicy("version: v1.36.7, clusterAPI: "+target))
		out := s.windlass("plan -f ./fleet.yaml -f ./policy.yaml")
		if got := strings.Contains(out, "mgmt/shop/eu-1: variable disk contains the current version"); got != want {
			t.Errorf("clusterAPI %s: warns is %t, want %t:\n%s", target, got, want, out)
		}
	}
}
