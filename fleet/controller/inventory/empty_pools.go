// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// addEmptyPools records when each pool was scaled to zero, and when its machines were ready again. A soak omits the time between.
func addEmptyPools(next, last *fleetv1.WorkloadClusterStatus, now time.Time) {
	for i := range next.Pools {
		pool := &next.Pools[i]
		if j := slices.IndexFunc(last.Pools, func(o fleetv1.OwnerStatus) bool { return o.Name == pool.Name }); j >= 0 {
			pool.EmptySince = last.Pools[j].EmptySince
			pool.RefilledAt = last.Pools[j].RefilledAt
		}
		// The provider of a MachinePool may decide its size, and leave its replicas at zero.
		isScaledToZero := pool.Replicas == 0 && (pool.Ready == 0 || pool.Kind != capi.MachinePoolKind)
		switch {
		case isScaledToZero:
			pool.EmptySince = cmp.Or(pool.EmptySince, fleetv1.WholeSeconds(now))
		case pool.EmptySince != nil && pool.Ready >= pool.Replicas:
			pool.EmptySince = nil
			pool.RefilledAt = fleetv1.WholeSeconds(now)
		}
	}
}
