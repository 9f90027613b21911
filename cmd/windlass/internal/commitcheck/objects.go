// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commitcheck

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/render"
	"github.com/windlass-dev/windlass/engine/capi"
)

// referencePath matches the name in a reference, such as infrastructureRef.name.
var referencePath = regexp.MustCompile(`(?:Ref|\.infrastructureTemplate)\.name$`)

// specOf returns the strings and numbers in the spec of an object by their paths, which start with "spec.".
func specOf(o render.Object) map[string]string {
	values := map[string]string{}
	for _, leaf := range capi.Leaves(o.Unstructured, "spec") {
		values["spec."+leaf.Path()] = leaf.Value
	}
	return values
}

// reference identifies an object in the namespace of the one that refers to it.
type reference struct{ kind, namespace, name string }

func referenceTo(o render.Object) reference {
	return reference{o.GetKind(), o.GetNamespace(), o.GetName()}
}

func referencesOf(o render.Object) (all []reference) {
	spec := specOf(o)
	for path, name := range spec {
		if referencePath.MatchString(path) {
			all = append(all, reference{spec[strings.TrimSuffix(path, "name")+"kind"], o.GetNamespace(), name})
		}
	}
	return all
}

// ownersOf returns the names of the clusters to which each object belongs, by its own fields or because such an object refers to it.
func ownersOf(objects []render.Object) map[render.ID][]string {
	byReference := map[reference]render.Object{}
	for _, o := range objects {
		byReference[referenceTo(o)] = o
	}
	owners := map[render.ID][]string{}
	var own func(o render.Object, cluster string)
	own = func(o render.Object, cluster string) {
		if cluster == "" || slices.Contains(owners[o.ID()], cluster) {
			return
		}
		owners[o.ID()] = append(owners[o.ID()], cluster)
		for _, r := range referencesOf(o) {
			if child, found := byReference[r]; found {
				own(child, cluster)
			}
		}
	}
	for _, o := range objects {
		switch {
		case o.GetKind() == "Cluster" && o.ID().Group == capi.Group:
			own(o, o.GetName())
		case strings.HasSuffix(o.ID().Group, capi.Group):
			own(o, cmp.Or(specOf(o)["spec.clusterName"], o.GetLabels()[capi.ClusterNameLabel]))
		}
	}
	return owners
}

func isTemplate(kind string) bool { return strings.HasSuffix(kind, "Template") }

func isPool(o render.Object) bool { return o.GetKind() == "MachineDeployment" }

// hasMachines reports whether the deletion of an object deletes machines.
func hasMachines(o render.Object) bool {
	kind := o.GetKind()
	isGroup := isPool(o) || kind == "Cluster" || kind == capi.MachinePoolKind || strings.HasSuffix(kind, "ControlPlane")
	return isGroup && strings.HasSuffix(o.ID().Group, capi.Group)
}

func isOfTool(o render.Object) bool {
	return strings.HasSuffix(o.ID().Group, ".toolkit.fluxcd.io") || o.ID().Group == "argoproj.io"
}

// carriesValues reports whether an object is an input of the rendering: one of a GitOps tool, or a ConfigMap or Secret that such an
// object names.
func carriesValues(o render.Object, all []render.Object) bool {
	if kind := o.GetKind(); kind != "ConfigMap" && kind != "Secret" {
		return isOfTool(o)
	}
	for _, user := range all {
		if !isOfTool(user) {
			continue
		}
		for _, value := range specOf(user) {
			if value == o.GetName() {
				return true
			}
		}
	}
	return false
}

func nameOf(o render.Object) string { return o.GetKind() + " " + o.GetName() }
