// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Group is the API group of Cluster API's core kinds.
const Group = "cluster.x-k8s.io"

// Labels and annotations of Cluster API.
const (
	ClusterNameLabel      = Group + "/cluster-name"
	DeploymentNameLabel   = Group + "/deployment-name"
	setNameLabel          = Group + "/set-name"
	ControlPlaneLabel     = Group + "/control-plane"
	controlPlaneNameLabel = Group + "/control-plane-name"
	PoolNameLabel         = Group + "/pool-name"
	PausedAnnotation      = Group + "/paused"
	// PausedByWindlass is the value of PausedAnnotation when Windlass has set it.
	PausedByWindlass = "windlass"
	// SkipRemediationAnnotation, with any value, keeps every MachineHealthCheck from replacing the machine.
	SkipRemediationAnnotation = Group + "/skip-remediation"
	// DeleteForMoveAnnotation is set by clusterctl move on each object that it deletes from the source management cluster.
	DeleteForMoveAnnotation = "clusterctl." + Group + "/delete-for-move"
	// topologyPoolLabel of a MachineDeployment is its name in the spec.topology of its Cluster.
	topologyPoolLabel = "topology." + Group + "/deployment-name"
	// topologyMachinePoolLabel is the same for a MachinePool.
	topologyMachinePoolLabel = "topology." + Group + "/pool-name"
	// PendingHooksAnnotation of a Cluster lists the lifecycle hooks that have not passed yet.
	PendingHooksAnnotation = "runtime." + Group + "/pending-hooks"

	// DeferAnnotation on a pool in spec.topology, with any value, keeps it at its version.
	DeferAnnotation = "topology." + Group + "/defer-upgrade"
	// DeferredByWindlass is the value of DeferAnnotation when Windlass has set it.
	DeferredByWindlass = "windlass"
	// SkipVersionCheckAnnotation on a Cluster, with any value, makes Cluster API's webhook accept any spec.topology.version. Windlass
	// never sets it.
	SkipVersionCheckAnnotation = "unsafe.topology." + Group + "/disable-update-version-check"
	// holdSequenceAnnotation on a pool in spec.topology keeps that pool and all after it at their version.
	holdSequenceAnnotation = "topology." + Group + "/hold-upgrade-sequence"
)

// versions lists the Cluster API versions that this package can read, in order of preference.
var versions = [...]string{"v1beta2", "v1beta1"}

// Kinds are the kinds that a management cluster serves, with the version to read.
type Kinds struct {
	Cluster, Machine, MachineSet, MachineDeployment schema.GroupVersionKind
	// ControlPlanes are the control plane kinds that are served and whose machines can be upgraded in place.
	ControlPlanes []schema.GroupVersionKind
	// OtherControlPlanes are served, too. Only Cluster API can upgrade their clusters.
	OtherControlPlanes []schema.GroupVersionKind
	// MachinePool is empty if MachinePools are not read.
	MachinePool schema.GroupVersionKind
}

// Discover finds the served version of every kind. Control plane kinds that are not served are skipped. If Cluster API is
// not installed, meta.IsNoMatchError is true for the error.
func Discover(mapper meta.RESTMapper, controlPlanes []schema.GroupKind) (Kinds, error) {
	gv, err := servedVersion(mapper)
	if err != nil {
		return Kinds{}, err
	}
	k := Kinds{
		Cluster:           gv.WithKind("Cluster"),
		Machine:           gv.WithKind("Machine"),
		MachineSet:        gv.WithKind("MachineSet"),
		MachineDeployment: gv.WithKind("MachineDeployment"),
	}
	for _, gk := range controlPlanes {
		mapping, err := mapper.RESTMapping(gk)
		switch {
		case meta.IsNoMatchError(err):
			continue
		case err != nil:
			return Kinds{}, err
		}
		k.ControlPlanes = append(k.ControlPlanes, mapping.GroupVersionKind)
	}
	return k, nil
}

// servedVersion returns the preferred version of Cluster API among those that are served.
func servedVersion(mapper meta.RESTMapper) (schema.GroupVersion, error) {
	var missing error
	for _, version := range versions {
		core, err := mapper.RESTMapping(schema.GroupKind{Group: Group, Kind: "Cluster"}, version)
		switch {
		case err == nil:
			return core.GroupVersionKind.GroupVersion(), nil
		case !meta.IsNoMatchError(err):
			return schema.GroupVersion{}, err
		}
		missing = err
	}
	return schema.GroupVersion{}, missing
}

// DefaultControlPlanes returns the control plane kinds that are supported by default.
func DefaultControlPlanes() []schema.GroupKind {
	return []schema.GroupKind{{Group: ControlPlaneGroup, Kind: "CK8sControlPlane"}}
}

// All returns every kind, core kinds first.
func (k Kinds) All() []schema.GroupVersionKind {
	core := []schema.GroupVersionKind{k.Cluster, k.Machine, k.MachineSet, k.MachineDeployment}
	if !k.MachinePool.Empty() {
		core = append(core, k.MachinePool)
	}
	return slices.Concat(core, k.ControlPlanes, k.OtherControlPlanes)
}

// ControlPlane returns the served kind of a reference, and whether its machines can be upgraded in place. It is empty if the kind
// is not served.
func (k Kinds) ControlPlane(ref Ref) (gvk schema.GroupVersionKind, inPlace bool) {
	is := func(gvk schema.GroupVersionKind) bool { return gvk.Group == ref.Group && gvk.Kind == ref.Kind }
	if i := slices.IndexFunc(k.ControlPlanes, is); i >= 0 {
		return k.ControlPlanes[i], true
	}
	if i := slices.IndexFunc(k.OtherControlPlanes, is); i >= 0 {
		return k.OtherControlPlanes[i], false
	}
	return gvk, false
}

// Object returns an empty object of a kind, to read into.
func Object(gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u
}

// Named returns an object that has only its kind and key, to patch, delete or refer to.
func Named(gvk schema.GroupVersionKind, namespace, name string) *unstructured.Unstructured {
	u := Object(gvk)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

// List returns an empty list of a kind, to list into.
func List(gvk schema.GroupVersionKind) *unstructured.UnstructuredList {
	l := &unstructured.UnstructuredList{}
	l.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	return l
}
