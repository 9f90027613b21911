// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Site is a management cluster to serve.
type Site struct {
	// Name identifies the site, and appears in logs.
	Name string
	// Cluster is started by the caller. Its cache must be able to read Kinds, and its scheme must know the core kinds.
	Cluster cluster.Cluster
	// Connection is the client configuration of a remote site. Connections to its workload clusters inherit its proxy. It is
	// nil in an agent.
	Connection *rest.Config
	// Kinds are the Cluster API kinds that the management cluster serves.
	Kinds capi.Kinds
	// Provider delegates refreshes to the Canonical Kubernetes providers. The engine then only needs RBAC permissions to read
	// Kinds and to patch annotations.
	Provider bool
	// MayReadWorkloads reports whether the engine may also read the workload clusters then. If it is nil, it may not.
	MayReadWorkloads func() bool
	// MayWork reports whether the engine may reconcile the site now. It should return false while the management cluster is
	// unreachable. If it is nil, reconciling is always allowed.
	MayWork func() bool
	// MayStart is an optional check that must pass before each refresh or drain, in addition to the cluster's start permission.
	MayStart func(cluster types.NamespacedName) bool
}

// Serve reconciles a site until ctx is canceled, and then waits for its running reconciles. Any number of sites can be
// served concurrently and independently, and a site can be served again.
func (e *Engine) Serve(ctx context.Context, s Site) error {
	ctx = log.IntoContext(ctx, e.opts.Logger.WithValues("member", s.Name))
	c := NewControllers(s, e.opts)
	defer c.Close()
	watchHandlers := append(e.machines.watchHandlers(s.Name, c.Machines.Watches()), e.owners.watchHandlers(s.Name, c.NodeGroups.Watches())...)
	informers := map[schema.GroupVersionKind]cache.Informer{}
	for _, gvk := range s.Kinds.All() {
		var err error
		informers[gvk], err = s.Cluster.GetCache().GetInformer(ctx, capi.Object(gvk), cache.BlockUntilSynced(false))
		if err != nil {
			return fmt.Errorf("watching %s: %w", gvk.Kind, err)
		}
	}
	// An object that is not cached yet must not be mistaken for a deleted one.
	if !s.Cluster.GetCache().WaitForCacheSync(ctx) {
		return nil
	}
	defer e.machines.serve(ctx, s.Name, whileAllowed(s, c.Machines))()
	defer e.owners.serve(ctx, s.Name, whileAllowed(s, c.NodeGroups))()
	if c.Adapter != nil {
		watchHandlers = append(watchHandlers, e.adapter.watchHandlers(s.Name, c.Adapter.Watches())...)
		defer e.adapter.serve(ctx, s.Name, whileAllowed(s, c.Adapter))()
	}
	for gvk, informer := range informers {
		handler, err := informer.AddEventHandler(eventHandler(ctx, gvk, watchHandlers))
		if err != nil {
			return fmt.Errorf("watching %s: %w", gvk.Kind, err)
		}
		defer func() { _ = informer.RemoveEventHandler(handler) }() // a stopped informer has no handlers
	}
	<-ctx.Done()
	return nil
}

// notAllowedRetry is the requeue delay while Site.MayWork returns false.
const notAllowedRetry = 10 * time.Second

// whileAllowed enforces Site.MayWork. In an unreachable site, each reconcile would block a worker until it timed out, and
// log an error.
func whileAllowed[R comparable](s Site, r Controller[R]) reconcile.TypedReconciler[R] {
	return reconcile.TypedFunc[R](func(ctx context.Context, object R) (reconcile.Result, error) {
		if s.MayWork != nil && !s.MayWork() {
			return reconcile.Result{RequeueAfter: notAllowedRetry}, nil
		}
		return r.Reconcile(ctx, object)
	})
}

// watchHandler handles changes to objects of one kind. before is nil for create and delete events.
type watchHandler struct {
	gvk schema.GroupVersionKind
	do  func(ctx context.Context, before, after *unstructured.Unstructured)
}

// eventHandler returns the informer handler for one kind of a site. All controllers share it.
func eventHandler(ctx context.Context, gvk schema.GroupVersionKind, watchHandlers []watchHandler) toolscache.ResourceEventHandler {
	changed := func(before, after any) {
		old, _ := before.(*unstructured.Unstructured)
		object, ok := after.(*unstructured.Unstructured)
		for _, w := range watchHandlers {
			if ok && w.gvk == gvk {
				w.do(ctx, old, object)
			}
		}
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { changed(nil, o) },
		UpdateFunc: changed,
		DeleteFunc: func(o any) {
			if gone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
				o = gone.Obj
			}
			changed(nil, o)
		},
	}
}
