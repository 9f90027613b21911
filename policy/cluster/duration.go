// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"slices"
	"time"
)

// P90 returns the 90th percentile by the nearest-rank method. That is the maximum for fewer than ten durations, and 0 for
// none.
func P90(of []time.Duration) time.Duration {
	if len(of) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(of))
	return sorted[(len(sorted)*9+9)/10-1]
}
