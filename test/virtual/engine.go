// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/lock"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/provider"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/report"
)

// Engine is one run of the engine for one management cluster.
type Engine struct {
	*Process

	server   string
	cache    store
	unseen   []change
	tasks    queue
	machines *machine.Reconciler
	owners   *orchestrate.Reconciler
	blocked  map[reconcile.Request]*blockedCall
}

// change is an event of a watch. The object is nil if it was deleted.
type change struct {
	key    key
	object client.Object
}

// StartAgent starts an engine in a management cluster. It does not take a Lease, so several can run at once.
func (e *Env) StartAgent(managementCluster string) *Engine {
	engine := e.newEngine(managementCluster, "", e.newProcess())
	e.Engines = append(e.Engines, engine)
	return engine
}

// RestartEngine replaces an agent in Engines with a new process.
func (e *Env) RestartEngine(i int) *Engine {
	e.Engines[i] = e.newEngine(e.Engines[i].server, "", e.newProcess())
	return e.Engines[i]
}

func (e *Env) newEngine(server, hub string, p *Process) *Engine {
	p.isAgent = hub == ""
	engine := &Engine{Process: p, server: server, cache: store{}, blocked: map[reconcile.Request]*blockedCall{}}
	live := newClient(hooks{env: e, server: server, process: p})
	m := member.Member{Cache: newClient(hooks{env: e, server: server, cache: engine.cache}), Live: live, Writer: live, Kinds: Kinds, Clock: e.Clock}
	engine.machines = &machine.Reconciler{Hub: hub, Drainer: drainer{e}, Pace: &machine.Pace{Jitter: func() float64 { return 0 }}}
	engine.owners = &orchestrate.Reconciler{Hub: hub}
	if hub != "" {
		engine.machines.Spread = machine.Spread
	}
	if e.members[server].Refresh == fleetv1.RefreshProvider {
		engine.machines.Refresher = provider.Refresher{Member: m}
	} else {
		m.Events = recorder{p}
		engine.machines.Refresher, engine.owners.Lock = k8sdClient{p}, &lock.Lock{Member: m}
	}
	engine.machines.Member, engine.owners.Member = m, m
	e.cached.each(engine.notify)
	engine.Sync(engine.Unseen())
	return engine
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
		dispatch(&e.tasks, reconcile.Func(e.reconcileMachine), e.machines.Watches(), before, after)
		dispatch(&e.tasks, e.owners, e.owners.Watches(), before, after)
	}
	e.unseen = e.unseen[n:]
}

func dispatch[R comparable](q *queue, r reconcile.TypedReconciler[R], watches []member.Watch[R], before, after *unstructured.Unstructured) {
	o := cmp.Or(after, before)
	for _, w := range watches {
		if o == nil || w.GVK != o.GroupVersionKind() || before != nil && after != nil && w.Matters != nil && !w.Matters(before, after) {
			continue
		}
		for _, request := range w.Requests(context.Background(), o) {
			q.add(taskID{"engine", key{name: fmt.Sprint(request)}}, func() (reconcile.Result, error) {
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
func (r recorder) Eventf(about, _ runtime.Object, _, reason, action, note string, args ...any) {
	if o, is := about.(client.Object); is && !r.killed {
		events := r.env.Events
		if action == report.ProgressAction {
			events = r.env.Progress
		}
		events[o.GetName()] = append(events[o.GetName()], reason+" "+action+" "+fmt.Sprintf(note, args...))
	}
}
