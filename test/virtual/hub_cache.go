// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"slices"
	"sync"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// The hub's cache is never behind, since it is the storage of the API server. As in a real hub, it has the indexes of the controllers,
// and kube.Shared gets its objects without a copy.

// indexes are the fields that a list can select by.
var indexes = sync.OnceValue(func() []fakeapi.Index {
	all := indexList(slices.Clone(fakeapi.EventFields))
	utilruntime.Must(fleet.IndexFields(context.Background(), &all))
	return all
})

type indexList []fakeapi.Index

// IndexField implements client.FieldIndexer.
func (l *indexList) IndexField(_ context.Context, kind client.Object, field string, values client.IndexerFunc) error {
	*l = append(*l, fakeapi.Index{Kind: fakeapi.KindOf(kind), Field: field, Values: values})
	return nil
}

// informers implements the part of cache.Informers that kube.Shared uses.
type informers struct {
	cache.Informers

	hooks hooks
}

// GetInformer implements cache.Informers.
func (i informers) GetInformer(_ context.Context, kind client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	objects, _, err := i.hooks.Read(fakeapi.Query{Kind: fakeapi.KindOf(kind), Options: &client.ListOptions{}})
	return informer{objects: objects}, err
}

type informer struct {
	toolscache.SharedIndexInformer

	objects fakeapi.Sorted
}

// HasSynced implements cache.Informer.
func (informer) HasSynced() bool { return true }

// GetIndexer implements toolscache.SharedIndexInformer.
func (i informer) GetIndexer() toolscache.Indexer { return namespaceIndexer{objects: i.objects} }

type namespaceIndexer struct {
	toolscache.Indexer

	objects fakeapi.Sorted
}

// List implements toolscache.Indexer.
func (n namespaceIndexer) List() []any {
	all, _ := n.ByIndex(toolscache.NamespaceIndex, "")
	return all
}

// ByIndex implements toolscache.Indexer.
func (n namespaceIndexer) ByIndex(_, namespace string) ([]any, error) {
	found := make([]any, 0, len(n.objects))
	for _, o := range n.objects {
		if namespace == "" || o.GetNamespace() == namespace {
			found = append(found, o)
		}
	}
	return found, nil
}
