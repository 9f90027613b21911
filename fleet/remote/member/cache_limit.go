// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/windlass-dev/windlass/engine/capi"
)

var errTooManyObjects = errors.New("it has more objects than the hub caches per management cluster, which is enough for 50,000 " +
	"machines; limit them with spec.namespaces")

// transformFor returns a function that trims objects for the cache and counts their size. So that one management
// cluster cannot exhaust the hub's memory, it is disconnected when the count exceeds Options.MaxCached.
func (p *Provider) transformFor(e *entry) toolscache.TransformFunc {
	return func(obj any) (any, error) {
		obj, err := capi.Trim(obj)
		if u, is := obj.(*unstructured.Unstructured); is && e.cachedBytes.Add(sizeOf(u.Object)) > p.opts.MaxCached {
			p.recordWatchError(e.Name, errTooManyObjects)
			e.cancel()
		}
		return obj, err
	}
}

// measure resets cachedBytes to the actual size of the cache once it reaches half of the limit. The count
// overestimates the size, because most received objects replace an earlier version.
func (p *Provider) measure(e *entry) {
	if e.cachedBytes.Load() < p.opts.MaxCached/2 {
		return
	}
	var held int64
	for _, k := range e.cache.kinds {
		for _, o := range k.all() {
			held += o.size
		}
	}
	e.cachedBytes.Store(held)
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
