// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/policy/plan"
)

const (
	// smallFleetConcurrency is the maxConcurrency of a fleet for which percentages, which are rounded down, would be slower.
	smallFleetConcurrency = 2
	// A larger fleet starts with earlyShare percent of its clusters, of which earlyConcurrency percent are upgraded at once.
	earlyShare, earlyConcurrency = 5, 20
	// The other clusters get a percentage between these bounds.
	minRestConcurrency, maxRestConcurrency = 10, 20
)

// waves sizes the waves of a fleet that is large enough for percentages. The concurrencies are percentages too.
type waves struct {
	EarlyShare, EarlyConcurrency, RestConcurrency int
}

// rolloutSizes returns how many clusters besides the canary each rollout of the draft upgrades.
func (d *draft) rolloutSizes(objects *files.Objects, now time.Time) (sizes []int) {
	if d.Following == nil {
		planned, _ := d.plan(objects, now) // The target was chosen by its plan.
		return []int{max(0, len(planned)-1)}
	}
	for _, minor := range count(slices.DeleteFunc(slices.Clone(objects.Clusters), unsupported), minorOf) {
		sizes = append(sizes, minor.count-1)
	}
	return sizes
}

// wavesFor returns nil unless percentages are faster than smallFleetConcurrency. Rollouts of one policy share their slots, so
// their times add up.
func wavesFor(sizes []int) *waves {
	w, largest := &waves{earlyShare, earlyConcurrency, minRestConcurrency}, 0
	for _, size := range sizes {
		largest = max(largest, size-earlySize(size))
	}
	for w.RestConcurrency < maxRestConcurrency && percentOf(largest, w.RestConcurrency) <= smallFleetConcurrency {
		w.RestConcurrency++
	}
	clusters, rounds := 0, 0
	for _, size := range sizes {
		early := earlySize(size)
		clusters += size
		rounds += divideUp(early, percentOf(early, w.EarlyConcurrency))
		rounds += divideUp(size-early, percentOf(size-early, w.RestConcurrency))
	}
	if rounds >= divideUp(clusters, smallFleetConcurrency) {
		return nil
	}
	return w
}

func earlySize(clusters int) int { return divideUp(clusters*earlyShare, 100) }

// percentOf resolves a maxConcurrency.
func percentOf(clusters, percent int) int {
	return plan.Amount{Value: percent, Percent: true}.AtLeastOne(clusters)
}

func divideUp(a, b int) int { return (a + b - 1) / b }
