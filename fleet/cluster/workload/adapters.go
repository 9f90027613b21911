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
	"k8s.io/utils/ptr"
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
			w.Groups[0].TemplateRelease = capi.TemplateRelease(o)
			w.Groups[0].Clients = capi.ClientsOf(o)
			w.Groups[0].SnapConfig = capi.ParseSnapConfig(o)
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
	w.correctStatus(&cp)
	w.applyVariableRecord()
	if cp.Name != "" && w.hasNoNodes(cp) {
		w.summarizeControlPlane(cp)
	} else if cp.Name != "" {
		w.markOutdated(cp)
	}
	w.exclude()
	return w, nil
}

func (w *ClusterState) addControlPlane(gvk schema.GroupVersionKind, cp capi.ControlPlane, inPlace bool) {
	w.Groups = append(w.Groups, NodeGroup{
		Meta: cp.Meta, GVK: gvk, ControlPlane: true, InPlace: inPlace, Version: cp.Version, Replicas: cp.Replicas,
		ReadyReplicas: cp.ReadyReplicas, Health: cp.Health(), Template: cp.Template, SpecNotObserved: cp.SpecNotObserved,
		GitOpsManager: cp.GitOpsManager, Etcd: cp.Etcd(), OnDelete: cp.OnDelete, Pinned: cp.Pinned,
		Unavailable: cp.Available == capi.False, StatusReplicas: cp.StatusReplicas, AirGapped: cp.AirGapped,
		Problem: cp.Problem, StatusVersion: cp.StatusVersion, Pending: pendingControlPlane(cp), Recreates: cp.Recreates,
		Preinstalled: cp.Preinstalled, ConfigHash: cp.ConfigHash, RestartsInPlace: cp.UpdatesInPlace && ptr.Deref(cp.Replicas, 1) <= 2,
		Kubeadm: kubeadmOnly(w.Cluster.ControlPlaneRef), Flags: cp.Flags, FlagsRead: true, RenewsCertificates: cp.RenewsCertificates,
		Settings: cp.Settings,
	})
}

func pendingControlPlane(cp capi.ControlPlane) string {
	switch {
	case cp.Updating:
		return "its provider reports an update in progress"
	case cp.UpToDateReplicas != nil && cp.Replicas != nil && *cp.UpToDateReplicas != *cp.Replicas:
		return fmt.Sprintf("%d of %d replicas are up to date", *cp.UpToDateReplicas, *cp.Replicas)
	case cp.SpecUpToDate == capi.False:
		return "its condition MachinesSpecUpToDate is False"
	case cp.RollingOut == capi.True:
		return "its condition RollingOut is True"
	}
	return ""
}

// markOutdated applies the counter of a control plane to machines that do not report whether they are up to date, as with k3s. The
// oldest are replaced first. k3s omits the counter while it is zero, and Talos has none.
func (w *ClusterState) markOutdated(cp capi.ControlPlane) {
	outdated := cp.StatusReplicas - ptr.Deref(cp.UpToDateReplicas, 0)
	if cp.UpToDateReplicas == nil && (cp.SpecUpToDate != capi.False || w.Provider().Name == "Talos") {
		return
	}
	var own []*capi.Machine
	for i, m := range w.Machines {
		if m.ControlPlane && m.NodeName != "" {
			own = append(own, &w.Machines[i])
		}
	}
	slices.SortStableFunc(own, func(a, b *capi.Machine) int { return a.Created.Compare(b.Created) })
	for _, m := range own[:max(0, min(int(outdated), len(own)))] {
		m.SpecUpToDate = cmp.Or(m.SpecUpToDate, capi.False)
	}
}

func pendingMachineDeployment(md capi.MachineDeployment) string {
	switch {
	case md.Paused: // its status is not updated
		return ""
	case ptr.Deref(md.UpToDateReplicas, md.StatusReplicas) < md.StatusReplicas:
		return fmt.Sprintf("%d of %d replicas are up to date", *md.UpToDateReplicas, md.StatusReplicas)
	case md.ReadyReplicas < md.StatusReplicas:
		return fmt.Sprintf("%d of %d replicas are ready", md.ReadyReplicas, md.StatusReplicas)
	}
	return ""
}

// pinnable keeps the references whose kinds can pin a version.
func pinnable(refs ...capi.Ref) []capi.Ref {
	return slices.DeleteFunc(refs, func(ref capi.Ref) bool { return !capi.CanPin(ref.Kind) })
}

func (w *ClusterState) addMachineDeployment(o *unstructured.Unstructured) {
	md := capi.ParseMachineDeployment(o)
	w.Groups = append(w.Groups, NodeGroup{
		Meta: md.Meta, GVK: o.GroupVersionKind(), Version: md.Version, Replicas: md.Replicas,
		ReadyReplicas: md.ReadyReplicas, Health: capi.Verdict{Status: capi.True}, SpecPaused: md.SpecPaused, Template: md.Template,
		SpecNotObserved: md.SpecNotObserved, OnDelete: md.OnDelete, GitOpsManager: md.GitOpsManager, DeletesFirst: md.DeletesFirst,
		Pending: pendingMachineDeployment(md), Configs: pinnable(md.Bootstrap), Bootstrap: md.Bootstrap.Name, BootstrapRef: md.Bootstrap,
		Kubeadm: kubeadmOnly(md.Bootstrap), TemplateRelease: capi.TemplateRelease(o), Clients: capi.ClientsOf(o),
	})
}

func (w *ClusterState) addMachine(o *unstructured.Unstructured) {
	w.Machines = append(w.Machines, capi.ParseMachine(o))
}
