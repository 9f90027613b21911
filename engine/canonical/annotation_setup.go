// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"context"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
)

// Watches returns the watches of the reconciler: the annotations of machines and node groups.
func (r *Reconciler) Watches() (all []member.Watch[reconcile.Request]) {
	k := r.Member.Kinds
	for _, gvk := range append([]schema.GroupVersionKind{k.Machine, k.MachineDeployment}, k.ControlPlanes...) {
		all = append(all, member.Watch[reconcile.Request]{GVK: gvk, Requests: r.clusterOf, Matters: annotationsChanged})
	}
	return all
}

func annotationsChanged(before, after *unstructured.Unstructured) bool {
	return !maps.Equal(before.GetAnnotations(), after.GetAnnotations())
}

func (r *Reconciler) clusterOf(_ context.Context, o *unstructured.Unstructured) []reconcile.Request {
	if !r.ControllersAbsent && !isInvolved(o.GetAnnotations()) {
		return nil
	}
	name := capi.ParseMachineDeployment(o).Cluster // Every kind has it in the same fields.
	return []reconcile.Request{{Namespace: o.GetNamespace(), Name: name}}
}
