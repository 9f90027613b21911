// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Installation is the kubelet that bootstrap commands install.
type Installation int

const (
	// InstallsNothing leaves the kubelet of the image.
	InstallsNothing Installation = iota
	// InstallsNamedVersion installs the first version in a command that contains "kube".
	InstallsNamedVersion
	// InstallsMachineVersion installs the version of the Machine.
	InstallsMachineVersion
)

const kubeadmTemplate = "KubeadmConfigTemplate"

// downloaders are the control planes whose nodes download their kubelet, with the bootstrap template of their workers.
var downloaders = map[string]string{
	Canonical: configKind.Kind, RKE2: "RKE2ConfigTemplate", K3s: "KThreesConfigTemplate", Talos: "TalosConfigTemplate",
	K0s: "K0sWorkerConfigTemplate", K0smotron: "K0sWorkerConfigTemplate",
}

func (g *group) startWithBootstrap(controlPlane string, commands []string) {
	e, config := g.env, fields{}
	if len(commands) > 0 {
		e.must(unstructured.SetNestedStringSlice(config, commands, "preKubeadmCommands"))
	}
	if g.object.GetKind() == Kubeadm {
		e.must(unstructured.SetNestedField(g.object.Object, config, "spec", "kubeadmConfigSpec"))
	}
	if g.isControlPlane() {
		return
	}
	kind := cmp.Or(downloaders[controlPlane], kubeadmTemplate)
	if controlPlane == EKS {
		kind = "EKSConfigTemplate"
	}
	ref := e.addBootstrap(g.cluster.server, g.object.GetName(), kind, config)
	e.must(unstructured.SetNestedField(g.object.Object, ref, "spec", "template", "spec", "bootstrap", "configRef"))
}

// addBootstrap creates a bootstrap template, and returns a reference to it.
func (e *Env) addBootstrap(server, name, kind string, config fields) fields {
	e.create(server, object(configKind.GroupVersion().WithKind(kind), name, nil, fields{"template": fields{"spec": config}}))
	return fields{"apiGroup": configKind.Group, "kind": kind, "name": name}
}

// downloadsKubelet reports whether the nodes of the group download the version of their Machine.
func (g *group) downloadsKubelet() bool {
	for controlPlane, bootstrap := range downloaders {
		if g.object.GetKind() == controlPlane || text(g.object, "spec", "template", "spec", "bootstrap", "configRef", "kind") == bootstrap {
			return true
		}
	}
	return false
}

var namedVersion = regexp.MustCompile(`1\.\d+\.\d+`)

// scriptVersion returns the version of Kubernetes in the current commands of the group; empty if there is none.
func (g *group) scriptVersion() string {
	commands, _, _ := unstructured.NestedStringSlice(g.object.Object, "spec", "kubeadmConfigSpec", "preKubeadmCommands")
	if config := g.env.Object(g.cluster.server, kubeadmTemplate, text(g.object, "spec", "template", "spec", "bootstrap", "configRef", "name")); config != nil {
		commands, _, _ = unstructured.NestedStringSlice(config.Object, "spec", "template", "spec", "preKubeadmCommands")
	}
	for _, command := range commands {
		if version := namedVersion.FindString(command); version != "" && strings.Contains(strings.ToLower(command), "kube") {
			return "v" + version
		}
	}
	return ""
}

// boot describes a new machine of the group.
func (g *group) boot() Image {
	if g.infrastructure() == nil {
		template := g.env.Object(g.cluster.server, templateKind.Kind, g.template())
		return Image{
			Kubelet: text(template, "spec", "kubelet"), NoInstance: flag(template, "spec", "noInstance"),
			NeverBoots: flag(template, "spec", "neverBoots"), NeverReady: flag(template, "spec", "neverReady"),
		}
	}
	t := g.env.machineTemplate(g.cluster.server, g.template())
	corrupt := t.checksum != "" && t.value(t.checksum) != ChecksumOf(t.value(t.image))
	if t.object == nil || corrupt {
		return Image{NeverBoots: true}
	}
	return g.bootFrom(t.value(t.image))
}

// bootFrom describes a machine of an Infrastructure with an image. The provider finds one for the version if the name is empty.
func (g *group) bootFrom(name string) Image {
	image, published := g.env.images[name]
	switch installs := g.infrastructure().Installs; {
	case name != "" && !published:
		image.NeverBoots = true
	case installs == InstallsMachineVersion, g.downloadsKubelet():
		image.Kubelet = ""
	case installs == InstallsNamedVersion:
		image.Kubelet = g.scriptVersion()
	}
	return image
}
