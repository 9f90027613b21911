// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"golang.org/x/sync/semaphore"
	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// errNotStarted is returned while the manager has not started the provider, because this replica is not the leader.
var errNotStarted = errors.New("the multicluster provider has not started")

// Connection describes how to connect to a management cluster.
type Connection struct {
	Config *rest.Config
	// Hash identifies the connection: if it changes, the management cluster is connected again.
	Hash string
	// Spec determines which namespaces are watched and which permissions the hub needs.
	Spec fleetv1.ManagementClusterSpec
	// Urgent means that the management cluster has upgrades in progress.
	Urgent bool
}

// connectQueue limits how many management clusters are dialed, and how many are read, at once. A starting hub
// would otherwise read all of them together, so slowly that they appear unreachable. Queues are independent of
// each other.
type connectQueue struct{ dialing, reading *semaphore.Weighted }

func (p *Provider) queueOf(name multicluster.ClusterName, c Connection) connectQueue {
	switch {
	case p.Health(name).Failures > 0:
		return p.failedBefore
	case c.Urgent:
		return p.urgent
	default:
		return p.ordinary
	}
}

// Connect connects to a management cluster, unless it is connected with the same Hash. It
// must not run twice at once for one name. After a change the old connection stays in use
// until the new one has synced.
func (p *Provider) Connect(ctx context.Context, name multicluster.ClusterName, c Connection) error {
	select {
	case <-p.started:
	default:
		return errNotStarted
	}
	old := p.entry(name)
	if old != nil && old.hash == c.Hash && old.run.Err() == nil && !p.namespacesChanged(ctx, old, c.Urgent) && !p.outdated(ctx, old) {
		return nil
	}
	e, version, err := p.dial(ctx, name, c)
	if err != nil {
		p.recordFailure(name, err)
		return err
	}
	e.synced = p.opts.Clock.Now()
	p.recordSuccess(name, version) // The controllers read the health as soon as they are engaged.
	if err := p.engage(name, e); err != nil {
		p.recordFailure(name, err)
		return err
	}
	if old != nil {
		old.cancel()
	}
	return nil
}

// dial creates the clients and caches of a management cluster and waits until they have synced.
func (p *Provider) dial(ctx context.Context, name multicluster.ClusterName, c Connection) (*entry, string, error) {
	cfg := rest.CopyConfig(c.Config)
	cfg.UserAgent, cfg.QPS, cfg.Burst, cfg.Timeout = "windlass-hub", p.opts.QPS, p.opts.Burst, p.opts.RequestTimeout
	cfg.WarningHandlerWithContext = WarningHandler{}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		return nil, "", err
	}
	requests := &http.Client{Transport: transport, Timeout: p.opts.RequestTimeout}
	probe, err := discovery.NewDiscoveryClientForConfigAndClient(cfg, requests)
	if err != nil {
		return nil, "", err
	}
	queue := p.queueOf(name, c)
	if err := queue.dialing.Acquire(ctx, 1); err != nil {
		return nil, "", err
	}
	version, err := p.serverVersion(ctx, probe.RESTClient())
	queue.dialing.Release(1)
	if err != nil {
		return nil, "", err
	}
	if err := queue.reading.Acquire(ctx, 1); err != nil {
		return nil, "", err
	}
	defer queue.reading.Release(1)
	reviewing, cancel := context.WithTimeout(ctx, p.reviewTimeout(c.Spec.Namespaces))
	defer cancel()
	e := &entry{Name: name, hash: c.Hash, probe: probe.RESTClient()}
	mapper, err := p.discover(reviewing, e, cfg, requests, probe, &c.Spec)
	if err != nil {
		return nil, "", err
	}
	e.discovered, e.rediscover = p.opts.Clock.Now(), func(ctx context.Context) (capi.Kinds, error) {
		again := &entry{}
		_, err := p.discover(ctx, again, cfg, requests, probe, &c.Spec)
		return again.Kinds, err
	}
	if e.Cluster, err = p.newCluster(e, cfg, requests, mapper, e.readableNamespaces()); err != nil {
		return nil, "", err
	}
	if e.permissions, err = newPermissions(&c.Spec, reviewer{p, e.Cluster.GetClient(), e.probe, e.readableNamespaces()}, e.Kinds, mapper); err != nil {
		return nil, "", err
	}
	if err := e.permissions.checkFirst(reviewing, p.opts.Clock.Now()); err != nil {
		return nil, "", err
	}
	return e, version, p.sync(ctx, e)
}

// newCluster returns the clients of a management cluster, and creates its cache without starting it.
func (p *Provider) newCluster(e *entry, cfg *rest.Config, requests *http.Client, mapper meta.RESTMapper, namespaces []string) (cluster.Cluster, error) {
	stream, err := newWatchClient(cfg, &http.Client{Transport: process.Timeouts(p.opts.RequestTimeout)(requests.Transport)})
	if err != nil {
		return nil, err
	}
	return cluster.New(cfg, func(o *cluster.Options) {
		o.Scheme, o.HTTPClient = p.opts.Scheme, requests
		o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil }
		o.NewCache = func(*rest.Config, cache.Options) (cache.Cache, error) {
			e.cache = newObjectCache(e.Kinds.All(), namespaces, origin{stream, mapper, p.transformFor(e), p.watchFailed(e), p.opts.Clock})
			return e.cache, nil
		}
		o.Client.Cache = &client.CacheOptions{Unstructured: true}
	})
}

// discover finds the readable namespaces and the Cluster API kinds of a management cluster. The returned mapper holds only these and
// discovers others on demand, because most management clusters serve a hundred kinds that the hub never uses.
func (p *Provider) discover(
	ctx context.Context, e *entry, cfg *rest.Config, requests *http.Client, d discovery.DiscoveryInterface, spec *fleetv1.ManagementClusterSpec,
) (meta.RESTMapper, error) {
	all, err := apiutil.NewDynamicRESTMapper(cfg, requests)
	if err != nil {
		return nil, err
	}
	if e.Kinds, err = capi.Discover(all, p.opts.ControlPlanes); err != nil {
		return nil, err
	}
	if e.Kinds.OtherControlPlanes, err = otherControlPlanes(d, e.Kinds.ControlPlanes); err != nil {
		return nil, err
	}
	reviews, err := client.New(cfg, client.Options{HTTPClient: requests, Mapper: coreKinds})
	if err != nil {
		return nil, err
	}
	e.namespaces = spec.Namespaces
	r := reviewer{p, reviews, d.RESTClient(), e.namespaces}
	if e.forbidden, err = r.forbiddenNamespaces(ctx); err != nil {
		return nil, err
	}
	r.namespaces = e.readableNamespaces()
	if err := e.chooseOptionalKinds(ctx, r, all, spec); err != nil {
		return nil, err
	}
	known := meta.NewDefaultRESTMapper(nil)
	for _, gvk := range e.Kinds.All() {
		m, err := all.RESTMapping(gvk.GroupKind(), gvk.Version)
		if err != nil {
			return nil, err
		}
		known.AddSpecific(gvk, m.Resource, m.Resource, m.Scope)
	}
	later, err := apiutil.NewDynamicRESTMapper(cfg, requests)
	return newSparseMapper(meta.FirstHitRESTMapper{MultiRESTMapper: meta.MultiRESTMapper{known, coreKinds}}, later, d), err
}

// chooseOptionalKinds omits the kinds that registrations of earlier releases may not list.
func (m *Member) chooseOptionalKinds(ctx context.Context, r reviewer, mapper meta.RESTMapper, spec *fleetv1.ManagementClusterSpec) error {
	gvk := m.Kinds.Cluster.GroupVersion().WithKind("MachinePool")
	switch found, err := listable(ctx, r, mapper, []schema.GroupVersionKind{gvk}); {
	case meta.IsNoMatchError(err):
	case err != nil:
		return err
	case len(found) == 0:
		m.MachinePoolsUnread = true
	default:
		m.Kinds.MachinePool = gvk
	}
	var required, optional []schema.GroupVersionKind
	for _, kind := range m.Kinds.OtherControlPlanes {
		if spec.ClusterAPI && kind.Group == capi.ControlPlaneGroup {
			required = append(required, kind)
		} else {
			optional = append(optional, kind)
		}
	}
	optional, err := listable(ctx, r, mapper, optional)
	m.Kinds.OtherControlPlanes = slices.Concat(required, optional)
	return err
}

// coreKinds maps the built-in kinds that the hub uses in management clusters, so that it needs no discovery.
var coreKinds = func() meta.RESTMapper {
	m := meta.NewDefaultRESTMapper(nil)
	for _, kind := range []string{"Secret", "ConfigMap", "Event", "ServiceAccount"} {
		m.Add(corev1.SchemeGroupVersion.WithKind(kind), meta.RESTScopeNamespace)
	}
	m.Add(corev1.SchemeGroupVersion.WithKind("Namespace"), meta.RESTScopeRoot)
	m.Add(corev1.SchemeGroupVersion.WithKind("Node"), meta.RESTScopeRoot)
	for _, source := range capi.ReleaseSources() { // A request for a missing kind costs less than its discovery.
		m.Add(source.Kind, meta.RESTScopeNamespace)
	}
	m.Add(eventsv1.SchemeGroupVersion.WithKind("Event"), meta.RESTScopeNamespace)
	m.Add(coordinationv1.SchemeGroupVersion.WithKind("Lease"), meta.RESTScopeNamespace)
	m.Add(authorizationv1.SchemeGroupVersion.WithKind("SelfSubjectAccessReview"), meta.RESTScopeRoot)
	m.Add(authorizationv1.SchemeGroupVersion.WithKind("SelfSubjectRulesReview"), meta.RESTScopeRoot)
	return m
}()

// watchFailed returns a callback that records why a kind could not be watched. client-go would log a stack trace
// for every retry of every kind while a management cluster is unreachable.
func (p *Provider) watchFailed(e *entry) func(context.Context, error) {
	return func(ctx context.Context, err error) {
		p.recordWatchError(e.Name, err)
		log.FromContext(ctx).V(1).Info("a watch failed; retrying", "member", e.Name, "error", err.Error())
	}
}

// sync starts the caches of a management cluster and waits until they have synced. After an error they are stopped.
func (p *Provider) sync(ctx context.Context, e *entry) error {
	run, cancel := p.newContext()
	e.run, e.cancel = run, cancel
	err := p.startCaches(ctx, e)
	if err != nil {
		cancel()
	}
	return err
}

func (p *Provider) startCaches(ctx context.Context, e *entry) error {
	go func() { _ = e.Cluster.Start(e.run) }() // It stops when e.run is done.
	timeout := p.opts.ConnectTimeout + p.throttling(e.cache.watchCount())
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	defer context.AfterFunc(e.run, cancel)()
	if !e.Cluster.GetCache().WaitForCacheSync(ctx) {
		if e.cachedBytes.Load() > p.opts.MaxCached {
			return errTooManyObjects
		}
		return fmt.Errorf("caches have not synced within %s%s", text.Duration(timeout), p.lastWatchError(e.Name))
	}
	return nil
}

// engage adds a management cluster to the provider first, so that the controllers find it, and then notifies them.
func (p *Provider) engage(name multicluster.ClusterName, e *entry) error {
	p.mu.Lock()
	old := p.members[name]
	p.members[name] = e
	p.mu.Unlock()
	err := p.controllers.Engage(e.run, name, e.Cluster)
	if err == nil {
		return nil
	}
	e.cancel()
	p.mu.Lock()
	defer p.mu.Unlock()
	if old != nil {
		p.members[name] = old
	} else {
		delete(p.members, name)
	}
	return fmt.Errorf("engaging: %w", err)
}
