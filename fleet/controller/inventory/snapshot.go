// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// Snapshot returns the WorkloadClusters that a hub would record for the Cluster API objects of a management cluster, sorted by
// path. If the objects include no MachinePool, pools are inferred from the worker counts of each Cluster.
func Snapshot(
	ctx context.Context, mc *fleetv1.ManagementCluster, objects []*unstructured.Unstructured, now time.Time,
) ([]*fleetv1.WorkloadCluster, error) {
	store, kinds, clusters := index(objects)
	observed := metav1.NewTime(now)
	all := make([]*fleetv1.WorkloadCluster, 0, len(clusters))
	for _, c := range clusters {
		w, err := workload.Read(ctx, store, kinds, c)
		if err != nil {
			return nil, err
		}
		w.MachinePoolsUnread = kinds.MachinePool.Empty()
		w.WorkloadAccess, w.RegisteredVariables = mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead), mc.Spec.Variables
		w.ReadUnwatched(store.facts)
		wc := newWorkloadCluster(mc, c)
		wc.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("WorkloadCluster"))
		wc.Annotations, wc.Status = nil, Status(mc.Name, w)
		addSourceLabels(wc.Labels, &wc.Status)
		nodeimage.RecordIgnored(&wc.ObjectMeta, w.IgnoredVariables())
		nodeimage.RecordIntegers(&wc.ObjectMeta, w.Cluster, wc.Status.Variables)
		wc.Status.TimeZone, wc.Status.ObservedTime = TimeZone(mc, c), &observed
		for i := range wc.Status.Conditions {
			wc.Status.Conditions[i].LastTransitionTime = observed
		}
		all = append(all, wc)
	}
	slices.SortFunc(all, func(a, b *fleetv1.WorkloadCluster) int { return cmp.Compare(a.Path(), b.Path()) })
	return all, nil
}

// DescribeInstallation sets the facts that a hub would record about Cluster API and the Nodes among the objects of a management cluster.
func DescribeInstallation(s *fleetv1.ManagementClusterStatus, objects []*unstructured.Unstructured) {
	var controlPlane, workers []string
	for _, o := range objects {
		switch gvk := o.GroupVersionKind(); gvk.GroupKind() {
		case schema.GroupKind{Group: capi.Group, Kind: "Cluster"}:
			s.ClusterAPIVersions = slices.Compact(slices.Sorted(slices.Values(append(s.ClusterAPIVersions, gvk.Version))))
		case schema.GroupKind{Kind: "Node"}:
			id, _, _ := unstructured.NestedString(o.Object, "spec", "providerID")
			if _, is := o.GetLabels()[capi.ControlPlaneNodeLabel]; is {
				controlPlane = append(controlPlane, id)
			} else {
				workers = append(workers, id)
			}
		}
	}
	s.ClusterAPIRelease, s.Fingerprints = capi.InstalledRelease(objects), workload.NodeFingerprints("", append(controlPlane, workers...))
	s.ClusterAPIReleases = obstacle.ConflictingReleases(capi.ReportedReleases(objects))
}

// newWorkloadCluster returns the record of a cluster, without its status.
func newWorkloadCluster(mc *fleetv1.ManagementCluster, c capi.Cluster) *fleetv1.WorkloadCluster {
	ref := fleetv1.ObjectRef{Namespace: c.Namespace, Name: c.Name, UID: c.UID}
	return &fleetv1.WorkloadCluster{
		Namespace: mc.Namespace, Name: Name(mc.Name, mc.Status.ClusterID, ref), Labels: Labels(mc.Name, c), Annotations: fleetv1.NotPruned(),
		Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: mc.Name, Cluster: ref},
	}
}

// store serves the reads of workload.Read from memory.
type store struct {
	byName    map[storeKey]*unstructured.Unstructured
	byCluster map[storeKey][]unstructured.Unstructured
}

type storeKey struct {
	kind            schema.GroupKind
	namespace, name string
}

// index sorts objects into a store, and returns their kinds and the Clusters among them.
func index(objects []*unstructured.Unstructured) (s store, kinds capi.Kinds, clusters []capi.Cluster) {
	s = store{map[storeKey]*unstructured.Unstructured{}, map[storeKey][]unstructured.Unstructured{}}
	core := map[string]*schema.GroupVersionKind{
		"Machine": &kinds.Machine, "MachineDeployment": &kinds.MachineDeployment, "MachinePool": &kinds.MachinePool,
	}
	for _, o := range objects {
		gvk := o.GroupVersionKind()
		s.byName[storeKey{gvk.GroupKind(), o.GetNamespace(), o.GetName()}] = o
		switch {
		case gvk.Group == capi.Group && gvk.Kind == "Cluster":
			clusters = append(clusters, capi.ParseCluster(o))
		case gvk.Group == capi.Group && core[gvk.Kind] != nil:
			*core[gvk.Kind] = gvk
			key := storeKey{gvk.GroupKind(), o.GetNamespace(), o.GetLabels()[capi.ClusterNameLabel]}
			s.byCluster[key] = append(s.byCluster[key], *o)
		case slices.Contains(kinds.ControlPlanes, gvk), slices.Contains(kinds.OtherControlPlanes, gvk):
		case slices.Contains(capi.DefaultControlPlanes(), gvk.GroupKind()):
			kinds.ControlPlanes = append(kinds.ControlPlanes, gvk)
		case capi.SupportsControlPlane(gvk.Group, gvk.Kind):
			kinds.OtherControlPlanes = append(kinds.OtherControlPlanes, gvk)
		}
	}
	return s, kinds, clusters
}

func (s store) facts(namespace string, ref capi.Ref) nodeimage.Facts {
	return nodeimage.Read(s.byName[storeKey{schema.GroupKind{Group: ref.Group, Kind: ref.Kind}, namespace, ref.Name}], nil)
}

// Get returns a control plane.
func (s store) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	gvk := into.GetObjectKind().GroupVersionKind()
	found := s.byName[storeKey{gvk.GroupKind(), key.Namespace, key.Name}]
	o, is := into.(*unstructured.Unstructured)
	if found == nil || !is {
		return apierrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: gvk.Kind}, key.Name)
	}
	*o = *found
	return nil
}

// List returns the objects with the name label of one Cluster.
func (s store) List(_ context.Context, into client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	list, is := into.(*unstructured.UnstructuredList)
	if !is || options.LabelSelector == nil {
		return fmt.Errorf("a snapshot cannot list a %T without the label of a cluster", into)
	}
	cluster, _ := options.LabelSelector.RequiresExactMatch(capi.ClusterNameLabel)
	kind := list.GroupVersionKind().GroupKind()
	kind.Kind = kind.Kind[:len(kind.Kind)-len("List")]
	list.Items = s.byCluster[storeKey{kind, options.Namespace, cluster}]
	return nil
}
