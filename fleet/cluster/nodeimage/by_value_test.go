// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// inferred returns the type of a source, "inferred" if it is, and its inferred fields.
func inferred(s *fleetv1.KubeletSource) string {
	words := []string{string(s.Type)}
	if s.Inferred {
		words = append(words, "inferred")
	}
	for _, f := range s.Images {
		if f.Inferred {
			words = append(words, f.Field)
		}
	}
	return strings.Join(words, " ")
}

func TestTheVersionShowsTheImage(t *testing.T) {
	const tags = "{templateSelector: {matchTags: [noble, v1.33.4]}}"
	for name, tc := range map[string]struct{ kind, spec, config, distribution, stated, kubelet, want string }{
		"an unknown provider":    {spec: "{os: node-v1.33.4}", want: "Template inferred os"},
		"dashes":                 {spec: "{os: node-v1-33-4-b7}", want: "Template inferred os"},
		"two fields":             {spec: "{os: a-1.33.4, sum: a-1.33.4.sha}", want: "Template inferred os sum"},
		"the version of a node":  {spec: "{os: node-v1.33.1}", kubelet: "v1.33.1", want: "Template inferred os"},
		"an old version":         {spec: "{os: node-v1.33.1}", want: "Unknown"},
		"a longer patch":         {spec: "{os: node-v1.33.40}", want: "Unknown"},
		"an address":             {spec: "{gateway: 10.1.33.4}", want: "Unknown"},
		"descriptions":           {spec: "{extraTags: [v1.33.4], vm: {labels: {k8s: v1.33.4}}, run: get v1.33.4}", want: "Unknown"},
		"an annotation":          {spec: "{os: node-v1.33.4}", stated: "Download", want: "Download"},
		"a download":             {spec: "{os: node-v1.33.4}", distribution: "RKE2", want: "Download"},
		"one of several tags":    {kind: "ProxmoxMachine", spec: tags, want: "Template templateSelector.matchTags[1]"},
		"beside the usual field": {kind: "AzureMachine", spec: "{image: {computeGallery: {name: os-1.33.4, version: 4.2.1}}}", want: "Template image.computeGallery.name"},
		"in the usual field":     {kind: "AzureMachine", spec: "{image: {computeGallery: {name: os-1.33.4, version: 1.33.4}}}", want: "Template"},
		"outside the reference":  {kind: "VSphereMachine", spec: "{template: noble, folder: k8s-1.33.4}", want: "Template"},
		"in a checksum":          {kind: "Metal3Machine", spec: "{image: {url: 'http://a/b', checksum: 'http://a/1.33.4'}}", want: "Template"},
		"a piped script":         {spec: "{image: noble}", config: `preKubeadmCommands: ["curl https://a/b | sh -s v1.33.4"]`, want: "Script inferred"},
		"any other program":      {spec: "{image: noble}", config: `preKubeadmCommands: ["ctr image mount bin:v1.33.4 /mnt"]`, want: "Script inferred"},
		"another version":        {spec: "{image: noble}", config: `preKubeadmCommands: ["ctr image mount bin:v1.30.1 /mnt"]`, want: "Unknown"},
		"a pinned client":        {spec: "{image: noble}", config: `preKubeadmCommands: ["curl -O https://a/k8s/v1.33.4/kubectl"]`, want: "Unknown"},
		"a version in a file":    {spec: "{image: noble}", config: `files: [{path: /a, content: "curl https://a/k8s/v1.33.4/tool"}]`, want: "Unknown"},
		"a pinned client in a file": {
			kind: "VSphereMachine", spec: "{template: node-v1.33.4}", want: "Template",
			config: `files: [{path: /a.sh, content: "curl -O https://a/k8s/v1.33.4/kubectl"}], preKubeadmCommands: [/a.sh]`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			kind := "OtherMachine"
			if tc.kind != "" {
				kind = tc.kind
			}
			g := nodeimage.NodeGroup{
				Distribution: tc.distribution, Version: "v1.33.4", Kubelets: []string{tc.kubelet}, Stated: tc.stated, Template: object(template(t, kind, tc.spec)),
			}
			if tc.config != "" {
				g.Kubeadm = object(template(t, "KubeadmConfig", "{"+tc.config+"}"))
			}
			if diff := cmp.Diff(tc.want, inferred(nodeimage.Source(g))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestCopiesKeepAnInferredFieldWhateverItsValue(t *testing.T) {
	o := template(t, "OtherMachine", "{os: node-v1.33.4}")
	source := nodeimage.Source(nodeimage.NodeGroup{Version: "v1.33.4", Template: object(o)})
	for _, value := range []string{"build-7", "build-8"} {
		group := nodeimage.NewGroup("eu", "MachineDeployment", "eu-md", source)
		changes, err := nodeimage.Changes([]fleetv1.TemplateImage{{Field: "os", Value: value}}, []nodeimage.Group{group})
		if err != nil {
			t.Fatal(err)
		}
		o = nodeimage.Copy(o, changes, metav1.OwnerReference{Name: "eu"})
		if source = nodeimage.Source(nodeimage.NodeGroup{Version: "v1.33.9", Template: object(o)}); source.Image() != value {
			t.Errorf("the image is %q, want %q", source.Image(), value)
		}
	}
}

func TestAnEntryWithoutAFieldNeverSetsAnInferredOne(t *testing.T) {
	for kind, tc := range map[string]struct{ spec, want string }{
		"AzureMachine":   {"{image: {computeGallery: {name: os-1.33.4, version: 4.2.1}}}", "image.computeGallery.version"},
		"ProxmoxMachine": {"{templateSelector: {matchTags: [noble, v1.33.4]}}", "set field: templateSelector.matchTags[1] in"},
		"OtherMachine":   {"{os: node-v1.33.4}", "set field: os in"},
	} {
		source := nodeimage.Source(nodeimage.NodeGroup{Version: "v1.33.4", Template: object(template(t, kind, tc.spec))})
		changes, err := nodeimage.Changes([]fleetv1.TemplateImage{{Value: "next"}}, []nodeimage.Group{nodeimage.NewGroup("eu", "MachineDeployment", "eu-md", source)})
		refused := err != nil && len(changes) == 0 && strings.Contains(err.Error(), tc.want)
		if written := len(changes) == 1 && changes[0].Field == tc.want; !refused && !written {
			t.Errorf("%s: got %v and %v, want %q", kind, changes, err, tc.want)
		}
	}
}

func TestALookupIsPrivateUnlessAProjectPublishesItsImages(t *testing.T) {
	for _, tc := range []struct {
		kind, spec string
		want       bool
	}{
		{"AWSMachine", "{instanceType: small}", false},
		{"AWSMachine", "{imageLookupOrg: '123'}", true},
		{"NutanixMachine", "{imageLookup: {baseOS: rocky}}", true},
		{"DockerMachine", "{customImage: 'kindest/node:v1.33.4'}", false},
		{"DockerMachine", "{customImage: 'example.com/node:v1.33.4'}", true},
		{"OtherMachine", "{os: node-v1.33.4}", true},
		{"OtherMachine", "{size: small}", false},
	} {
		class := object(parse(t, "ClusterClass", "{patches: [{external: {generatePatchesExtension: x}}]}"))
		s := nodeimage.Source(nodeimage.NodeGroup{Version: "v1.33.4", Template: object(template(t, tc.kind, tc.spec)), Class: class})
		if s.Type != fleetv1.KubeletLookup || s.PrivateLookup != tc.want {
			t.Errorf("%s %s: got %s and %t, want Lookup and %t", tc.kind, tc.spec, s.Type, s.PrivateLookup, tc.want)
		}
	}
}
