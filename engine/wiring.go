// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/canonical"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// Controller is a reconciler with the watches that trigger it.
type Controller[R comparable] interface {
	reconcile.TypedReconciler[R]

	Watches() []member.Watch[R]
}

// Controllers are the reconcilers of one site, without queues and informers. Engine.Serve adds both, and a simulation has its own.
type Controllers struct {
	Machines   Controller[reconcile.Request]
	NodeGroups Controller[orchestrate.Request]
	// Adapter answers Canonical's key. It is nil in a hub, and if the providers refresh the machines.
	Adapter Controller[reconcile.Request]
	// Close closes the connections to nodes.
	Close func()
}

// NewControllers returns the controllers of a site. Of its Cluster, they use the cache and the API reader to read, and the client to write.
func NewControllers(s Site, opts Options) Controllers {
	opts = opts.withDefaults().forSite(s)
	m := member.Member{
		Cache: s.Cluster.GetCache(), Live: s.Cluster.GetAPIReader(), Writer: member.Gate(s.Cluster.GetClient(), opts.MayWrite),
		Kinds: s.Kinds, Clock: opts.Clock, SnapFolders: opts.SnapFolders,
	}
	drainer := opts.Drain(m.Live, opts.MayWrite)
	heartbeats := &safety.Heartbeats{}
	machines := &machine.Reconciler{
		Member: m, Pace: &machine.Pace{Jitter: opts.Jitter}, Spread: machine.Spread, Drainer: drainer, Hub: opts.Hub, MayStart: s.MayStart,
		Heartbeats: heartbeats, MayReadWorkloads: s.MayReadWorkloads,
	}
	groups := &orchestrate.Reconciler{Member: m, Hub: opts.Hub, Heartbeats: heartbeats}
	c := Controllers{Machines: machines, NodeGroups: groups, Close: func() {}}
	if s.Provider {
		machines.Refresher = canonical.Refresher{Member: m}
		return c
	}
	nodes := opts.K8sd(m.Live)
	if closer, ok := nodes.(interface{ Close() }); ok {
		c.Close = closer.Close
	}
	m.Events = recorder{s.Cluster.GetClient(), opts.Clock, opts.Logger.WithValues("member", s.Name)}
	machines.Member = m
	machines.Refresher = gatedRefresher{nodes, opts.MayWrite}
	groups.Member = m
	groups.Lock = &safety.Lock{Member: m}
	machines.Lock = groups.Lock
	groups.Nodes = drainer
	if opts.Hub == "" {
		c.Adapter = &canonical.Reconciler{Member: m, ControllersAbsent: opts.WithoutCanonicalControllers}
	}
	return c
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
