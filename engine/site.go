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
	// Name tells it from the others, also in logs.
	Name string
	// Cluster is started by the caller. Its cache must be able to read Kinds, and its scheme must know the core kinds.
	Cluster cluster.Cluster
	// Connection is that of a remote site. Connections to its workload clusters inherit its proxy. It is nil in an agent.
	Connection *rest.Config
	// Kinds of Cluster API that it serves.
	Kinds capi.Kinds
	// Provider: the controllers that are there refresh the machines. The engine then needs no rights but to read Kinds and
	// to patch annotations.
	Provider bool
	// MayWork reports whether the engine may work there now. It should not while the management cluster does not answer. Nil: always.
	MayWork func() bool
	// MayStart is asked before each refresh or drain starts in a cluster, in addition to its permission. Nil: always.
	MayStart func(cluster types.NamespacedName) bool
}

// Serve lets the engine work on a site until ctx ends, and returns when what was under way there is finished. It may be
// called for any number of sites at once, of which none waits for another, and again for each.
func (e *Engine) Serve(ctx context.Context, s Site) error {
	ctx = log.IntoContext(ctx, e.opts.Logger.WithValues("member", s.Name))
	machines, owners, closeNodes := e.reconcilers(s)
	defer closeNodes()
	wakes := append(e.machines.wakes(s.Name, machines.Watches()), e.owners.wakes(s.Name, owners.Watches())...)
	informers := map[schema.GroupVersionKind]cache.Informer{}
	for _, gvk := range s.Kinds.All() {
		var err error
		informers[gvk], err = s.Cluster.GetCache().GetInformer(ctx, capi.Object(gvk), cache.BlockUntilSynced(false))
		if err != nil {
			return fmt.Errorf("watching %s: %w", gvk.Kind, err)
		}
	}
	// What is not cached yet must not be taken for absent.
	if !s.Cluster.GetCache().WaitForCacheSync(ctx) {
		return nil
	}
	defer e.machines.serve(ctx, s.Name, whileAllowed(s, machines))()
	defer e.owners.serve(ctx, s.Name, whileAllowed(s, owners))()
	for gvk, informer := range informers {
		handler, err := informer.AddEventHandler(handle(ctx, gvk, wakes))
		if err != nil {
			return fmt.Errorf("watching %s: %w", gvk.Kind, err)
		}
		defer func() { _ = informer.RemoveEventHandler(handler) }() // an informer that has ended has none
	}
	<-ctx.Done()
	return nil
}

// notAllowedRetry is when a request is looked at again that came while the engine was not allowed to work on its site.
const notAllowedRetry = 10 * time.Second

// whileAllowed obeys Site.MayWork. In a site that does not answer each try would hold a worker until it times out, and log that.
func whileAllowed[R comparable](s Site, r reconcile.TypedReconciler[R]) reconcile.TypedReconciler[R] {
	return reconcile.TypedFunc[R](func(ctx context.Context, object R) (reconcile.Result, error) {
		if s.MayWork != nil && !s.MayWork() {
			return reconcile.Result{RequeueAfter: notAllowedRetry}, nil
		}
		return r.Reconcile(ctx, object)
	})
}

// reconcilers makes the two reconcilers of a site, and what closes its connections to nodes.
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
		machines.Refresher = gated{nodes, e.opts.MayWrite}
		owners.Lock, owners.Nodes = &lock.Lock{Member: m}, drainer
	}
	machines.Member, owners.Member = m, m
	return machines, owners, closeNodes
}

// gated refuses to ask a node for a refresh when this process may no longer lead.
type gated struct {
	machine.Refresher

	may func() error
}

func (g gated) Refresh(ctx context.Context, m capi.Machine, t protocol.Target) (string, error) {
	if err := g.may(); err != nil {
		return "", &k8sd.Error{Class: k8sd.NotSent, Err: err}
	}
	return g.Refresher.Refresh(ctx, m, t)
}

// wake is what a change of an object of a kind does; before is nil when the object is new, or gone.
type wake struct {
	gvk schema.GroupVersionKind
	do  func(ctx context.Context, before, after *unstructured.Unstructured)
}

// handle is the one handler of a site for a kind: the controllers share it.
func handle(ctx context.Context, gvk schema.GroupVersionKind, wakes []wake) toolscache.ResourceEventHandler {
	changed := func(before, after any) {
		old, _ := before.(*unstructured.Unstructured)
		object, ok := after.(*unstructured.Unstructured)
		for _, w := range wakes {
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
