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
	"github.com/windlass-dev/windlass/engine/internal/canonical"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/lock"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/provider"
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
	machines, owners, closeNodes := e.reconcilers(s)
	defer closeNodes()
	watchHandlers := append(e.machines.watchHandlers(s.Name, machines.Watches()), e.owners.watchHandlers(s.Name, owners.Watches())...)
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
	defer e.machines.serve(ctx, s.Name, whileAllowed(s, machines))()
	defer e.owners.serve(ctx, s.Name, whileAllowed(s, owners))()
	if e.adapter != nil && !s.Provider {
		adapter := &canonical.Reconciler{Member: machines.Member, ControllersAbsent: e.opts.WithoutCanonicalControllers}
		watchHandlers = append(watchHandlers, e.adapter.watchHandlers(s.Name, adapter.Watches())...)
		defer e.adapter.serve(ctx, s.Name, whileAllowed(s, adapter))()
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
func whileAllowed[R comparable](s Site, r reconcile.TypedReconciler[R]) reconcile.TypedReconciler[R] {
	return reconcile.TypedFunc[R](func(ctx context.Context, object R) (reconcile.Result, error) {
		if s.MayWork != nil && !s.MayWork() {
			return reconcile.Result{RequeueAfter: notAllowedRetry}, nil
		}
		return r.Reconcile(ctx, object)
	})
}

// reconcilers returns the two reconcilers of a site, and a function that closes its connections to nodes.
func (e *Engine) reconcilers(s Site) (*machine.Reconciler, *orchestrate.Reconciler, func()) {
	m := member.Member{
		Cache: s.Cluster.GetCache(), Live: s.Cluster.GetAPIReader(), Writer: member.Gate(s.Cluster.GetClient(), e.opts.MayWrite),
		Kinds: s.Kinds, Clock: e.opts.Clock, SnapFolders: e.opts.SnapFolders,
	}
	clients := e.opts.forSite(s)
	drainer := clients.Drain(m.Live, e.opts.MayWrite)
	machines := &machine.Reconciler{
		Pace: &machine.Pace{Jitter: e.opts.Jitter}, Spread: machine.Spread, Drainer: drainer, Hub: e.opts.Hub, MayStart: s.MayStart,
	}
	owners := &orchestrate.Reconciler{Hub: e.opts.Hub}
	closeNodes := func() {}
	if s.Provider {
		machines.Refresher = provider.Refresher{Member: m}
	} else {
		nodes := clients.K8sd(m.Live)
		if c, ok := nodes.(interface{ Close() }); ok {
			closeNodes = c.Close
		}
		m.Events = recorder{s.Cluster.GetClient(), e.opts.Clock, e.opts.Logger.WithValues("member", s.Name)}
		machines.Refresher = gatedRefresher{nodes, e.opts.MayWrite}
		owners.Lock, owners.Nodes = &lock.Lock{Member: m}, drainer
	}
	machines.Member, owners.Member = m, m
	return machines, owners, closeNodes
}

// gatedRefresher refuses to request a refresh when this process may no longer be the leader.
type gatedRefresher struct {
	machine.Refresher

	mayWrite func() error
}

func (g gatedRefresher) Refresh(ctx context.Context, m capi.Machine, t protocol.Target) (string, error) {
	if err := g.mayWrite(); err != nil {
		return "", &k8sd.Error{Class: k8sd.NotSent, Err: err}
	}
	return g.Refresher.Refresh(ctx, m, t)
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
