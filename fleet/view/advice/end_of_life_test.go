// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"errors"
	"strings"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// expiringFleet has one cluster with v1.33, which upstream supports until 2026-06-28.
type expiringFleet struct {
	Policy  fleetv1.RolloutPolicy
	Catalog fleetv1.VersionCatalog
	Cluster fleetv1.WorkloadCluster
}

const expiringFleetYAML = `
policy:
  spec: {target: {follow: {catalog: upstream}}, clusters: {all: true}, canaries: {none: true}, waves: [{name: all, rest: true}]}
catalog:
  metadata: {name: upstream}
  spec: {endOfLifeURL: "https://example.com/products/kubernetes"}
  status:
    versions: [{version: v1.35.1}, {version: v1.34.2}, {version: v1.33.4}]
    minors: [{minor: v1.33, endOfLife: "2026-06-28"}, {minor: v1.34, endOfLife: "2026-10-27"}]
cluster:
  spec: {managementCluster: mgmt}
  status: {controlPlane: {kind: KubeadmControlPlane, byKubelet: [{name: v1.33.4, count: 3}]}}
`

func TestWhenAnEndOfLifeRequiresAction(t *testing.T) {
	const (
		canonical = "cluster: {status: {controlPlane: {kind: CK8sControlPlane}}}\n"
		climbs    = "policy: {spec: {target: {minorUpgrade: Allow, follow: {upTo: v1.34}}}}\n"
		to34      = "policy new v1.34"
		raise     = `patch {"spec":{"target":{"follow":{"upTo":"v1.34"}}}}`
	)
	for name, tc := range map[string]struct {
		today, change string
		// want is the first step; empty if no action is required.
		want string
	}{
		"31 days before":               {"2026-05-28", "{}", ""},
		"30 days before":               {"2026-05-29", "{}", to34},
		"the next one has ended too":   {"2026-12-30", "{}", to34},
		"a policy that climbs past it": {"2026-12-30", strings.Replace(climbs, "v1.34", "v1.33", 1), strings.Replace(raise, "v1.34", "v1.35", 1)},
		"no dates":                     {"2026-07-01", "catalog: {status: {minors: []}}", ""},
		"a later date of a vendor":     {"2026-07-01", "catalog: {spec: {minors: [{minor: v1.33, endOfLife: '2030-01-01'}]}}", ""},
		"upstream's date at a vendor":  {"2026-07-01", canonical, ""},
		"a vendor's listed date":       {"2026-07-01", canonical + "catalog: {spec: {minors: [{minor: v1.33, endOfLife: '2026-07-02'}]}}", to34},
		"a vendor's own URL":           {"2026-07-01", canonical + "catalog: {spec: {endOfLifeURL: 'https://example.com/vendor'}}", to34},
		"a policy that leaves it":      {"2026-07-01", climbs, ""},
		"no release to leave it for":   {"2026-07-01", climbs + "catalog: {spec: {versions: [{version: v1.34.2, blocked: true}]}}", "catalog add v1.34.…"},
		"a policy that stops at it":    {"2026-07-01", strings.Replace(climbs, "v1.34", "v1.33", 1), raise},
		"a fixed version":              {"2026-07-01", "policy: {spec: {target: {follow: null, valuesFrom: upstream}}}", ""},
		"a cluster of another policy":  {"2026-07-01", "policy: {spec: {clusters: {all: null, selector: {matchLabels: {a: b}}}}}", ""},
		"an unsupported cluster":       {"2026-07-01", "cluster: {status: {unsupported: unknown provider}}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			now, err := time.Parse(time.DateOnly, tc.today)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, item := range Required(expiringState(t, tc.change), now) {
				words := item.Steps[0].Words()
				got = append(got, words[0], words[len(words)-1])
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// expiringState applies a merge patch to expiringFleetYAML.
func expiringState(t *testing.T, change string) *hubstate.State {
	t.Helper()
	base, baseErr := yaml.YAMLToJSON([]byte(expiringFleetYAML))
	patch, patchErr := yaml.YAMLToJSON([]byte(change))
	merged, mergeErr := jsonpatch.MergePatch(base, patch)
	var f expiringFleet
	if err := errors.Join(baseErr, patchErr, mergeErr, yaml.UnmarshalStrict(merged, &f)); err != nil {
		t.Fatal(err)
	}
	return &hubstate.State{
		ManagementClusters: []*fleetv1.ManagementCluster{{Name: "mgmt"}},
		WorkloadClusters:   []*fleetv1.WorkloadCluster{&f.Cluster},
		Policies:           []*fleetv1.RolloutPolicy{&f.Policy},
		Catalogs:           []*fleetv1.VersionCatalog{&f.Catalog},
	}
}
