// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"regexp"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAnIdleHubReadsEachTemplateFourTimesAnHour(t *testing.T) {
	t.Parallel()
	const kind = "DevMachineTemplate"
	remove := func(f *fixture) { f.RemoveObject(mgmt, kind, virtual.InitialImage) }
	for name, c := range map[string]struct {
		prepare func(*fixture)
		want    int
	}{
		"it exists":                           {func(*fixture) {}, 4},
		"it is missing when the hub connects": {remove, 4},
		"it has been missing for long":        {func(f *fixture) { f.Run(time.Minute); remove(f); f.Run(time.Hour) }, 4},
		// For 15 minutes, the hub expects that a GitOps tool applies it.
		"it has just gone missing": {func(f *fixture) { f.Run(time.Minute); remove(f) }, 4 + 14},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
			f.EveryPoll = true
			c.prepare(f)
			f.Run(30 * time.Second)
			clear(f.Reads)
			f.Run(time.Hour)
			if got := f.Reads[kind]; got != c.want {
				t.Errorf("the template was read %d times in an hour, want %d", got, c.want)
			}
			for other, got := range f.Reads {
				if other != kind && got > 4 {
					t.Errorf("%s was read %d times in an hour, want at most 4", other, got)
				}
			}
		})
	}
}

// withPrunedTemplate has an idle hub whose cluster has a warning about the template of its pool.
func withPrunedTemplate(t *testing.T) (f *fixture, template string) {
	t.Helper()
	t.Parallel()
	f = newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{
		Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Git: virtual.MarkVersion, Tool: virtual.Kustomization,
	})
	f.EveryPoll = true
	template = f.Owner(mgmt, "eu").EnablePruning()[1]
	f.SetField(mgmt, "DevMachineTemplate", template, virtual.InitialImage, "spec", "template", "spec", "backend", "docker", "customImage")
	f.Run(2*time.Hour + 30*time.Second)
	f.wantToolWarning("add the annotation")
	return f, template
}

// wantToolWarning matches the warning about the tool of the first cluster.
func (f *fixture) wantToolWarning(pattern string) {
	f.t.Helper()
	if got := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status.GitOps.Warning; !regexp.MustCompile(pattern).MatchString(got) {
		f.t.Fatalf("the warning is %q, want %q", got, pattern)
	}
}

func (f *fixture) readsInAnHour() map[string]int {
	clear(f.Reads)
	f.Run(time.Hour)
	return maps.Clone(f.Reads)
}

func TestAWarningAddsOnlyReadsOfTheToolUntilItIsFixed(t *testing.T) {
	f, template := withPrunedTemplate(t)
	withWarning := f.readsInAnHour()
	f.Annotate(mgmt, "DevMachineTemplate", template, map[string]string{virtual.PruneAnnotation: "disabled"})
	f.CommitFile("clusters/shop/eu/template.txt", "annotated")
	f.Run(time.Minute)
	f.wantToolWarning("^$")

	want := f.readsInAnHour()
	if got := want["Kustomization"]; got != 4 {
		t.Errorf("without a warning, the Kustomization was read %d times in an hour, want 4", got)
	}
	want["Kustomization"] = 60
	if diff := cmp.Diff(want, withWarning); diff != "" {
		t.Errorf("reads in an hour with a warning (-want +got):\n%s", diff)
	}
}

func TestAWarningFollowsAnEditOfTheToolWithinAMinute(t *testing.T) {
	f, _ := withPrunedTemplate(t)
	f.SetField(mgmt, "Kustomization", "eu", false, "spec", "prune")
	f.Run(time.Minute)
	f.wantToolWarning("^$")
}
