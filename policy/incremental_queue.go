// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
	"time"
)

// startQueue is the equivalent of rolloutSnapshot.start for an Incremental. It groups the pending clusters of the current wave
// by the cause of their wait, and evaluates a cluster again only when that cause changes.
type startQueue struct {
	s *rolloutSnapshot
	// early are the gates that precede the slots of the wave, and withinWave all that do not close for the whole wave.
	early, withinWave gateList
	// pending clusters await their start. The due ones must be evaluated, and the eligible ones have passed the early gates.
	pending, due, eligible indexSet
	groups                 []waitGroup
	// individual clusters have a wait with the scope ScopeCluster.
	individual      indexSet
	individualWaits map[int]*Waiting
	// lines hold the clusters that wait for a slot, in plan order. freed are those that may have one now.
	lines  map[slotKey][]int
	freed  []slotKey
	inLine indexSet
	timed  timedWaits
	// stoppedAt is the index at which a wait of the whole wave stopped the last step, or noIndex.
	stoppedAt int
}

// waitGroup has the clusters whose waits are the same for a waitSummary.
type waitGroup struct {
	reason   string
	until    time.Time
	clusters indexSet
	count    int
}

func newStartQueue(s *rolloutSnapshot) *startQueue {
	size, own := len(s.Clusters), s.gates().own
	firstOfWave := slices.IndexFunc(own, func(g *startGate) bool { return g.Scope == ScopeWave })
	q := &startQueue{
		s: s, early: own[:firstOfWave], withinWave: own.without(ScopeWave),
		pending: newIndexSet(size), individual: newIndexSet(size), individualWaits: map[int]*Waiting{},
		lines: map[slotKey][]int{}, inLine: newIndexSet(size), timed: timedWaits{polled: newIndexSet(size)},
	}
	for i, c := range s.wave().all() {
		q.pending.set(i, c.awaitsStart())
	}
	q.due, q.eligible = slices.Clone(q.pending), slices.Clone(q.pending)
	return q
}

// reset makes a cluster due if it awaits its start.
func (q *startQueue) reset(i int) {
	q.forget(i)
	q.setPending(i, q.s.assignment.wave[i] == q.s.current && q.s.Clusters[i].awaitsStart())
}

func (q *startQueue) setPending(i int, pending bool) {
	q.pending.set(i, pending)
	q.due.set(i, pending)
	q.eligible.set(i, pending)
}

// forget removes the wait of a cluster.
func (q *startQueue) forget(i int) {
	for k := range q.groups {
		if g := &q.groups[k]; g.clusters.has(i) {
			g.clusters.set(i, false)
			g.count--
		}
	}
	q.individual.set(i, false)
	delete(q.individualWaits, i)
	q.timed.polled.set(i, false)
	if !q.inLine.has(i) {
		return
	}
	q.inLine.set(i, false)
	for key := range q.s.slots.keys(&q.s.Clusters[i]) {
		line := q.lines[key]
		if at, found := slices.BinarySearch(line, i); found {
			copy(line[1:], line[:at]) // It is usually the first.
			q.lines[key], q.freed = line[1:], append(q.freed, key)
		}
	}
}

// remember records the wait of a cluster.
func (q *startQueue) remember(i int, why *Waiting, scope GateScope) {
	c := &q.s.Clusters[i]
	k := slices.IndexFunc(q.groups, func(g waitGroup) bool { return g.reason == why.Reason && g.until.Equal(why.Until) })
	if k < 0 {
		k, q.groups = len(q.groups), append(q.groups, waitGroup{why.Reason, why.Until, newIndexSet(len(q.s.Clusters)), 0})
	}
	q.groups[k].clusters.set(i, true)
	q.groups[k].count++
	early, _ := q.early.firstWait(q.s, c)
	q.due.set(i, false)
	q.eligible.set(i, early == nil)
	switch {
	case scope == ScopeCluster:
		q.individual.set(i, true)
		q.individualWaits[i] = why
		q.due.set(i, why.Reason == ReasonMaxConcurrency) // Other clusters end a hostConflict.
	case why.Reason == ReasonWorkersTooLate:
		q.timed.add(q.s, i, why)
	case why.Reason == ReasonMaxConcurrency:
		q.timed.add(q.s, i, nil)
		key := q.s.slots.key(c, q.s.slots.fullLimit(c))
		line := q.lines[key]
		at, _ := slices.BinarySearch(line, i)
		q.lines[key] = slices.Insert(line, at, i)
		q.inLine.set(i, true)
	}
}

// release records that a cluster has released its slots.
func (q *startQueue) release(c *Cluster) { q.freed = slices.AppendSeq(q.freed, q.s.slots.keys(c)) }

// next returns the first cluster from an index whose result may differ from the remembered one, or noIndex.
func (q *startQueue) next(from int) int {
	if !q.s.slots.waveHasRoom() {
		return q.eligible.next(from)
	}
	q.timed.refresh(q.s, q.reset)
	for _, key := range q.freed {
		if line := q.lines[key]; len(line) > 0 && !q.s.slots.full(key, "") {
			q.due.set(line[0], true) // The others follow when it leaves the line.
		}
	}
	q.freed = q.freed[:0]
	return q.due.next(from)
}

// start adds the clusters that start now to starts, and returns the wait of the wave.
func (q *startQueue) start(starts map[int]bool) *Waiting {
	s := q.s
	if q.stoppedAt = 0; q.pending.next(0) == noIndex {
		return nil
	}
	if why, _ := s.gates().shared.firstWait(s, nil); why != nil {
		return why
	}
	defer func() {
		if q.timed.polled.next(0) < q.stoppedAt {
			s.pollNextMinute()
		}
	}()
	for q.stoppedAt = q.next(0); q.stoppedAt != noIndex; q.stoppedAt = q.next(q.stoppedAt + 1) {
		i := q.stoppedAt
		why, scope := s.gates().own.firstWait(s, &s.Clusters[i])
		if scope == ScopeWave {
			return why
		}
		if q.forget(i); why != nil {
			q.remember(i, why, scope)
			continue
		}
		starts[i] = true
		s.startCluster(&s.Clusters[i])
		q.setPending(i, false)
	}
	return q.summary(starts)
}

// summary returns the wait of the wave, for which the first cluster of each group represents the others.
func (q *startQueue) summary(starts map[int]bool) *Waiting {
	q.groups = slices.DeleteFunc(q.groups, func(g waitGroup) bool { return g.count == 0 })
	slices.SortFunc(q.groups, func(a, b waitGroup) int { return cmp.Compare(a.clusters.next(0), b.clusters.next(0)) })
	var sum waitSummary
	for _, g := range q.groups {
		i := g.clusters.next(0)
		if c, why := &q.s.Clusters[i], q.individualWaits[i]; why != nil {
			sum.add(why.withCluster(c.Path), g.count)
		} else if why := q.waitInTurn(i, starts); why != nil {
			sum.add(why, g.count)
		}
	}
	return sum.waiting()
}

// waitInTurn returns the wait of a cluster as it was before later clusters started.
func (q *startQueue) waitInTurn(i int, starts map[int]bool) *Waiting {
	s := q.s
	forLater := func(count func(*Cluster, *decisionTime)) {
		for k := range starts {
			if k > i {
				count(&s.Clusters[k], s.decisionTime)
			}
		}
	}
	forLater(s.slots.release)
	why, _ := q.withinWave.firstWait(s, &s.Clusters[i])
	forLater(s.slots.take)
	return why
}

// holds reports whether a cluster has an individual wait that the upgrade controller does not report itself.
func (q *startQueue) holds(i int) bool {
	return i < q.stoppedAt && q.individual.has(i) && !ReasonIs(q.individualWaits[i].Reason, ReleasesSlot)
}

// held is the equivalent of rolloutSnapshot.pendingClusterWaits.
func (q *startQueue) held() (waits []ClusterWait) {
	for i := q.individual.next(0); i < q.stoppedAt && len(waits) < MaxClusterWaits; i = q.individual.next(i + 1) {
		if c := &q.s.Clusters[i]; q.holds(i) {
			waits = append(waits, ClusterWait{c.ID, c.Path, *q.individualWaits[i]})
		}
	}
	return waits
}
