// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"
	"math/bits"
	"slices"
	"time"
)

// Incremental returns the intents of Decide at a cost that depends on the changed clusters rather than on the fleet. It covers
// the common case of a simulation, in which clusters of the current wave progress, finish and free their slots, and uses the
// same checks as Decide. Anything else ends it, and the caller then uses Decide.
type Incremental struct {
	s *rolloutSnapshot
	// inFlight records which clusters are counted in the slots, and changed lists those that must be recounted.
	inFlight []bool
	changed  []int
	// earlier counts the clusters in progress that belong to other waves.
	earlier int
	// candidates has a bit for each pending cluster that may be able to start. Those that wait for a slot are in parked until one
	// is freed. Those that wait for anything else are dropped: only Recheck or a change of the cluster ends such a wait.
	candidates []uint64
	parked     map[slotKey][]int
}

// slotKey identifies a group of one of Fleet.Limits, or with the limit -1 a management cluster.
type slotKey struct {
	limit int
	group string
}

// NewIncremental continues after a decision whose intents have been applied to the fleet. It returns nil if the state of the
// rollout requires Decide. The caller modifies nothing but the elements of f.Clusters, and calls Changed for each.
func NewIncremental(f Fleet, d *Decision, now time.Time) *Incremental {
	if d.Phase != PhaseProgressing || f.ReserveBudget || slices.ContainsFunc(f.Clusters, func(c Cluster) bool { return len(c.Checks) > 0 }) {
		return nil
	}
	s := newRolloutSnapshot(f, now)
	w := s.wave()
	if w == nil || w.Name != d.Current || w.Canary || w.isCatchUp || w.Deadline > 0 || w.verified == 0 || s.slots.unreachable > 0 || s.waveWaits() != nil {
		return nil
	}
	s.recheckAt(d.Recheck)
	n := &Incremental{
		s: s, inFlight: make([]bool, len(f.Clusters)), candidates: make([]uint64, (len(f.Clusters)+63)/64), parked: map[slotKey][]int{},
	}
	n.earlier = s.slots.taken - w.active
	for i := range f.Clusters {
		if f.Clusters[i].Urgent != nil {
			return nil
		}
		n.inFlight[i] = f.Clusters[i].InFlight()
		n.consider(i)
	}
	s.Members = maps.Clone(s.Members)
	for name, m := range s.Members { // From here on, only byMember is updated.
		s.slots.byMember[name], m.Active = s.slots.inMember(name), 0
		s.Members[name] = m
	}
	return n
}

// Changed records that the cluster with this index was modified.
func (n *Incremental) Changed(i int) { n.changed = append(n.changed, i) }

// InFlight returns how many clusters are in progress, including those that the last step started.
func (n *Incremental) InFlight() int { return n.s.slots.taken }

// Increment is the part of a Decision that concerns changed and starting clusters.
type Increment struct {
	// Clusters are their indexes, in ascending order.
	Clusters []int
	Intents  []IntentChange
	Held     []ClusterWait
	Recheck  time.Time
	// Unusual is set if one of them waits for a reason that is not Routine.
	Unusual bool
}

// Next returns the next step. If it returns false, the Incremental must not be used again.
func (n *Incremental) Next(now time.Time) (Increment, bool) {
	s := n.s
	if !s.recheck.IsZero() && !now.Before(s.recheck) {
		return Increment{}, false
	}
	s.now, s.schedules.found = now, nil
	step := Increment{Clusters: n.changed}
	n.changed = nil
	for _, i := range step.Clusters {
		if !n.recount(i) {
			return Increment{}, false
		}
	}
	starts, ok := n.start(&step)
	if !ok || s.slots.taken == n.earlier { // The wave may be complete.
		return Increment{}, false
	}
	slices.Sort(step.Clusters)
	step.Clusters = slices.Compact(step.Clusters)
	for _, i := range step.Clusters {
		why := s.intentOf(state{phase: PhaseProgressing}, i, starts[i], &step.Intents, &step.Held)
		step.Unusual = step.Unusual || why != nil && !ReasonIs(why.Reason, Routine)
	}
	step.Recheck = s.recheck
	return step, true
}

// recount updates the slots for a changed cluster, and reports whether the change leaves the state of the rollout as it is.
func (n *Incremental) recount(i int) bool {
	s, c := n.s, &n.s.Clusters[i]
	progresses := c.pending() && !c.blocked() || c.Phase == Progressing || c.Phase == Holding || c.Phase == Verifying
	verified := c.Phase == Succeeded && (!s.HasCanaries || !s.OnMovedHalt || maps.Equal(c.Versions, s.verified))
	if !progresses && !verified || s.assignment.wave[i] != s.current || !s.Members[c.Member].Ready {
		return false
	}
	n.consider(i)
	if n.inFlight[i] == c.InFlight() {
		return true
	}
	if n.inFlight[i] = !n.inFlight[i]; n.inFlight[i] {
		s.slots.take(c, s.decisionTime)
		return true
	}
	s.slots.taken--
	s.slots.byMember[c.Member]--
	n.unpark(slotKey{-1, c.Member})
	for k := range s.Limits {
		s.slots.byGroup[k][s.slots.group(c, k)]--
		n.unpark(slotKey{k, s.slots.group(c, k)})
	}
	return true
}

// consider makes a cluster a candidate if it waits for its start.
func (n *Incremental) consider(i int) {
	if n.s.assignment.wave[i] == n.s.current && n.s.Clusters[i].awaitsStart() {
		n.candidates[i/64] |= 1 << (i % 64)
	}
}

func (n *Incremental) unpark(key slotKey) {
	for _, i := range n.parked[key] {
		n.consider(i)
	}
	delete(n.parked, key)
}

// start is the equivalent of rolloutSnapshot.start, restricted to the candidates.
func (n *Incremental) start(step *Increment) (starts map[int]bool, ok bool) {
	s, checks := n.s, n.s.startChecks()
	starts = map[int]bool{}
	for word := range n.candidates {
		for ; n.candidates[word] != 0; n.candidates[word] &= n.candidates[word] - 1 {
			i := word*64 + bits.TrailingZeros64(n.candidates[word])
			c := &s.Clusters[i]
			if !c.awaitsStart() {
				continue
			}
			switch why, blocks := firstWait(checks, c); {
			case why == nil:
				starts[i], n.inFlight[i], step.Clusters = true, true, append(step.Clusters, i)
				s.slots.start(c)
			case blocks == wholeWave:
				return starts, true
			case why.Reason == ReasonWorkersTooLate: // This wait may end before its Until.
				return nil, false
			case why.Reason == ReasonMaxConcurrency:
				n.park(i)
			default:
				step.Unusual = step.Unusual || !ReasonIs(why.Reason, Routine)
			}
		}
	}
	return starts, true
}

// park sets a cluster aside until the first limit that blocks it has a free slot.
func (n *Incremental) park(i int) {
	c := &n.s.Clusters[i]
	key := slotKey{-1, c.Member}
	if k := n.s.slots.fullLimit(c); k >= 0 {
		key = slotKey{k, n.s.slots.group(c, k)}
	}
	n.parked[key] = append(n.parked[key], i)
}
