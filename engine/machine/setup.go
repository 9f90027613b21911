// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
)

// Watches returns the watches of the reconciler: machines that are not idle, the pause and permission of their clusters,
// and the requests of their node groups.
func (r *Reconciler) Watches() []member.Watch[reconcile.Request] {
	k := r.Member.Kinds
	watches := []member.Watch[reconcile.Request]{
		{GVK: k.Machine, Requests: requestFor, Matters: member.NotIdle},
		{GVK: k.Cluster, Requests: r.machinesOfCluster, Matters: member.PermissionChanged},
	}
	for _, gvk := range append([]schema.GroupVersionKind{k.MachineDeployment}, k.ControlPlanes...) {
		watches = append(watches,
			member.Watch[reconcile.Request]{GVK: gvk, Requests: r.machinesOfGroup, Matters: r.targetChanged})
	}
	return watches
}

func requestFor(_ context.Context, o *unstructured.Unstructured) []reconcile.Request {
	return []reconcile.Request{{Namespace: o.GetNamespace(), Name: o.GetName()}}
}

// machinesOfCluster returns the busy machines of a changed cluster.
func (r *Reconciler) machinesOfCluster(ctx context.Context, o *unstructured.Unstructured) []reconcile.Request {
	return r.busyMachines(ctx, capi.ParseCluster(o).Key())
}

func (r *Reconciler) busyMachines(ctx context.Context, cluster types.NamespacedName) []reconcile.Request {
	machines, err := r.Member.Machines(ctx, r.Member.Cache, cluster)
	if err != nil {
		log.FromContext(ctx).Error(err, "enqueuing the machines of a changed cluster failed", "cluster", cluster)
		return nil
	}
	var requests []reconcile.Request
	for _, m := range machines {
		if member.Busy(m) {
			requests = append(requests, reconcile.Request{NamespacedName: m.Key()})
		}
	}
	return requests
}
