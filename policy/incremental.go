// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"
	"slices"
	"time"
)

// Incremental returns the decisions of Decide at a cost that depends on the changed clusters rather than on the fleet. It keeps
// the snapshot of a decision up to date, and applies the same rules to it. The result for a cluster is reused until the cluster
// or the cause of its wait changes. A window boundary, a failure, a trial, or a change of the phase or wave ends the Incremental, and
// the caller then uses Decide.
type Incremental struct {
	s     *rolloutSnapshot
	phase Phase
	// changed lists the clusters that must be recounted.
	changed []int
	tally   *tally
	queue   *startQueue
	// holds are the waits of started clusters for their schedules. reporting has these clusters and those that report a wait
	// themselves. listed is a buffer for clusterWaits.
	holds             map[int]*Waiting
	reporting, listed indexSet
	finalChecks       string
	// windows is nil until Missed is called.
	windows *windowUse
}

// NewIncremental continues after a decision whose intents have been applied to the fleet. It returns nil if the state of the
// rollout requires Decide. The caller modifies nothing but the elements of f.Clusters, and calls Changed for each. Their checks,
// and the health of those that have succeeded, must stay the same. For the changes of other rollouts, see ChangedElsewhere.
func NewIncremental(f Fleet, d *Decision, now time.Time) *Incremental {
	if !slices.Contains([]Phase{PhaseProgressing, PhaseCatchingUp}, d.Phase) {
		return nil
	}
	s := newRolloutSnapshot(f, now)
	if w := s.wave(); w == nil || w.Name != d.Current || s.isolated != nil || s.incomplete != nil || !s.hasStableEvidence() {
		return nil
	}
	if slices.ContainsFunc(s.gates().own, func(g *startGate) bool { return g.needsFullDecisions }) {
		return nil
	}
	n := &Incremental{
		s: s, phase: d.Phase, tally: newTally(s), queue: newStartQueue(s), holds: map[int]*Waiting{},
		reporting: newIndexSet(len(f.Clusters)), listed: newIndexSet(len(f.Clusters)), finalChecks: s.finalChecksText(d.Phase),
	}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if s.needsFullDecisions(c) {
			return nil
		}
		if c.InFlight() || s.reportsWait(i, true) {
			n.Changed(i)
		}
	}
	s.waitingSchedules() // A window that they miss ends the Incremental, too.
	s.Members = maps.Clone(s.Members)
	for name, m := range s.Members { // From here on, only byMember is updated.
		s.slots.byMember[name], m.Active = s.slots.inMember(name), 0
		s.Members[name] = m
	}
	s.schedules.recheckAll()
	return n
}

// needsFullDecisions reports whether a cluster has a wait that an Incremental does not track.
func (s *rolloutSnapshot) needsFullDecisions(c *Cluster) bool {
	// An expedited rollout needs no exception: it only has other soaks and schedules, until a time at which the Incremental expires.
	isHastened := c.Urgent != nil || s.OthersAwaitCatchUp
	return isHastened || s.hasMoved || s.usesRareWindow(c) || s.stages.mayChange(c, s.now)
}

// hasStableEvidence reports whether only a change of one of its own clusters, or Expired, changes the evidence about an artifact.
func (s *rolloutSnapshot) hasStableEvidence() bool {
	if !slices.ContainsFunc(s.artifacts.all, func(a *artifact) bool { return !a.passed() }) {
		return true
	}
	resumes := func(a *artifact) bool { return a.first != nil && s.resumesTrial(a.first) }
	return s.soaking() == nil && len(s.Trials.Checks) == 0 && !slices.ContainsFunc(s.artifacts.all, resumes)
}

// affectsEvidence reports whether a change of a cluster can change which other clusters the start rule allows.
func (s *rolloutSnapshot) affectsEvidence(i int) bool {
	c := &s.Clusters[i]
	if s.rare[c] || !s.failsUntil(c).IsZero() {
		return true
	}
	a := s.artifacts.of(c)
	if s.inCanaryWave(c) { // The wave blocks the others, so only the first canary changes the stored state.
		return a.Name != "" && a.stored.Cluster == ""
	}
	return !s.isCleared(a)
}

// Changed records that the cluster with this index was modified.
func (n *Incremental) Changed(i int) { n.changed = append(n.changed, i) }

// ChangedElsewhere records that a cluster of another rollout has taken (1) or released (-1) its slots. The caller updates
// Limit.Elsewhere before the next step, and passes the new Fleet.BesideActive.
func (n *Incremental) ChangedElsewhere(c *Cluster, slots, besideActive int) {
	n.s.slots.byMember[c.Member] += slots
	n.s.BesideActive = besideActive
	n.queue.freed = append(n.queue.freed, slotKey{memberLimit, c.Member})
	for k := range n.s.Limits {
		for _, group := range c.Groups { // The other rollout may order its limits differently.
			n.queue.freed = append(n.queue.freed, slotKey{k, group})
		}
	}
}

// InFlight returns how many clusters are in progress, including those that the last step started.
func (n *Incremental) InFlight() int { return n.s.slots.taken }

// Expired reports whether time alone has ended the Incremental.
func (n *Incremental) Expired(now time.Time) bool {
	return !n.s.recheck.IsZero() && !now.Before(n.s.recheck)
}

// Increment is the part of a Decision that concerns changed and starting clusters.
type Increment struct {
	// Clusters are their indexes, in ascending order.
	Clusters []int
	Intents  []IntentChange
	Held     []ClusterWait
	Recheck  time.Time
	// Unusual is set if the wave or a cluster waits for a reason that is not Routine.
	Unusual bool
}

// Next makes a decision, and returns only what a simulation needs of it: the intents, the holds, and whether any wait is unusual.
func (n *Incremental) Next(now time.Time) (Increment, bool) {
	d, clusters, ok := n.Decide(now)
	unusual := d.Waiting != nil && !ReasonIs(d.Waiting.Reason, Routine) ||
		slices.ContainsFunc(d.ClusterWaits, func(w ClusterWait) bool { return !ReasonIs(w.Waiting.Reason, Routine) })
	return Increment{Clusters: clusters, Intents: d.Intents, Held: d.Held, Recheck: d.Recheck, Unusual: unusual}, ok
}

// Decide returns the next decision, and the indexes of the changed and starting clusters in ascending order. Held may omit
// other clusters, CheckRuns and Missed are empty, and Recheck may be early. If Decide returns false, the
// Incremental must not be used again.
func (n *Incremental) Decide(now time.Time) (d Decision, clusters []int, ok bool) {
	s := n.s
	if n.Expired(now) {
		return d, nil, false
	}
	s.now, s.poll, s.runs, s.slots.starting = now, time.Time{}, nil, 0
	slices.Sort(n.changed)
	clusters, n.changed = slices.Clone(slices.Compact(n.changed)), n.changed[:0]
	status, ok := n.update(clusters)
	if !ok {
		return d, nil, false
	}
	d = s.decision(status)
	d.Message += n.finalChecks
	starts := map[int]bool{}
	d.Waiting = n.queue.start(starts)
	d.Begins = s.waveStarts(starts)
	for i := range starts {
		if s.affectsEvidence(i) {
			return d, nil, false
		}
		n.tally.slotted.set(i, true)
		clusters = append(clusters, i)
	}
	slices.Sort(clusters)
	clusters = slices.Compact(clusters)
	for _, i := range clusters {
		why := s.intentOf(status, i, starts[i], &d.Intents, &d.Held)
		if delete(n.holds, i); why != nil {
			n.holds[i] = why
		}
		n.reporting.set(i, why != nil || s.reportsWait(i, true))
		s.recheckAt(n.reportedUntil(i))
	}
	if slices.ContainsFunc(clusters, n.queue.holds) {
		d.Held = append(d.Held, n.queue.held()...)
	}
	d.ClusterWaits, d.MoreClusterWaits = n.clusterWaits()
	if len(starts) == 0 {
		d.Waiting = s.idleWait(d.Waiting, d.ClusterWaits)
	}
	s.schedules.recheckAll()
	d.Waves[s.current].Waiting, d.Recheck = d.Waiting, Earlier(s.recheck, s.poll)
	return d, clusters, true
}

// update applies the changes of clusters to the snapshot. It returns false if the phase or the current wave may be different.
func (n *Incremental) update(clusters []int) (state, bool) {
	s := n.s
	for _, i := range clusters {
		if s.affectsEvidence(i) || !n.tally.recount(i) {
			return state{}, false
		}
		if n.tally.updateSlots(i) {
			n.queue.release(&s.Clusters[i])
		}
		n.queue.reset(i)
		if n.windows != nil {
			n.windows.update(i)
		}
	}
	// Each step measures the soaks again, so their ends do not expire the snapshot.
	expires := s.recheck
	s.measureSoaks()
	s.poll, s.recheck = s.recheck, expires
	if n.tally.deadlineChanged() || s.complete() {
		return state{}, false
	}
	// The other rules of rolloutSnapshot.state depend on changes that recount rejects.
	for _, rule := range []func(*rolloutSnapshot) *state{canaryTimedOut, soakCheckFailed, deadlineExceeded, nothingVerified} {
		if rule(s) != nil {
			return state{}, false
		}
	}
	status := s.progress()
	return status, status.phase == n.phase
}

// reportedUntil returns when the wait that a cluster reports expires, or zero.
func (n *Incremental) reportedUntil(i int) time.Time {
	if n.holds[i] != nil || !n.reporting.has(i) {
		return time.Time{}
	}
	return n.s.Clusters[i].Until
}

// clusterWaits returns the first entries of rolloutSnapshot.clusterWaits, and the number of the others.
func (n *Incremental) clusterWaits() (waits []ClusterWait, more int) {
	more = n.listed.union(n.reporting, n.queue.individual, n.queue.stoppedAt)
	waits = slices.Grow(waits, min(more, MaxClusterWaits))
	for i := -1; more > 0 && len(waits) < MaxClusterWaits; more-- {
		i = n.listed.next(i + 1)
		c, why := &n.s.Clusters[i], n.holds[i]
		if why == nil && i < n.queue.stoppedAt {
			why = n.queue.individualWaits[i]
		}
		if why == nil {
			why = n.s.reported(c)
		}
		waits = append(waits, ClusterWait{c.ID, c.Path, *why})
	}
	return waits, more
}
