// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package engine runs in-place upgrades in management clusters. Two controllers with shared workers serve any number of
// them: one orders the machines of each node group, the other upgrades single machines. The hub's engine serves the
// registered management clusters (New, Run, Serve); an agent serves the cluster that it runs in, while it holds a Lease
// there (Host). An agent has a third controller for requests under Canonical's key.
package engine

import (
	"cmp"
	"context"
	"math/rand/v2"
	"os"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Names of the controllers, in logs and metrics.
const (
	machineController = "windlass-machine"
	ownerController   = "windlass-owner"
	adapterController = "windlass-canonical"
)

// Options configures New and Host. The zero value is valid.
type Options struct {
	// Hub is the ID of the hub that runs the engine. The engine executes only plans that name this hub. It is empty in an
	// agent, which executes plans that name no hub.
	Hub string
	// Workers is the number of workers per controller that one site can use. That many calls to a site and its nodes can hang
	// before another machine there is delayed. All sites share twice as many workers. Defaults to 32.
	Workers int
	// MayWrite is called before each write and each refresh, and prevents it by returning an error. It is optional.
	MayWrite func() error
	// Outbound restricts connections to the API servers of workload clusters.
	Outbound outbound.Rules
	// Clock is used for all decisions. Defaults to the real clock.
	Clock clock.WithDelayedExecution
	// Jitter returns a number in [0, 1) that spreads polls. Defaults to a random number.
	Jitter func() float64
	// K8sd overrides the k8sd client of a site whose nodes the engine calls directly. secrets is an uncached reader. If the
	// client has a Close method, it is called when the site is stopped.
	K8sd func(secrets client.Reader) machine.Refresher
	// Drain overrides the client that drains the nodes of a site. secrets is an uncached reader, and mayWrite must be called
	// before each write.
	Drain func(secrets client.Reader, mayWrite func() error) Drainer
	// SnapFolders are the node directories from which a snap file may be installed. By default there are none.
	SnapFolders protocol.SnapFolders
	// Logger defaults to the controller-runtime logger.
	Logger logr.Logger

	// The remaining fields are used only by Host.

	// ControlPlaneKinds are the control plane kinds to upgrade. Defaults to capi.DefaultControlPlanes.
	ControlPlaneKinds []schema.GroupKind
	// WithoutCanonicalControllers declares that those are not installed, so that the engine answers their annotation.
	WithoutCanonicalControllers bool
	// LeaseNamespace is the namespace of the Lease. Defaults to kube-system.
	LeaseNamespace string
	// LeaseDuration, RenewDeadline and RetryPeriod configure leader election. They default to 15s, 10s and 2s.
	LeaseDuration, RenewDeadline, RetryPeriod time.Duration
}

// Drainer is the client for the API servers of workload clusters.
type Drainer interface {
	machine.Drainer
	orchestrate.Nodes
}

// Defaults of Options.
const (
	DefaultLeaseNamespace = "kube-system"
	DefaultLeaseDuration  = 15 * time.Second
	DefaultRenewDeadline  = 10 * time.Second
	DefaultRetryPeriod    = 2 * time.Second
	DefaultWorkers        = 32
)

func (o Options) withDefaults() Options {
	o.LeaseNamespace = cmp.Or(o.LeaseNamespace, DefaultLeaseNamespace)
	o.LeaseDuration = cmp.Or(o.LeaseDuration, DefaultLeaseDuration)
	o.RenewDeadline = cmp.Or(o.RenewDeadline, DefaultRenewDeadline)
	o.RetryPeriod = cmp.Or(o.RetryPeriod, DefaultRetryPeriod)
	o.Workers = cmp.Or(o.Workers, DefaultWorkers)
	if len(o.ControlPlaneKinds) == 0 {
		o.ControlPlaneKinds = capi.DefaultControlPlanes()
	}
	if o.MayWrite == nil {
		o.MayWrite = func() error { return nil }
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Jitter == nil {
		o.Jitter = rand.Float64
	}
	if o.Logger.GetSink() == nil {
		o.Logger = log.Log.WithName("engine")
	}
	return o
}

// forSite adds the default clients for the workload clusters of a site.
func (o Options) forSite(s Site) Options {
	o.Outbound = o.Outbound.ForWorkloadsOf(s.Connection)
	if o.K8sd == nil {
		o.K8sd = func(r client.Reader) machine.Refresher {
			return k8sd.Refresher{Client: k8sd.New(k8sd.Options{Reader: r, Clock: o.Clock, Outbound: o.Outbound})}
		}
	}
	if o.Drain == nil {
		o.Drain = func(r client.Reader, mayWrite func() error) Drainer {
			return machine.NewDrainClient(machine.DrainOptions{Reader: r, MayWrite: mayWrite, Outbound: o.Outbound})
		}
	}
	return o
}

// Engine is the set of controllers that serves all sites.
type Engine struct {
	opts     Options
	machines *controller[reconcile.Request]
	owners   *controller[orchestrate.Request]
	// adapter is nil in a hub.
	adapter *controller[reconcile.Request]
}

// New returns an engine that serves nothing yet.
func New(opts Options) *Engine {
	opts = opts.withDefaults()
	e := &Engine{
		opts:     opts,
		machines: newController[reconcile.Request](machineController, opts),
		owners:   newController[orchestrate.Request](ownerController, opts),
	}
	if opts.Hub == "" {
		e.adapter = newController[reconcile.Request](adapterController, opts)
	}
	return e
}

// Run runs the controllers until ctx is canceled, and waits for running reconciles. It must be called only once.
func (e *Engine) Run(ctx context.Context) error {
	all, ctx := errgroup.WithContext(ctx)
	all.Go(func() error { return e.machines.run(ctx) })
	all.Go(func() error { return e.owners.run(ctx) })
	if e.adapter != nil {
		all.Go(func() error { return e.adapter.run(ctx) })
	}
	return all.Wait()
}

// hostname is the name of the machine, or pod, that the engine runs on.
func hostname() string {
	host, err := os.Hostname()
	if err != nil {
		return LeaseName
	}
	return host
}
