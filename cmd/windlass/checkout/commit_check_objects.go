// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
)

// objectReference identifies an object in the namespace of the one that refers to it.
type objectReference struct{ kind, namespace, name string }

func referenceTo(o Object) objectReference {
	return objectReference{o.GetKind(), o.GetNamespace(), o.GetName()}
}

func referencesOf(o Object) (all []objectReference) {
	spec := specOf(o)
	for path, name := range spec {
		if referencePath.MatchString(path) {
			all = append(all, objectReference{spec[strings.TrimSuffix(path, "name")+"kind"], o.GetNamespace(), name})
		}
	}
	return all
}

// ownersOf returns the names of the clusters to which each object belongs, by its own fields or because such an object refers to it.
func ownersOf(objects []Object) map[ObjectID][]string {
	byReference := map[objectReference]Object{}
	for _, o := range objects {
		byReference[referenceTo(o)] = o
	}
	owners := map[ObjectID][]string{}
	var own func(o Object, cluster string)
	own = func(o Object, cluster string) {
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

func isTemplateKind(kind string) bool { return strings.HasSuffix(kind, "Template") }

func isPool(o Object) bool { return o.GetKind() == "MachineDeployment" }

// hasMachines reports whether the deletion of an object deletes machines.
func hasMachines(o Object) bool {
	kind := o.GetKind()
	isGroup := isPool(o) || kind == "Cluster" || kind == capi.MachinePoolKind || strings.HasSuffix(kind, "ControlPlane")
	return isGroup && strings.HasSuffix(o.ID().Group, capi.Group)
}

func isOfTool(o Object) bool {
	return strings.HasSuffix(o.ID().Group, ".toolkit.fluxcd.io") || o.ID().Group == "argoproj.io"
}

// carriesValues reports whether an object is an input of the rendering: one of a GitOps tool, or a ConfigMap or Secret that such an
// object names.
func carriesValues(o Object, all []Object) bool {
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

func nameOf(o Object) string { return o.GetKind() + " " + o.GetName() }
