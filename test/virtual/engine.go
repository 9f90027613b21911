// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"fmt"

	"github.com/go-logr/logr"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/member"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// Engine is one run of the engine for one management cluster.
type Engine struct {
	*Process

	server      string
	cache       store
	unseen      []change
	tasks       queue
	controllers engine.Controllers
	blocked     map[reconcile.Request]*blockedCall
}

// change is an event of a watch. The object is nil if it was deleted.
type change struct {
	key    key
	object client.Object
}

// StartAgent starts an engine in a management cluster. It does not take a Lease, so several can run at once.
func (e *Env) StartAgent(managementCluster string) *Engine {
	agent := e.newEngine(managementCluster, "", e.newProcess(), nil)
	e.Engines = append(e.Engines, agent)
	return agent
}

// RestartEngine replaces an agent in Engines with a new process.
func (e *Env) RestartEngine(i int) *Engine {
	e.Engines[i] = e.newEngine(e.Engines[i].server, "", e.newProcess(), nil)
	return e.Engines[i]
}

// newEngine returns the controllers of windlass-engine, or those in a hub, with transports that lead to the models.
func (e *Env) newEngine(server, hub string, p *Process, mayStart func(types.NamespacedName) bool) *Engine {
	p.isAgent = hub == ""
	running := &Engine{Process: p, server: server, cache: store{}, blocked: map[reconcile.Request]*blockedCall{}}
	running.tasks.countRun = e.tasks.countRun
	mc := e.members[server]
	running.controllers = engine.NewControllers(engine.Site{
		Name: server, Kinds: Kinds, Provider: mc.Refresh == fleetv1.RefreshProvider, MayStart: mayStart,
		MayReadWorkloads: func() bool { return e.allowsWorkloadReads(server) },
		Cluster: engineConnection{
			cached: newClient(hooks{env: e, server: server, cache: running.cache}),
			live:   eventClient{newClient(hooks{env: e, server: server, process: p}), p},
		},
	}, engine.Options{
		Hub: hub, Clock: e.Clock, Logger: logr.Discard(), Jitter: func() float64 { return 0 },
		K8sd:                        func(client.Reader) machine.Refresher { return k8sdClient{p} },
		Drain:                       func(client.Reader, func() error) engine.Drainer { return drainer{e} },
		WithoutCanonicalControllers: mc.WithoutCanonicalControllers,
		SnapFolders:                 mc.SnapFolders,
	})
	e.cached.each(running.notify)
	running.Sync(running.Unseen())
	return running
}

// engineConnection implements the part of cluster.Cluster that the engine's controllers use.
type engineConnection struct {
	cluster.Cluster

	cached, live client.Client
}

// GetCache implements cluster.Cluster.
func (c engineConnection) GetCache() cache.Cache { return readOnlyCache{Reader: c.cached} }

// GetAPIReader implements cluster.Cluster.
func (c engineConnection) GetAPIReader() client.Reader { return c.live }

// GetClient implements cluster.Cluster.
func (c engineConnection) GetClient() client.Client { return c.live }

type readOnlyCache struct {
	client.Reader
	cache.Informers
}

// eventClient keeps the Events that a process creates in Env.Events.
type eventClient struct {
	client.Client

	process *Process
}

// Create implements client.Writer.
func (c eventClient) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	event, is := o.(*eventsv1.Event)
	if !is {
		return c.Client.Create(ctx, o, opts...)
	}
	about := &metav1.PartialObjectMetadata{Name: event.Regarding.Name}
	recorder{c.process}.Eventf(about, nil, event.Type, event.Reason, event.Action, "%s", event.Note)
	return nil
}

func (e *Engine) notify(k key, o client.Object) {
	if k.server == e.server {
		e.unseen = append(e.unseen, change{k, o})
	}
}

// Unseen is the number of changes that the engine's cache does not have yet.
func (e *Engine) Unseen() int { return len(e.unseen) }

// Sync delivers the first n changes to the cache and to the watches.
func (e *Engine) Sync(n int) {
	for _, c := range e.unseen[:n] {
		before, _ := e.cache.get(c.key).(*unstructured.Unstructured)
		after, _ := c.object.(*unstructured.Unstructured)
		e.cache.set(c.key, c.object)
		dispatch(&e.tasks, "engine", reconcile.Func(e.reconcileMachine), e.controllers.Machines.Watches(), before, after)
		dispatch(&e.tasks, "engine", e.controllers.NodeGroups, e.controllers.NodeGroups.Watches(), before, after)
		if adapter := e.controllers.Adapter; adapter != nil {
			dispatch(&e.tasks, "adapter", adapter, adapter.Watches(), before, after)
		}
	}
	e.unseen = e.unseen[n:]
}

func dispatch[R comparable](
	q *queue, controller string, r reconcile.TypedReconciler[R], watches []member.Watch[R], before, after *unstructured.Unstructured,
) {
	o := cmp.Or(after, before)
	for _, w := range watches {
		if o == nil || w.GVK != o.GroupVersionKind() || before != nil && after != nil && w.Matters != nil && !w.Matters(before, after) {
			continue
		}
		for _, request := range w.Requests(context.Background(), o) {
			q.add(taskID{controller, key{name: fmt.Sprint(request)}}, func() (reconcile.Result, error) {
				return r.Reconcile(context.Background(), request)
			})
		}
	}
}

// Work reconciles the next request, and reports whether there was one.
func (e *Engine) Work() bool {
	t, err := e.tasks.work(e.env.Clock.Now, func(string) bool { return true })
	e.env.report(t, err)
	return t != nil
}

// recorder keeps the events of a process.
type recorder struct{ *Process }

// Eventf implements events.EventRecorder.
func (r recorder) Eventf(about, related runtime.Object, kind, reason, action, note string, args ...any) {
	if r.env.Recorder != nil && !r.killed {
		r.env.Recorder.Eventf(about, related, kind, reason, action, note, args...)
	}
	if o, is := about.(client.Object); is && !r.killed {
		events := r.env.Events
		if action == outcome.ProgressAction {
			events = r.env.Progress
		}
		events[o.GetName()] = append(events[o.GetName()], reason+" "+action+" "+fmt.Sprintf(note, args...))
	}
}
