// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	clusterv1beta1 "sigs.k8s.io/cluster-api/api/core/v1beta1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// converter converts between v1beta2, which this package uses internally, and the version that a management cluster serves.
type converter struct {
	old bool // The management cluster serves v1beta1.
}

// served converts an object to the served version. Cluster API's conversion functions omit references, which need a
// namespace and a version in v1beta1.
func (d converter) served(o client.Object) (client.Object, error) {
	if !d.old {
		return o, nil
	}
	switch in := o.(type) {
	case *clusterv1.Cluster:
		out := &clusterv1beta1.Cluster{}
		err := clusterv1beta1.Convert_v1beta2_Cluster_To_v1beta1_Cluster(in, out, nil)
		out.Spec.ControlPlaneRef = v1beta1Ref(in.Namespace, in.Spec.ControlPlaneRef)
		out.Spec.InfrastructureRef = v1beta1Ref(in.Namespace, in.Spec.InfrastructureRef)
		return out, err
	case *clusterv1.Machine:
		out := &clusterv1beta1.Machine{}
		err := clusterv1beta1.Convert_v1beta2_Machine_To_v1beta1_Machine(in, out, nil)
		completeV1Beta1(in.Namespace, in.Spec, &out.Spec)
		return out, err
	case *clusterv1.MachineSet:
		out := &clusterv1beta1.MachineSet{}
		err := clusterv1beta1.Convert_v1beta2_MachineSet_To_v1beta1_MachineSet(in, out, nil)
		completeV1Beta1(in.Namespace, in.Spec.Template.Spec, &out.Spec.Template.Spec)
		return out, err
	case *clusterv1.MachineDeployment:
		out := &clusterv1beta1.MachineDeployment{}
		err := clusterv1beta1.Convert_v1beta2_MachineDeployment_To_v1beta1_MachineDeployment(in, out, nil)
		completeV1Beta1(in.Namespace, in.Spec.Template.Spec, &out.Spec.Template.Spec)
		return out, err
	}
	return o, nil
}

// completeV1Beta1 adds the references to a converted MachineSpec, and clears pointers to empty strings, which v1beta1 rejects.
func completeV1Beta1(namespace string, in clusterv1.MachineSpec, out *clusterv1beta1.MachineSpec) {
	for _, field := range []**string{&out.FailureDomain, &out.ProviderID, &out.Version} {
		if *field != nil && **field == "" {
			*field = nil
		}
	}
	if r := v1beta1Ref(namespace, in.InfrastructureRef); r != nil {
		out.InfrastructureRef = *r
	}
	out.Bootstrap.ConfigRef = v1beta1Ref(namespace, in.Bootstrap.ConfigRef)
}

func v1beta1Ref(namespace string, r clusterv1.ContractVersionedObjectReference) *corev1.ObjectReference {
	if !r.IsDefined() {
		return nil
	}
	return &corev1.ObjectReference{APIVersion: r.APIGroup + "/v1beta2", Kind: r.Kind, Namespace: namespace, Name: r.Name}
}

func (d converter) cluster(ctx context.Context, r client.Reader, key client.ObjectKey) (*clusterv1.Cluster, error) {
	out := &clusterv1.Cluster{}
	if !d.old {
		return out, r.Get(ctx, key, out)
	}
	var in clusterv1beta1.Cluster
	if err := r.Get(ctx, key, &in); err != nil {
		return nil, err
	}
	err := clusterv1beta1.Convert_v1beta1_Cluster_To_v1beta2_Cluster(&in, out, nil)
	if r := in.Spec.ControlPlaneRef; r != nil {
		out.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{
			APIGroup: r.GroupVersionKind().Group, Kind: r.Kind, Name: r.Name,
		}
	}
	return out, err
}

// clusterObjects are the objects whose status the mirror writes, in addition to the Cluster and its control plane.
type clusterObjects struct {
	machines []clusterv1.Machine
	sets     []clusterv1.MachineSet
	pools    []clusterv1.MachineDeployment
}

func (d converter) clusterObjects(ctx context.Context, r client.Reader, key client.ObjectKey) (clusterObjects, error) {
	of := []client.ListOption{
		client.InNamespace(key.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: key.Name},
	}
	if d.old {
		return v1beta1Objects(ctx, r, of)
	}
	var machines clusterv1.MachineList
	var sets clusterv1.MachineSetList
	var pools clusterv1.MachineDeploymentList
	for _, list := range []client.ObjectList{&machines, &sets, &pools} {
		if err := r.List(ctx, list, of...); err != nil {
			return clusterObjects{}, err
		}
	}
	return clusterObjects{machines.Items, sets.Items, pools.Items}, nil
}

func v1beta1Objects(ctx context.Context, r client.Reader, of []client.ListOption) (clusterObjects, error) {
	var machines clusterv1beta1.MachineList
	var sets clusterv1beta1.MachineSetList
	var pools clusterv1beta1.MachineDeploymentList
	for _, list := range []client.ObjectList{&machines, &sets, &pools} {
		if err := r.List(ctx, list, of...); err != nil {
			return clusterObjects{}, err
		}
	}
	m := clusterObjects{
		make([]clusterv1.Machine, len(machines.Items)), make([]clusterv1.MachineSet, len(sets.Items)),
		make([]clusterv1.MachineDeployment, len(pools.Items)),
	}
	var errs []error
	for i := range machines.Items {
		errs = append(errs,
			clusterv1beta1.Convert_v1beta1_Machine_To_v1beta2_Machine(&machines.Items[i], &m.machines[i], nil))
	}
	for i := range sets.Items {
		errs = append(errs,
			clusterv1beta1.Convert_v1beta1_MachineSet_To_v1beta2_MachineSet(&sets.Items[i], &m.sets[i], nil))
	}
	for i := range pools.Items {
		errs = append(errs,
			clusterv1beta1.Convert_v1beta1_MachineDeployment_To_v1beta2_MachineDeployment(&pools.Items[i], &m.pools[i], nil))
	}
	for _, err := range errs {
		if err != nil {
			return clusterObjects{}, fmt.Errorf("reading v1beta1 objects: %w", err)
		}
	}
	return m, nil
}

// watched returns an empty object of each core Cluster API kind that the mirror watches.
func (d converter) watched() []client.Object {
	if d.old {
		return []client.Object{
			&clusterv1beta1.Cluster{}, &clusterv1beta1.Machine{}, &clusterv1beta1.MachineSet{},
			&clusterv1beta1.MachineDeployment{},
		}
	}
	return []client.Object{
		&clusterv1.Cluster{}, &clusterv1.Machine{}, &clusterv1.MachineSet{}, &clusterv1.MachineDeployment{},
	}
}
