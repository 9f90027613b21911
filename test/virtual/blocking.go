// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"iter"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// blockedCall is a reconcile that runs as a coroutine, so that virtual time can pass while it waits for k8sd.
type blockedCall struct {
	// resume runs the reconcile until it blocks again, and returns its wake-up time. It returns false if the reconcile has finished.
	resume func() (time.Time, bool)
	until  time.Time
	result reconcile.Result
	err    error
}

type yieldKey struct{}

// blockUntil suspends the reconcile of a machine with a slow node.
func blockUntil(ctx context.Context, at time.Time) {
	if yield, can := ctx.Value(yieldKey{}).(func(time.Time) bool); can {
		yield(at)
	}
}

// reconcileMachine starts or continues a reconcile. As in a real work queue, a machine has only one at a time.
func (e *Engine) reconcileMachine(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	call := e.blocked[request]
	if call == nil {
		if !slices.ContainsFunc(e.env.nodes[request.Name].Outcomes, Outcome.slow) {
			return e.controllers.Machines.Reconcile(ctx, request)
		}
		call = &blockedCall{}
		call.resume, _ = iter.Pull(func(yield func(time.Time) bool) {
			call.result, call.err = e.controllers.Machines.Reconcile(context.WithValue(ctx, yieldKey{}, yield), request)
		})
	}
	for now := e.env.Clock.Now(); !call.until.After(now); {
		var waits bool
		if call.until, waits = call.resume(); waits {
			continue
		}
		if e.blocked[request] != nil { // the events that arrived meanwhile
			delete(e.blocked, request)
			call.result.RequeueAfter = time.Millisecond
		}
		return call.result, call.err
	}
	e.blocked[request] = call
	return reconcile.Result{RequeueAfter: call.until.Sub(e.env.Clock.Now())}, nil
}
