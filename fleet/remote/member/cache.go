// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// objectCache caches a few kinds of one management cluster as unstructured objects, indexed by their Cluster. The
// goroutine that watches a kind also stores its objects and calls the handlers. The controller-runtime cache needs
// about ten goroutines per kind and a buffer per handler, which would dominate the cost of a management cluster
// (docs/development/architecture.md).
type objectCache struct {
	kinds map[schema.GroupVersionKind]*kindCache
}

var (
	_ cache.Cache    = objectCache{}
	_ cache.Informer = &kindCache{}
)

// newObjectCache returns a cache of the given kinds. An empty list of namespaces means all namespaces.
func newObjectCache(kinds []schema.GroupVersionKind, namespaces []string, from origin) objectCache {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	c := objectCache{kinds: map[schema.GroupVersionKind]*kindCache{}}
	for _, gvk := range kinds {
		k := &kindCache{
			synced: make(chan struct{}), unlisted: len(namespaces), handlers: map[*registration]toolscache.ResourceEventHandler{},
			objects: toolscache.NewIndexer(keyOf, toolscache.Indexers{clusterIndex: clusterOf}),
		}
		for _, namespace := range namespaces {
			k.watches = append(k.watches, &kindWatch{kindCache: k, origin: from, gvk: gvk, namespace: namespace})
		}
		c.kinds[gvk] = k
	}
	return c
}

// clusterIndex finds objects by "<namespace>/<name>" of their Cluster. Without it, each read of a cluster would
// scan the machines of all clusters in its namespace.
const clusterIndex = "cluster"

func keyOf(o any) (string, error) { return o.(*cachedObject).key, nil }

func clusterOf(o any) ([]string, error) {
	if cluster := o.(*cachedObject).cluster; cluster != "" {
		return []string{cluster}, nil
	}
	return nil, nil
}

func (c objectCache) kind(gvk schema.GroupVersionKind) (*kindCache, error) {
	if k := c.kinds[gvk]; k != nil {
		return k, nil
	}
	return nil, &cache.ErrResourceNotCached{GVK: gvk}
}

// Get reads an object.
func (c objectCache) Get(_ context.Context, key client.ObjectKey, out client.Object, opts ...client.GetOption) error {
	gvk := out.GetObjectKind().GroupVersionKind()
	k, err := c.kind(gvk)
	if err != nil {
		return err
	}
	o := (&client.GetOptions{}).ApplyOptions(opts)
	found, exists, err := k.objects.GetByKey(key.String())
	if err != nil {
		return err
	}
	if !exists {
		return apierrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: gvk.Kind}, key.Name)
	}
	out.(*unstructured.Unstructured).Object = read(found, o.UnsafeDisableDeepCopy).Object
	return nil
}

// List lists the objects of a kind, in a namespace or of a Cluster.
func (c objectCache) List(_ context.Context, out client.ObjectList, opts ...client.ListOption) error {
	gvk := out.GetObjectKind().GroupVersionKind()
	k, err := c.kind(gvk.GroupVersion().WithKind(gvk.Kind[:max(0, len(gvk.Kind)-len("List"))]))
	if err != nil {
		return err
	}
	o := (&client.ListOptions{}).ApplyOptions(opts)
	if o.FieldSelector != nil {
		return errors.New("objects of a management cluster can only be selected by labels")
	}
	found, err := k.find(o)
	if err != nil {
		return err
	}
	list := out.(*unstructured.UnstructuredList)
	list.Items = make([]unstructured.Unstructured, 0, len(found))
	for _, item := range found {
		list.Items = append(list.Items, *read(item, o.UnsafeDisableDeepCopy))
	}
	return nil
}

func read(object any, shared *bool) *unstructured.Unstructured {
	if shared != nil && *shared {
		return object.(*cachedObject).shared()
	}
	return object.(*cachedObject).unpack()
}

// GetInformer returns the informer of a kind. It does not wait until that has synced.
func (c objectCache) GetInformer(_ context.Context, o client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	return c.kind(o.GetObjectKind().GroupVersionKind())
}

// GetInformerForKind returns the informer of a kind.
func (c objectCache) GetInformerForKind(_ context.Context, gvk schema.GroupVersionKind, _ ...cache.InformerGetOption) (cache.Informer, error) {
	return c.kind(gvk)
}

// RemoveInformer does nothing, because the cache can only be stopped as a whole.
func (objectCache) RemoveInformer(context.Context, client.Object) error { return nil }

// IndexField is not supported.
func (objectCache) IndexField(context.Context, client.Object, string, client.IndexerFunc) error {
	return errNoIndex
}

var errNoIndex = errors.New("objects of a management cluster are indexed only by their Cluster")

// Start watches until ctx ends.
func (c objectCache) Start(ctx context.Context) error {
	var all sync.WaitGroup
	for _, k := range c.kinds {
		for _, w := range k.watches {
			all.Go(func() { w.run(ctx) })
		}
	}
	all.Wait()
	for _, k := range c.kinds {
		k.stopped.Store(true)
	}
	return nil
}

// WaitForCacheSync waits until all kinds have been listed. It returns false if ctx is done first.
func (c objectCache) WaitForCacheSync(ctx context.Context) bool {
	for _, k := range c.kinds {
		select {
		case <-k.synced:
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// kindCache holds the objects and the event handlers of one kind.
type kindCache struct {
	objects toolscache.Indexer // of *cachedObject
	watches []*kindWatch
	synced  chan struct{}
	stopped atomic.Bool

	// mu serializes events and the registration of handlers.
	mu       sync.Mutex
	unlisted int // This counts the namespaces that have not been listed yet.
	handlers map[*registration]toolscache.ResourceEventHandler
}

// registration identifies a handler, which has received all cached objects by the time it is registered.
type registration struct{ *kindCache }

// all returns the objects without unpacking them.
func (k *kindCache) all() []*cachedObject {
	stored := k.objects.List()
	all := make([]*cachedObject, len(stored))
	for i, o := range stored {
		all[i] = o.(*cachedObject)
	}
	return all
}

// find returns the objects that match the options.
func (k *kindCache) find(o *client.ListOptions) ([]any, error) {
	all := k.objects.List
	if o.LabelSelector != nil && o.Namespace != "" {
		if name, isExact := o.LabelSelector.RequiresExactMatch(capi.ClusterNameLabel); isExact {
			found, err := k.objects.ByIndex(clusterIndex, o.Namespace+"/"+name)
			if wanted, _ := o.LabelSelector.Requirements(); err != nil || len(wanted) == 1 {
				return found, err
			}
			all = func() []any { return found }
		}
	}
	var selected []any
	for _, isExact := range all() {
		c := isExact.(*cachedObject)
		if c.isIn(o.Namespace) && (o.LabelSelector == nil || o.LabelSelector.Matches(labels.Set(c.shared().GetLabels()))) {
			selected = append(selected, isExact)
		}
	}
	return selected, nil
}

// AddEventHandler calls the handler for all cached objects, and then for each change. The handler must not block,
// because the watch waits for it.
func (k *kindCache) AddEventHandler(h toolscache.ResourceEventHandler) (toolscache.ResourceEventHandlerRegistration, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, o := range k.all() {
		h.OnAdd(o.shared(), true)
	}
	r := &registration{k}
	k.handlers[r] = h
	return r, nil
}

// AddEventHandlerWithResyncPeriod calls AddEventHandler. The cache never resyncs.
func (k *kindCache) AddEventHandlerWithResyncPeriod(
	h toolscache.ResourceEventHandler, _ time.Duration,
) (toolscache.ResourceEventHandlerRegistration, error) {
	return k.AddEventHandler(h)
}

// AddEventHandlerWithOptions calls AddEventHandler and ignores the options.
func (k *kindCache) AddEventHandlerWithOptions(
	h toolscache.ResourceEventHandler, _ toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	return k.AddEventHandler(h)
}

// RemoveEventHandler unregisters a handler.
func (k *kindCache) RemoveEventHandler(r toolscache.ResourceEventHandlerRegistration) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if of, ours := r.(*registration); ours {
		delete(k.handlers, of)
	}
	return nil
}

// AddIndexers is not supported.
func (*kindCache) AddIndexers(toolscache.Indexers) error { return errNoIndex }

// HasSynced reports whether the kind has been listed.
func (k *kindCache) HasSynced() bool { return toolscache.IsDone(k) }

// HasSyncedChecker returns a checker that is done once the kind has been listed.
func (k *kindCache) HasSyncedChecker() toolscache.DoneChecker { return k }

// Name identifies the cache in logs.
func (*kindCache) Name() string { return "the cache of a management cluster" }

// Done is closed when the kind has been listed.
func (k *kindCache) Done() <-chan struct{} { return k.synced }

// IsStopped reports whether the cache has ended.
func (k *kindCache) IsStopped() bool { return k.stopped.Load() }

// watchCount returns the number of watches, each of which starts with a list.
func (c objectCache) watchCount() (n int) {
	for _, k := range c.kinds {
		n += len(k.watches)
	}
	return n
}

// failingSince returns the earliest time since which a watch has been failing, or zero if all watches work.
func (c objectCache) failingSince() (first time.Time) {
	for _, k := range c.kinds {
		for _, w := range k.watches {
			if since := w.failingSince.Load(); since != nil && (first.IsZero() || since.Before(first)) {
				first = *since
			}
		}
	}
	return first
}
