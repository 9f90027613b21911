// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func decode[T fleetv1.WorkloadCluster | fleetv1.RolloutPolicy | fleetv1.VersionCatalog | fleetv1.Rollout](t *testing.T, text string) *T {
	t.Helper()
	var o T
	if err := yaml.UnmarshalStrict([]byte(text), &o); err != nil {
		t.Fatal(err)
	}
	return &o
}

// stagedFleet has the policies and clusters test and prod, each with the pool gpu, and the cluster shop with a ClusterClass.
func stagedFleet(t *testing.T) *model.Snapshot {
	t.Helper()
	const group = "version: v1.33.4, byKubelet: [{name: v1.33.4, count: 1}], machineTemplate: a, " +
		"kubeletSource: {templateKind: VSphereMachineTemplate, images: [{field: template, value: old, role: Image}]}"
	cluster := func(name, more string) *fleetv1.WorkloadCluster {
		return decode[fleetv1.WorkloadCluster](t, "{metadata: {name: "+name+", labels: {tier: "+name+"}}, spec: {managementCluster: mgmt, cluster: {namespace: a, name: "+
			name+"}}, status: {controlPlane: {"+group+"}, pools: [{kind: MachineDeployment, name: "+name+"-gpu, "+group+"}], "+more+"}}")
	}
	policy := func(name, after string) *fleetv1.RolloutPolicy {
		return decode[fleetv1.RolloutPolicy](t, "{metadata: {name: "+name+"}, spec: {clusters: {selector: {matchLabels: {tier: "+name+"}}}, "+
			"target: {follow: {catalog: images, after: '"+after+"'}, clusterAPI: {images: [{value: '${values.image}'}]}}}}")
	}
	mc := &fleetv1.ManagementCluster{}
	mc.Name = "mgmt"
	return &model.Snapshot{
		ManagementClusters: []*fleetv1.ManagementCluster{mc}, Policies: []*fleetv1.RolloutPolicy{policy("test", ""), policy("prod", "test")},
		WorkloadClusters: []*fleetv1.WorkloadCluster{
			cluster("test", ""), cluster("prod", ""), cluster("shop", "clusterClass: a, variables: [{name: ami, value: a}, {name: ami, pool: arm, value: b}]"),
		},
	}
}

func TestEntriesOfACatalogWithoutTheirEffect(t *testing.T) {
	const a, prefix = "version: v1.33.9, values: [{name: image, value: a}]", "VersionCatalog images, v1.33.9: "
	const forProd = "{name: image, value: a, clusters: {matchLabels: {tier: prod}}}"
	const unstaged = "image=a (tier=prod) applies to no cluster of policy test, which therefore cannot verify it for policy prod; " +
		"check the selectors of image, or add a cluster that gets it to test"
	const fix = "; correct it, or remove it if that value was replaced"
	for name, tc := range map[string]struct{ release, want string }{
		"a current value is blocked":  {release: a + ", blockedValues: [image=a]"},
		"a retained value is blocked": {release: a + ", blockedValues: [image=retained]"},
		"a Rollout's value":           {release: a + ", blockedValues: [image=rolled]"},
		"a past release":              {release: "version: v1.33.1, blockedValues: [image=b]"},
		"a misspelled name": {
			a + ", blockedValues: [Image=a]", `"Image=a" in blockedValues blocks nothing, because the release has image=a, image=retained` + fix,
		},
		"only a retained value": {
			"version: v1.33.9, blockedValues: [image=b]", `"image=b" in blockedValues blocks nothing, because the release has image=retained` + fix,
		},
		"only production":            {"version: v1.33.9, values: [" + forProd + "]", unstaged},
		"staging gets another image": {"version: v1.33.9, values: [" + forProd + ", {name: image, value: b}]", unstaged},
		"staging has its own entry":  {release: "version: v1.33.9, values: [" + forProd + ", {name: image, value: a}]"},
		"only staging":               {release: "version: v1.33.9, values: [{name: image, value: a, clusters: {matchLabels: {tier: test}}}]"},
	} {
		t.Run(name, func(t *testing.T) {
			o := stagedFleet(t)
			o.Rollouts = append(o.Rollouts, decode[fleetv1.Rollout](t, "{spec: {target: {version: v1.33.9, values: [{name: image, value: rolled}]}}}"))
			c := decode[fleetv1.VersionCatalog](t, "{metadata: {name: images}, spec: {versions: [{"+tc.release+"}]}, "+
				"status: {versions: [{version: v1.33.9, history: [{values: [{name: image, value: retained}]}]}]}}")
			var want []string
			if tc.want != "" {
				want = []string{prefix + tc.want}
			}
			o.Catalogs = []*fleetv1.VersionCatalog{c}
			if diff := cmp.Diff(want, unreachedValues(&Input{State: hubstate.New(*o), Chosen: o.Policies}).Lines()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestEntriesOfAPolicyThatMatchNothing(t *testing.T) {
	for entries, problem := range map[string]string{
		"images: [{pool: gpu}, {pool: prod-gpu}, {pool: control-plane}, {kind: VSphereMachineTemplate}]": "",
		"variables: [{name: ami}, {name: ami, pool: arm}, {name: unregistered, pool: gpu}]":              "",

		"images: [{}, {pool: GPU}]":            `images[1] has no effect: no cluster without a ClusterClass has the pool "GPU", only control-plane, gpu`,
		"images: [{kind: AWSMachineTemplate}]": `images[0] has no effect: no machine template has the kind "AWSMachineTemplate", only VSphereMachineTemplate`,
		"variables: [{name: ami, pool: gpu}]":  `variables[0] has no effect: no cluster overrides ami for the pool "gpu", only arm`,
	} {
		p := decode[fleetv1.RolloutPolicy](t, "{metadata: {name: a}, spec: {target: {clusterAPI: {"+entries+"}}}}")
		var want []string
		if problem != "" {
			want = []string{"target.clusterAPI." + problem + "; correct or remove the entry"}
		}
		if diff := cmp.Diff(want, unmatchedEntries(nil, stagedFleet(t).Series(p))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", entries, diff)
		}
	}
}
