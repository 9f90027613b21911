// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// withdrawn reports whether the owner that marked a machine does not request this target any more, or is being
// deleted; or the whole cluster is. A machine without a plan was requested by hand. A machine without an owner cannot be
// withdrawn.
func (r *Reconciler) withdrawn(ctx context.Context, from client.Reader, m capi.Machine, c capi.Cluster) (bool, error) {
	if c.Deleting {
		return true, nil
	}
	if _, marked := m.Annotations[protocol.PlanKey]; !marked {
		return false, nil
	}
	gvk, name := r.ownerOf(m, c)
	if name == "" {
		return false, nil
	}
	o := capi.Object(gvk)
	err := from.Get(ctx, types.NamespacedName{Namespace: m.Namespace, Name: name}, o)
	switch {
	case apierrors.IsNotFound(err):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("reading the node group %s of machine %s: %w", name, m.Key(), err)
	}
	asked := protocol.Own.Read(o.GetAnnotations())
	return !asked.HasTo || asked.To != keys.Read(m.Annotations).To || o.GetDeletionTimestamp() != nil, nil
}

// ownerOf returns the owner that can mark a machine. The name is empty if there is no supported owner.
func (r *Reconciler) ownerOf(m capi.Machine, c capi.Cluster) (schema.GroupVersionKind, string) {
	if !m.ControlPlane {
		return r.Member.Kinds.MachineDeployment, m.Deployment
	}
	gvk, found := r.Member.Kinds.ControlPlane(c.ControlPlaneRef)
	if !found {
		return gvk, ""
	}
	return gvk, c.ControlPlaneRef.Name
}

// machinesOfOwner returns the machines that may wait for an owner, if that owner has a request.
func (r *Reconciler) machinesOfOwner(ctx context.Context, o *unstructured.Unstructured) []reconcile.Request {
	if !protocol.Own.Read(o.GetAnnotations()).HasTo {
		return nil
	}
	name := capi.ParseMachineDeployment(o).Cluster // every kind of owner has the cluster name in the same field
	return r.busyMachines(ctx, types.NamespacedName{Namespace: o.GetNamespace(), Name: name})
}

// targetChanged reports whether an owner's requested target has changed.
func (r *Reconciler) targetChanged(before, after *unstructured.Unstructured) bool {
	a, b := protocol.Own.Read(before.GetAnnotations()), protocol.Own.Read(after.GetAnnotations())
	return a.HasTo != b.HasTo || a.To != b.To
}
