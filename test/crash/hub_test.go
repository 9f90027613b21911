// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package crash_test

import (
	"context"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/lock"
	"github.com/windlass-dev/windlass/engine/machine"
	enginemember "github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/inventory"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/fleet/rollout"
	"github.com/windlass-dev/windlass/fleet/upgrade"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// hub is one life of the hub: its controllers, with all that they remember.
type hub struct {
	*world

	// controllers by the kind of the objects that they look at.
	controllers map[string][]controller
	// looks are the last looks of the controllers at each object.
	looks map[string][]look

	rollouts *rollout.Reconciler
	upgrades *upgrade.Reconciler
	// engineRuns from when the hub is up to date.
	engineRuns bool
	// slow: each controller is as late as it can be. That of clusters waits for the decision, and all but the engine stop when that runs.
	slow bool
}

type controller func(context.Context, types.NamespacedName) (reconcile.Result, error)

// look is what a controller has read, when, and when it wants to look again.
type look struct {
	read    map[string]bool
	version int64
	due     time.Time
}

// newHub starts a hub that remembers nothing.
func (w *world) newHub() *hub {
	const id = "hub"
	mayWrite := func() error { return nil }
	there := enginemember.Member{Cache: w, Live: w, Writer: w, Kinds: fakeapi.Kinds, Clock: w.clock}
	upgrades := &upgrade.Reconciler{
		Hub: w, Members: w, Clock: w.clock, HubID: id, MayWrite: mayWrite,
		RateLimit: &ratelimit.Limiter[types.UID]{Clock: w.clock},
	}
	owners := &orchestrate.Reconciler{Member: there, Lock: &lock.Lock{Member: there}, Hub: id}
	owner := func(kind schema.GroupVersionKind) controller {
		return func(ctx context.Context, key types.NamespacedName) (reconcile.Result, error) {
			return owners.Reconcile(ctx, orchestrate.Request{GroupKind: kind.GroupKind(), NamespacedName: key})
		}
	}
	rollouts := &rollout.Reconciler{
		Hub: w, Live: w, Clock: w.clock, RateLimit: &ratelimit.Limiter[types.UID]{Clock: w.clock},
		UnverifiedAction: func(context.Context, *fleetv1.RolloutAction) (string, error) { return "", nil },
	}
	return &hub{world: w, rollouts: rollouts, upgrades: upgrades, looks: map[string][]look{}, controllers: map[string][]controller{
		"RolloutPolicy":  {on(&rollout.PolicyReconciler{Hub: w, Live: w, Clock: w.clock})},
		"Rollout":        {on(rollouts)},
		"ClusterUpgrade": {in(mcmanager.LocalCluster, upgrades)},
		"Cluster": {
			in(memberName, &inventory.Reconciler{
				Hub: w, Members: w, Clock: w.clock, RateLimit: &ratelimit.Limiter[mcreconcile.Request]{Clock: w.clock},
			}),
			in(memberName, &upgrade.Orphans{Upgrades: upgrades, Live: w}),
		},
		"CK8sControlPlane":  {owner(fakeapi.ControlPlane)},
		"MachineDeployment": {owner(fakeapi.Kinds.MachineDeployment)},
		"Machine": {on(&machine.Reconciler{
			Member: there, Refresher: nodes{w}, Hub: id, Spread: machine.Spread,
			Pace: &machine.Pace{Jitter: func() float64 { return 0 }},
		})},
	}}
}

func on(r reconcile.Reconciler) controller {
	return func(ctx context.Context, key types.NamespacedName) (reconcile.Result, error) {
		return r.Reconcile(ctx, reconcile.Request{NamespacedName: key})
	}
}

func in(name multicluster.ClusterName, r mcreconcile.Reconciler) controller {
	return func(ctx context.Context, key types.NamespacedName) (reconcile.Result, error) {
		return r.Reconcile(ctx, member.Request(name, key))
	}
}

// work lets each controller look at each object again if something has changed that it read then, or if it is time. It
// reports whether there was any. So the watches are not part of this test.
func (h *hub) work() bool {
	worked := false
	for _, place := range h.places() {
		part := strings.Split(place, "/") // kind, namespace, name
		controllers := h.controllers[part[0]]
		if h.looks[place] == nil {
			h.looks[place] = make([]look, len(controllers))
		}
		for i, reconcile := range controllers {
			if _, exists := h.objects[place]; !exists || !h.mayWork(part[0]) || !h.isDue(&h.looks[place][i]) {
				continue
			}
			worked = true
			h.looks[place][i] = h.look(reconcile, types.NamespacedName{Namespace: part[1], Name: part[2]})
		}
	}
	return worked
}

// mayWork reports whether the controllers of a kind run now.
func (h *hub) mayWork(kind string) bool {
	if !h.engineRuns {
		h.read = map[string]bool{} // this is no part of a look
		mc := h.objects["ManagementCluster/"+string(memberName)].(*fleetv1.ManagementCluster)
		h.engineRuns = h.upgrades.IsUpToDate(context.Background(), mc, h.rollouts.Decided)
	}
	switch {
	case kind == "CK8sControlPlane", kind == "MachineDeployment", kind == "Machine":
		return h.engineRuns
	case !h.slow:
		return true
	}
	return !h.engineRuns && (kind != "ClusterUpgrade" || h.rollouts.Decided(client.ObjectKeyFromObject(h.rollout())))
}

func (h *hub) look(reconcile controller, key types.NamespacedName) look {
	h.server.read = map[string]bool{}
	l := look{read: h.server.read, version: h.version}
	result, err := reconcile(context.Background(), key)
	if err != nil {
		h.errors = append(h.errors, err.Error())
		result.RequeueAfter = time.Second
	}
	if result.RequeueAfter > 0 {
		l.due = h.clock.Now().Add(result.RequeueAfter)
	}
	return l
}

func (h *hub) isDue(l *look) bool {
	switch {
	case l.read == nil, !l.due.IsZero() && !h.clock.Now().Before(l.due):
		return true
	case l.version == h.version:
		return false
	}
	for place := range l.read {
		if h.written[place] > l.version {
			return true
		}
	}
	l.version = h.version
	return false
}

// next is when a controller wants to look at something again.
func (h *hub) next() time.Time {
	next := h.clock.Now().Add(time.Hour)
	for _, looks := range h.looks {
		for _, l := range looks {
			if l.due.After(h.clock.Now()) && l.due.Before(next) {
				next = l.due
			}
		}
	}
	return next
}
