// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// A TalosControlPlane has no fields for flags. They are in the configuration of its machines, which is built from a complete document,
// JSON patches and strategic merge patches, in that order. A later patch can replace or remove what an earlier one has set.

const talosKind = "TalosControlPlane"

// inTalosConfig ends a Flag.Field that is a path in the machine configuration.
const inTalosConfig = " of spec.controlPlaneConfig"

var talosConfigField = []string{"spec", "controlPlaneConfig", "controlplane"}

// talosDocuments are the kinds that take the place of a part of the main document from Talos 1.14 on.
var talosDocuments = map[string]string{
	"KubeAPIServerConfig": "/cluster/apiServer", "KubeControllerManagerConfig": "/cluster/controllerManager",
	"KubeSchedulerConfig": "/cluster/scheduler", "KubeletConfig": "/machine/kubelet",
}

// talosConfig has the values of a machine configuration by their JSON pointer. The entries of a list are joined by commas.
type talosConfig map[string]string

func (o object) talosConfig() talosConfig {
	config, source := talosConfig{}, o.descend(talosConfigField)
	config.mergeDocuments(source.text("data"))
	patches, _ := sliceAt(source.fields, "configPatches")
	for _, p := range patches {
		switch patch := asObject(p); patch.text("op") {
		case "add", "replace", "remove":
			config.remove(patch.text("path"))
			config.merge(patch.text("path"), patch, "value")
		}
	}
	texts, _, _ := unstructured.NestedStringSlice(source.fields, "strategicPatches")
	for _, text := range texts {
		config.mergeDocuments(text)
	}
	return config
}

// mergeDocuments stops at invalid YAML, from which the provider creates no machine.
func (c talosConfig) mergeDocuments(text string) {
	for decoder := yaml.NewYAMLToJSONDecoder(strings.NewReader(text)); ; {
		var document object
		if decoder.Decode(&document.fields) != nil {
			return
		}
		c.mergeFields(talosDocuments[document.text("kind")], document)
	}
}

func (c talosConfig) mergeFields(pointer string, o object) {
	if o.text("$patch") == "delete" && pointer != "" {
		c.remove(pointer)
		return
	}
	for name := range o.fields {
		c.merge(pointer+"/"+name, o, name)
	}
}

// merge adds one field of an object at a pointer.
func (c talosConfig) merge(pointer string, parent object, name string) {
	list, isList, _ := unstructured.NestedStringSlice(parent.fields, name)
	switch value := parent.fields[name]; {
	case asObject(value).fields != nil:
		c.mergeFields(pointer, asObject(value))
	case isList:
		c[pointer] = strings.Join(list, ",")
	case value != nil:
		c[pointer] = fmt.Sprint(value)
	}
}

func (c talosConfig) remove(pointer string) {
	maps.DeleteFunc(c, func(key, _ string) bool { return strings.HasPrefix(key+"/", pointer+"/") })
}

// addFlags adds the arguments or the feature gates at a path such as cluster.apiServer.extraArgs. The path of a field that only one of
// the talosDocuments has starts with its kind.
func (c talosConfig) addFlags(values flagValues, path string) {
	root, rest, _ := strings.Cut(path, ".")
	prefix := cmp.Or(talosDocuments[root], "/"+root) + "/" + strings.ReplaceAll(rest, ".", "/") + "/"
	for pointer, value := range c {
		switch name, found := strings.CutPrefix(pointer, prefix); {
		case !found:
		case strings.HasSuffix(path, ".featureGates"):
			values.add("feature-gates", name+"="+value)
		default:
			values.add(name, value)
		}
	}
}

// componentImage matches a tagged image of a Kubernetes component.
var componentImage = regexp.MustCompile(`\b(kubelet|kube-(apiserver|controller-manager|scheduler|proxy))[-a-z0-9]*[:@](v[0-9]|sha256)[-.:\w]*`)

// pinnedTalosImage describes the image of a component that would keep its version; empty if there is none.
func pinnedTalosImage(u *unstructured.Unstructured) string {
	for _, leaf := range Leaves(u, talosConfigField...) {
		if image := componentImage.FindString(leaf.Value); image != "" {
			return "the image " + image + " in " + strings.Join(talosConfigField, ".")
		}
	}
	return ""
}
