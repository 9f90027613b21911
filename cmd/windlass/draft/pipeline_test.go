// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestEachCatalogOfImagesGetsOneAccount(t *testing.T) {
	with := func(name, variable, tier string) *fleetv1.WorkloadCluster {
		wc := cluster(name, "v1.33.4", "unknown", map[string]string{"tier": tier})
		wc.Status.ControlPlane.Kind = "KubeadmControlPlane"
		wc.Status.ControlPlane.Version = "v1.33.4"
		wc.Status.NotInPlace = "kubeadm"
		wc.Status.ClusterClass = "base"
		wc.Status.Variables = []fleetv1.ClusterVariable{{VariableRef: fleetv1.VariableRef{Name: variable}, Value: "node-v1.33.4"}}
		return wc
	}
	follow, fixed := draft.Request{Follow: true}, draft.Request{Target: "v1.33.9"}
	for name, tc := range map[string]struct {
		request  draft.Request
		hub      *files.Objects
		accounts int
	}{
		"no images":              {follow, hub(cluster("a", "v1.33.4", "unknown", nil)), 0},
		"a fixed version":        {fixed, hub(with("a", "amiID", "prod")), 1},
		"staging and production": {follow, hub(with("a", "amiID", "staging"), with("b", "amiID", "prod")), 1},
		"two kinds of images":    {follow, hub(with("a", "amiID", "prod"), with("b", "imageId", "prod")), 2},
	} {
		t.Run(name, func(t *testing.T) {
			tc.request.Namespace = "fleet"
			result, err := tc.request.Generate(tc.hub, now, func([]*fleetv1.WorkloadCluster) error { return nil })
			if err != nil {
				t.Fatal(err)
			}
			var published, granted []string
			for _, step := range result.Steps {
				if arguments, found := strings.CutPrefix(step.Command, "windlass catalog add "); found {
					published = append(published, strings.Fields(arguments)[0])
				}
			}
			for _, match := range regexp.MustCompile(`resourceNames: \["(.*)"\]`).FindAllStringSubmatch(result.YAML, -1) {
				granted = append(granted, match[1])
			}
			if diff := cmp.Diff(published, granted); diff != "" || len(granted) != tc.accounts {
				t.Errorf("want %d accounts, got %q; catalogs (-of catalog add +of the Roles):\n%s", tc.accounts, granted, diff)
			}
			// An object of another API group would be skipped with a note.
			if objects, err := files.Read(strings.NewReader(result.YAML), files.Stdin); err != nil || len(objects.Notes) > 0 {
				t.Errorf("reading the draft: %v, notes %q", err, objects.Notes)
			}
		})
	}
}
