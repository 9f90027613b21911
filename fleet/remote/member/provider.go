// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package member connects the hub to each management cluster (a member, in this code) through multicluster-runtime, and
// reports its state. An unreachable one never blocks another: each has its own reconcile with a timeout, and no watch is
// started synchronously.
package member

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Options configures a Provider. Zero fields get the defaults below.
type Options struct {
	// Scheme is used by the clients. The kinds of client-go are enough: Cluster API objects are read as
	// unstructured.
	Scheme *runtime.Scheme
	// ControlPlanes are the control plane kinds to watch where they are served. Default CK8sControlPlane.
	ControlPlanes []schema.GroupKind
	// ConnectTimeout limits the permission checks of a Connect, and then the sync of its caches. It excludes the time in the queue, and
	// the delay that QPS causes with many namespaces. Default 30 s.
	ConnectTimeout time.Duration
	// MaxDialing limits the concurrent first probes of each connectQueue. It is high because an unreachable
	// management cluster occupies its slot for ProbeTimeout. Default 128.
	MaxDialing int
	// MaxConnecting limits how many management clusters of each connectQueue are read for the first time at once. Default 16.
	MaxConnecting int
	// ProbeTimeout limits one probe. Default 5 s.
	ProbeTimeout time.Duration
	// RequestTimeout limits every request that is not a watch. Default 10 s.
	RequestTimeout time.Duration
	// QPS and Burst limit the client of each management cluster. Default 50 and 100.
	QPS   float32
	Burst int
	// MaxCached limits the memory that the caches of each management cluster take, in bytes. Default 1 GiB.
	MaxCached int64
	Clock     clock.PassiveClock
}

func (o Options) withDefaults() Options {
	if len(o.ControlPlanes) == 0 {
		o.ControlPlanes = capi.DefaultControlPlanes()
	}
	o.ConnectTimeout = cmp.Or(o.ConnectTimeout, 30*time.Second)
	o.ProbeTimeout = cmp.Or(o.ProbeTimeout, 5*time.Second)
	o.RequestTimeout = cmp.Or(o.RequestTimeout, 10*time.Second)
	o.MaxDialing = cmp.Or(o.MaxDialing, 128)
	o.MaxConnecting = cmp.Or(o.MaxConnecting, 16)
	o.QPS = cmp.Or(o.QPS, 50)
	o.Burst = cmp.Or(o.Burst, 100)
	o.MaxCached = cmp.Or(o.MaxCached, 1<<30)
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	return o
}

// Member is one connected management cluster.
type Member struct {
	Name    multicluster.ClusterName
	Cluster cluster.Cluster
	// Kinds are the Cluster API kinds and versions that it serves.
	Kinds capi.Kinds
	// MachinePoolsUnread means that it serves MachinePools, and the hub may not list them.
	MachinePoolsUnread bool

	// namespaces come from the registration; empty for all.
	namespaces []string
}

// Members gives controllers access to the connected management clusters. Provider and test fakes implement it.
type Members interface {
	// Member returns a connected management cluster, even if it is currently unreachable.
	Member(name multicluster.ClusterName) (Member, bool)
	// Health reports whether a management cluster is reachable.
	Health(name multicluster.ClusterName) Health
}

// entry is a connected management cluster with its caches and watches.
type entry struct {
	Member
	hash string
	// forbidden are the registered namespaces that are not watched, because the hub may not read them.
	forbidden []string
	// run is the context of its caches and watches; cancel stops them.
	run    context.Context //nolint:containedctx // it ends with the provider or with cancel
	cancel context.CancelFunc
	probe  rest.Interface
	// cachedBytes is the last measured size of the cache, plus the size of all objects received since.
	cachedBytes atomic.Int64
	cache       objectCache
	// synced is when its cache was filled. confirmed is the value of ConfirmedAt, and confirming is set while Confirm waits for an answer.
	synced     time.Time
	confirmed  atomic.Pointer[time.Time]
	confirming atomic.Bool

	// These are used only by the reconcile of this member.
	discovered   time.Time
	rediscover   func(context.Context) (capi.Kinds, error)
	permissions  *permissions
	info         info
	installation installation
	credential   credential
	// renewalFailingSince is never reset, because a renewed token gets a new connection.
	renewalFailingSince time.Time
}

// Provider holds the connected management clusters. It implements multicluster.Provider and
// multicluster.ProviderRunnable; the manager starts it on the leader.
type Provider struct {
	opts    Options
	started chan struct{}
	// newContext and controllers are set before started is closed, and never change after that.
	newContext  func() (context.Context, context.CancelFunc)
	controllers multicluster.Aware

	ordinary, urgent, failedBefore connectQueue

	mu      sync.RWMutex
	members map[multicluster.ClusterName]*entry
	health  map[multicluster.ClusterName]Health
}

var (
	_ Members                       = &Provider{}
	_ multicluster.Provider         = &Provider{}
	_ multicluster.ProviderRunnable = &Provider{}
)

// NewProvider returns a provider without connections.
func NewProvider(opts Options) *Provider {
	p := &Provider{
		opts:    opts.withDefaults(),
		started: make(chan struct{}),
		members: map[multicluster.ClusterName]*entry{},
		health:  map[multicluster.ClusterName]Health{},
	}
	for _, q := range [...]*connectQueue{&p.ordinary, &p.urgent, &p.failedBefore} {
		q.dialing, q.reading = semaphore.NewWeighted(int64(p.opts.MaxDialing)), semaphore.NewWeighted(int64(p.opts.MaxConnecting))
	}
	return p
}

// Start runs until ctx ends. That also ends the contexts of all management clusters.
func (p *Provider) Start(ctx context.Context, aware multicluster.Aware) error {
	p.controllers = aware
	p.newContext = func() (context.Context, context.CancelFunc) { return context.WithCancel(ctx) }
	close(p.started)
	<-ctx.Done()
	return nil
}

// Get returns a connected cluster, or multicluster.ErrClusterNotFound.
func (p *Provider) Get(_ context.Context, name multicluster.ClusterName) (cluster.Cluster, error) {
	m, found := p.Member(name)
	if !found {
		return nil, fmt.Errorf("management cluster %s: %w", name, multicluster.ErrClusterNotFound)
	}
	return m.Cluster, nil
}

// Member returns a connected management cluster, even if it is currently unreachable (see Health).
func (p *Provider) Member(name multicluster.ClusterName) (Member, bool) {
	if e := p.entry(name); e != nil {
		return e.Member, true
	}
	return Member{}, false
}

// entry is nil for a management cluster that is not connected.
func (p *Provider) entry(name multicluster.ClusterName) *entry {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return p.members[name]
}

// Members returns all connected management clusters, sorted by name.
func (p *Provider) Members() []Member {
	p.mu.RLock()
	defer p.mu.RUnlock()
	all := make([]Member, 0, len(p.members))
	for _, e := range p.members {
		all = append(all, e.Member)
	}
	slices.SortFunc(all, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

// IndexField is not supported.
func (p *Provider) IndexField(context.Context, client.Object, string, client.IndexerFunc) error {
	return errNoIndex
}

// Disconnect stops the watches and caches of a management cluster and forgets it.
func (p *Provider) Disconnect(name multicluster.ClusterName) {
	p.mu.Lock()
	e := p.members[name]
	delete(p.members, name)
	delete(p.health, name)
	p.mu.Unlock()
	if e != nil {
		e.cancel()
	}
}
