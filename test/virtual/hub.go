// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/fleet"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// HubID identifies the hub in claims.
const HubID = "hub-1"

// Hub is one run of the hub, with everything that its controllers keep in memory.
type Hub struct {
	*Process

	// Slow makes each controller as late as it can be: upgrades wait for the first decision about their rollout, and all controllers but
	// the engine stop once the engine runs.
	Slow bool
	// Stuck are controllers that do not run, by the name of their kind.
	Stuck []string

	controllers *fleet.Set
	// local and remote are the controllers of kinds on the hub and of Clusters in management clusters.
	local  map[string]reconcile.Reconciler
	remote map[string]mcreconcile.Reconciler
	// unrecorded are the changed objects that the watches of the FailureRecorder have not seen.
	unrecorded []client.Object
	// announces means that this run has seen a policy that announces, or an announcement.
	announces bool
	// confirmed has the time at which each management cluster last answered Confirm.
	confirmed map[multicluster.ClusterName]time.Time
}

// StartHub starts a hub, in place of one that is running.
func (e *Env) StartHub() *Hub {
	e.StopHub()
	h := &Hub{Process: e.newProcess(), confirmed: map[multicluster.ClusterName]time.Time{}}
	h.controllers = h.newControllers()
	set := h.controllers
	h.local = map[string]reconcile.Reconciler{
		"MaintenanceCalendar": set.Calendars,
		"RolloutPolicy":       set.Policies,
		"VersionCatalog":      set.Catalogs,
		"Rollout":             set.Rollouts,
		"Approval":            set.Approvals,
		"Freeze":              set.Freezes,
		"CheckRun":            set.Checks,
		"ClusterRepository":   upgrade.Branches{Upgrades: set.Upgrades},
		"ClusterUpgrade": reconcile.Func(func(ctx context.Context, r reconcile.Request) (reconcile.Result, error) {
			return set.Upgrades.Reconcile(ctx, mcreconcile.Request{Request: r})
		}),
	}
	h.remote = map[string]mcreconcile.Reconciler{"inventory": set.Inventory, "orphans": set.Orphans}
	e.Hub = h
	e.objects.each(h.trigger)
	e.objects.each(func(k key, _ client.Object) { // a fork has lost these tasks
		if k.kind == "Cluster" {
			e.Owner(k.server, k.name).watchPools()
		}
	})
	return h
}

// StopHub stops the hub and its engines until StartHub is called.
func (e *Env) StopHub() {
	if e.Hub == nil {
		return
	}
	e.tasks.remove(func(controller string) bool { return !isModel(controller) })
	e.Engines = slices.DeleteFunc(e.Engines, func(engine *Engine) bool { return engine.Process == e.Hub.Process })
	e.Hub = nil
}

// trigger enqueues the controllers of an object.
func (h *Hub) trigger(k key, o client.Object) {
	h.triggerRecorder(o)
	h.triggerCollector(o)
	h.triggerAnnouncer(k, o)
	switch o := o.(type) {
	case *fleetv1.RolloutAction:
		k.kind, k.name = "Rollout", o.Spec.Rollout
		if o.Spec.Policy != "" {
			k.kind, k.name = "RolloutPolicy", o.Spec.Policy
		}
	case *fleetv1.WorkloadCluster:
		k = key{o.Spec.ManagementCluster, "Cluster", o.Spec.Cluster.Namespace, o.Spec.Cluster.Name}
	case *fleetv1.ClusterUpgrade:
		if h.env.objects.get(key{hubServer, "Rollout", k.namespace, o.Spec.Rollout.Name}) == nil {
			h.trigger(key{hubServer, "Rollout", k.namespace, o.Spec.Rollout.Name}, nil)
		}
	}
	name := types.NamespacedName{Namespace: k.namespace, Name: k.name}
	if r := h.local[k.kind]; r != nil {
		h.env.tasks.add(taskID{k.kind, k}, func() (reconcile.Result, error) {
			defer h.dropUnwatched(k)
			result, err := r.Reconcile(h.logContext(k), reconcile.Request{NamespacedName: name})
			h.notePolls(result.RequeueAfter)
			return result, err
		})
	}
	if k.kind != "Cluster" {
		return
	}
	for _, controller := range [...]string{"inventory", "orphans"} {
		h.env.tasks.add(taskID{controller, k}, func() (reconcile.Result, error) {
			result, err := h.remote[controller].Reconcile(context.Background(), member.Request(member.Name(Namespace, k.server), name))
			if h.env.SkipIdlePolls && controller == "inventory" && h.env.Clock.Since(h.env.tasks.running.changedAt) > time.Hour {
				result.RequeueAfter = 0
			}
			h.notePolls(result.RequeueAfter)
			return result, err
		})
	}
}

// logContext returns the context of a reconcile. Like the hub's own loggers, it names the cluster of a ClusterUpgrade.
func (h *Hub) logContext(k key) context.Context {
	logger := h.env.Log
	if logger.IsZero() {
		return context.Background()
	}
	if cu, is := h.env.objects.get(k).(*fleetv1.ClusterUpgrade); is {
		logger = logger.WithValues("cluster", cu.Path())
	}
	return log.IntoContext(context.Background(), logger)
}

// triggerRecorder keeps a changed object for the watches of the FailureRecorder. Those read the hub, which no write may do.
func (h *Hub) triggerRecorder(o client.Object) {
	if o != nil {
		h.unrecorded = append(h.unrecorded, o)
	}
}

// runRecorderWatches enqueues the requests for those objects.
func (h *Hub) runRecorderWatches() {
	changed := h.unrecorded
	h.unrecorded = nil
	for _, o := range changed {
		for _, request := range h.controllers.Failures.Requests(context.Background(), o) {
			h.env.tasks.add(taskID{"failures", key{hubServer, "WorkloadCluster", request.Namespace, request.Name}}, func() (reconcile.Result, error) {
				defer clear(h.env.tasks.running.reads)
				return h.controllers.Failures.Reconcile(context.Background(), request)
			})
		}
	}
}

// triggerAnnouncer mirrors the watches of the announcements. It spares the scenarios without any.
func (h *Hub) triggerAnnouncer(k key, o client.Object) {
	switch o := o.(type) {
	case *fleetv1.RolloutPolicy:
		h.announces = h.announces || o.Spec.Announces()
	case *unstructured.Unstructured:
		if h.announces || k.kind != "Cluster" {
			return
		}
		h.announces = o.GetAnnotations()[nextUpgradeKey] != ""
	case *fleetv1.Rollout, *fleetv1.ClusterUpgrade, *fleetv1.WorkloadCluster, *fleetv1.MaintenanceCalendar, *fleetv1.Freeze:
	default:
		return
	}
	if !h.announces {
		return
	}
	h.env.tasks.add(taskID{"announcements", key{hubServer, "Namespace", "", Namespace}}, func() (reconcile.Result, error) {
		defer clear(h.env.tasks.running.reads)
		return h.controllers.Announcements.Reconcile(context.Background(), reconcile.Request{Namespace: Namespace})
	})
}

// triggerCollector mirrors the watches of the GarbageCollector. It omits the timer, since no test runs until a record expires.
func (h *Hub) triggerCollector(o client.Object) {
	var policy string
	switch o := o.(type) {
	case *fleetv1.RolloutPolicy:
		if o.Generation != o.Status.ObservedGeneration {
			policy = o.Name
		}
	case *fleetv1.Rollout:
		if o.Status.EndedAt != nil {
			policy = o.Labels[model.PolicyLabel]
		}
	case *fleetv1.RolloutRecord:
		policy = o.Labels[model.PolicyLabel]
	}
	if policy == "" {
		return
	}
	k := key{hubServer, "RolloutPolicy", o.GetNamespace(), policy}
	h.env.tasks.add(taskID{"records", k}, func() (reconcile.Result, error) {
		defer clear(h.env.tasks.running.reads)
		_, err := h.controllers.Records.Reconcile(context.Background(), reconcile.Request{NamespacedName: k.objectKey()})
		return reconcile.Result{}, err
	})
}

// triggerObserver enqueues the policy for which a CheckRun observes a cluster, unless only the time of its last evaluation has changed.
func (h *Hub) triggerObserver(before, after client.Object) {
	run, isRun := cmp.Or(after, before).(*fleetv1.CheckRun)
	if !isRun || !run.Spec.Observes || run.Status.Result == "" || run.Labels[model.PolicyLabel] == "" {
		return
	}
	if previous, existed := before.(*fleetv1.CheckRun); existed && after != nil && reportsTheSame(previous, run) {
		return
	}
	h.trigger(key{hubServer, "RolloutPolicy", run.Namespace, run.Labels[model.PolicyLabel]}, nil)
}

// reportsTheSame mirrors the predicate with which the hub watches CheckRuns.
func reportsTheSame(a, b *fleetv1.CheckRun) bool {
	previous, current := &a.Status, &b.Status
	sameResult := previous.Result == current.Result && previous.Since.Equal(current.Since) && previous.FinalAt.Equal(current.FinalAt)
	sameState := a.Spec.Stopped == b.Spec.Stopped && previous.Running == current.Running && previous.Overdue == current.Overdue && previous.Done == current.Done
	sameMessage := current.Result == fleetv1.CheckPassed || previous.Message == current.Message
	return sameResult && sameState && sameMessage
}

// dropUnwatched keeps the most frequent changes from running a controller again that reads those objects, but does not watch them.
func (h *Hub) dropUnwatched(k key) {
	ro, _ := h.env.objects.get(k).(*fleetv1.Rollout)
	ended := ro != nil && ro.Status.EndedAt != nil && ro.DeletionTimestamp.IsZero()
	switch t := h.env.tasks.running; {
	case t == nil:
	case ended:
		maps.DeleteFunc(t.reads, func(read key, _ bool) bool { return read.kind != "RolloutAction" })
	case k.kind == "RolloutPolicy":
		for read := range t.reads {
			skipped := h.env.SkipIdlePolls && read.kind == "WorkloadCluster"
			t.reads[read] = !skipped && read.kind != "ClusterUpgrade" && read.kind != "CheckRun"
		}
	}
}

func (h *Hub) mayRun(controller string) bool {
	if !h.Slow {
		return !slices.Contains(h.Stuck, controller)
	}
	undecided := func(ro *fleetv1.Rollout) bool {
		return ro.Status.EndedAt == nil && !h.controllers.Rollouts.Decided(client.ObjectKeyFromObject(ro))
	}
	h.startEngines()
	return len(h.env.Engines) == 0 && (controller != "ClusterUpgrade" || !slices.ContainsFunc(List[*fleetv1.Rollout](h.env), undecided))
}

// startEngines starts the engine in each management cluster in which the hub has written its first decisions
// (invariant "Every stop counts"). It reports whether it started one.
func (h *Hub) startEngines() (started bool) {
	e := h.env
	if len(e.Engines) >= len(e.members) {
		return false
	}
	for _, name := range slices.Sorted(maps.Keys(e.members)) {
		runs := slices.ContainsFunc(e.Engines, func(engine *Engine) bool { return engine.server == name })
		if !runs && e.members[name].Agent {
			e.StartAgent(name)
			return true
		}
		mc, registered := e.objects.get(key{hubServer, "ManagementCluster", Namespace, name}).(*fleetv1.ManagementCluster)
		if !runs && registered && e.members[name].Unreachable == "" && h.controllers.Upgrades.IsUpToDate(context.Background(), mc, h.controllers.Rollouts.Decided) {
			engine := e.newEngine(name, HubID, h.Process, func(key types.NamespacedName) bool {
				return h.controllers.Upgrades.MayStart(context.Background(), member.Name(Namespace, name), key, h.controllers.Rollouts.Current)
			})
			e.Engines, started = append(e.Engines, engine), true
		}
	}
	return started
}
