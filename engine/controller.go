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

	"github.com/windlass-dev/windlass/engine/fairqueue"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/watchdog"
)

const (
	// firstRetry and lastRetry are the pauses between tries after an error.
	firstRetry = 500 * time.Millisecond
	lastRetry  = time.Minute
	// finishWithin is how long what has begun may go on when the engine, or its site, is told to end.
	finishWithin = 10 * time.Second
)

// request names an object of a site.
type request[R comparable] struct {
	site   string
	object R
}

// controller hands each request to the reconciler of its site.
type controller[R comparable] struct {
	name  string
	opts  Options
	queue workqueue.TypedRateLimitingInterface[request[R]]

	mu    sync.Mutex
	sites map[string]*served[R]
}

// served is a site as one controller has it.
type served[R comparable] struct {
	reconcile.TypedReconciler[R]

	// running waits for the workers that are busy with the site.
	running sync.WaitGroup
}

func newController[R comparable](name string, opts Options) *controller[R] {
	queue := workqueue.NewTypedRateLimitingQueueWithConfig(
		workqueue.NewTypedItemExponentialFailureRateLimiter[request[R]](firstRetry, lastRetry),
		workqueue.TypedRateLimitingQueueConfig[request[R]]{Name: name})
	// A site has no more workers than it leaves free, so that one whose calls hang delays no other.
	fair := fairqueue.New(queue, func(r request[R]) string { return r.site }, func(own, all int) bool { return own < 2*opts.Workers-all })
	return &controller[R]{name: name, opts: opts, sites: map[string]*served[R]{}, queue: fair}
}

// run lets the workers work until ctx ends, and returns when they have finished.
func (c *controller[R]) run(ctx context.Context) error {
	workers, err := ctrlcontroller.NewTypedUnmanaged(c.name, ctrlcontroller.TypedOptions[request[R]]{
		Reconciler:              watchdog.Track[request[R]](c.name, c),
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

// Reconcile hands a request to its site. Requests of a site that is gone are dropped.
func (c *controller[R]) Reconcile(ctx context.Context, r request[R]) (reconcile.Result, error) {
	if ctx.Err() != nil {
		return reconcile.Result{}, nil // the queue is emptied at the end
	}
	site := c.begin(r.site)
	if site == nil {
		return reconcile.Result{}, nil
	}
	defer site.running.Done()
	return site.Reconcile(ctx, r.object)
}

// begin counts a worker for a site. It returns nil if the site is gone.
func (c *controller[R]) begin(name string) *served[R] {
	c.mu.Lock()
	defer c.mu.Unlock()
	site := c.sites[name]
	if site != nil {
		site.running.Add(1)
	}
	return site
}

// serve lets a site's reconciler work. The function that it returns ends that, and returns when what was under way is
// finished. A site that is served anew under its name takes the place of the one before.
func (c *controller[R]) serve(ctx context.Context, name string, r reconcile.TypedReconciler[R]) (end func()) {
	look := func(run context.Context, object R) (reconcile.Result, error) {
		run, done := finishing(run, ctx)
		defer done()
		return r.Reconcile(run, object)
	}
	site := &served[R]{TypedReconciler: reconcile.TypedFunc[R](look)}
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

// finishing returns a context that does not end with ctx, but some time after the site. What has begun is finished: a
// write whose answer is not waited for may have been made, and nobody would tell what it means.
func finishing(ctx, site context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(site, func() { time.AfterFunc(finishWithin, cancel) })
	return ctx, func() {
		stop()
		cancel()
	}
}

// wakes are the watches of a site's reconciler, as functions that fill the queue.
func (c *controller[R]) wakes(site string, watches []member.Watch[R]) []wake {
	all := make([]wake, 0, len(watches))
	for _, w := range watches {
		all = append(all, wake{w.GVK, func(ctx context.Context, before, after *unstructured.Unstructured) {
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
