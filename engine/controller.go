// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"context"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	ctrlcontroller "sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/process"
)

const (
	// minRetryDelay and maxRetryDelay bound the exponential backoff after an error.
	minRetryDelay = 500 * time.Millisecond
	maxRetryDelay = time.Minute
	// shutdownGracePeriod is how long a running reconcile may continue after the engine or its site is stopped.
	shutdownGracePeriod = 10 * time.Second
)

// request names an object of a site.
type request[R comparable] struct {
	site   string
	object R
}

// controller dispatches each request to the reconciler of its site.
type controller[R comparable] struct {
	name  string
	opts  Options
	queue workqueue.TypedRateLimitingInterface[request[R]]

	mu    sync.Mutex
	sites map[string]*siteReconciler[R]
}

// siteReconciler is one controller's reconciler for one site.
type siteReconciler[R comparable] struct {
	reconcile.TypedReconciler[R]

	// running tracks the workers that are reconciling objects of the site.
	running sync.WaitGroup
}

func newController[R comparable](name string, opts Options) *controller[R] {
	queue := workqueue.NewTypedRateLimitingQueueWithConfig(
		workqueue.NewTypedItemExponentialFailureRateLimiter[request[R]](minRetryDelay, maxRetryDelay),
		workqueue.TypedRateLimitingQueueConfig[request[R]]{Name: name})
	// A site gets no more workers than it leaves free, so a site whose calls hang does not delay the others.
	fair := process.NewQueue(queue, func(r request[R]) string { return r.site }, func(own, all int) bool { return own < 2*opts.Workers-all })
	return &controller[R]{name: name, opts: opts, sites: map[string]*siteReconciler[R]{}, queue: fair}
}

// run runs the workers until ctx is canceled, and waits for them to finish.
func (c *controller[R]) run(ctx context.Context) error {
	workers, err := ctrlcontroller.NewTypedUnmanaged(c.name, ctrlcontroller.TypedOptions[request[R]]{
		Reconciler:              process.Track[request[R]](c.name, c),
		MaxConcurrentReconciles: 2 * c.opts.Workers,
		SkipNameValidation:      new(true), // Host may be called again
		NewQueue: func(string, workqueue.TypedRateLimiter[request[R]]) workqueue.TypedRateLimitingInterface[request[R]] {
			return c.queue
		},
		LogConstructor: func(r *request[R]) logr.Logger {
			logger := c.opts.Logger.WithValues("controller", c.name)
			if r != nil {
				logger = logger.WithValues("member", r.site, "object", r.object)
			}
			return logger
		},
	})
	if err != nil {
		return err
	}
	return workers.Start(ctx)
}

// Reconcile dispatches a request to its site. Requests for a site that is no longer served are dropped.
func (c *controller[R]) Reconcile(ctx context.Context, r request[R]) (reconcile.Result, error) {
	if ctx.Err() != nil {
		return reconcile.Result{}, nil // the queue is drained on shutdown
	}
	site := c.acquireSite(r.site)
	if site == nil {
		return reconcile.Result{}, nil
	}
	defer site.running.Done()
	return site.Reconcile(ctx, r.object)
}

// acquireSite registers a running worker with a site. It returns nil if the site is no longer served.
func (c *controller[R]) acquireSite(name string) *siteReconciler[R] {
	c.mu.Lock()
	defer c.mu.Unlock()
	site := c.sites[name]
	if site != nil {
		site.running.Add(1)
	}
	return site
}

// serve registers the reconciler of a site, replacing any earlier one with the same name. The returned function
// unregisters it and waits for its running reconciles.
func (c *controller[R]) serve(ctx context.Context, name string, r reconcile.TypedReconciler[R]) (end func()) {
	reconcileGracefully := func(run context.Context, object R) (reconcile.Result, error) {
		run, done := withGracePeriod(run, ctx)
		defer done()
		return r.Reconcile(run, object)
	}
	site := &siteReconciler[R]{TypedReconciler: reconcile.TypedFunc[R](reconcileGracefully)}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sites[name] = site
	return func() {
		c.mu.Lock()
		if c.sites[name] == site {
			delete(c.sites, name)
		}
		c.mu.Unlock()
		site.running.Wait()
	}
}

// withGracePeriod returns a context that ignores the cancellation of ctx, and is canceled shutdownGracePeriod after site.
// This lets a running reconcile finish: an interrupted write may still take effect, and its result would go unreported.
func withGracePeriod(ctx, site context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(site, func() { time.AfterFunc(shutdownGracePeriod, cancel) })
	return ctx, func() {
		stop()
		cancel()
	}
}

// watchHandlers converts the watches of a site's reconciler into handlers that enqueue requests.
func (c *controller[R]) watchHandlers(site string, watches []member.Watch[R]) []watchHandler {
	all := make([]watchHandler, 0, len(watches))
	for _, w := range watches {
		all = append(all, watchHandler{w.GVK, func(ctx context.Context, before, after *unstructured.Unstructured) {
			if before != nil && w.Matters != nil && !w.Matters(before, after) {
				return
			}
			for _, r := range w.Requests(ctx, after) {
				c.queue.Add(request[R]{site, r})
			}
		}})
	}
	return all
}
