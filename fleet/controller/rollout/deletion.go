// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// finalizer records a Rollout that ends, and deletes the ClusterUpgrades of a deleted one.
type finalizer struct {
	hub     client.Client
	live    client.Reader
	backlog *backlogs
}

// release removes the finalizer of a deleted Rollout once none of its upgrades is in progress, or after releaseTimeout,
// so that an unreachable management cluster cannot block the deletion.
func (f finalizer) release(ctx context.Context, ro *fleetv1.Rollout, h model.Hub, now time.Time) (reconcile.Result, error) {
	left := ro.DeletionTimestamp.Add(releaseTimeout).Sub(now)
	mine := model.OwnUpgrades(h)
	if left > 0 && slices.ContainsFunc(mine, model.InFlight) {
		return reconcile.Result{RequeueAfter: left}, nil
	}
	if err := f.record(ctx, h, withEndTime(ro.Status, now)); err != nil {
		return reconcile.Result{}, err
	}
	m := f.backlog.of(ro)
	m.toDelete = slices.DeleteFunc(mine, func(cu *fleetv1.ClusterUpgrade) bool { return !cu.DeletionTimestamp.IsZero() })
	if err := f.deleteBatch(ctx, m); err != nil {
		return reconcile.Result{}, err
	}
	if len(m.toDelete) > 0 {
		return reconcile.Result{RequeueAfter: staleCacheDelay}, nil
	}
	return f.removeFinalizer(ctx, ro)
}

func (f finalizer) removeFinalizer(ctx context.Context, base *fleetv1.Rollout) (reconcile.Result, error) {
	ro := base.DeepCopy()
	if !controllerutil.RemoveFinalizer(ro, fleetv1.RolloutFinalizer) {
		return reconcile.Result{}, nil
	}
	// The patch replaces the whole list. The lock keeps finalizers that others have added since.
	err := f.hub.Patch(ctx, ro, client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: staleCacheDelay}, nil
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}

// deleteUpgradesOf deletes the ClusterUpgrades of a Rollout that no longer exists, in batches. A Rollout that has ended
// has no finalizer, so they outlive it.
func (f finalizer) deleteUpgradesOf(ctx context.Context, key types.NamespacedName) error {
	all, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, f.hub, key.Namespace)
	left := slices.DeleteFunc(all, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.Name != key.Name || !cu.DeletionTimestamp.IsZero()
	})
	if err != nil || len(left) == 0 {
		return err
	}
	if err := f.live.Get(ctx, key, &fleetv1.Rollout{}); !apierrors.IsNotFound(err) {
		return err // The Rollout is not in the cache yet.
	}
	return cmp.Or(kube.Delete(ctx, f.hub, firstBatch(left)...), errMoreBatches)
}

func (f finalizer) deleteBatch(ctx context.Context, m *backlog) error {
	next := firstBatch(m.toDelete)
	m.toDelete = m.toDelete[len(next):]
	return kube.Delete(ctx, f.hub, next...)
}
