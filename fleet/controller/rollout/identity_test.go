// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

func fromYAML[T fleetv1.RolloutPolicy | fleetv1.WorkloadCluster | fleetv1.VersionCatalog](t *testing.T, manifest string) *T {
	t.Helper()
	o := new(T)
	if err := yaml.UnmarshalStrict([]byte(manifest), o); err != nil {
		t.Fatal(err)
	}
	return o
}

// identityOf returns the name, the record label and the approval digest of a policy's first Rollout, of v1.33.9.
func identityOf(t *testing.T, spec, values string) [3]string {
	t.Helper()
	p := fromYAML[fleetv1.RolloutPolicy](t, `{metadata: {name: prod, uid: p},
  spec: {target: {`+spec+`}, clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}], upgrade: {managedTopology: Allow}}}`)
	wc := fromYAML[fleetv1.WorkloadCluster](t, `{metadata: {name: eu}, spec: {managementCluster: mgmt, cluster: {namespace: shop, name: eu}},
  status: {observedTime: "2026-01-01T00:00:00Z", clusterClass: base, controlPlane: {name: cp, replicas: 3, byKubelet: [{name: v1.33.4, count: 3}]}}}`)
	catalog := fromYAML[fleetv1.VersionCatalog](t, "{spec: {versions: [{version: v1.33.9, values: ["+values+"]}]}}")
	target, err := model.PolicyTarget(p.Spec.Target, catalog)
	if err != nil {
		t.Fatal(err)
	}
	if p.Spec.Target.HasSteps() {
		target = model.Series{Policy: p, Catalog: catalog}.Target("v1.33.9")
	}
	in, err := model.PlanInput(&p.Spec, target, model.Snapshot{ManagementClusters: []*fleetv1.ManagementCluster{{Name: "mgmt"}}, WorkloadClusters: []*fleetv1.WorkloadCluster{wc}})
	if err != nil {
		t.Fatal(err)
	}
	planned, err := plan.Make(in)
	if err != nil || planned.Patch != 1 {
		t.Fatalf("the plan is %+v: %v", planned, err)
	}
	return [3]string{rollout.Name(p, target, 1), rollout.TargetHash(target), plan.Digest("uid", planned.Hash, plan.Settings{})[:20]}
}

// The expected values were recorded with release 94c51d1.
func TestPoliciesWithoutValuesKeepTheirIdentity(t *testing.T) {
	for spec, want := range map[string][3]string{
		"channel: 1.33-classic/stable":     {"prod-0df99", "da98b660cd2f2528d976", "ae790df2f769a2cb6db3"},
		"version: v1.33.9, clusterAPI: {}": {"prod-7bcd0", "52c90b467ce16e01f12e", "a9a43808ca7cbb07a686"},
		"versions: [v1.33.9], clusterAPI: {templates: {workers: '${pool}-${version}'}}": {"prod-2a4da", "2ca3f7e0b7ef3d923074", "e46de5c4088d953f7afb"},
		"follow: {catalog: upstream}, clusterAPI: {clusterClass: 'base-${minor}'}":      {"prod-10a66", "10429f1024b77bbbc986", "9f67731fe4bc1c2fb9d6"},
	} {
		if diff := cmp.Diff(want, identityOf(t, spec, "{name: image, value: unused}")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", spec, diff)
		}
	}
}

func TestVariablesAndValuesArePartOfTheIdentity(t *testing.T) {
	const image, a = "{name: amiID, value: '${values.image}'}", "{name: image, value: a}"
	seen := map[string]string{}
	for name, c := range map[string]struct{ variable, values string }{
		"a value":          {image, a},
		"another value":    {image, "{name: image, value: b}"},
		"a selector":       {image, "{name: image, value: b, clusters: {matchLabels: {region: us}}}, " + a},
		"another selector": {image, "{name: image, value: b, clusters: {matchLabels: {region: ap}}}, " + a},
		"another variable": {"{name: node, path: image, value: '${values.image}'}", a},
		"a literal":        {"{name: amiID, value: a}", ""},
		"another literal":  {"{name: amiID, value: b}", ""},
	} {
		for _, id := range identityOf(t, "version: v1.33.9, valuesFrom: upstream, clusterAPI: {variables: ["+c.variable+"]}", c.values) {
			if seen[id] != "" {
				t.Errorf("%s and %s both have %s", name, seen[id], id)
			}
			seen[id] = name
		}
	}
}
