// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// perTarget limits the evaluations at a time for each management cluster and each Secret of a namespace.
	perTarget = 8
	workers   = 32 * perTarget
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func (r *Reconciler) controllerOptions() controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: workers,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](200*time.Millisecond, maxInterval),
		NewQueue: func(name string, retry workqueue.TypedRateLimiter[reconcile.Request]) queue {
			plain := workqueue.NewTypedRateLimitingQueueWithConfig(retry, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{Name: name})
			// In this order, a run that waits for its target reserves no worker of its namespace.
			byNamespace := process.NewQueue(plain, func(req reconcile.Request) string { return req.Namespace }, admitNamespace)
			return process.NewQueue(byNamespace, func(req reconcile.Request) string { return req.Namespace + "/" + r.targetOf(req) },
				func(own, _ int) bool { return own < perTarget })
		},
	}
}

// admitNamespace lets any namespace use half of the workers. It keeps a quarter for those that have few, and a quarter for those with none.
func admitNamespace(own, all int) bool {
	return all < workers/2 || own < perTarget && all < workers*3/4
}

// targetOf names the server that may keep a run waiting. It reads only the cache, and leaves errors to Reconcile.
func (r *Reconciler) targetOf(req reconcile.Request) string {
	ctx, cancel := context.WithTimeout(context.Background(), BuiltinTimeout)
	defer cancel()
	run := &fleetv1.CheckRun{}
	if r.Hub.Get(ctx, req.NamespacedName, run) != nil {
		return ""
	}
	switch s, _ := readSubject(ctx, r.Hub, run); {
	case run.Status.Job == nil && s.spec.Webhook != nil:
		return "Secret/" + s.spec.Webhook.SecretRef.Name
	case run.Status.Job == nil && s.spec.Prometheus != nil:
		return "Secret/" + s.spec.Prometheus.SecretRef.Name
	case s.cluster != nil:
		return "ManagementCluster/" + s.cluster.Spec.ManagementCluster
	}
	return ""
}
