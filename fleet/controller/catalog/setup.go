// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// A namespace gets up to share workers, and only one while half of all workers are busy.
const workers, share = 32, 4

// Setup adds the controller to the hub's manager.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	const name = "versioncatalog"
	return kube.NewController(mgr, name, "catalog", workers, r.Watches()).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: workers, NewQueue: newQueue,
			RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, time.Minute),
		}).
		Complete(process.Track(name, r))
}

// Watches returns the watches of the controller: catalogs, and the policies that need a recent read of one.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.VersionCatalog{}, Requests: kube.Itself},
		{Kind: &fleetv1.RolloutPolicy{}, Requests: kube.Map(awaitedCatalog)},
	}
}

// newQueue keeps the hanging sources of one namespace from delaying the catalogs of another.
func newQueue(name string, retry workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	queue := workqueue.NewTypedRateLimitingQueueWithConfig(retry, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{Name: name})
	return process.NewQueue(queue, func(r reconcile.Request) string { return r.Namespace }, func(own, all int) bool { return own < share && all < workers/2 })
}

func awaitedCatalog(_ context.Context, p *fleetv1.RolloutPolicy) []reconcile.Request {
	if maxAge(p) < interval {
		return []reconcile.Request{{Namespace: p.Namespace, Name: p.Spec.Target.Follow.Catalog}}
	}
	return nil
}
