// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestCatalogAddComparesAValueWithThePreviousOne(t *testing.T) {
	const named = "add up v1.34.1 --value image=node-v1.34.1"
	for name, c := range map[string]struct {
		before      []string
		value, want string
	}{
		"the version":             {[]string{named}, "node-v1.34.2-20260901", ""},
		"a stale variable":        {[]string{named}, "node-v1.34.1", "names v1.34.1"},
		"no result":               {[]string{named}, "null", "names no version"},
		"a rebuild":               {[]string{addImage + "node-v1.34.2"}, "null", "names no version"},
		"a mistake that repeats":  {[]string{named, addImage + "null"}, "null", "names no version"},
		"opaque IDs":              {[]string{"add up v1.34.1 --value image=ami-1"}, "ami-2", ""},
		"an old version in both":  {[]string{"add up v1.34.1 --value image=base-v1.28.3"}, "base-v1.28.3-2", ""},
		"names that have changed": {[]string{"add up v1.34.0 --value image=node-v1.34.0", "add up v1.34.1 --value image=ami-1"}, "ami-2", ""},
		"another selector":        {[]string{named}, "ami-2 -l r=eu", ""},
		"another name":            {[]string{named}, "node-v1.34.2 --value checksum=ab12", ""},
	} {
		t.Run(name, func(t *testing.T) {
			h := newCatalogHub(t)
			for _, line := range c.before {
				h.run(t.Context(), line)
			}
			entries := h.entries(t)
			code, refusal := h.run(t.Context(), addImage+c.value+" --check-version")
			if refused := code == exitError && h.entries(t) == entries; refused != (c.want != "") {
				t.Errorf("with --check-version: exit %d, entries %q, output %q", code, h.entries(t), refusal)
			}
			code, output := h.run(t.Context(), addImage+c.value)
			got := regexp.MustCompile(`names (no version|v[\d.]+)`).FindString(strings.Join(strings.Fields(output), " "))
			if diff := cmp.Diff(c.want, got); diff != "" || code != exitOK {
				t.Errorf("without it: exit %d, warning (-want +got):\n%s", code, diff)
			}
		})
	}
}

func TestCommandsNameAnImageThatDoesNotFit(t *testing.T) {
	system := func(name, image string) virtual.Cluster {
		return withTemplate(name, vSphere, `{template: "${image}"}`, image)
	}
	s := sessionWithClusters(t, system("eu-1", "jammy-k8s-v1.33.4"), system("pay", "sles-k8s-v1.33.4"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.addPolicy("prod", followsImages, "clusters: {all: true}", "upgrade: {imageCheck: Wait}", "recovery: Automatic", oneWave)
	s.expect(time.Hour)
	s.windlass("catalog add images v1.33.9 --check-version --value image=jammy-k8s-v1.32.9")
	s.windlass("catalog add images v1.33.9 --value image=jammy-k8s-v1.32.9")
	s.windlass("plan prod")

	s.env.PublishImage("jammy-k8s-v1.33.9", virtual.Image{Kubelet: "v1.33.9"})
	s.windlass("catalog add images v1.33.9 --check-version --value image=jammy-k8s-v1.33.9")
	s.expect(75*time.Hour, "KnownObstacle: catalog add describe skip upgrade-now cancel")
	golden.Equal(t, "testdata/image-check.txt", s.transcript.String())
}

func TestWithManualRecoveryTheRightImageNeedsACancellation(t *testing.T) {
	s := sessionWithClusters(t, withTemplate("eu-1", vSphere, `{template: "${image}"}`, "jammy-k8s-v1.33.4"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.addPolicy("prod", strings.Replace(followsImages, ", minAge: 72h", "", 1), "clusters: {all: true}", "upgrade: {imageCheck: Wait}", "recovery: Manual", oneWave)
	s.windlass("catalog add images v1.33.9 --value image=jammy-k8s-v1.32.9")
	steps := s.expect(3*time.Hour, "NoSuccessYet: catalog add describe skip upgrade-now cancel")
	if when := steps["catalog add"].When; !strings.Contains(when, "and then cancel the rollout") {
		t.Errorf("the step is %q", when)
	}

	s.env.PublishImage("jammy-k8s-v1.33.9", virtual.Image{Kubelet: "v1.33.9"})
	s.windlass("catalog add images v1.33.9 --value image=jammy-k8s-v1.33.9")
	s.windlass("cancel prod --reason=wrong")
	s.expect(3 * time.Hour)
	if out := s.windlass("status"); !mentions(out, "1 up to date") {
		t.Error(out)
	}
}

func TestTheCorrectionOfAnImageOfAnEarlierMinorVersionAppliesToItsCluster(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.env.RegisterTemplates(mgmt, vSphere)
	s.env.PublishImage("stale", virtual.Image{Kubelet: "v1.32.9"})
	s.addPolicy("prod", strings.Replace(followsImages, ", minAge: 72h", "", 1), "clusters: {all: true}", oneWave)
	s.windlass("catalog add images v1.33.9 --value image=stale")
	s.env.Run(2 * time.Hour)
	if out := s.windlass("versions"); !mentions(out, "v1.32.9") {
		t.Fatalf("no machine has the wrong kubelet:\n%s", out)
	}
	if out := s.windlass("catalog add images v1.33.9 --value image=right"); !mentions(out, "image=right applies to 1 cluster") {
		t.Error(out)
	}
}
