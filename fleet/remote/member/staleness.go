// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
)

const (
	// watchGrace is how long lists and watches may fail before the management cluster is connected again.
	watchGrace = 15 * time.Second
	// Discovery is repeated after discoveryInterval, and after unknownKindInterval while a Cluster has a control plane of an unknown kind.
	discoveryInterval, unknownKindInterval = 10 * time.Minute, 30 * time.Second
	// inventoryDelay is how long after a connection the inventory may still be that of the previous one.
	inventoryDelay = 3 * time.Second
)

// outdated reports whether a connection must be replaced, because its cache is stale or its kinds have changed.
func (p *Provider) outdated(ctx context.Context, e *entry) bool {
	grace := watchGrace + p.throttling(e.cache.watchCount())
	if since := e.cache.failingSince(); !since.IsZero() && p.opts.Clock.Since(since) >= grace {
		if p.Health(e.Name).State == Ready {
			p.recordFailure(e.Name, fmt.Errorf("its objects cannot be watched%s", p.lastWatchError(e.Name)))
		}
		return true
	}
	age := p.opts.Clock.Since(e.discovered)
	if age < unknownKindInterval || age < discoveryInterval && !e.hasUnknownControlPlane() || p.Health(e.Name).State != Ready {
		return false
	}
	e.discovered = p.opts.Clock.Now()
	kinds, err := e.rediscover(ctx)
	return err == nil && !slices.Equal(kinds.All(), e.Kinds.All())
}

func (e *entry) hasUnknownControlPlane() bool {
	known := map[string]bool{"": true}
	for _, gvk := range e.Kinds.All() {
		known[gvk.Kind] = true
	}
	return slices.ContainsFunc(e.cache.kinds[e.Kinds.Cluster].all(), func(c *cachedObject) bool { return !known[c.controlPlaneKind] })
}

// ConfirmedAt returns when a management cluster last answered Confirm while all its watches worked; zero if it has not.
func (p *Provider) ConfirmedAt(name multicluster.ClusterName) time.Time {
	if e := p.entry(name); e != nil && e.confirmed.Load() != nil {
		return *e.confirmed.Load()
	}
	return time.Time{}
}

// Confirm checks in the background that the cache of a management cluster is current.
func (p *Provider) Confirm(ctx context.Context, name multicluster.ClusterName) {
	e := p.entry(name)
	if e == nil || p.opts.Clock.Since(e.synced) < inventoryDelay || !e.confirming.CompareAndSwap(false, true) {
		return
	}
	asked := p.opts.Clock.Now()
	go func() {
		defer e.confirming.Store(false)
		if _, err := p.serverVersion(context.WithoutCancel(ctx), e.probe); err == nil && e.cache.failingSince().IsZero() {
			e.confirmed.Store(&asked)
		}
	}()
}
