// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

type images = []fleetv1.TemplateImage

func pool(name string, o *unstructured.Unstructured, named images) nodeimage.Group {
	return nodeimage.NewGroup("eu", "MachineDeployment", "eu-"+name, nodeimage.Source(nodeimage.NodeGroup{Template: object(o, named...)}))
}

func copyOf(o *unstructured.Unstructured, wanted images) (*unstructured.Unstructured, error) {
	changes, err := nodeimage.Changes(wanted, []nodeimage.Group{pool("gpu", o, wanted)})
	return nodeimage.Copy(o, changes, metav1.OwnerReference{Kind: "Cluster", Name: "eu"}), err
}

func TestCopyChangesOnlyTheImage(t *testing.T) {
	disks := func(list string) string {
		return "{virtualMachineTemplate: {spec: {template: {spec: {volumes: " + list + "}}}}}"
	}
	for name, tc := range map[string]struct {
		kind, spec    string
		images        images
		want, wantErr string
	}{
		"a string":           {kind: "VSphere", spec: "{template: a, folder: a, thin: true}", images: images{{Value: "b"}}, want: "{template: b, folder: a, thin: true}"},
		"digits in a string": {kind: "VSphere", spec: "{template: a}", images: images{{Value: "7"}}, want: "{template: '7'}"},
		"an integer":         {kind: "Proxmox", spec: "{templateID: 100}", images: images{{Value: "101"}}, want: "{templateID: 101}"},
		"no integer":         {kind: "Proxmox", spec: "{templateID: 100}", images: images{{Value: "b"}}, wantErr: `is an integer, and would be "b"`},
		"an entry of a list": {
			kind: "Proxmox", spec: "{templateSelector: {matchTags: [os, a]}}", images: images{{Field: "templateSelector.matchTags[1]", Value: "b"}},
			want: "{templateSelector: {matchTags: [os, b]}}",
		},
		"a field in a list": {
			kind: "Kubevirt", spec: disks("[{name: data}, {containerDisk: {image: a}}]"), images: images{{Value: "b"}},
			want: disks("[{name: data}, {containerDisk: {image: b}}]"),
		},
		"two images in a list": {
			kind: "Kubevirt", spec: disks("[{containerDisk: {image: a}}, {containerDisk: {image: drivers}}]"), images: images{{Value: "b"}}, wantErr: "several images",
		},
		"two fields": {
			kind: "Metal3", spec: "{image: {url: a, checksum: a1}}", images: images{{Value: "b"}, {Field: "image.checksum", Value: "b1"}},
			want: "{image: {url: b, checksum: b1}}",
		},
		"no checksum":          {kind: "Metal3", spec: "{image: {url: a, checksum: a1}}", images: images{{Value: "b"}}, wantErr: "without its checksum"},
		"a lookup":             {kind: "AWS", spec: "{instanceType: a}", images: images{{Value: "b"}}, want: "{instanceType: a}"},
		"another kind":         {kind: "VSphere", spec: "{template: a}", images: images{{Kind: "AWSMachineTemplate", Value: "b"}}, want: "{template: a}"},
		"the entry of a pool":  {kind: "VSphere", spec: "{template: a}", images: images{{Value: "b"}, {Pool: "gpu", Value: "c"}}, want: "{template: c}"},
		"the name of the pool": {kind: "VSphere", spec: "{template: a}", images: images{{Value: "b-${pool}"}}, want: "{template: b-gpu}"},
		"an unknown provider":  {kind: "Other", spec: "{disk: a}", images: images{{Value: "b"}}, wantErr: "no known image field"},
		"a named field":        {kind: "Other", spec: "{disk: a}", images: images{{Value: "c"}, {Field: "disk", Value: "b"}}, want: "{disk: b}"},
		"a missing field":      {kind: "Other", spec: "{disk: a}", images: images{{Field: "disc", Value: "b"}}, wantErr: "spec.template.spec.disc"},
	} {
		t.Run(name, func(t *testing.T) {
			source := template(t, tc.kind+"Machine", tc.spec)
			got, err := copyOf(source, tc.images)
			if diff := cmp.Diff(template(t, tc.kind+"Machine", tc.spec), source); diff != "" {
				t.Errorf("the source has changed: %s", diff)
			}
			if (err != nil) != (tc.wantErr != "") || !strings.Contains(fmt.Sprint(err), tc.wantErr) {
				t.Fatalf("error %v, want %q", err, tc.wantErr)
			}
			if err != nil {
				return
			}
			if diff := cmp.Diff(template(t, tc.kind+"Machine", tc.want).Object["spec"], got.Object["spec"]); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func withImages(t *testing.T, o *unstructured.Unstructured, values ...string) *unstructured.Unstructured {
	t.Helper()
	for _, value := range values {
		var err error
		if o, err = copyOf(o, images{{Value: value}}); err != nil {
			t.Fatal(err)
		}
	}
	return o
}

func TestACopyIsKnownByItsName(t *testing.T) {
	original := template(t, "VSphereMachine", "{template: a}")
	original.SetName(strings.Repeat("long.", 40) + "name")
	original.SetLabels(map[string]string{"helm.sh/chart": "cluster"})
	first := withImages(t, original, "b")
	duplicate := first.DeepCopy()
	duplicate.SetName("mine-wl-0123456789")
	for claim, holds := range map[string]bool{
		"an undo returns to the same name": withImages(t, first, "c", "b").GetName() == first.GetName(),
		"another image has another name":   withImages(t, first, "c").GetName() != first.GetName(),
		"the name is a label value":        len(first.GetName()) <= 63,
		"it has no label of the original":  first.GetLabels()["helm.sh/chart"] == "",
		"it is a copy":                     nodeimage.IsCopy(first),
		"a user's duplicate is none":       !nodeimage.IsCopy(duplicate),
		"the original has the first image": nodeimage.Equal(original, withImages(t, first, "a")),
		"the original has no other image":  !nodeimage.Equal(original, first),
	} {
		if !holds {
			t.Errorf("want that %s", claim)
		}
	}
}

func TestPoolsWithDifferentImagesNeedTheirOwnValues(t *testing.T) {
	linux, windows := template(t, "VSphereMachine", "{template: linux}"), template(t, "VSphereMachine", "{template: windows}")
	for name, tc := range map[string]struct {
		first, second *unstructured.Unstructured
		images        images
		wantRefusal   bool
	}{
		"one value":                 {linux, windows, images{{Value: "new"}}, true},
		"the value of the first":    {linux, windows, images{{Value: "linux"}}, true},
		"an entry for the second":   {linux, windows, images{{Value: "new"}, {Pool: "eu-b", Value: "new"}}, false},
		"after unfinished upgrades": {withImages(t, linux, "b", "c", "d"), linux, images{{Value: "new"}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := nodeimage.Changes(tc.images, []nodeimage.Group{pool("a", tc.first, nil), pool("b", tc.second, nil)})
			if (err != nil) != tc.wantRefusal {
				t.Errorf("error %v, want a refusal: %t", err, tc.wantRefusal)
			}
		})
	}
}
