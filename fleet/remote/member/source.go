// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// workers is the number of workers of each multicluster controller. It is high because most of them wait for
// responses.
const workers = 256

// Map returns the requests for an object of a management cluster.
type Map func(ctx context.Context, name multicluster.ClusterName, object *unstructured.Unstructured) []mcreconcile.Request

// Controller watches objects on the hub and in every management cluster. A controller of multicluster-runtime would
// keep a goroutine for each connection and source, also when the connection has ended (docs/development/architecture.md).
type Controller struct {
	controller.TypedController[mcreconcile.Request]

	members []memberWatch
}

// memberWatch selects the kinds to watch in every management cluster, and maps their events to requests.
type memberWatch struct {
	members    Members
	pick       func(capi.Kinds) []schema.GroupVersionKind
	toRequests Map
}

// Watches are those of a Controller.
type Watches struct {
	Hub []kube.Watch[mcreconcile.Request]
	// Members maps each change of the kinds of Cluster API in a management cluster. If it is nil, those are not watched.
	Members Map
}

// WatchAll adds the watches on the hub, whose cache is given, and in management clusters. It must be called before the manager starts.
func (c *Controller) WatchAll(hub cache.Cache, members Members, watches Watches) error {
	if watches.Members != nil {
		c.WatchMembers(members, capi.Kinds.All, watches.Members)
	}
	for _, w := range watches.Hub {
		if err := c.Watch(w.Source(hub)); err != nil {
			return err
		}
	}
	return nil
}

// WatchMembers watches some kinds in every management cluster, in the version that it serves. It must be called before
// the manager starts.
func (c *Controller) WatchMembers(members Members, pick func(capi.Kinds) []schema.GroupVersionKind, toRequests Map) {
	c.members = append(c.members, memberWatch{members, pick, toRequests})
}

// Engage watches a management cluster until ctx ends. It never blocks: an unreachable one is retried in the
// background.
func (c *Controller) Engage(ctx context.Context, name multicluster.ClusterName, cl cluster.Cluster) error {
	for _, w := range c.members {
		m, found := w.members.Member(name)
		if !found {
			return fmt.Errorf("management cluster %s: %w", name, multicluster.ErrClusterNotFound)
		}
		if err := c.Watch(w.source(ctx, m, cl)); err != nil {
			return fmt.Errorf("watching management cluster %s: %w", name, err)
		}
	}
	return nil
}

// source watches the kinds of one management cluster until ctx ends. It does not wait for their caches.
func (w memberWatch) source(ctx context.Context, m Member, cl cluster.Cluster) source.TypedFunc[mcreconcile.Request] {
	h := handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, object *unstructured.Unstructured) []mcreconcile.Request {
		return w.toRequests(ctx, m.Name, object)
	})
	return func(_ context.Context, q workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
		for _, gvk := range w.pick(m.Kinds) {
			if err := source.TypedKind(cl.GetCache(), capi.Object(gvk), h).Start(ctx, q); err != nil {
				return err
			}
		}
		return nil
	}
}

// NewController returns a controller whose requests name a management cluster, and a cluster of it or a
// ClusterUpgrade for it. Each log line names both, the latter under key, also those that controller-runtime writes
// about errors. share is how many requests for one management cluster are reconciled at once.
func NewController(
	mgr mcmanager.Manager, name, key string, r mcreconcile.Reconciler, share int, firstRetry, lastRetry time.Duration,
) (*Controller, error) {
	logger := mgr.GetLocalManager().GetLogger()
	named := logger.WithValues("controller", name)
	retry := workqueue.NewTypedItemExponentialFailureRateLimiter[mcreconcile.Request](firstRetry, lastRetry)
	c, err := controller.NewTypedUnmanaged(name, controller.TypedOptions[mcreconcile.Request]{
		Reconciler:              process.Track(name, r),
		MaxConcurrentReconciles: workers,
		RecoverPanic:            new(true),
		Logger:                  logger,
		NewQueue: func(string, workqueue.TypedRateLimiter[mcreconcile.Request]) workqueue.TypedRateLimitingInterface[mcreconcile.Request] {
			queue := workqueue.NewTypedRateLimitingQueueWithConfig(retry, workqueue.TypedRateLimitingQueueConfig[mcreconcile.Request]{Name: name})
			// Once half of the workers are busy, each management cluster is limited to one worker, so that none
			// starves.
			return process.NewQueue(queue, func(r mcreconcile.Request) string { return string(r.ClusterName) },
				func(own, all int) bool { return own < share && all < workers/2 })
		},
		LogConstructor: func(req *mcreconcile.Request) logr.Logger {
			if req == nil {
				return named.V(1) // it would log "Starting EventSource" for each management cluster
			}
			return requestLogger(named, mgr.GetLocalManager().GetClient(), key, *req)
		},
	})
	if err != nil {
		return nil, err
	}
	watching := &Controller{TypedController: c}
	return watching, mgr.Add(watching)
}

// requestLogger names the management cluster, the object and the workload cluster of a request. key implies the kind of the object.
func requestLogger(logger logr.Logger, hub client.Reader, key string, req mcreconcile.Request) logr.Logger {
	logger = logger.WithValues("member", req.ClusterName)
	if key == kube.ClusterLogKey {
		return logger.WithValues(key, fleetv1.ClusterPath(Key(req.ClusterName).Name, fleetv1.ObjectRef{Namespace: req.Namespace, Name: req.Name}))
	}
	logger = logger.WithValues(key, req.NamespacedName.String())
	switch key {
	case "upgrade":
		return kube.WithClusterLog(logger, hub, req.NamespacedName, &fleetv1.ClusterUpgrade{})
	case "workloadCluster":
		return kube.WithClusterLog(logger, hub, req.NamespacedName, &fleetv1.WorkloadCluster{})
	}
	return logger
}

// Changes is a watch of ManagementClusters. It ignores updates of only status.lastProbeTime.
func Changes[R comparable](requests func(context.Context, client.Object) []R) kube.Watch[R] {
	return kube.Watch[R]{Kind: &fleetv1.ManagementCluster{}, Requests: requests, Only: kube.Changed(changedBeyondProbeTime)}
}

func changedBeyondProbeTime(before, changed *fleetv1.ManagementCluster) bool {
	after := *changed
	after.ResourceVersion, after.ManagedFields = before.ResourceVersion, before.ManagedFields
	after.Status.LastProbeTime = before.Status.LastProbeTime
	return !equality.Semantic.DeepEqual(before, &after)
}
