// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"fmt"
	"reflect"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CachedClient is a client together with the cache that it reads from, so that Shared can read that directly.
type CachedClient struct {
	client.Client

	Cache cache.Informers
}

// Shared returns the objects of a kind in a namespace, or in all namespaces if that is empty. They belong to the cache
// and must not be changed.
//
// A client's List copies each struct into the list, even with UnsafeDisableDeepCopy. That is expensive for a large
// fleet, so the objects of a CachedClient are taken from its informer.
func Shared[T any, P object[T]](ctx context.Context, c client.Reader, namespace string) ([]P, error) {
	cached, is := c.(CachedClient)
	if !is {
		return List[T, P](ctx, c, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)
	}
	found, err := cached.stored(ctx, P(new(T)), namespace)
	if err != nil {
		return nil, fmt.Errorf("listing %s objects: %w", reflect.TypeFor[T]().Name(), err)
	}
	all := make([]P, len(found))
	for i, o := range found {
		all[i] = o.(P)
	}
	return all, nil
}

// stored returns the objects in the informer of a kind. It waits until the informer has synced.
func (c CachedClient) stored(ctx context.Context, kind client.Object, namespace string) ([]any, error) {
	informer, err := c.Cache.GetInformer(ctx, kind)
	if err != nil {
		return nil, err
	}
	indexed, is := informer.(toolscache.SharedIndexInformer)
	switch {
	case !is:
		return nil, fmt.Errorf("the cache keeps them in a %T, which has no index", informer)
	case !informer.HasSynced():
		return nil, &cache.ErrCacheNotStarted{} // An empty list would look like an empty fleet.
	case namespace == "":
		return indexed.GetIndexer().List(), nil
	}
	return indexed.GetIndexer().ByIndex(toolscache.NamespaceIndex, namespace)
}
