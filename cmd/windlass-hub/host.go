// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// engineWorkers is high because workers mostly wait for management clusters and nodes.
const engineWorkers = 64

// host runs the hub's engine for every engaged management cluster without an agent. It shares the hub's existing caches.
type host struct {
	hub      client.Client
	members  *member.Provider
	rollouts *rollout.Reconciler
	upgrades *upgrade.Reconciler
	engine   *engine.Engine
}

// Start runs the engine.
func (h host) Start(ctx context.Context) error { return h.engine.Run(ctx) }

// Engage serves a management cluster until it is disengaged. It does not block.
func (h host) Engage(ctx context.Context, name multicluster.ClusterName, cl cluster.Cluster) error {
	mc := &fleetv1.ManagementCluster{}
	if err := h.hub.Get(ctx, member.Key(name), mc); err != nil {
		return client.IgnoreNotFound(err)
	}
	m, engaged := h.members.Member(name)
	if !engaged || mc.Spec.Access != fleetv1.AccessUpgrade || mc.Spec.Engine == fleetv1.EngineAgent {
		return nil
	}
	logger := log.FromContext(ctx).WithValues("member", name)
	g := &gate{
		health:   func() member.Health { return h.members.Health(name) },
		upToDate: func() bool { return h.upgrades.IsUpToDate(ctx, mc, h.rollouts.Decided) },
		clock:    clock.RealClock{}, logger: logger,
	}
	site := engine.Site{
		Name: string(name), Cluster: cl, Connection: cl.GetConfig(), Kinds: m.Kinds, Provider: mc.Spec.Refresh != fleetv1.RefreshK8sd, MayWork: g.isOpen,
		MayStart: func(key client.ObjectKey) bool { return h.upgrades.MayStart(ctx, name, key, h.rollouts.Current) },
		MayReadWorkloads: func() bool {
			current := &fleetv1.ManagementCluster{}
			if err := h.hub.Get(ctx, member.Key(name), current); err != nil {
				current = mc
			}
			return current.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
		},
	}
	last := "" // log a repeated error only once during an outage
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		// An engine that finds the gate closed tries again after 10 s. Waiting for the gate here saves that time at each start.
		if wait.PollUntilContextCancel(ctx, 250*time.Millisecond, true, func(context.Context) (bool, error) { return g.isOpen(), nil }) != nil {
			return
		}
		if err := h.engine.Serve(ctx, site); err != nil && err.Error() != last {
			last = err.Error()
			logger.Info("the engine cannot reach the management cluster; retrying", "error", last)
		}
	}, 5*time.Second)
	return nil
}
