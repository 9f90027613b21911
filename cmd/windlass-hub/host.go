// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/fleet/rollout"
	"github.com/windlass-dev/windlass/fleet/upgrade"
)

// engineWorkers are many, since most of their time is waiting for members and nodes.
const engineWorkers = 64

// upToDateWithin is how long the engine waits for the hub's first writes on a member. One rollout that cannot be decided must not keep it
// from the machines of all others.
const upToDateWithin = time.Minute

// host lets the hub's engine serve every engaged member that has none of its own, on the caches that the hub has of it
// anyway.
type host struct {
	hub      client.Client
	members  *member.Provider
	rollouts *rollout.Reconciler
	upgrades *upgrade.Reconciler
	engine   *engine.Engine
}

// Start runs the engine.
func (h host) Start(ctx context.Context) error { return h.engine.Run(ctx) }

// Engage serves a member until it is disengaged. It does not block.
func (h host) Engage(ctx context.Context, name multicluster.ClusterName, cl cluster.Cluster) error {
	mc := &fleetv1.ManagementCluster{}
	if err := h.hub.Get(ctx, member.Key(name), mc); err != nil {
		return client.IgnoreNotFound(err)
	}
	m, engaged := h.members.Member(name)
	if !engaged || mc.Spec.Access != fleetv1.AccessUpgrade || mc.Spec.Engine == fleetv1.EngineAgent {
		return nil
	}
	site := engine.Site{
		Name: string(name), Cluster: cl, Kinds: m.Kinds, Provider: mc.Spec.Refresh != fleetv1.RefreshK8sd,
		Answers: func() bool { return h.members.Health(name).State == member.Ready },
	}
	last := "" // a member that is silent for days is worth one line
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		h.awaitUpToDate(ctx, mc)
		if err := h.engine.Serve(ctx, site); err != nil && err.Error() != last {
			last = err.Error()
			log.FromContext(ctx).Info("the engine cannot reach a member, and goes on trying", "member", name, "error", last)
		}
	}, 5*time.Second)
	return nil
}

// awaitUpToDate returns when the member's clusters carry what this hub wants. The engine would otherwise begin machines with the permission
// of the last leader, though people have paused or frozen them since (law 22).
func (h host) awaitUpToDate(ctx context.Context, mc *fleetv1.ManagementCluster) {
	err := wait.PollUntilContextTimeout(ctx, 250*time.Millisecond, upToDateWithin, true, func(ctx context.Context) (bool, error) {
		return h.upgrades.IsUpToDate(ctx, mc, h.rollouts.Decided), nil
	})
	if err != nil && ctx.Err() == nil {
		log.FromContext(ctx).Info("the engine starts before all upgrades of a member are up to date",
			"member", member.Name(mc.Namespace, mc.Name), "waited", upToDateWithin.String())
	}
}
