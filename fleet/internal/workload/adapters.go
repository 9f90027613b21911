// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// adapter adds the objects of one kind to the state of a cluster.
type adapter struct {
	kind schema.GroupVersionKind
	add  func(w *ClusterState, o *unstructured.Unstructured)
}

// Read reads the node groups and machines of a Cluster. The objects that the reader returns are not modified.
func Read(ctx context.Context, r client.Reader, kinds capi.Kinds, cluster capi.Cluster) (ClusterState, error) {
	w := ClusterState{Present: true, Cluster: cluster}
	var cp capi.ControlPlane
	if gvk, inPlace := kinds.ControlPlane(cluster.ControlPlaneRef); !gvk.Empty() {
		o, key := capi.Object(gvk), types.NamespacedName{Namespace: cluster.Namespace, Name: cluster.ControlPlaneRef.Name}
		if err := r.Get(ctx, key, o, client.UnsafeDisableDeepCopy); err == nil {
			cp = capi.ParseControlPlane(o)
			w.addControlPlane(gvk, cp, inPlace)
		} else if client.IgnoreNotFound(err) != nil {
			return ClusterState{}, fmt.Errorf("reading %s %s: %w", gvk.Kind, key, err)
		}
	}
	for _, a := range [...]adapter{
		{kinds.Machine, (*ClusterState).addMachine},
		{kinds.MachineDeployment, (*ClusterState).addMachineDeployment},
		{kinds.MachinePool, (*ClusterState).addMachinePool},
	} {
		if a.kind.Empty() {
			continue
		}
		list := capi.List(a.kind)
		err := r.List(ctx, list, client.InNamespace(cluster.Namespace), client.MatchingLabels{capi.ClusterNameLabel: cluster.Name},
			client.UnsafeDisableDeepCopy)
		if err != nil {
			return ClusterState{}, fmt.Errorf("listing the %ss of cluster %s: %w", a.kind.Kind, cluster.Key(), err)
		}
		slices.SortFunc(list.Items, func(a, b unstructured.Unstructured) int { return cmp.Compare(a.GetName(), b.GetName()) })
		if a.kind == kinds.Machine {
			w.Machines = slices.Grow(w.Machines, len(list.Items))
		}
		for i := range list.Items {
			a.add(&w, &list.Items[i])
		}
	}
	if cp.Name != "" && w.hasNoNodes(cp) {
		w.summarizeControlPlane(cp)
	}
	return w, nil
}

func (w *ClusterState) addControlPlane(gvk schema.GroupVersionKind, cp capi.ControlPlane, inPlace bool) {
	w.Owners = append(w.Owners, NodeGroup{
		Meta: cp.Meta, GVK: gvk, ControlPlane: true, InPlace: inPlace, Version: cp.Version, Replicas: cp.Replicas,
		ReadyReplicas: cp.ReadyReplicas, Health: cp.Health(), Template: cp.Template, SpecNotObserved: cp.SpecNotObserved,
		GitOpsManager: cp.GitOpsManager, Etcd: cp.Etcd(), OnDelete: cp.OnDelete, Pinned: cp.Pinned,
		Unavailable: cp.Available == capi.False, StatusReplicas: cp.StatusReplicas,
	})
}

func (w *ClusterState) addMachineDeployment(o *unstructured.Unstructured) {
	md := capi.ParseMachineDeployment(o)
	w.Owners = append(w.Owners, NodeGroup{
		Meta: md.Meta, GVK: o.GroupVersionKind(), Version: md.Version, Replicas: md.Replicas,
		ReadyReplicas: md.ReadyReplicas, Health: capi.Verdict{Status: capi.True}, SpecPaused: md.SpecPaused, Template: md.Template,
		SpecNotObserved: md.SpecNotObserved, OnDelete: md.OnDelete, GitOpsManager: md.GitOpsManager, DeletesFirst: md.DeletesFirst,
	})
}

func (w *ClusterState) addMachine(o *unstructured.Unstructured) {
	w.Machines = append(w.Machines, capi.ParseMachine(o))
}
