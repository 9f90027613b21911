// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// A failed reconcile is retried with exponential backoff between these delays.
const (
	minRetryDelay = 200 * time.Millisecond
	maxRetryDelay = time.Minute
)

// NewController returns the builder of a controller for a kind of the fleet API. Each log line names the object under
// key, including those that controller-runtime writes about errors.
func NewController(mgr ctrl.Manager, name, key string, workers int, watches []Watch[reconcile.Request]) *builder.Builder {
	logger := mgr.GetLogger().WithValues("controller", name)
	retry := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minRetryDelay, maxRetryDelay)
	b := ctrl.NewControllerManagedBy(mgr).Named(name).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers, RateLimiter: retry}).
		WithLogConstructor(func(req *reconcile.Request) logr.Logger {
			if req == nil {
				return logger
			}
			return logger.WithValues(key, req.String())
		})
	for _, w := range watches {
		b = b.WatchesRawSource(w.Source(mgr.GetCache()))
	}
	return b
}
