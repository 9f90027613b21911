// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A block is one field of a spec, which has no time and may be removed again. A report still has to say when and why a release was
// blocked, so the status keeps each period.

// maxBlocks is the limit of status.blocks.
const maxBlocks = 200

// CatalogBlocks returns status.blocks for the present spec of a catalog.
func CatalogBlocks(c *fleetv1.VersionCatalog, now time.Time) []fleetv1.RecordedBlock {
	listed, all := listedBlocks(c), slices.Clone(c.Status.Blocks)
	for i := range all {
		b := &all[i]
		if b.Until != nil {
			continue
		}
		k := slices.IndexFunc(listed, func(l fleetv1.RecordedBlock) bool { return l.Version == b.Version && l.Value == b.Value })
		if k < 0 {
			b.Until = fleetv1.WholeSeconds(now)
			continue
		}
		if b.Reason == "" && countBlocks(c, b.Version) == 1 { // Otherwise a new reason may be about another value.
			b.Reason = listed[k].Reason
		}
		listed = slices.Delete(listed, k, k+1)
	}
	// Without an edit, the block was there before this hub, or came with a new or restored catalog.
	wasEdited := c.Status.ObservedGeneration != 0 && c.Status.ObservedGeneration != c.Generation
	// If the list is full of blocks that still apply, a missing one may have been dropped from it.
	isFull := len(all) == maxBlocks && !slices.ContainsFunc(all, func(b fleetv1.RecordedBlock) bool { return b.Until != nil })
	for _, b := range listed {
		if wasEdited && !isFull {
			b.From = fleetv1.WholeSeconds(now)
		}
		all = append(all, b)
	}
	return withoutOldest(all)
}

// withoutOldest drops the oldest blocks that were removed, and then the oldest others, until the list fits.
func withoutOldest(all []fleetv1.RecordedBlock) []fleetv1.RecordedBlock {
	for len(all) > maxBlocks {
		oldest := max(0, slices.IndexFunc(all, func(b fleetv1.RecordedBlock) bool { return b.Until != nil }))
		all = slices.Delete(all, oldest, oldest+1)
	}
	return all
}

// LacksBlocks reports whether a hub without status.blocks has written the status of a catalog that has some.
func LacksBlocks(c *fleetv1.VersionCatalog) bool {
	return len(c.Status.Blocks) == 0 && len(listedBlocks(c)) > 0 && c.Spec.WhyUnknown() == ""
}

func listedBlocks(c *fleetv1.VersionCatalog) (all []fleetv1.RecordedBlock) {
	for _, v := range c.Spec.Versions {
		if v.Blocked {
			all = append(all, fleetv1.RecordedBlock{Version: v.Version, Reason: v.BlockReason})
		}
		for _, pair := range v.BlockedValues {
			all = append(all, fleetv1.RecordedBlock{Version: v.Version, Value: pair, Reason: v.BlockReason})
		}
	}
	return all
}

func countBlocks(c *fleetv1.VersionCatalog, version string) int {
	return len(slices.DeleteFunc(listedBlocks(c), func(b fleetv1.RecordedBlock) bool { return b.Version != version }))
}
