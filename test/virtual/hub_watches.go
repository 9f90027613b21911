// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// This file does what the manager of a real hub does: it passes each change to the watches that the controllers export, and enqueues
// their requests.

// addControllers gives each controller the name by which Hub.Stuck and Settings.Last know it.
func (h *Hub) addControllers() {
	set := h.controllers
	h.addMulticluster("inventory", set.Inventory)
	h.addMulticluster("orphans", set.Orphans)
	h.addLocal("MaintenanceCalendar", set.Calendars)
	h.addLocal("VersionCatalog", set.Catalogs)
	h.addLocal("RolloutPolicy", set.Policies)
	h.addLocal("Rollout", set.Rollouts)
	h.addMulticluster("ClusterUpgrade", set.Upgrades)
	h.addLocal("Approval", set.Approvals)
	h.addLocal("Freeze", set.Freezes)
	h.addLocal("CheckRun", set.Checks)
	h.addLocal("ClusterRepository", upgrade.Branches{Upgrades: set.Upgrades})
	h.addLocal("records", set.Records)
	h.addMulticluster("failures", set.Failures)
	h.addLocal("announcements", set.Announcements)
}

type localController interface {
	reconcile.Reconciler
	Watches() []kube.Watch[reconcile.Request]
}

func (h *Hub) addLocal(name string, c localController) {
	addWatches(h, c.Watches(), func(request reconcile.Request, delay time.Duration) {
		id := taskID{name, key{hubServer, name, request.Namespace, request.Name}}
		h.enqueue(id, delay, func(ctx context.Context) (reconcile.Result, error) { return c.Reconcile(ctx, request) })
	})
}

type multiclusterController interface {
	mcreconcile.Reconciler
	Watches() member.Watches
}

func (h *Hub) addMulticluster(name string, c multiclusterController) {
	enqueue := func(request mcreconcile.Request, delay time.Duration) {
		id := taskID{name, key{member.Key(request.ClusterName).Name, name, request.Namespace, request.Name}}
		h.enqueue(id, delay, func(ctx context.Context) (reconcile.Result, error) { return c.Reconcile(ctx, request) })
	}
	watches := c.Watches()
	addWatches(h, watches.Hub, enqueue)
	if watches.Members == nil {
		return
	}
	h.memberWatches = append(h.memberWatches, func(e watchEvent) {
		for _, o := range e.states() {
			for _, request := range watches.Members(context.Background(), member.Name(Namespace, e.key.server), o.(*unstructured.Unstructured)) {
				enqueue(request, 0)
			}
		}
	})
}

func addWatches[R comparable](h *Hub, watches []kube.Watch[R], enqueue func(R, time.Duration)) {
	for _, w := range watches {
		kind := fakeapi.KindOf(w.Kind)
		h.watches[kind] = append(h.watches[kind], func(e watchEvent) {
			if w.Only != nil && !e.passes(w.Only) {
				return
			}
			for _, o := range e.states() {
				for _, request := range w.Requests(context.Background(), o) {
					enqueue(request, w.Delay)
				}
			}
		})
	}
}

func (h *Hub) enqueue(id taskID, delay time.Duration, do func(context.Context) (reconcile.Result, error)) {
	run := func() (reconcile.Result, error) {
		result, err := do(h.logContext(id))
		result.RequeueAfter = h.notePolls(result.RequeueAfter)
		return result, err
	}
	if delay > 0 {
		h.env.tasks.addAt(id, h.env.Clock.Now().Add(delay), run)
		return
	}
	h.env.tasks.add(id, run)
}

// logContext returns the context of a reconcile. Like the hub's own loggers, it names the cluster of a ClusterUpgrade.
func (h *Hub) logContext(id taskID) context.Context {
	logger := h.env.Log
	if logger.IsZero() {
		return context.Background()
	}
	onHub := id.object
	onHub.server = hubServer
	if cu, is := h.env.objects.get(onHub).(*fleetv1.ClusterUpgrade); is {
		logger = logger.WithValues("cluster", cu.Path())
	}
	return log.IntoContext(context.Background(), logger)
}

// watchEvent is a change of an object.
type watchEvent struct {
	key key
	// object is its last state. before and after are its states in a cache of the hub: nil for a new object, and for a deleted one.
	object, before, after client.Object
}

func (e watchEvent) states() []client.Object {
	if e.before == nil || e.after == nil {
		return []client.Object{cmp.Or(e.before, e.after)}
	}
	return []client.Object{e.before, e.after}
}

func (e watchEvent) passes(only predicate.Predicate) bool {
	switch {
	case e.before == nil:
		return only.Create(event.CreateEvent{Object: e.after})
	case e.after == nil:
		return only.Delete(event.DeleteEvent{Object: e.before})
	}
	return only.Update(event.UpdateEvent{ObjectOld: e.before, ObjectNew: e.after})
}

// sortParallelWrites orders each series of changes of one kind on the hub by name. The hub writes those in parallel, and a scenario must
// have the same reconciles in each run.
func sortParallelWrites(events []watchEvent) {
	for len(events) > 0 {
		first := events[0].key
		n := slices.IndexFunc(events, func(e watchEvent) bool { return e.key.list() != first.list() })
		if n < 0 {
			n = len(events)
		}
		if first.server == hubServer {
			slices.SortStableFunc(events[:n], func(a, b watchEvent) int { return cmp.Compare(a.key.name, b.key.name) })
		}
		events = events[n:]
	}
}

// notify passes a change to the watches of its kind. Of their requests, that of the oldest task runs first, whatever its name is.
func (h *Hub) notify(e watchEvent) {
	var watches []func(watchEvent)
	switch {
	case e.key.server == hubServer:
		watches = h.watches[e.key.kind]
	case slices.Contains(clusterAPIKinds(), e.key.kind):
		watches = h.memberWatches
	}
	queued := len(h.env.tasks.ready)
	for _, watch := range watches {
		watch(e)
	}
	slices.SortFunc(h.env.tasks.ready[queued:], byNumber)
}
