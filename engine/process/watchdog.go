// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/policy/text"
)

// The code in watchdog*.go notices a controller that no longer finishes its work, and keeps requests from hanging.

// Watchdog knows when each controller of a process last made progress.
type Watchdog struct {
	// Limit is how long a controller may be busy without finishing a request.
	Limit time.Duration
	Clock clock.PassiveClock

	mu     sync.Mutex
	queues map[string]queue
}

type queue struct {
	busy int
	// lastProgress is when a request last finished, or when the first one started after the controller was idle.
	lastProgress time.Time
}

type key struct{}

// Into returns a context in which tracked reconcilers report to the watchdog.
func (w *Watchdog) Into(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, w) }

// Track returns a reconciler that reports to the watchdog of its context, if there is one.
func Track[R comparable](controller string, r reconcile.TypedReconciler[R]) reconcile.TypedReconciler[R] {
	return reconcile.TypedFunc[R](func(ctx context.Context, request R) (reconcile.Result, error) {
		if w, found := ctx.Value(key{}).(*Watchdog); found {
			w.count(controller, 1)
			defer w.count(controller, -1)
		}
		return r.Reconcile(ctx, request)
	})
}

func (w *Watchdog) count(controller string, change int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.queues == nil {
		w.queues = map[string]queue{}
	}
	q := w.queues[controller]
	if q.busy == 0 || change < 0 {
		q.lastProgress = w.Clock.Now()
	}
	q.busy += change
	w.queues[controller] = q
}

// Check is a health check that fails while a controller is stuck.
func (w *Watchdog) Check(*http.Request) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	for name, q := range w.queues {
		if age := w.Clock.Since(q.lastProgress); q.busy > 0 && age > w.Limit {
			return fmt.Errorf("controller %s has not finished a request for %s", name, text.Duration(age.Round(time.Second)))
		}
	}
	return nil
}
