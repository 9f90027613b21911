// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

func parse(t *testing.T, kind, spec string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	text := "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: " + kind + ", metadata: {name: node, namespace: shop}, spec: " + spec + "}"
	if err := yaml.Unmarshal([]byte(text), o); err != nil {
		t.Fatal(err)
	}
	return o
}

func template(t *testing.T, kind, spec string) *unstructured.Unstructured {
	t.Helper()
	return parse(t, kind+"Template", "{template: {spec: "+spec+"}}")
}

func object(o *unstructured.Unstructured, named ...fleetv1.TemplateImage) nodeimage.Object {
	return nodeimage.Object{Kind: o.GetKind(), Name: o.GetName(), Facts: nodeimage.Read(o, named)}
}

// summary is the type of a source, followed by "?" if it only gives a warning.
func summary(g nodeimage.NodeGroup) string {
	g.Version = "v1.33.4"
	s := nodeimage.Source(g)
	if s.Unless != "" {
		return string(s.Type) + "?"
	}
	return string(s.Type)
}

func TestSourceFollowsTheTemplate(t *testing.T) {
	for name, tc := range map[string]struct{ kind, spec, stated, want string }{
		"a name":                    {"VSphereMachine", "{template: ubuntu}", "", "Template"},
		"an integer":                {"ProxmoxMachine", "{templateID: 100}", "", "Template"},
		"tags":                      {"ProxmoxMachine", "{templateSelector: {matchTags: [a, b]}}", "", "Template"},
		"no image":                  {"AWSMachine", "{instanceType: small}", "", "Lookup"},
		"an empty image":            {"AWSMachine", "{ami: {id: ''}}", "", "Lookup"},
		"an image despite a lookup": {"AWSMachine", "{ami: {id: ami-1}}", "", "Template"},
		"an image family":           {"GCPMachine", "{image: projects/p/global/images/family/k8s}", "", "Template?"},
		"an unknown provider":       {"OtherMachine", "{image: ubuntu}", "", "Unknown"},
		"an annotation":             {"VSphereMachine", "{template: ubuntu}", "download", "Download"},
		"a misspelled annotation":   {"VSphereMachine", "{template: ubuntu}", "fetch", "Template"},
	} {
		t.Run(name, func(t *testing.T) {
			g := nodeimage.NodeGroup{Distribution: "kubeadm", Stated: tc.stated, Template: object(template(t, tc.kind, tc.spec))}
			if diff := cmp.Diff(tc.want, summary(g)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestSourceFollowsTheBootstrapCommands(t *testing.T) {
	for config, want := range map[string]string{
		`preKubeadmCommands: ["systemctl enable --now kubelet"]`:                                          "Template",
		`preKubeadmCommands: ["apt-get install -y jq && systemctl restart kubelet"]`:                      "Template",
		`preKubeadmCommands: ["V=1.33.4", "sed -i s/a/b/ /run/kubeadm/kubeadm.yaml"]`:                     "Template",
		`preKubeadmCommands: ["install -d /var/lib/kubelet/plugins /etc/kubernetes/patches"]`:             "Template",
		`preKubeadmCommands: [/etc/vip.sh], files: [{path: /etc/vip.sh, content: "ip addr"}]`:             "Template",
		`preKubeadmCommands: [/etc/vip.sh], files: [{path: /etc/vip.sh, contentFrom: {secret: {}}}]`:      "Template?",
		`preKubeadmCommands: ["bash -c /tmp/prepare.sh"]`:                                                 "Template?",
		`preKubeadmCommands: ["curl -s https://example.com/setup | sudo bash"]`:                           "Template?",
		`preKubeadmCommands: ["apt-get install -y kubelet kubeadm"]`:                                      "Template?",
		`preKubeadmCommands: ["curl -O https://example.com/k8s/v1.33.4/kubectl"]`:                         "Template?",
		`preKubeadmCommands: ["V=1.33.40", "apt-get install kubelet=$V"]`:                                 "Template?",
		`preKubeadmCommands: ["V=v1.33.4", "apt-get install kubelet=$V"]`:                                 "Script",
		`preKubeadmCommands: [/a.sh], files: [{path: /a.sh, content: "dnf install \\\n kubelet-1.33.4"}]`: "Script",
	} {
		g := nodeimage.NodeGroup{
			Distribution: "kubeadm", Template: object(template(t, "VSphereMachine", "{template: ubuntu}")),
			Kubeadm: object(template(t, "KubeadmConfig", "{"+config+"}")),
		}
		if diff := cmp.Diff(want, summary(g)); diff != "" {
			t.Errorf("%s: %s", config, diff)
		}
	}
}

func TestSourceFollowsTheClass(t *testing.T) {
	patch := func(kind, from string) nodeimage.Object {
		return object(parse(t, "ClusterClass", "{patches: [{definitions: [{selector: {kind: "+kind+"}, jsonPatches: [{valueFrom: {variable: "+from+"}}]}]}]}"))
	}
	for name, tc := range map[string]struct {
		class    nodeimage.Object
		variable string
		want     string
	}{
		"a patch with the version":   {class: patch("VSphereMachineTemplate", "builtin.controlPlane.version"), want: "Lookup"},
		"a patch of another kind":    {class: patch("KubeadmConfigTemplate", "builtin.controlPlane.version"), want: "Template"},
		"a patch with another value": {class: patch("VSphereMachineTemplate", "builtin.cluster.name"), want: "Template"},
		"an extension":               {class: object(parse(t, "ClusterClass", "{patches: [{external: {generatePatchesExtension: x}}]}")), want: "Lookup"},
		"a variable":                 {class: patch("VSphereMachineTemplate", "os"), variable: "ubuntu", want: "Variable"},
		"an unread class":            {class: nodeimage.Object{Ref: capi.Ref{Name: "base"}, Facts: nodeimage.Facts{Unread: true}}, want: "Template?"},
	} {
		t.Run(name, func(t *testing.T) {
			g := nodeimage.NodeGroup{
				Distribution: "kubeadm", Template: object(template(t, "VSphereMachine", "{template: ubuntu}")), Class: tc.class,
				Variables: []fleetv1.ClusterVariable{{Name: "os", Value: tc.variable}},
			}
			if diff := cmp.Diff(tc.want, summary(g)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAnUnknownProviderShowsOnlyLikelyImages(t *testing.T) {
	got := nodeimage.Read(template(t, "OtherMachine", "{disk: {imageID: a}, password: b}"), nil).Images
	if diff := cmp.Diff([]fleetv1.ImageField{{Field: "disk.imageID", Value: "a"}}, got); diff != "" {
		t.Error(diff)
	}
}
