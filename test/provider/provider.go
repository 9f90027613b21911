// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider behaves like the existing controllers: the three that answer the annotations v1beta2.k8sd.io/… in a
// member, with their order of writes, their pauses, their events, their lock and their faults (docs/protocol.md).
// Our engine and the hub are tested beside it.
//
// Like the existing ones they read from a cache, which may not show yet what they wrote last. Nothing that they do
// depends on who has written an annotation.
//
// Left out: the CK8sConfig of a machine (its microclusterPort is the default), the preparation of new machines, the
// conditions of machines that are not healthy, and the election between several of their processes.
package provider

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Defaults of Options, which are the existing controllers' own.
const (
	DefaultRequeue = 5 * time.Second
	DefaultResync  = 10 * time.Minute
	DefaultRenew   = 2 * time.Second
)

// fieldOwner is the manager of what they write.
const fieldOwner = "manager"

// Options of a Provider. The zero value is valid and behaves as in production.
type Options struct {
	// Requeue is the time between two reconciles of what is in progress. Default 5s.
	Requeue time.Duration
	// Resync is how often every object is reconciled without a change. Default 10m.
	Resync time.Duration
	// Renew is how often the leader Leases are renewed. Default 2s.
	Renew time.Duration
	// WinsRace selects the namespaces in which a failed refresh is always repeated although its request is removed. The real controller
	// does that when it reads the machine before the removal. Default: as the timing has it.
	WinsRace func(namespace string) bool
	// Logger of the controllers. Default: none.
	Logger logr.Logger
}

// Provider is the controllers of one member. Run may be called again after it has returned.
type Provider struct {
	cfg  *rest.Config
	opts Options
}

// New returns the controllers of the member that cfg leads to; they do nothing before Run.
func New(cfg *rest.Config, opts Options) *Provider {
	opts.Requeue = orDefault(opts.Requeue, DefaultRequeue)
	opts.Resync = orDefault(opts.Resync, DefaultResync)
	opts.Renew = orDefault(opts.Renew, DefaultRenew)
	if opts.Logger.GetSink() == nil {
		opts.Logger = logr.Discard()
	}
	return &Provider{cfg: rest.CopyConfig(cfg), opts: opts}
}

// Run runs the controllers until ctx ends, and then returns nil. Their leader Leases exist before anything else is
// done, and stay when it ends: nobody renews them any more.
func (p *Provider) Run(ctx context.Context) error {
	mgr, err := ctrl.NewManager(p.cfg, ctrl.Options{
		Scheme: scheme.Scheme, Logger: p.opts.Logger,
		Cache:   cache.Options{SyncPeriod: &p.opts.Resync},
		Client:  client.Options{Cache: &client.CacheOptions{Unstructured: true}},
		Metrics: metricsserver.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
	})
	if err != nil {
		return fmt.Errorf("preparing the connection: %w", err)
	}
	kinds, err := capi.Discover(mgr.GetRESTMapper(), capi.DefaultControlPlanes())
	if err != nil {
		return fmt.Errorf("finding the kinds of Cluster API: %w", err)
	}
	if len(kinds.ControlPlanes) == 0 {
		return errors.New("the member serves no kind of control plane")
	}
	m := member{
		client: client.WithFieldOwner(mgr.GetClient(), fieldOwner), nodes: connections{mgr.GetClient()},
		kinds: kinds, requeue: p.opts.Requeue, clock: clock.RealClock{}, winsRace: p.opts.WinsRace,
	}
	for _, c := range m.controllers(mgr.GetEventRecorderFor) { // they record events of the older API
		if err := c.add(mgr, kinds.Machine); err != nil {
			return fmt.Errorf("preparing controller %s: %w", c.name, err)
		}
	}
	leases := leases{client: m.client, clock: m.clock}
	if err := leases.renew(ctx); err != nil {
		return fmt.Errorf("taking the leader Leases: %w", err)
	}
	both, ctx := errgroup.WithContext(ctx)
	both.Go(func() error { leases.run(ctx, p.opts.Renew); return nil })
	both.Go(func() error { return mgr.Start(ctx) })
	return both.Wait()
}

func orDefault(d, otherwise time.Duration) time.Duration {
	if d <= 0 {
		return otherwise
	}
	return d
}
