// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"fmt"
	"strings"
	"sync"
	"weak"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/windlass-dev/windlass/engine/capi"
)

// cachedObject is one version of an object in the cache. Most objects are not read for hours, so they are kept as one string: nested
// maps take several times the memory, and each garbage collection has to scan them.
type cachedObject struct {
	// key is "<namespace>/<name>", and cluster is the key of the Cluster that its label names, if any.
	key, cluster string
	// controlPlaneKind is set for a Cluster, because each probe needs it.
	controlPlaneKind string
	// size is its estimated memory while it is unpacked.
	size   int64
	packed string

	mu sync.Mutex
	// unpacked lets a busy object be unpacked at most once between two garbage collections.
	unpacked weak.Pointer[unstructured.Unstructured]
}

// newCachedObject packs an object, which must not be changed afterwards.
func newCachedObject(u *unstructured.Unstructured) (*cachedObject, error) {
	const usualSize = 1024
	key := toolscache.MetaObjectToName(u).String()
	packed, err := appendMap(make([]byte, 0, usualSize), u.Object)
	if err != nil {
		return nil, fmt.Errorf("caching %s: %w", key, err)
	}
	o := &cachedObject{key: key, size: sizeOf(u.Object), packed: string(packed), unpacked: weak.Make(u)}
	if name := capi.Label(u, capi.ClusterNameLabel); name != "" {
		o.cluster = u.GetNamespace() + "/" + name
	}
	if u.GetKind() == "Cluster" {
		o.controlPlaneKind = capi.ParseCluster(u).ControlPlaneRef.Kind
	}
	return o, nil
}

// shared returns the object, which must not be changed.
func (o *cachedObject) shared() *unstructured.Unstructured {
	o.mu.Lock()
	defer o.mu.Unlock()
	u := o.unpacked.Value()
	if u == nil {
		u = o.unpack()
		o.unpacked = weak.Make(u)
	}
	return u
}

// unpack returns a copy of the object.
func (o *cachedObject) unpack() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: (&unpacker{o.packed}).value().(map[string]any)}
}

// isIn reports whether the object is in a namespace. An empty one means all namespaces.
func (o *cachedObject) isIn(namespace string) bool {
	own, _, _ := strings.Cut(o.key, "/")
	return namespace == "" || namespace == own
}
