// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Name is the multicluster-runtime name of a ManagementCluster: "<namespace>/<name>".
func Name(namespace, name string) multicluster.ClusterName {
	return multicluster.ClusterName(namespace + "/" + name)
}

// Key is the ManagementCluster of a multicluster-runtime name.
func Key(name multicluster.ClusterName) types.NamespacedName {
	namespace, rest, _ := strings.Cut(string(name), "/")
	return types.NamespacedName{Namespace: namespace, Name: rest}
}

// Request returns the reconcile request for a cluster in a management cluster.
func Request(name multicluster.ClusterName, cluster types.NamespacedName) mcreconcile.Request {
	return mcreconcile.Request{ClusterName: name, NamespacedName: cluster}
}

// RequestFor returns the reconcile request for the cluster of a ClusterUpgrade.
func RequestFor(cu *fleetv1.ClusterUpgrade) mcreconcile.Request {
	return Request(Name(cu.Namespace, cu.Spec.ManagementCluster), cu.Spec.Cluster.Key())
}

// ClusterKey is the Cluster that an object belongs to; for a Cluster it is its own key.
func ClusterKey(o *unstructured.Unstructured) types.NamespacedName {
	key := types.NamespacedName{Namespace: o.GetNamespace(), Name: capi.Label(o, capi.ClusterNameLabel)}
	switch {
	case o.GetKind() == "Cluster":
		key.Name = o.GetName()
	case key.Name == "":
		key.Name = capi.ParseControlPlane(o).Cluster
	}
	return key
}

// Accepted reports whether a ManagementCluster may be used: it is reachable, serves Cluster API, is not a
// duplicate, and has no unknown field.
func Accepted(mc *fleetv1.ManagementCluster) bool {
	return len(mc.Spec.Unknown) == 0 && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition)
}
