// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// statuses writes two conditions to each control plane machine that has a node, like the real control plane controller.
// Such a write changes the machine's resourceVersion and triggers its watches.
type statuses struct{ member }

// Reconcile writes the conditions that are missing.
func (r *statuses) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	cp := capi.Object(r.kinds.ControlPlanes[0])
	if err := r.client.Get(ctx, req.NamespacedName, cp); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	machines, err := r.machinesOf(ctx, cp.GetNamespace(), capi.ParseControlPlane(cp).Cluster,
		client.HasLabels{capi.ControlPlaneLabel})
	for _, m := range machines {
		if capi.ParseMachine(m).NodeName != "" && !deleting(m) {
			err = errors.Join(err, r.addConditions(ctx, m))
		}
	}
	return reconcile.Result{}, err
}

// addConditions adds the missing conditions. If the cached machine is stale, it fails with a conflict and is retried.
func (r *statuses) addConditions(ctx context.Context, machine *unstructured.Unstructured) error {
	path := []string{"status", "deprecated", "v1beta1", "conditions"}
	if r.kinds.Machine.Version == "v1beta1" {
		path = []string{"status", "conditions"}
	}
	conditions, _, err := unstructured.NestedSlice(machine.Object, path...)
	if err != nil {
		return err
	}
	before, known := machine.DeepCopy(), len(conditions)
	for _, kind := range []string{"AgentHealthy", "EtcdMemberHealthy"} {
		if !slices.ContainsFunc(conditions, func(c any) bool {
			fields, ok := c.(map[string]any)
			return ok && fields["type"] == kind
		}) {
			conditions = append(conditions, map[string]any{
				"type": kind, "status": "True", "lastTransitionTime": r.clock.Now().UTC().Format(time.RFC3339),
			})
		}
	}
	if len(conditions) == known {
		return nil
	}
	if err := unstructured.SetNestedSlice(machine.Object, conditions, path...); err != nil {
		return err
	}
	return r.client.Status().Patch(ctx, machine,
		client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}
