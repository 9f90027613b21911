// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"
	"slices"
)

// tally keeps the counts of a snapshot up to date. It records what each cluster has added, so that this can be subtracted when
// the cluster changes.
type tally struct {
	s *rolloutSnapshot
	// shares has a bit for each of counts.fields that includes the cluster.
	shares []uint32
	// slotted clusters are counted in the slots. Work is allowed on the working ones, so the deadline of the wave runs.
	slotted, working indexSet
	// accepted has a cluster for each kind of success that likeEarlierSuccess has found.
	accepted []*Cluster
}

func (n *counts) fields() [17]*int {
	return [...]*int{
		&n.clusters, &n.succeeded, &n.failed, &n.active, &n.pending, &n.deferred, &n.settled, &n.atRisk, &n.proposed, &n.held, &n.skipped, &n.gone,
		&n.newerThanTarget, &n.failedBefore, &n.goneBefore, &n.verified, &n.startedInWave,
	}
}

// addShare adds (1) or subtracts (-1) the share of a cluster.
func (n *counts) addShare(share uint32, sign int) {
	for bit, field := range n.fields() {
		*field += sign * int(share>>bit&1)
	}
}

func newTally(s *rolloutSnapshot) *tally {
	size := len(s.Clusters)
	t := &tally{s: s, shares: make([]uint32, size), slotted: newIndexSet(size), working: newIndexSet(size)}
	for i := range s.Clusters {
		t.record(i)
		t.slotted.set(i, s.Clusters[i].InFlight())
	}
	s.wave().deadlineClock(s.schedules)
	return t
}

// record stores and returns the share of a cluster.
func (t *tally) record(i int) (own counts) {
	s, c, share := t.s, &t.s.Clusters[i], 0
	s.addTo(&own, c)
	for bit, field := range own.fields() {
		share |= *field << bit
	}
	t.shares[i] = uint32(share)
	if s.wave().Deadline > 0 && s.assignment.wave[i] == s.current {
		_, allowed := s.schedules.workTime(c)
		t.working.set(i, allowed)
	}
	return own
}

// recount updates the counts for a changed cluster. It returns false if a rule that reads all clusters may depend on the change.
func (t *tally) recount(i int) bool {
	s, c := t.s, &t.s.Clusters[i]
	w := &s.waves[s.assignment.wave[i]]
	previous := t.recorded(i)
	w.addShare(t.shares[i], -1)
	current := t.record(i)
	w.addShare(t.shares[i], 1)
	s.notStarted += current.pending - previous.pending
	if current.pending != previous.pending && s.schedules.frozenIndividually(c.ID) {
		w.frozen = nil
	}
	switch {
	case s.waveOf(c) != w.index, c.Urgent != nil:
		return false
	case current.pending > previous.pending && w.Deadline > 0 && len(s.Freezes) > 0: // Past Freezes of new clusters now stop the deadline.
		return false
	case current.succeeded > previous.succeeded && previous.final() == 0:
		s.addHealth(c)
		return t.likeEarlierSuccess(i)
	}
	return current.outcomes() == previous.outcomes()
}

func (n *counts) outcomes() [4]int { return [...]int{n.succeeded, n.failed, n.skipped, n.gone} }

// likeEarlierSuccess reports whether a healthy cluster has reached the same versions as one that has passed targetMoved.
func (t *tally) likeEarlierSuccess(i int) bool {
	s, c := t.s, &t.s.Clusters[i]
	if c.Health != Healthy || len(c.Checks) > 0 || s.endedBeforeResume(c) {
		return false
	}
	alike := func(o *Cluster) bool {
		return s.isCanary(o) == s.isCanary(c) && maps.Equal(o.Versions, c.Versions) && !s.endedBeforeResume(o)
	}
	if slices.ContainsFunc(t.accepted, alike) {
		return true
	}
	for k := range s.Clusters {
		if o := &s.Clusters[k]; k != i && alike(o) && t.recorded(k).verified > 0 {
			t.accepted = append(t.accepted, o)
			return true
		}
	}
	return false
}

func (t *tally) recorded(i int) (own counts) {
	own.addShare(t.shares[i], 1)
	return own
}

// updateSlots takes or releases the slots of a changed cluster, and reports whether it released them.
func (t *tally) updateSlots(i int) bool {
	c := &t.s.Clusters[i]
	previous, current := t.slotted.has(i), c.InFlight()
	t.slotted.set(i, current)
	switch {
	case current && !previous:
		t.s.slots.take(c, t.s.decisionTime)
	case previous && !current:
		t.s.slots.release(c, t.s.decisionTime)
	}
	return previous && !current
}

// deadlineChanged reports whether the deadline of the current wave has started or stopped running.
func (t *tally) deadlineChanged() bool {
	w := t.s.wave()
	return w.Deadline > 0 && !w.isCatchUp && w.deadline.runs != (w.started() && t.working.next(0) != noIndex)
}
