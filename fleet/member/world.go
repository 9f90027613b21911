// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// World is the state of one workload cluster, as read from its management cluster.
type World struct {
	Present bool
	Cluster capi.Cluster
	// Owners are the control plane, if its kind is served, and then the MachineDeployments by name.
	Owners   []Owner
	Machines []capi.Machine
	// MachinePool is the name of one of its MachinePools. MachinePoolsUnread means that the hub may not list them.
	MachinePool        string
	MachinePoolsUnread bool
}

// Owner is a control plane or a MachineDeployment.
type Owner struct {
	capi.Meta
	// GVK is the kind with which it was read.
	GVK schema.GroupVersionKind
	// ControlPlane is false for a MachineDeployment.
	ControlPlane bool
	// InPlace: it is a control plane whose machines can be upgraded in place.
	InPlace       bool
	Version       string
	Replicas      *int32
	ReadyReplicas int32
	// Template is that of its machines.
	Template capi.Template
	// SpecNotObserved: its controller has not processed its latest spec yet.
	SpecNotObserved bool
	// Health of a MachineDeployment is always True: that of its machines counts.
	Health capi.Verdict
	// SpecPaused as in capi.MachineDeployment.
	SpecPaused bool
}

// ID is "Kind/Name".
func (o Owner) ID() string { return o.GVK.Kind + "/" + o.Name }

// Owns reports whether a machine of the same cluster is one of this owner.
func (o Owner) Owns(m capi.Machine) bool {
	return m.ControlPlane == o.ControlPlane && (o.ControlPlane || m.Deployment == o.Name)
}

// Read reads a workload cluster from the cache. A cluster with another UID counts as missing (law 1); without a UID it
// is the one that has this name now. Before it is reported as missing it is read live, because the cache may be old.
func (m Member) Read(ctx context.Context, key types.NamespacedName, uid types.UID) (World, error) {
	object := capi.Object(m.Kinds.Cluster)
	another := func() bool { return uid != "" && object.GetUID() != uid }
	err := m.Cluster.GetClient().Get(ctx, key, object, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) || (err == nil && another()) {
		object = capi.Object(m.Kinds.Cluster) // the first belongs to the cache
		err = m.Cluster.GetAPIReader().Get(ctx, key, object)
	}
	switch {
	case apierrors.IsNotFound(err):
		return World{}, nil
	case err != nil:
		return World{}, fmt.Errorf("reading cluster %s: %w", key, err)
	case another():
		return World{}, nil
	}
	w := World{Present: true, Cluster: capi.ParseCluster(object), MachinePoolsUnread: m.MachinePoolsUnread}
	if err := w.readControlPlane(ctx, m); err != nil {
		return World{}, err
	}
	return w, w.readWorkers(ctx, m)
}

func (w *World) readControlPlane(ctx context.Context, m Member) error {
	gvk, inPlace := m.Kinds.ControlPlane(w.Cluster.ControlPlaneRef)
	if gvk.Empty() {
		return nil
	}
	object := capi.Object(gvk)
	key := types.NamespacedName{Namespace: w.Cluster.Namespace, Name: w.Cluster.ControlPlaneRef.Name}
	err := m.Cluster.GetClient().Get(ctx, key, object, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading %s %s: %w", gvk.Kind, key, err)
	}
	cp := capi.ParseControlPlane(object)
	if !inPlace && cp.Replicas == nil {
		return nil // a cloud runs it
	}
	w.Owners = append(w.Owners, Owner{
		Meta: cp.Meta, GVK: gvk, ControlPlane: true, InPlace: inPlace, Version: cp.Version, Replicas: cp.Replicas,
		ReadyReplicas: cp.ReadyReplicas, Health: cp.Health(), Template: cp.Template, SpecNotObserved: cp.SpecNotObserved,
	})
	return nil
}

func (w *World) readWorkers(ctx context.Context, m Member) error {
	mine := []client.ListOption{
		client.InNamespace(w.Cluster.Namespace),
		client.MatchingLabels{capi.ClusterNameLabel: w.Cluster.Name},
		client.UnsafeDisableDeepCopy, // they are only read
	}
	pools, machines := capi.List(m.Kinds.MachineDeployment), capi.List(m.Kinds.Machine)
	if err := m.Cluster.GetClient().List(ctx, pools, mine...); err != nil {
		return fmt.Errorf("listing the pools of cluster %s: %w", w.Cluster.Key(), err)
	}
	if err := m.Cluster.GetClient().List(ctx, machines, mine...); err != nil {
		return fmt.Errorf("listing the machines of cluster %s: %w", w.Cluster.Key(), err)
	}
	byName := func(a, b unstructured.Unstructured) int { return cmp.Compare(a.GetName(), b.GetName()) }
	slices.SortFunc(pools.Items, byName)
	slices.SortFunc(machines.Items, byName)
	for i := range pools.Items {
		md := capi.ParseMachineDeployment(&pools.Items[i])
		w.Owners = append(w.Owners, Owner{
			Meta: md.Meta, GVK: m.Kinds.MachineDeployment, Version: md.Version, Replicas: md.Replicas,
			ReadyReplicas: md.ReadyReplicas, Health: capi.Verdict{Status: capi.True}, SpecPaused: md.SpecPaused, Template: md.Template,
			SpecNotObserved: md.SpecNotObserved,
		})
	}
	w.Machines = slices.Grow(w.Machines, len(machines.Items))
	for i := range machines.Items {
		w.Machines = append(w.Machines, capi.ParseMachine(&machines.Items[i]))
	}
	if m.Kinds.MachinePool.Empty() {
		return nil
	}
	machinePools := capi.List(m.Kinds.MachinePool)
	if err := m.Cluster.GetClient().List(ctx, machinePools, mine...); err != nil {
		return fmt.Errorf("listing the MachinePools of cluster %s: %w", w.Cluster.Key(), err)
	}
	if len(machinePools.Items) > 0 {
		w.MachinePool = new(slices.MinFunc(machinePools.Items, byName)).GetName()
	}
	return nil
}

// MachinesOf are the machines of one owner.
func (w *World) MachinesOf(o Owner) []capi.Machine {
	var of []capi.Machine
	for _, m := range w.Machines {
		if o.Owns(m) {
			of = append(of, m)
		}
	}
	return of
}

// NotInPlace says why only Cluster API can upgrade the cluster; empty: it can be upgraded in place.
func (w *World) NotInPlace() string {
	if len(w.Owners) == 0 || !w.Owners[0].ControlPlane || w.Owners[0].InPlace {
		return ""
	}
	return "machines of a " + w.Owners[0].GVK.Kind + " cannot be upgraded in place, only replaced by Cluster API (target.clusterAPI)"
}

// Unaccounted says which machine has no known owner; empty if there is none. Such a cluster never succeeds.
func (w *World) Unaccounted() string {
	if len(w.Owners) == 0 || !w.Owners[0].ControlPlane {
		ref := w.Cluster.ControlPlaneRef
		return fmt.Sprintf("control plane %s %s.%s is absent, or has no machines", ref.Name, ref.Kind, ref.Group)
	}
	if cp := w.Owners[0]; !cp.InPlace && cp.Template.Name == "" && !slices.ContainsFunc(w.Machines, cp.Owns) {
		return fmt.Sprintf("control plane %s has no machines; hosted control planes are not supported", cp.ID())
	}
	if why := w.unsupportedPool(); why != "" {
		return why
	}
	known := map[string]bool{}
	for _, o := range w.Owners {
		known[o.Name] = !o.ControlPlane
	}
	for _, m := range w.Machines {
		if !m.ControlPlane && !known[m.Deployment] {
			return fmt.Sprintf("machine %s belongs to no MachineDeployment", m.Name)
		}
	}
	return ""
}

// unsupportedPool says that the cluster has a MachinePool, which need not have Machine objects; empty if it has none.
func (w *World) unsupportedPool() string {
	others := w.Cluster.DesiredWorkers
	for _, o := range w.Owners[1:] {
		others -= ptr.Deref(o.Replicas, 0)
	}
	switch {
	case w.Cluster.MachinePool != "":
		return fmt.Sprintf("%s in the Cluster's spec.topology is a MachinePool, which is not supported", w.Cluster.MachinePool)
	case w.MachinePool != "":
		return fmt.Sprintf("it has MachinePool %s, which is not supported", w.MachinePool)
	case w.MachinePoolsUnread && others > 0:
		return fmt.Sprintf("%d of its workers belong to no MachineDeployment; MachinePools are not supported", others)
	}
	return ""
}

// Health is the health of the whole cluster: the worst of the Cluster, its control planes and its machines.
func (w *World) Health() capi.Verdict {
	worst := w.Cluster.Health()
	if why := w.Unaccounted(); why != "" {
		worst = capi.Verdict{Status: capi.False, Message: why}
	}
	for _, o := range w.Owners {
		worst = worse(worst, o.Health)
	}
	for _, m := range w.Machines {
		worst = worse(worst, m.Health())
	}
	return worst
}

// worse is the worse of two verdicts: False, then Unknown, then True.
func worse(a, b capi.Verdict) capi.Verdict {
	switch {
	case a.Status == capi.False, b.Status == capi.True:
		return a
	case b.Status == capi.False, a.Status == capi.True:
		return b
	default:
		return a
	}
}
