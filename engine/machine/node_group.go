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

	"github.com/windlass-dev/windlass/engine/canonical"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// withdrawn reports whether the node group that requested a machine's upgrade no longer requests this target, or whether
// it or the cluster is being deleted. Only the deletion of the cluster affects a machine without a node group, or one
// without a plan, whose upgrade was requested manually.
func (r *Reconciler) withdrawn(ctx context.Context, from client.Reader, m capi.Machine, c capi.Cluster) (bool, error) {
	if c.Deleting {
		return true, nil
	}
	if _, marked := m.Annotations[protocol.PlanKey]; !marked {
		return r.yields(ctx, m.Annotations, m, c)
	}
	gvk, name := r.groupOf(m, c)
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
	if !requests(o.GetAnnotations(), m) || o.GetDeletionTimestamp() != nil {
		return true, nil
	}
	return r.yields(ctx, o.GetAnnotations(), m, c)
}

// yields reports whether a request is under the key of the providers, and a hub or their controllers may upgrade the machine too.
func (r *Reconciler) yields(ctx context.Context, request map[string]string, m capi.Machine, c capi.Cluster) (bool, error) {
	attempt, _ := member.Attempt(m)
	marks := keys.Read(m.Annotations)
	if _, adopted := protocol.ReadAdoption(request); !adopted || !marks.HasTo || marks.InFlight(attempt) {
		return false, nil
	}
	if r.Hub != "" || canonical.IsClaimed(c) {
		return true, nil
	}
	leases, err := canonical.Leases(ctx, r.Member.Live)
	return len(leases) > 0, err
}

// requests reports whether the annotations of a node group ask for the target of a machine, directly or as the revision for its
// architecture.
func requests(group map[string]string, m capi.Machine) bool {
	requested, target := protocol.Own.Read(group), keys.Read(m.Annotations).To
	if !requested.HasTo || requested.To == target {
		return requested.HasTo
	}
	plan, goal, err := protocol.ReadPlan(group)
	return err == nil && plan.ByRevision && goal.RevisionTarget(m.Architecture) == target
}

// groupOf returns the node group that can request a machine's upgrade. The name is empty if there is no supported node group.
func (r *Reconciler) groupOf(m capi.Machine, c capi.Cluster) (schema.GroupVersionKind, string) {
	if !m.ControlPlane {
		return r.Member.Kinds.MachineDeployment, m.Deployment
	}
	gvk, found := r.Member.Kinds.ControlPlane(c.ControlPlaneRef)
	if !found {
		return gvk, ""
	}
	return gvk, c.ControlPlaneRef.Name
}

// machinesOfGroup returns the machines that may wait for a node group, if that node group has a request.
func (r *Reconciler) machinesOfGroup(ctx context.Context, o *unstructured.Unstructured) []reconcile.Request {
	if !protocol.Own.Read(o.GetAnnotations()).HasTo {
		return nil
	}
	name := capi.ParseMachineDeployment(o).Cluster // every kind of node group has the cluster name in the same field
	return r.busyMachines(ctx, types.NamespacedName{Namespace: o.GetNamespace(), Name: name})
}

// targetChanged reports whether a node group's requested target has changed.
func (r *Reconciler) targetChanged(before, after *unstructured.Unstructured) bool {
	a, b := protocol.Own.Read(before.GetAnnotations()), protocol.Own.Read(after.GetAnnotations())
	return a.HasTo != b.HasTo || a.To != b.To
}
