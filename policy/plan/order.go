// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// entry is a candidate with its eligibility and wave.
type entry struct {
	*Candidate
	eligibility eligibility
	// wave is an index into Input.Waves; -1 for canaries.
	wave int
}

// planned reports whether a cluster is eligible and needs the upgrade.
func (e *entry) planned() bool { return e.eligibility.reason == "" && (!e.AtTarget || e.Unchecked) }

// entries sorts candidates by management cluster, then by path. Every list of entries has this order.
func entries(candidates []Candidate) []*entry {
	all := make([]entry, len(candidates))
	sorted := make([]*entry, len(candidates))
	for i := range candidates {
		all[i].Candidate = &candidates[i]
		sorted[i] = &all[i]
	}
	slices.SortFunc(sorted, func(a, b *entry) int {
		return cmp.Or(cmp.Compare(a.Member, b.Member), cmp.Compare(a.Path, b.Path), cmp.Compare(a.ID, b.ID))
	})
	return sorted
}

// inPlanOrder takes one cluster of each management cluster in turn, by path, so that a fault of one management cluster
// shows early and affects few clusters. Clusters that manage others go last. The same clusters always have the same order.
func inPlanOrder(sorted []*entry) []*entry {
	var queues [][]*entry // one for each management cluster
	first := 0
	for i, e := range sorted {
		if i+1 == len(sorted) || sorted[i+1].Member != e.Member {
			queues, first = append(queues, sorted[first:i+1]), i+1
		}
	}
	ordered := make([]*entry, 0, len(sorted))
	for len(queues) > 0 {
		for i, queue := range queues {
			ordered, queues[i] = append(ordered, queue[0]), queue[1:]
		}
		queues = slices.DeleteFunc(queues, func(queue []*entry) bool { return len(queue) == 0 })
	}
	slices.SortStableFunc(ordered, func(a, b *entry) int { return cmp.Compare(a.Manages, b.Manages) })
	return ordered
}

// byLag moves the clusters that have lacked a release for longest to the front. Clusters that manage others stay last.
func byLag(ordered []*entry) []*entry {
	slices.SortStableFunc(ordered, func(a, b *entry) int {
		return cmp.Or(
			cmp.Compare(a.Manages, b.Manages),
			policy.CompareBools(a.LagSince.IsZero(), b.LagSince.IsZero()),
			a.LagSince.Compare(b.LagSince),
		)
	})
	return ordered
}

// partition partitions the entries by a predicate, preserving their order.
func partition(all []*entry, in func(*entry) bool) (yes, no []*entry) {
	for _, e := range all {
		if in(e) {
			yes = append(yes, e)
			continue
		}
		no = append(no, e)
	}
	return yes, no
}
