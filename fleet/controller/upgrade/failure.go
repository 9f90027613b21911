// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"errors"
	"maps"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/cluster"
)

const (
	// reportedFailure is the first of several failures in a row that appears in the status. Most errors are gone at the next attempt.
	reportedFailure = 3
	// failureRetryDelay is how soon a reported failure is retried. A growing delay would delay a stop after its cause is fixed.
	failureRetryDelay = 15 * time.Second
)

// failures describes the reconciles in a row that have ended with an error.
type failures struct {
	count int
	// action is the last write that has failed, and at is when.
	action cluster.Action
	at     time.Time
}

// backoff returns how long a step waits if it repeats a reported failure. An attempt changes the status, whose event would cause the next one.
func (f failures) backoff(stored *fleetv1.ClusterUpgrade, step cluster.Step, now time.Time) time.Duration {
	if stored.Status.FailedRequest == nil || step.Action != f.action || stored.Generation != stored.Status.ObservedGeneration {
		return 0
	}
	return f.at.Add(failureRetryDelay).Sub(now)
}

// reportFailure writes an error that repeats into the status of an upgrade, which would otherwise claim the effect of the failed request.
func (w statusWriter) reportFailure(ctx context.Context, stored *fleetv1.ClusterUpgrade, cause error, now time.Time) (reconcile.Result, error) {
	if apierrors.IsConflict(cause) {
		return reconcile.Result{RequeueAfter: retryDelay}, nil // its spec has changed
	}
	cu := w.known.newest(stored)
	if w.known.failures.count++; w.known.failures.count < reportedFailure && stored.Status.FailedRequest == nil {
		return reconcile.Result{}, cause
	}
	failure := outcome.RequestFailure(stored.Status.FailedRequest, cause, awaitsStop(cu, now), now)
	if err := w.write(ctx, stored, outcome.WithFailure(cu.Status, stored.Status, failure)); err != nil {
		return reconcile.Result{}, errors.Join(cause, err)
	}
	log.FromContext(ctx).Error(cause, "a request keeps failing", "reason", failure.Reason)
	return reconcile.Result{RequeueAfter: failureRetryDelay}, nil
}

// awaitsStop reports whether an upgrade must start no further machine, and is not known to have stopped.
func awaitsStop(cu *fleetv1.ClusterUpgrade, now time.Time) bool {
	switch {
	case !cu.Status.Claimed:
		return false
	case cu.Spec.Intent == fleetv1.IntentRun:
		windowEnded := cu.Spec.NotAfter != nil && !now.Before(cu.Spec.NotAfter.Time)
		deferredByOwner := cu.Status.Phase == fleetv1.UpgradeHolding && cu.Status.DeferredSince != nil
		return windowEnded || deferredByOwner
	}
	return cu.Spec.Intent != fleetv1.IntentWait && !cu.Status.Stopped
}

// clearFailure writes the status of a step that has succeeded, if the stored one still reports a failure.
func (w statusWriter) clearFailure(ctx context.Context, stored *fleetv1.ClusterUpgrade, status fleetv1.ClusterUpgradeStatus) error {
	w.known.failures = failures{}
	if stored.Status.FailedRequest == nil {
		return nil
	}
	return w.write(ctx, stored, status)
}

// reportFailure keeps fleetv1.CleanupFailedAnnotation true, since a deleted upgrade has no status. cause is nil after a success.
func (o *Orphans) reportFailure(ctx context.Context, req mcreconcile.Request, cause error) error {
	counted, _ := o.failures.LoadAndDelete(req)
	if n, _ := counted.(int); cause != nil {
		if o.failures.Store(req, n+1); n+1 < reportedFailure {
			return nil
		}
	}
	wc, err := o.workloadCluster(ctx, req)
	if wc == nil {
		return err
	}
	next := wc.DeepCopy()
	if cause == nil {
		delete(next.Annotations, fleetv1.CleanupFailedAnnotation)
	} else if next.CleanupError() == "" && next.Status.ClaimedBy != "" {
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.CleanupFailedAnnotation, next.Status.ClaimedBy+"\n"+fleetv1.Bound(cause.Error()))
	}
	if maps.Equal(next.Annotations, wc.Annotations) {
		return nil
	}
	return client.IgnoreNotFound(o.Upgrades.Hub.Patch(ctx, next, client.MergeFrom(wc)))
}
