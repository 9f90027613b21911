// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// nodeCache watches the Nodes of one workload API server.
type nodeCache struct {
	background

	cache    cache.Cache
	informer cache.Informer
}

const providerIDIndex = "spec.providerID"

// newCache returns a cache that shares the scheme, HTTP client and REST mapper of the server's client.
func (s *Server) newCache() (cache.Cache, error) {
	return cache.New(s.Config, cache.Options{
		Scheme: s.Client.Scheme(), HTTPClient: s.http, Mapper: s.Client.RESTMapper(),
	})
}

func startNodeCache(ctx context.Context, s *Server) (*nodeCache, error) {
	c, err := s.newCache()
	if err != nil {
		return nil, err
	}
	runCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	n := &nodeCache{cancel: cancel, cache: c}
	n.work.Go(func() { _ = c.Start(runCtx) })
	err = c.IndexField(ctx, &corev1.Node{}, providerIDIndex, func(o client.Object) []string {
		return []string{o.(*corev1.Node).Spec.ProviderID}
	})
	if err == nil {
		n.informer, err = c.GetInformer(ctx, &corev1.Node{})
	}
	if err != nil {
		n.stop()
		return nil, err
	}
	return n, nil
}

// onChange calls f with every Node that changes, until the returned function is called.
func (n *nodeCache) onChange(f func(client.Object)) (drop func()) {
	handle, err := n.informer.AddEventHandler(onAny(f))
	if err != nil {
		return func() {} // The informer has stopped, so there are no more events.
	}
	return func() { _ = n.informer.RemoveEventHandler(handle) } // The informer may have stopped.
}

// await waits until the cache has the Node with its status, so that the mirror does not mistake a new Node for a lost one.
func (n *nodeCache) await(ctx context.Context, name string) error {
	ticker := time.NewTicker(5 * time.Millisecond)
	defer ticker.Stop()
	for {
		var node corev1.Node
		if err := n.cache.Get(ctx, client.ObjectKey{Name: name}, &node); client.IgnoreNotFound(err) != nil {
			return err
		}
		if len(node.Status.Conditions) > 0 {
			return nil
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return fmt.Errorf("node %s does not show in the watch: %w", name, ctx.Err())
		}
	}
}

// byProviderID returns the Node of a machine, nil if there is none.
func (n *nodeCache) byProviderID(ctx context.Context, id string) (*corev1.Node, error) {
	var nodes corev1.NodeList
	if err := n.cache.List(ctx, &nodes, client.MatchingFields{providerIDIndex: id}); err != nil {
		return nil, err
	}
	if len(nodes.Items) == 0 {
		return nil, nil
	}
	return &nodes.Items[0], nil
}
