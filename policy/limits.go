// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"strconv"

	"github.com/windlass-dev/windlass/policy/text"
)

// slots counts the clusters in flight, once for each kind of limit.
type slots struct {
	fleet *Fleet
	// wave is the current one; nil: all are complete.
	wave *wave
	// untried: every canary was at the target before, or the first wave was skipped, so the first cluster of this rollout goes alone in their place.
	untried bool
	// taken by clusters of this rollout; silent are those of them whose member has not answered for longer than the grace.
	taken, silent int
	byMember      map[string]int
	// byGroup has the counts for each of Fleet.Limits.
	byGroup []map[string]int
	// begun counts the clusters that begin with this decision.
	begun int
}

// take counts a cluster in flight.
func (s *slots) take(c *Cluster, m *moment) {
	s.taken++
	s.byMember[c.Member]++
	s.takeGroups(c)
	if s.fleet.Members[c.Member].silentForLong(s.fleet.Unreachable.Grace, m) {
		s.silent++
	}
}

// begin counts a cluster that begins now.
func (s *slots) begin(c *Cluster) {
	s.begun++
	s.taken++
	s.byMember[c.Member] = s.inMember(c.Member) + 1
	s.takeGroups(c)
}

func (s *slots) takeGroups(c *Cluster) {
	for k := range s.byGroup {
		if s.byGroup[k] == nil {
			s.byGroup[k] = map[string]int{}
		}
		s.byGroup[k][s.group(c, k)]++
	}
}

// inMember is how many clusters of a member are in flight over all policies. The caller's count may be behind that of
// this rollout.
func (s *slots) inMember(member string) int {
	return max(s.fleet.Members[member].Active, s.byMember[member])
}

// group in which a cluster counts for a limit. Clusters without the label are one group together, so that a missing
// label never means more at once (law 21).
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

// waveFull is the wait for maxConcurrency of the wave. Clusters in flight of other waves and of older rollouts of the
// policy take a slot, too; those that have been out of sight for longer than the grace do not (law 14).
func (s *slots) waveFull(*Cluster) *Waiting {
	w := s.wave
	most, taken := max(1, w.MaxConcurrency), s.taken-s.silent+s.fleet.OtherActive
	if taken > 0 && (s.untried || w.FirstAlone && w.proven == 0) {
		return wait(ReasonMaxConcurrency, "wave %s continues when its first cluster has been upgraded", w.Name)
	}
	if !w.Canary {
		taken += s.fleet.BesideActive
	}
	if taken < most {
		return nil
	}
	why := wait(ReasonMaxConcurrency, "%d of %d slots of wave %s are taken", taken, most, w.Name)
	if s.fleet.BesideActive > 0 && !w.Canary {
		why.Message += fmt.Sprintf(", %d of them by rollouts of other versions", s.fleet.BesideActive)
	}
	if s.fleet.OtherActive > 0 {
		why.Message += fmt.Sprintf(", %d of them by older rollouts", s.fleet.OtherActive)
	}
	return why
}

// budgetReserved is the wait while the failure budget is reserved and would be exceeded if all clusters of the wave in
// flight failed, and one more. If nothing is in flight one cluster may always begin (law 6).
func (s *slots) budgetReserved(*Cluster) *Waiting {
	w, atRisk := s.wave, s.wave.atRisk+s.begun
	if !s.fleet.ReserveBudget || atRisk == 0 || w.failed-w.failedBefore+atRisk+1 <= w.MaxFailures {
		return nil
	}
	return wait(ReasonBudgetReserved, "wave %s allows %s: %d failed, and %d in progress could fail", w.Name,
		text.Count(w.MaxFailures, "failure"), w.failed, atRisk)
}

// memberFull is the wait for maxConcurrentClusters of the member, over all policies.
func (s *slots) memberFull(c *Cluster) *Waiting {
	most, active := s.fleet.Members[c.Member].MaxConcurrentClusters, s.inMember(c.Member)
	if most <= 0 || active < most {
		return nil
	}
	return wait(ReasonMaxConcurrency, "%d of %d slots of management cluster %s are taken", active, most, c.Member)
}

// fullLimit returns the index of the first of Fleet.Limits that has no slot for a cluster, or -1. All rollouts count.
func (s *slots) fullLimit(c *Cluster) int {
	for k, limit := range s.fleet.Limits {
		if group := s.group(c, k); s.byGroup[k][group]+limit.Elsewhere[group] >= max(1, limit.Max) {
			return k
		}
	}
	return -1
}

// groupFull is the wait for one of Fleet.Limits.
func (s *slots) groupFull(c *Cluster) *Waiting {
	k := s.fullLimit(c)
	if k < 0 {
		return nil
	}
	limit, group := s.fleet.Limits[k], s.group(c, k)
	where := "with " + limit.Label + "=" + group
	switch {
	case limit.Label == "":
		where = "in management cluster " + group
	case group == "":
		where = "without label " + limit.Label
	}
	active := s.byGroup[k][group] + limit.Elsewhere[group]
	return &Waiting{ // without fmt, since most waiting clusters get here in each decision
		Reason:  ReasonMaxConcurrency,
		Message: strconv.Itoa(active) + " of at most " + text.Count(max(1, limit.Max), "cluster") + " " + where + " in progress",
	}
}
