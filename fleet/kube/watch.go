// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"slices"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// Each controller of the hub exports its watches as values. Its Setup adds them to the manager, and the scenarios in virtual time
// trigger it by the same values, so they notice a watch that is missing.

// Watch describes which changes of one kind on the hub trigger a controller.
type Watch[R comparable] struct {
	// Kind is an empty object of the kind.
	Kind client.Object
	// Requests returns the requests to enqueue for an object. It is called for both states of an updated one.
	Requests func(context.Context, client.Object) []R
	// Only filters the events. If it is nil, all count.
	Only predicate.Predicate
	// Delay postpones the requests, so that a series of changes causes one reconcile.
	Delay time.Duration
}

// Source returns the events of the watch in a cache.
func (w Watch[R]) Source(c cache.Cache) source.TypedSource[R] {
	var only []predicate.Predicate
	if w.Only != nil {
		only = append(only, w.Only)
	}
	return source.TypedKind(c, w.Kind, w.handler(), only...)
}

func (w Watch[R]) handler() handler.TypedEventHandler[client.Object, R] {
	if w.Delay == 0 {
		return handler.TypedEnqueueRequestsFromMapFunc(w.Requests)
	}
	later := func(q workqueue.TypedRateLimitingInterface[R], requests []R) {
		for _, request := range requests {
			q.AddAfter(request, w.Delay)
		}
	}
	return handler.TypedFuncs[client.Object, R]{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q workqueue.TypedRateLimitingInterface[R]) {
			later(q, w.Requests(ctx, e.Object))
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q workqueue.TypedRateLimitingInterface[R]) {
			later(q, slices.Concat(w.Requests(ctx, e.ObjectOld), w.Requests(ctx, e.ObjectNew)))
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q workqueue.TypedRateLimitingInterface[R]) {
			later(q, w.Requests(ctx, e.Object))
		},
	}
}

// Itself returns the request for the object that has changed.
func Itself(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(o)}}
}

// Map adapts a function that takes the type of the watched kind to Watch.Requests.
func Map[T client.Object, R comparable](requests func(context.Context, T) []R) func(context.Context, client.Object) []R {
	return func(ctx context.Context, o client.Object) []R { return requests(ctx, o.(T)) }
}

// Changed passes the updates for which differs is true, and all other events.
func Changed[T client.Object](differs func(before, after T) bool) predicate.Funcs {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return differs(e.ObjectOld.(T), e.ObjectNew.(T)) }}
}
