// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

const blockKind = "Block"

// knownBlocks returns the blocks that the catalogs have recorded, and those that only a record still has.
func (b *builder) knownBlocks() (all []fleetv1.RecordedBlock) {
	for _, c := range b.state.Catalogs {
		all = append(all, c.Status.Blocks...)
	}
	for _, r := range slices.Backward(b.rollouts) {
		for _, block := range r.Blocks {
			i := slices.IndexFunc(all, func(known fleetv1.RecordedBlock) bool {
				isSameRelease := known.Version == block.Version && known.Value == block.Value
				mayBeSamePeriod := known.From == nil || known.From.Equal(block.From)
				return isSameRelease && mayBeSamePeriod
			})
			if i < 0 {
				all = append(all, block)
			} else { // A restored catalog does not know since when it has a block.
				all[i].From = block.From
			}
		}
	}
	return all
}

// blocksInPeriod returns the blocks that have started or ended in the period. Most are never removed, so older ones are omitted.
func (b *builder) blocksInPeriod() (all []Event) {
	isInPeriod := func(t time.Time) bool { return !t.Before(b.from) && !t.After(b.to) }
	for _, block := range b.blocks {
		hasChanged := isInPeriod(fleetv1.Instant(block.From)) || isInPeriod(fleetv1.Instant(block.Until))
		if hasChanged && b.isConcernedBy(block) {
			all = append(all, b.blockEvent(block))
		}
	}
	return all
}

// isConcernedBy reports whether a cluster of the report ran the minor version of a block, or was planned to get its release.
func (b *builder) isConcernedBy(block fleetv1.RecordedBlock) bool {
	if b.policy == "" && b.selector.Empty() {
		return true
	}
	return slices.ContainsFunc(b.clusters, func(c *cluster) bool {
		ranMinor := version.MinorOf(c.versionAt(fleetv1.Instant(block.From))) == version.MinorOf(block.Version)
		return ranMinor || slices.ContainsFunc(b.upgradesOf(c), func(u upgrade) bool { return u.in.hasBlock(block) })
	})
}

// hasBlock reports whether a block is about the release of a rollout, and was not removed before its plan.
func (r *recordedRollout) hasBlock(block fleetv1.RecordedBlock) bool {
	wasOver := block.Until != nil && !block.Until.After(r.plannedAt())
	return block.Covers(r.Version, r.Values) && !wasOver
}

// blockEvent describes a block as it was at the end of the period.
func (b *builder) blockEvent(block fleetv1.RecordedBlock) Event {
	e := Event{At: fleetv1.Instant(block.From), Kind: blockKind, Subject: block.Version, Message: recordedRelease(block) + " was blocked", Reason: block.Reason}
	if block.From != nil {
		e.Message += " on " + recordedTime(block.From, b.zone)
	}
	if block.Until != nil && !block.Until.After(b.to) {
		e.Until = block.Until.UTC()
		e.Message += ", until " + recordedTime(block.Until, b.zone)
	}
	return e
}
