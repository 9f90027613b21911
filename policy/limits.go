// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"iter"

	"github.com/windlass-dev/windlass/policy/text"
)

// The two clusters of a site back each other up, so their policies limit the label site to one cluster at a time. If each rollout counted
// only its own clusters, two rollouts could take both at once. The limits of a policy and of a management cluster therefore count the
// clusters of all rollouts, and those whose machines are changing without one.
//
// A cluster starts only if these and its wave have a free slot, and it takes the slots at once, so that the
// next cluster of the same decision sees them taken.

// slots counts the clusters in progress for each kind of limit.
type slots struct {
	fleet *Fleet
	// wave is the current wave, or nil if all are complete.
	wave *wave
	// taken counts this rollout's clusters in progress. unreachable counts those whose management cluster has been unreachable
	// for longer than the grace period.
	taken, unreachable int
	byMember           map[string]int
	// hosts counts the clusters in progress by each entry of Cluster.Manages.
	hosts map[string]int
	// byGroup has the counts for each of Fleet.Limits.
	byGroup []map[string]int
	// starting counts the clusters that start with this decision.
	starting int
	// groupWaits caches the results of groupFull, which most waiting clusters reach in every decision.
	groupWaits map[slotUse]*Waiting
}

// slotKey identifies a group of one of Fleet.Limits, or with memberLimit a management cluster.
type slotKey struct {
	limit int
	group string
}

const memberLimit = -1

type slotUse struct {
	slotKey
	active int
}

func (s *slots) key(c *Cluster, limit int) slotKey {
	if limit == memberLimit {
		return slotKey{limit, c.Member}
	}
	return slotKey{limit, s.group(c, limit)}
}

// keys iterates over the groups in which a cluster needs a slot.
func (s *slots) keys(c *Cluster) iter.Seq[slotKey] {
	return func(yield func(slotKey) bool) {
		for k := memberLimit; k < len(s.fleet.Limits); k++ {
			if !yield(s.key(c, k)) {
				return
			}
		}
	}
}

// full reports whether a group has no free slot for the cluster with a path, which may be empty.
func (s *slots) full(key slotKey, path string) bool {
	if key.limit == memberLimit {
		most := s.fleet.Members[key.group].MaxConcurrentClusters
		return most > 0 && s.used(key, path) >= most
	}
	return s.used(key, path) >= max(1, s.fleet.Limits[key.limit].Max)
}

// used counts the clusters of a group that are in progress in any rollout, or changing without one. The cluster with the path does not
// wait for a slot that it holds itself.
func (s *slots) used(key slotKey, path string) (n int) {
	for _, other := range s.fleet.Changing {
		if other.Path != path && other.isIn(key) {
			n++
		}
	}
	if key.limit == memberLimit {
		return n + s.inMember(key.group)
	}
	return n + s.byGroup[key.limit][key.group] + s.fleet.Limits[key.limit].Elsewhere[key.group]
}

func (c ChangingCluster) isIn(key slotKey) bool {
	if key.limit == memberLimit {
		return c.Member == key.group
	}
	return c.Groups[key.limit] == key.group
}

// take counts a cluster that is already in progress.
func (s *slots) take(c *Cluster, m *decisionTime) {
	s.taken++
	s.byMember[c.Member]++
	s.takeGroups(c)
	if s.fleet.Members[c.Member].unreachableBeyondGrace(s.fleet.Unreachable.Grace, m) {
		s.unreachable++
	}
}

// release reverses take.
func (s *slots) release(c *Cluster, m *decisionTime) {
	s.taken--
	s.byMember[c.Member]--
	s.countHost(c, -1)
	for k := range s.byGroup {
		s.byGroup[k][s.group(c, k)]--
	}
	if s.fleet.Members[c.Member].unreachableBeyondGrace(s.fleet.Unreachable.Grace, m) {
		s.unreachable--
	}
}

// start counts a cluster that starts with this decision.
func (s *slots) start(c *Cluster) {
	s.starting++
	s.taken++
	// Member.Active does not include this start yet, so the higher of the two counts has to grow.
	s.byMember[c.Member] = s.inMember(c.Member) + 1
	s.takeGroups(c)
}

func (s *slots) takeGroups(c *Cluster) {
	s.countHost(c, 1)
	for k := range s.byGroup {
		if s.byGroup[k] == nil {
			s.byGroup[k] = map[string]int{}
		}
		s.byGroup[k][s.group(c, k)]++
	}
}

// inMember returns the number of clusters in progress in a management cluster, across all policies. Member.Active may lag
// behind this rollout's own count.
func (s *slots) inMember(member string) int {
	return max(s.fleet.Members[member].Active, s.byMember[member])
}

// group returns the cluster's group for a limit. Clusters without the label share one group, so that a missing label never
// raises concurrency (invariant "No implicit widening").
func (s *slots) group(c *Cluster, limit int) string {
	switch {
	case limit < len(c.Groups):
		return c.Groups[limit]
	case s.fleet.Limits[limit].Label == "":
		return c.Member
	default:
		return ""
	}
}

// waveFull returns a wait if the wave has reached maxConcurrency. Clusters in progress in other waves and in older rollouts
// of the policy also occupy slots. Clusters that are unreachable beyond the grace period do not
// (invariant "Isolated outages").
func (s *slots) waveFull() *Waiting {
	w := s.wave
	most, taken := max(1, w.MaxConcurrency), s.taken-s.unreachable+s.fleet.OtherActive
	if !w.Canary {
		taken += s.fleet.BesideActive
	}
	if taken < most {
		return nil
	}
	why := wait(ReasonMaxConcurrency, "wave %s upgrades at most %s at once, and has %d in progress", w.Name, text.Count(most, "cluster"), taken)
	if s.fleet.BesideActive > 0 && !w.Canary {
		why.Message += fmt.Sprintf(", %d of them by rollouts of other versions", s.fleet.BesideActive)
	}
	if s.fleet.OtherActive > 0 {
		why.Message += fmt.Sprintf(", %d of them by older rollouts", s.fleet.OtherActive)
	}
	return why
}

// budgetReserved returns a wait if the failure budget is reserved and could not cover the wave's clusters in progress plus
// one more. One cluster may always start if none is in progress (invariant "Failure budget").
func (s *slots) budgetReserved() *Waiting {
	w, atRisk := s.wave, s.wave.atRisk+s.starting
	if !s.fleet.ReserveBudget || atRisk == 0 || w.countedFailures()+atRisk+1 <= w.MaxFailures {
		return nil
	}
	return wait(ReasonBudgetReserved, "wave %s allows %s: %d failed, and %d in progress could fail", w.Name,
		text.Count(w.MaxFailures, "failure"), w.failed, atRisk)
}

// waveHasRoom reports whether the slots and the failure budget of the wave allow another start.
func (s *slots) waveHasRoom() bool { return s.waveFull() == nil && s.budgetReserved() == nil }

// memberFull returns a wait if the management cluster has reached maxConcurrentClusters, across all policies.
func (s *slots) memberFull(c *Cluster) *Waiting {
	key := s.key(c, memberLimit)
	if !s.full(key, c.Path) {
		return nil
	}
	most, active := s.fleet.Members[c.Member].MaxConcurrentClusters, s.used(key, c.Path)
	return wait(ReasonMaxConcurrency, "management cluster %s allows at most %s at once, and has %d in progress", c.Member,
		text.Count(most, "upgrade"), active)
}

// fullLimit returns the index of the first of Fleet.Limits that has no slot for a cluster, or else memberLimit.
func (s *slots) fullLimit(c *Cluster) int {
	for k := range s.fleet.Limits {
		if s.full(s.key(c, k), c.Path) {
			return k
		}
	}
	return memberLimit
}

// groupFull returns a wait if one of Fleet.Limits is reached.
func (s *slots) groupFull(c *Cluster) *Waiting {
	k := s.fullLimit(c)
	if k == memberLimit {
		return nil
	}
	limit, group := s.fleet.Limits[k], s.group(c, k)
	use := slotUse{slotKey{k, group}, s.used(slotKey{k, group}, c.Path)}
	if why := s.groupWaits[use]; why != nil {
		return why
	}
	where := "with " + limit.Label + "=" + group
	switch {
	case limit.Label == "":
		where = "in management cluster " + group
	case group == "":
		where = "without label " + limit.Label
	}
	s.groupWaits[use] = wait(ReasonMaxConcurrency, "the policy upgrades at most %s %s at once, and has %d in progress",
		text.Count(max(1, limit.Max), "cluster"), where, use.active)
	return s.groupWaits[use]
}
