// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider simulates the three controllers of the Canonical Kubernetes providers that act on the v1beta2.k8sd.io/
// annotations. It reproduces their write order, delays, events, lock and known defects (docs/development/in-place-upgrade-protocol.md), so that the
// engine and the hub can be tested against them.
//
// Like the real controllers, they read from a cache that may lag behind their writes, and ignore who wrote an annotation.
//
// The package does not simulate a machine's CK8sConfig (microclusterPort is the default), the bootstrap of new machines,
// the conditions of unhealthy machines, or leader election.
//
// The following are the known faults of the real controllers, which Windlass works around.
//
// # Known faults: machines
//
//   - A failed refresh is repeated within 0.1 s, without a limit.
//   - An unknown or empty change-id is polled forever.
//   - "release" records the current "to", not the one that was sent.
//   - Errors before the refresh leave no status or event, and "release" is lost.
//   - A change-id without "status" is reported as failed twice, and sent again.
//   - A Machine without a bootstrap config causes a panic.
//   - If a Machine has "release" when "to" is set, its removal triggers another reconcile, which often sends a second refresh. The engine
//     therefore removes it in the same patch. A template restores it, so an empty change-id that appears after the upgrade is ignored.
//
// # Known faults: node groups
//
//   - An old, empty MachineSet makes a MachineDeployment "done".
//   - A node group's "release" downgrades newer machines.
//   - Changing a control plane's target starts a second machine, or refreshes the first twice.
//   - last-failed-attempt-at or in-progress from a cancelled upgrade blocks a MachineDeployment.
//   - Manual upgrades of control plane machines are ignored.
//   - A node group loses its "release" when a machine fails.
//   - A control plane with an unready machine reports no failure.
//   - The lock stays after a cancellation, and an unreadable one blocks forever.
//   - A stale cache releases the lock.
//   - Workers are neither drained nor checked for health.
//   - Pauses, deletions and MachineHealthChecks are ignored.
//   - A node group without machines is "done".
//
// # Known faults: connections
//
//   - One unreachable node blocks the only worker for a minute.
//   - Any certificate is trusted.
//   - Each call opens a new connection.
//
// # Known faults: reporting
//
//   - Events are repeated on each reconcile.
//   - A controller that fails to start is only logged.
//   - InPlaceUpgradeCancelled is never recorded.
//   - Times are in the local time zone.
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

// The defaults of Options match the real controllers.
const (
	DefaultRequeue = 5 * time.Second
	DefaultResync  = 10 * time.Minute
	DefaultRenew   = 2 * time.Second
)

// fieldOwner is the field manager of the controllers.
const fieldOwner = "manager"

// Options configures a Provider. The zero value is valid and behaves as in production.
type Options struct {
	// Requeue is the requeue interval while an upgrade is in progress. Defaults to 5s.
	Requeue time.Duration
	// Resync is how often every object is reconciled without a change. Defaults to 10m.
	Resync time.Duration
	// Renew is how often the leader Leases are renewed. Defaults to 2s.
	Renew time.Duration
	// WinsRace selects the namespaces in which a failed refresh is always repeated although its request is removed. The real
	// controller does that when it reads the machine before the removal. By default it depends on timing.
	WinsRace func(namespace string) bool
	// Logger receives the logs of the controllers. By default they are discarded.
	Logger logr.Logger
}

// Provider runs the controllers of one management cluster. Run may be called again after it has returned.
type Provider struct {
	cfg  *rest.Config
	opts Options
}

// New returns the controllers for the management cluster of cfg, without starting them.
func New(cfg *rest.Config, opts Options) *Provider {
	opts.Requeue = orDefault(opts.Requeue, DefaultRequeue)
	opts.Resync = orDefault(opts.Resync, DefaultResync)
	opts.Renew = orDefault(opts.Renew, DefaultRenew)
	if opts.Logger.GetSink() == nil {
		opts.Logger = logr.Discard()
	}
	return &Provider{cfg: rest.CopyConfig(cfg), opts: opts}
}

// Run runs the controllers until ctx is canceled, and then returns nil. It creates their leader Leases first, and leaves
// them to expire afterwards.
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
