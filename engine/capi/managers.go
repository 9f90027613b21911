// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// VersionField returns the path of the Kubernetes version in a Cluster or a node group.
func VersionField(kind string) []string {
	switch kind {
	case "Cluster":
		return []string{"spec", "topology", "version"}
	case "MachineDeployment", MachinePoolKind:
		return []string{"spec", "template", "spec", "version"}
	}
	return []string{"spec", "version"}
}

// FieldManagers returns the managers that own a field. A trimmed object keeps only the GitOps manager of its version.
func FieldManagers(u *unstructured.Unstructured, field []string) []string {
	entries, _ := sliceAt(u.Object, "metadata", "managedFields")
	var managers []string
	for _, entry := range entries {
		if fields, _ := entry.(map[string]any); (object{fields}).has(fieldsPath(field)...) {
			managers = append(managers, object{fields}.text("manager"))
		}
	}
	return managers
}

// fieldsPath is the path of a field in an entry of managedFields.
func fieldsPath(field []string) []string {
	path := []string{"fieldsV1"}
	for _, name := range field {
		path = append(path, "f:"+name)
	}
	return path
}

// gitOpsManager returns the field manager of Flux or Argo CD if it owns the version of an object.
func gitOpsManager(u *unstructured.Unstructured) string {
	if kind := u.GetKind(); kind == "Machine" || kind == "MachineSet" {
		return ""
	}
	for _, name := range FieldManagers(u, VersionField(u.GetKind())) {
		if name == "kustomize-controller" || name == "helm-controller" || strings.HasPrefix(name, "argocd") {
			return name
		}
	}
	return ""
}
