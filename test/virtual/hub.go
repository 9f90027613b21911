// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/fleet"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
	// watches are by the kind on the hub, and memberWatches those of the kinds of Cluster API.
	watches       map[string][]func(watchEvent)
	memberWatches []func(watchEvent)
	// confirmed has the time at which each management cluster last answered Confirm.
	confirmed map[multicluster.ClusterName]time.Time
}

// StartHub starts a hub, in place of one that is running.
func (e *Env) StartHub() *Hub {
	e.StopHub()
	e.deliver() // The new hub lists all objects instead.
	h := &Hub{Process: e.newProcess(), watches: map[string][]func(watchEvent){}, confirmed: map[multicluster.ClusterName]time.Time{}}
	h.controllers = h.newControllers()
	h.addControllers()
	e.Hub = h
	e.objects.each(func(k key, o client.Object) {
		if k.server != hubServer {
			o = e.cached.get(k)
		}
		h.notify(watchEvent{key: k, after: o})
	})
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
