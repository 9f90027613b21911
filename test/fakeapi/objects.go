// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Namespace is the namespace of all objects in a Server.
const Namespace = "shop"

var (
	// ControlPlane is the kind of control planes.
	ControlPlane = schema.GroupVersionKind{
		Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "CK8sControlPlane",
	}
	// Kinds are the kinds of Cluster API.
	Kinds = capi.Kinds{
		Cluster: core("Cluster"), Machine: core("Machine"), MachineSet: core("MachineSet"),
		MachineDeployment: core("MachineDeployment"), ControlPlanes: []schema.GroupVersionKind{ControlPlane},
	}
)

func core(kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: capi.Group, Version: "v1beta2", Kind: kind}
}

// Object returns an object with the UID "uid-<name>" and these annotations.
func Object(kind schema.GroupVersionKind, name string, annotations ...map[string]string) *unstructured.Unstructured {
	o := capi.Object(kind)
	o.SetNamespace(Namespace)
	o.SetName(name)
	o.SetUID(types.UID("uid-" + name))
	all := map[string]string{}
	for _, a := range annotations {
		maps.Copy(all, a)
	}
	o.SetAnnotations(all)
	return o
}

// Machine returns a Machine of the cluster eu.
func Machine(name, node, kubelet string, annotations ...map[string]string) *unstructured.Unstructured {
	o := Object(Kinds.Machine, name, annotations...)
	o.Object["spec"] = map[string]any{"clusterName": "eu"}
	o.Object["status"] = map[string]any{
		"nodeRef": map[string]any{"name": node}, "nodeInfo": map[string]any{"kubeletVersion": kubelet},
	}
	return o
}

// Marks formats upgrade annotations as docs/development/in-place-upgrade-protocol.md does: "{to,status=done,change-id=1,last-failed}". It appends more to the list.
func Marks(keys protocol.Keys, annotations map[string]string, more ...string) string {
	m := keys.Read(annotations)
	var words []string
	for _, mark := range []struct {
		is   bool
		text string
	}{
		{m.HasTo, "to"},
		{m.Status != "", "status=" + m.Status},
		{m.HasChangeID, "change-id=" + m.ChangeID},
		{m.LastFailed != "", "last-failed"},
		{m.Release != "", "release=" + m.Release},
	} {
		if mark.is {
			words = append(words, mark.text)
		}
	}
	return "{" + strings.Join(append(words, more...), ",") + "}"
}
