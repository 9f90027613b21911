// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// initialRetryDelay is the initial delay of the providers' rate limiter.
const initialRetryDelay = 5 * time.Millisecond

// controlPlanes is the orchestrator of control planes (docs/development/in-place-upgrade-protocol.md, one node group).
type controlPlanes struct{ owners }

// Reconcile tracks the machine that holds the lock, or lets another one take it.
func (r *controlPlanes) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	cp := capi.Object(r.kinds.ControlPlanes[0])
	if err := r.client.Get(ctx, req.NamespacedName, cp); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	to := desiredTarget(cp)
	if to == "" || deleting(cp) {
		return reconcile.Result{}, nil // the provider leaves any lock behind
	}
	if seen := capi.ParseControlPlane(cp); seen.Replicas == nil || *seen.Replicas != seen.ReadyReplicas {
		return r.again(), nil // the provider does not report a failure here either
	}
	cluster, err := r.cluster(ctx, cp)
	if err != nil {
		return reconcile.Result{}, err
	}
	l := lock{r.member, cluster}
	holder, err := l.holder(ctx)
	switch {
	case err != nil:
		return reconcile.Result{}, err
	case holder == nil:
		return r.next(ctx, cp, l, to)
	// A holder with a different target loses the lock, even during its refresh.
	case desiredTarget(holder) != to, release(holder) == to:
		return reconcile.Result{RequeueAfter: initialRetryDelay}, l.unlock(ctx)
	case failedOnce(holder):
		return r.again(), r.fail(ctx, cp, holder)
	}
	return r.again(), nil
}

// next starts any machine that is not at the target, in map order, even if it is already refreshing.
func (r *controlPlanes) next(
	ctx context.Context, cp *unstructured.Unstructured, l lock, to string,
) (reconcile.Result, error) {
	list, err := r.machinesOf(ctx, cp.GetNamespace(), l.cluster.GetName(), client.HasLabels{capi.ControlPlaneLabel})
	if err != nil {
		return reconcile.Result{}, err
	}
	machines := map[string]*unstructured.Unstructured{}
	for _, m := range list {
		machines[m.GetName()] = m
	}
	for _, m := range machines {
		switch {
		case release(m) == to:
			continue
		case deleting(m):
			return r.again(), nil
		}
		if err := l.lock(ctx, m); err != nil {
			return reconcile.Result{}, err
		}
		return r.again(), r.startMachine(ctx, cp, m, to)
	}
	return reconcile.Result{}, r.done(ctx, cp, to)
}

// cluster returns the Cluster that owns the control plane.
func (r *controlPlanes) cluster(ctx context.Context, cp *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	for _, ref := range cp.GetOwnerReferences() {
		if ref.Kind != "Cluster" || groupOf(ref.APIVersion) != capi.Group {
			continue
		}
		cluster := capi.Object(r.kinds.Cluster)
		return cluster, r.client.Get(ctx, types.NamespacedName{Namespace: cp.GetNamespace(), Name: ref.Name}, cluster)
	}
	return nil, errors.New("no Cluster owns control plane " + cp.GetName())
}
