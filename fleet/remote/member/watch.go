// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
)

// origin is where the objects of a cache come from.
type origin struct {
	client dynamic.Interface
	mapper meta.RESTMapper
	// transform trims an object before it is cached.
	transform toolscache.TransformFunc
	// failed is called when a list or watch fails, before it is retried.
	failed func(ctx context.Context, err error)
	clock  clock.PassiveClock
}

// kindWatch keeps the objects of a kind in one namespace up to date. A client-go Reflector only logs a watch that breaks, and lists again,
// so the ManagementCluster could not report a proxy that ends every watch.
type kindWatch struct {
	*kindCache
	origin
	gvk       schema.GroupVersionKind
	namespace string
	listed    bool
	// failingSince is when it first failed after its last list; nil while it works.
	failingSince atomic.Pointer[time.Time]
}

const (
	// listPageSize limits how many untrimmed objects are in memory at once.
	listPageSize = 100
	// minWatchTimeout is the shortest server-side timeout of a watch.
	minWatchTimeout = 5 * time.Minute
)

// run lists and watches until ctx ends.
func (w *kindWatch) run(ctx context.Context) {
	mapping, err := w.mapper.RESTMapping(w.gvk.GroupKind(), w.gvk.Version)
	if err != nil {
		w.failed(ctx, err) // not reached: the kinds were found with this mapper
		return
	}
	of := w.client.Resource(mapping.Resource).Namespace(w.namespace)
	backoff := wait.Backoff{Duration: 800 * time.Millisecond, Cap: 30 * time.Second, Steps: 10, Factor: 2, Jitter: 1}.
		DelayWithReset(clock.RealClock{}, 2*time.Minute)
	version := ""
	_ = backoff.Until(ctx, true, false, func(ctx context.Context) (bool, error) { // it ends with ctx
		var err error
		if version == "" {
			if version, err = w.list(ctx, of); err == nil {
				w.failingSince.Store(nil)
			}
		}
		if err == nil {
			version, err = w.watch(ctx, of, version)
		}
		if err == nil || ctx.Err() != nil {
			return false, ctx.Err()
		}
		version = ""
		if !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
			w.failingSince.CompareAndSwap(nil, new(w.clock.Now()))
			w.failed(ctx, fmt.Errorf("watching %s objects: %w", w.gvk.Kind, err))
		}
		return false, nil
	})
}

// list replaces the cached objects, and returns the resourceVersion to watch from.
func (w *kindWatch) list(ctx context.Context, of dynamic.ResourceInterface) (string, error) {
	var all []any
	for options := (metav1.ListOptions{Limit: listPageSize}); ; {
		page, err := of.List(ctx, options)
		if err != nil {
			return "", err
		}
		for _, item := range page.Items {
			trimmed, err := w.transform(&item)
			if err != nil {
				return "", err
			}
			all = append(all, trimmed)
		}
		if err := ctx.Err(); err != nil {
			return "", err // transform may have closed the connection.
		}
		if options.Continue = page.GetContinue(); options.Continue == "" {
			return page.GetResourceVersion(), w.replace(all)
		}
	}
}

// watch applies events until the API server closes the watch, and returns the resourceVersion to continue from.
func (w *kindWatch) watch(ctx context.Context, of dynamic.ResourceInterface, version string) (string, error) {
	events, err := of.Watch(ctx, metav1.ListOptions{
		ResourceVersion: version, AllowWatchBookmarks: true, TimeoutSeconds: new(int64(wait.Jitter(minWatchTimeout, 1).Seconds())),
	})
	if err != nil {
		return "", err
	}
	defer context.AfterFunc(ctx, events.Stop)()
	defer events.Stop()
	started, from := w.clock.Now(), version
	for e := range events.ResultChan() {
		o, is := e.Object.(*unstructured.Unstructured)
		if e.Type == watch.Error || !is {
			return "", apierrors.FromObject(e.Object)
		}
		version = o.GetResourceVersion()
		if e.Type == watch.Bookmark || o.GroupVersionKind() != w.gvk {
			continue
		}
		if err := w.apply(e); err != nil {
			return "", err
		}
	}
	if version == from && w.clock.Since(started) < time.Second { // client-go returns such a watch if the connection breaks
		return "", errors.New("the watch was closed immediately")
	}
	return version, nil
}

// apply stores or forgets the object of an event, and calls the handlers.
func (w *kindWatch) apply(e watch.Event) error {
	o, err := w.transform(e.Object)
	if err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if e.Type == watch.Deleted {
		return w.drop(toolscache.MetaObjectToName(o.(*unstructured.Unstructured)).String(), o)
	}
	return w.put(o.(*unstructured.Unstructured), false)
}

// put stores a trimmed object and calls the handlers, unless a list returned the object unchanged.
func (w *kindWatch) put(o *unstructured.Unstructured, fromList bool) error {
	cached, err := newCachedObject(o)
	if err != nil {
		return err
	}
	before, known, err := w.objects.Get(cached)
	if err != nil {
		return err
	}
	if err := w.objects.Add(cached); err != nil {
		return err
	}
	if fromList && known && before.(*cachedObject).shared().GetResourceVersion() == o.GetResourceVersion() {
		return nil
	}
	for _, h := range w.handlers {
		if known {
			h.OnUpdate(before.(*cachedObject).shared(), o)
		} else {
			h.OnAdd(o, w.unlisted > 0)
		}
	}
	return nil
}

// drop removes an object from the cache and passes lastState to the handlers.
func (w *kindWatch) drop(key string, lastState any) error {
	if err := w.objects.Delete(&cachedObject{key: key}); err != nil {
		return err
	}
	for _, h := range w.handlers {
		h.OnDelete(lastState)
	}
	return nil
}

// replace replaces all cached objects of the watched namespace.
func (w *kindWatch) replace(all []any) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	present := map[string]bool{}
	for _, o := range all {
		present[toolscache.MetaObjectToName(o.(*unstructured.Unstructured)).String()] = true
		if err := w.put(o.(*unstructured.Unstructured), true); err != nil {
			return err
		}
	}
	for _, o := range w.all() {
		if present[o.key] || !o.isIn(w.namespace) {
			continue
		}
		if err := w.drop(o.key, toolscache.DeletedFinalStateUnknown{Key: o.key, Obj: o.shared()}); err != nil {
			return err
		}
	}
	if !w.listed {
		w.listed = true
		if w.unlisted--; w.unlisted == 0 {
			close(w.synced)
		}
	}
	return nil
}
