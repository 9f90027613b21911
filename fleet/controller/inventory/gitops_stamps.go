// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// A user who has pushed the fix for a warning runs plan again at once. Some warnings stay for ever, though, so repeating all reads of
// such a cluster each minute would burden its management cluster. The hub reads only the objects of its tool then, each once for all
// clusters that share it, and the rest when one of them has changed.

// stampCache has the stamps that were read within the last shortPollInterval.
type stampCache struct {
	mu     sync.Mutex
	recent map[stampKey]stampReading
}

type stampKey struct {
	managementCluster types.UID
	object            workload.StampedObject
}

type stampReading struct {
	stamp workload.Stamp
	at    time.Time
}

// changed reports whether an object has another stamp than before, or cannot be read.
func (c *stampCache) changed(ctx context.Context, get workload.Getter, mc types.UID, before map[workload.StampedObject]workload.Stamp, now time.Time) bool {
	for object, previous := range before {
		key := stampKey{mc, object}
		stamp, found := c.lookUp(key, now)
		if !found {
			var err error
			if stamp, err = workload.ReadStamp(ctx, get, object); err != nil {
				return true
			}
			c.store(key, stampReading{stamp, now})
		}
		if stamp != previous {
			return true
		}
	}
	return false
}

func (r stampReading) isRecent(now time.Time) bool { return now.Sub(r.at) < shortPollInterval }

func (c *stampCache) lookUp(key stampKey, now time.Time) (workload.Stamp, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r, found := c.recent[key]
	return r.stamp, found && r.isRecent(now)
}

func (c *stampCache) store(key stampKey, latest stampReading) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.recent, func(_ stampKey, r stampReading) bool { return !r.isRecent(latest.at) })
	c.recent[key] = latest
}
