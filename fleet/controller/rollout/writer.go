// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// maxParallelStops is how many stops are written in parallel.
const maxParallelStops = 128

// writer stores the results of decisions, and notes its writes so that the next decision waits until the cache has them.
type writer struct {
	hub       client.Client
	fresh     *freshness
	rateLimit *kube.WriteLimiter[types.UID]
}

// desiredSpec is a ClusterUpgrade with the spec that it should have.
type desiredSpec struct {
	cu   *fleetv1.ClusterUpgrade
	spec fleetv1.ClusterUpgradeSpec
}

// stops reports whether the change ends or shortens the time in which machines may start.
func (w desiredSpec) stops() bool {
	previous, current := w.cu.Spec, w.spec
	earlier := current.NotAfter != nil && (previous.NotAfter == nil || current.NotAfter.Before(previous.NotAfter))
	return previous.Intent == fleetv1.IntentRun && (current.Intent != fleetv1.IntentRun || earlier)
}

// writeStops writes all stops in parallel. They are the first writes of a decision.
func (w writer) writeStops(ctx context.Context, h model.Hub, stops []desiredSpec) error {
	errs := make([]error, len(stops))
	var group errgroup.Group
	group.SetLimit(maxParallelStops)
	for i, want := range stops {
		group.Go(func() error {
			errs[i] = w.writeStop(ctx, want)
			return nil
		})
	}
	_ = group.Wait() // The errors are collected in errs.
	err := kube.Join(errs...)
	if err != nil {
		w.fresh.invalidate(h.Rollout.Namespace)
	}
	return err
}

// writeStop requires the UID, but not the resourceVersion, which each status write changes. Only this controller writes the spec.
func (w writer) writeStop(ctx context.Context, want desiredSpec) error {
	before, next := want.cu.DeepCopy(), want.cu.DeepCopy()
	before.UID, next.Spec = "", want.spec
	if err := w.hub.Patch(ctx, next, client.MergeFrom(before)); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("stopping ClusterUpgrade %s: %w", want.cu.Name, err))
	}
	w.fresh.note(next.Namespace, next.UID, next.ResourceVersion)
	return nil
}

// writeSpecs writes the spec of each cluster, even if writing another one fails. A conflict is returned only when there
// is no other error. After any other error it is unknown whether the write succeeded, so the next decision uses a live
// list (invariant "Intent before effect").
func (w writer) writeSpecs(ctx context.Context, wants []desiredSpec) error {
	var errs []error
	var stale error
	for _, want := range wants {
		err := w.writeSpec(ctx, want.cu, want.spec)
		switch {
		case apierrors.IsConflict(err):
			stale = err
		case err != nil:
			errs = append(errs, err)
			defer w.fresh.invalidate(want.cu.Namespace)
		}
	}
	return cmp.Or(kube.Join(errs...), stale)
}

// writeSpec writes the spec of a ClusterUpgrade if it has changed.
func (w writer) writeSpec(ctx context.Context, cu *fleetv1.ClusterUpgrade, spec fleetv1.ClusterUpgradeSpec) error {
	if equality.Semantic.DeepEqual(spec, cu.Spec) {
		return nil
	}
	next := cu.DeepCopy()
	next.Spec = spec
	if cu.Spec.Intent == fleetv1.IntentWait && spec.Intent != fleetv1.IntentWait {
		// One empty entry turns field tracking off, which makes each of the many writes that follow cheaper for the API server.
		next.ManagedFields = []metav1.ManagedFieldsEntry{{}}
	}
	if spec.Intent == fleetv1.IntentWait && cu.Spec.Intent == fleetv1.IntentWait && spec.Retries == cu.Spec.Retries && !model.InFlight(cu) {
		keepSlotFree(next)
	}
	return w.patchUpgrade(ctx, cu, next)
}

// patchUpgrade patches cu to match next, and records the write so that the next decision sees it.
func (w writer) patchUpgrade(ctx context.Context, cu, next *fleetv1.ClusterUpgrade) error {
	if err := w.hub.Patch(ctx, next, client.MergeFromWithOptions(cu, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("writing ClusterUpgrade %s: %w", cu.Name, err)
	}
	w.fresh.note(next.Namespace, next.UID, next.ResourceVersion)
	return nil
}

// writeStatus writes the status if it has changed, and records the write, so that the next decision sees it.
func (w writer) writeStatus(ctx context.Context, ro *fleetv1.Rollout, s fleetv1.RolloutStatus) error {
	before := ro.Status
	wrote, err := kube.WriteStatus(ctx, w.hub, ro, &ro.Status, s)
	if client.IgnoreNotFound(err) != nil {
		w.fresh.invalidate(ro.Namespace)
		return err
	}
	if wrote {
		w.fresh.note(ro.Namespace, ro.UID, ro.ResourceVersion)
		w.rateLimit.Wrote(ro.UID)
		logStatusChange(ctx, &before, ro)
	}
	return nil
}
