// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

var errTooManyObjects = errors.New("it has more objects than the hub caches per management cluster, which is enough for 50,000 " +
	"machines; limit them with spec.namespaces")

// takeFor returns what trims the objects of a management cluster for its cache and counts their memory. One must not take that of all:
// it is disconnected when its cache got more than Options.MaxCached since it was last measured.
func (p *Provider) takeFor(e *entry) toolscache.TransformFunc {
	return func(obj any) (any, error) {
		obj, err := capi.Trim(obj)
		if u, is := obj.(*unstructured.Unstructured); is && e.taken.Add(sizeOf(u.Object)) > p.opts.MaxCached {
			p.recordWatchError(e.Name, errTooManyObjects)
			e.cancel()
		}
		return obj, err
	}
}

// measure sets what a management cluster has taken to what its caches hold, when it may be near the limit: most of what
// was sent has replaced something.
func (p *Provider) measure(ctx context.Context, e *entry) {
	if e.taken.Load() < p.opts.MaxCached/2 {
		return
	}
	var held int64
	for _, gvk := range e.Kinds.All() {
		list := capi.List(gvk)
		if err := e.Cluster.GetClient().List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
			return
		}
		for i := range list.Items {
			held += sizeOf(list.Items[i].Object)
		}
	}
	e.taken.Store(held)
}

// sizeOf estimates the memory of a value in bytes.
func sizeOf(value any) int64 {
	const word, smallMap = 16, 320
	size := int64(word)
	switch v := value.(type) {
	case string:
		size += int64(len(v))
	case []any:
		for _, item := range v {
			size += sizeOf(item)
		}
	case map[string]any:
		size += smallMap
		for key, item := range v {
			size += int64(len(key)) + sizeOf(item)
		}
	}
	return size
}
