// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
)

// Most reasons for which a cluster is deferred are found by its upgrade. This file has those that only the rollout can see. It passes
// them to the upgrade as a hold, and that defers the cluster, so that the waves continue.

// keptBack finds the reasons for which a rollout defers a cluster.
type keptBack struct {
	schedules *scheduleCache
	slots     *slots
	// applies means that a cluster lacks a calendar, or may have a broken partner.
	applies bool
}

// why returns why a cluster cannot start even in its turn, or nil.
func (b *keptBack) why(c *Cluster) *Waiting {
	if c.final() || c.intent() != Wait {
		return nil
	}
	if why := cmp.Or(unfinishedMinorUpgrade(c), b.schedules.awaitedProposal(c.Others.Proposal)); why != nil || !b.applies {
		return why
	}
	if why := b.schedules.of(c).problem; why != nil && why.Reason == ReasonNoCalendar {
		return why
	}
	if why := b.brokenPartners(c); why != nil && why.Reason == ReasonPartnerBroken {
		return why
	}
	return nil
}

// brokenPartners is slots.groupFull with the broken clusters. A pair is kept apart so that one of them works.
func (b *keptBack) brokenPartners(c *Cluster) (why *Waiting) {
	if c.urgent(b.schedules.now) { // A user has named it.
		return nil
	}
	for k, limit := range b.slots.fleet.Limits {
		group, most := b.slots.group(c, k), max(1, limit.Max)
		broken, active := limit.Broken[group], b.slots.byGroup[k][group]+limit.Elsewhere[group]
		switch {
		case len(broken) == 0, slices.Contains(broken, c.Path): // Its own upgrade may be the repair.
		case len(broken) >= most:
			return wait(ReasonPartnerBroken, "an upgrade has broken %s, with the same label %s=%s; it waits until that is healthy, skipped or deleted",
				JoinNames(broken), limit.Label, group)
		case len(broken)+active >= most:
			why = wait(ReasonMaxConcurrency, "%d of at most %d clusters with %s=%s in progress or broken", len(broken)+active, most, limit.Label, group)
		}
	}
	return why
}

func (f *Fleet) hasBrokenPartners() bool {
	return slices.ContainsFunc(f.Limits, func(l Limit) bool { return len(l.Broken) > 0 })
}
