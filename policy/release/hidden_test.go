// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestWhichPartOfAVersionChanges(t *testing.T) {
	type change struct{ OnlyPatch, OnlyBuild, Hidden bool }
	for name, c := range map[string]struct {
		spec, kubelet, target string
		want                  change
	}{
		"nothing":                      {v7, v7, v7, change{}},
		"the patch":                    {v7, v7, v8, change{OnlyPatch: true}},
		"the patch of the machines":    {v8, v7, v8, change{OnlyPatch: true}},
		"the minor version":            {v7, v7, "v1.34.2", change{}},
		"a build that kubelets report": {v7 + "+rke2r1", v7 + "+rke2r1", v7 + "+rke2r2", change{OnlyPatch: true, OnlyBuild: true}},
		"a build that they do not":     {v7 + "+k0s.0", v7 + "+k0s", v7 + "+k0s.1", change{OnlyPatch: true, OnlyBuild: true, Hidden: true}},
	} {
		t.Run(name, func(t *testing.T) {
			g := release.NodeGroup{Version: c.spec, Kubelets: []string{c.kubelet}}
			got := change{
				OnlyPatch: release.ChangesOnlyPatch([]release.NodeGroup{g}, plan.Target{Version: c.target, Replaces: true}),
				OnlyBuild: release.ChangesOnlyBuild(c.spec, c.target), Hidden: g.HidesBuild(c.target),
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAPatchThatAProviderHasChosenIsNoDowngrade(t *testing.T) {
	got := release.WithoutChosenPatches([]string{v7, v9, "v1.34.2"}, v8)
	if diff := cmp.Diff([]string{v7, v8, "v1.34.2"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
