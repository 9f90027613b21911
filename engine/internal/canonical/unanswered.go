// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/protocol"
)

const eventUnanswered = "InPlaceUpgradeUnanswered"

// unanswered remembers the requests that have no status, so that each gets one warning. An annotation would not do: a write to a
// Machine can make Canonical's controllers send a refresh twice.
type unanswered struct {
	mu        sync.Mutex
	byCluster map[types.NamespacedName]map[request]sighting
}

type request struct {
	object types.UID
	target string
}

type sighting struct {
	since  time.Time
	warned bool
}

// due returns the objects of a cluster whose warning is due, once.
func (u *unanswered) due(cluster types.NamespacedName, objects []object, now time.Time) (due []object) {
	u.mu.Lock()
	defer u.mu.Unlock()
	current := map[request]sighting{}
	for _, o := range objects {
		marks := theirs.Read(o.Annotations)
		if !marks.HasTo || marks.Status == protocol.StatusInProgress || marks.Status == protocol.StatusFailed {
			continue
		}
		seen, known := u.byCluster[cluster][request{o.UID, marks.To}]
		if !known {
			seen.since = now
		}
		if !seen.warned && now.Sub(seen.since) >= recheckInterval {
			seen.warned = true
			due = append(due, o)
		}
		current[request{o.UID, marks.To}] = seen
	}
	if u.byCluster == nil {
		u.byCluster = map[types.NamespacedName]map[request]sighting{}
	}
	u.byCluster[cluster] = current
	return due
}

func (u *unanswered) forget(cluster types.NamespacedName) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.byCluster, cluster)
}
