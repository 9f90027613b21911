// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
)

// freshness tracks, by namespace, the resourceVersions that this process wrote or read from the API server. Decisions
// wait until the cache has caught up with them (invariant "Intent before effect"). A new leader tracks nothing yet, so
// it first reads each namespace without the cache.
type freshness struct {
	mu sync.Mutex
	// required are the lowest resourceVersions that a list of a namespace must contain, by UID. A namespace that this
	// process has not read live is missing here.
	required map[string]map[types.UID]string
}

// reset stores the result of a live list, by UID and resourceVersion. An older list is not accepted after that.
func (f *freshness) reset(namespace string, seen map[types.UID]string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.required == nil {
		f.required = map[string]map[types.UID]string{}
	}
	f.required[namespace] = seen
}

// isKnown reports whether the namespace was read live.
func (f *freshness) isKnown(namespace string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.required[namespace] != nil
}

// note records the resourceVersion of a write. A namespace that is not known is read live before the next decision
// anyway.
func (f *freshness) note(namespace string, uid types.UID, version string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if required := f.required[namespace]; required != nil {
		required[uid] = version
	}
}

// invalidate forces the next decision to read the namespace without the cache. It is called when the outcome of a write
// is unknown.
func (f *freshness) invalidate(namespace string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.required, namespace)
}

// fresh reports whether a list of a namespace, by UID and resourceVersion, contains everything that is required.
// Versions that were seen are then forgotten. An object that is missing from the list was deleted, because it existed
// when it was noted.
func (f *freshness) fresh(namespace string, seen map[types.UID]string) (bool, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	required := f.required[namespace]
	for uid, least := range required {
		version, found := seen[uid]
		if found {
			order, err := resourceversion.CompareResourceVersion(version, least)
			if err != nil {
				return false, fmt.Errorf("comparing resource versions: %w", err)
			}
			if order < 0 {
				return false, nil
			}
		}
		delete(required, uid)
	}
	return true, nil
}
