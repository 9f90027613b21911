// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestAnEditReachesOnlyItsManifestUnlessKustomizeSpreadsIt(t *testing.T) {
	const manifest = "kind: KubeadmControlPlane\nmetadata:\n  name: eu\nspec:\n  version: v1.34.3 # windlass: ${version}\n"
	for name, tc := range map[string]struct {
		kustomization string
		want          obstacle.Edit
	}{
		"a resource":            {"resources: [eu.yaml]", obstacle.Edit{Kind: "KubeadmControlPlane", Name: "eu"}},
		"replacements":          {"resources: [eu.yaml]\nreplacements: [{path: versions.yaml}]", obstacle.Edit{}},
		"a patch with a target": {"patches: [{path: eu.yaml, target: {labelSelector: tier=a}}]", obstacle.Edit{}},
	} {
		t.Run(name, func(t *testing.T) {
			wc := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{Cluster: fleetv1.ObjectRef{Name: "eu"}}}
			files := []git.File{{Path: "eu/eu.yaml", Data: []byte(manifest)}, {Path: "eu/kustomization.yaml", Data: []byte(tc.kustomization)}}
			content, err := commit.NewScanner(nil, nil).Scan(wc, "eu", files)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff([]obstacle.Edit{tc.want}, commit.Reach([]commit.Edit{{Marker: content.Markers[0]}})); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
