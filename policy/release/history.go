// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"
)

// If a pipeline publishes an image every day and minAge is three days, the current image never qualifies. A catalog therefore keeps
// replaced images for a while. This file decides which ones, and outpaced.go when a policy installs them.

const (
	// maxPublications and maxPublishedValues limit the history of one version (invariant "Bounded objects and writes").
	maxPublications    = 100
	maxPublishedValues = 640
)

// Publication is the values that a version had during one period.
type Publication struct {
	// Entries identify each value together with the clusters that get it.
	Entries []string
	// ReplacedAt is zero for the current values.
	Since, ReplacedAt time.Time
}

// Retained returns the indexes of the publications that the catalog keeps. The history starts with the oldest, and ends with
// the current one.
func Retained(history []Publication, keep time.Duration, now time.Time) []int {
	current := len(history) - 1
	var kept []int
	for i, p := range history[:recalledFrom(history)] {
		if now.Sub(p.ReplacedAt) < keep {
			kept = append(kept, i)
		}
	}
	// A pipeline that publishes region by region leaves many brief publications. Dropping the oldest instead could keep every
	// image from reaching minAge.
	lasted := func(i int) time.Duration { return history[i].ReplacedAt.Sub(history[i].Since) }
	slices.SortStableFunc(kept, func(a, b int) int { return cmp.Compare(lasted(b), lasted(a)) })
	room := min(maxPublications, maxPublishedValues/max(1, len(history[current].Entries))) - 1
	kept = kept[:min(len(kept), room)]
	slices.Sort(kept)
	return append(kept, current)
}

// recalledFrom returns the index of the first publication that the current one recalls, or else of the current one. A return
// to an earlier value recalls those in between.
func recalledFrom(history []Publication) int {
	current := len(history) - 1
	first := current
	for _, entry := range history[current].Entries {
		for i := current - 1; i >= 0; i-- {
			if slices.Contains(history[i].Entries, entry) {
				first = min(first, i+1)
				break
			}
		}
	}
	return first
}
