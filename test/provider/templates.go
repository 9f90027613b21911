// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// templates keeps copying the annotations of a control plane's machineTemplate to its machines, like the real control plane
// controller. It removes none.
type templates struct{ member }

// Reconcile overwrites the annotations that differ.
func (r *templates) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	cp := capi.Object(r.kinds.ControlPlanes[0])
	if err := r.client.Get(ctx, req.NamespacedName, cp); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	annotations, _, err := unstructured.NestedStringMap(cp.Object, "spec", "machineTemplate", "metadata", "annotations")
	if len(annotations) == 0 {
		return reconcile.Result{}, err
	}
	machines, err := r.machinesOf(ctx, cp.GetNamespace(), capi.ParseControlPlane(cp).Cluster, client.HasLabels{capi.ControlPlaneLabel})
	for _, m := range machines {
		if !deleting(m) {
			err = errors.Join(err, r.write(ctx, m, annotations))
		}
	}
	return reconcile.Result{}, err
}
