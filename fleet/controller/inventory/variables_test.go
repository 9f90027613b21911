// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

func TestOnlyRegisteredVariablesAndImagesAreRecorded(t *testing.T) {
	w := workload.ClusterState{RegisteredVariables: []string{"node.os", "node.absent"}, Cluster: capi.Cluster{TopologyVersion: "v1.33.4+rke2r1", Variables: []capi.Variable{
		{Name: "amiID", Strings: map[string]string{"": "ami-1"}},
		{Name: "image", Strings: map[string]string{"": "https://bob:secret@example.com/a"}},
		{Name: "imagePullSecret", Strings: map[string]string{"": "secret"}},
		{Name: "node", Strings: map[string]string{"os": "noble", "password": "secret", "disk": "kube-1.33.4"}},
		{Name: "node", Pool: "gpu", Strings: map[string]string{"disk": "secret"}},
	}}}
	var got []string
	for _, v := range inventory.Status("", w).Variables {
		got = append(got, v.Label()+"="+v.Value)
	}
	if diff := cmp.Diff([]string{"node.os=noble", "node.os of gpu=", "amiID=ami-1", "image=", "node.disk=kube-1.33.4", "node.disk of gpu="}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAVariableWithTooManyOverridesIsOmittedAndRefused(t *testing.T) {
	target := &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{{Name: "ami", Value: "new-${pool}"}}}
	for overrides, want := range map[int]int{fleetv1.MaxVariables: fleetv1.MaxVariables, fleetv1.MaxVariables + 1: 0} {
		w := workload.ClusterState{Cluster: capi.Cluster{Class: "base"}}
		for i := range overrides {
			w.Cluster.Variables = append(w.Cluster.Variables, capi.Variable{Name: "ami", Pool: strconv.Itoa(i), Strings: map[string]string{"": "old"}})
		}
		if got, why := len(inventory.Status("", w).Variables), w.VariableRefusal(target); got != want || (why != "") != (want == 0) {
			t.Errorf("%d of %d overrides are recorded, want %d; refusal: %q", got, overrides, want, why)
		}
	}
}

func TestImagesOfEachShapeAreListedAndOnlyNamesAreShown(t *testing.T) {
	var cluster unstructured.Unstructured
	if err := yaml.Unmarshal([]byte(`
kind: Cluster
spec:
  topology:
    version: v1.33.4
    variables:
    - {name: clone, value: {templateID: 100, size: 50}}
    - {name: command, value: install v1.33.4 secret}
    - {name: deep, value: {a: {b: {c: {d: {e: {f: {image: x}}}}}}}}
    - {name: disks, value: [{image: x}]}
    - {name: nested, value: {a: {b: {c: {image: {name: rocky}}}}}}
    - {name: url, value: "https://example.com/1.33.4?token=secret"}
    - {name: vSphereTemplate, value: /Main Site/ubuntu}
`), &cluster); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"clone.templateID=100", "command=", "deep.a.b.c.d.e.f.image=", "disks.[0].image=", "nested.a.b.c.image.name=rocky", "url=", "vSphereTemplate=/Main Site/ubuntu",
	}
	for trims := range 3 {
		var got []string
		for _, v := range inventory.Status("", workload.ClusterState{Cluster: capi.ParseCluster(&cluster)}).Variables {
			got = append(got, v.Label()+"="+v.Value)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("after %d trims (-want +got):\n%s", trims, diff)
		}
		if _, err := capi.Trim(&cluster); err != nil {
			t.Fatal(err)
		}
	}
}
