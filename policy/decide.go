// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"time"
)

// Decide computes the phase of a rollout, the intents to write and the reasons why other clusters wait. For the same Fleet,
// the result is the same at any time before Recheck. Calling it again after the intents are written starts no cluster twice.
func Decide(f Fleet, now time.Time) Decision {
	s := newRolloutSnapshot(f, now)
	status := s.state()
	d := s.decision(status)
	d.Message += s.finalChecksText(status.phase)
	status = s.effectiveState(status)
	starts, waits := map[int]bool{}, map[int]*Waiting{}
	// These clusters get free slots before those of the current wave, and a retried one starts even in a halted rollout.
	s.startOutsideWave(status, starts, waits)
	begins := status.phase == PhaseProgressing || status.phase == PhaseCatchingUp
	if begins {
		d.Waiting = s.start(starts, waits)
		d.Begins = s.waveStarts(starts)
	}
	d.Intents, d.Held = s.intents(status, starts, waits)
	if !status.phase.final() {
		clusters := s.clusterWaits(waits, begins)
		switch {
		case !begins:
			d.Waiting = s.stoppedWait(status, waits)
		case len(starts) == 0:
			d.Waiting = s.idleWait(d.Waiting, clusters)
		}
		s.releaseCandidates()
		d.MoreClusterWaits = max(0, len(clusters)-MaxClusterWaits)
		d.ClusterWaits = clusters[:len(clusters)-d.MoreClusterWaits]
		d.Held = append(d.Held, s.pendingClusterWaits(waits)...)
	}
	if status.phase.continues() {
		d.Waves[s.current].Waiting = d.Waiting
	}
	if d.Current != "" && (d.Phase.continues() || d.Phase == PhasePaused) {
		d.Missed = s.missed(s.waitingSchedules(), (*wave).used)
	}
	checking := s.requestChecks(status.phase)
	// A cluster that is unreachable cannot be cleaned up, and must not keep the rollout from ending.
	d.Ended = status.phase.final() && s.slots.taken == s.slots.unreachable && !checking && !s.awaitsWithdrawal() && !s.awaitsRemoval()
	d.CheckRuns = s.runs
	d.TrialChanges = s.trialChanges
	d.Recheck = Earlier(s.recheck, s.poll)
	return d
}

// awaitsRemoval reports whether the status of a cluster does not show yet that it has left the policy. The record of the rollout needs that.
func (f *Fleet) awaitsRemoval() bool {
	return f.findCluster(func(c *Cluster) bool { return c.Unselected && c.Reason != ReasonUnselected }) != nil
}

// decision returns a Decision with the state of the rollout and of its waves.
func (s *rolloutSnapshot) decision(status state) Decision {
	d := Decision{Phase: status.phase, Reason: status.reason, Message: status.message, Verified: s.verified, Waves: s.waveStates(status.phase)}
	d.FrozenByName = exemptions{s}.countFrozenByName()
	if w := s.wave(); w != nil {
		d.Current = w.Name
	}
	d.AwaitsHealthOf = s.awaitedHealth()
	d.Artifacts = s.artifactStates(status.phase)
	d.SupersedableUntil = s.supersedableUntil(status.phase)
	return d
}

// stoppedWait is the wait of a rollout that starts no cluster. A halt requires action, unless a retry may end it.
func (s *rolloutSnapshot) stoppedWait(status state, waits map[int]*Waiting) *Waiting {
	if hold := s.CatalogHold; hold != nil && status.reason == ReasonRetrying {
		return wait(hold.Reason, "%s", hold.Message)
	}
	if s.incomplete != nil && status.reason == ReasonRetrying { // no retry can start
		return s.incomplete
	}
	w := wait(status.reason, "%s", status.message)
	if hold := s.CatalogHold; hold != nil && status.reason == ReasonVersionSuspended {
		w.RequiresAction = hold.RequiresAction
		if s.now.Before(hold.Until) {
			s.recheckAt(hold.Until)
			w.Until = hold.Until
			w.RequiresAction = false
		}
	}
	w.RequiresAction = w.RequiresAction || status.phase == PhaseHalted && (status.reason != ReasonRetrying || s.retryBlocked(waits))
	return w
}

// intents returns the changed intents and the held clusters. If a calendar or Freeze holds a started cluster, the reason is
// added to waits under the cluster's index.
func (s *rolloutSnapshot) intents(status state, starts map[int]bool, waits map[int]*Waiting) (changes []IntentChange,
	held []ClusterWait,
) {
	for i := range s.Clusters {
		if why := s.intentOf(status, i, starts[i], &changes, &held); why != nil {
			waits[i] = why
		}
	}
	return changes, held
}

// intentOf appends the cluster's intent to changes if it differs, and the cluster to held if it is held. It returns a wait
// if a calendar or Freeze causes the hold.
func (s *rolloutSnapshot) intentOf(status state, i int, starts bool, changes *[]IntentChange, held *[]ClusterWait) *Waiting {
	c := &s.Clusters[i]
	if !starts && c.keepsIntent() {
		if hold := cmp.Or(s.proposalHold(status, c), s.gates().deferral(s, c)); hold != nil && c.intent() == Wait {
			*held = append(*held, ClusterWait{c.ID, c.Path, *hold})
		}
		return nil
	}
	want, until, why := s.schedules.nextIntent(status, c, starts)
	if s.givesUpSlot(c, want) {
		want, until = Wait, time.Time{}
	}
	if want != c.intent() || want == Run && !until.Equal(c.NotAfter) {
		*changes = append(*changes, IntentChange{c.ID, want, until})
	}
	if hold := s.proposalHold(status, c); hold != nil && (want == Hold || want == Wait) {
		*held = append(*held, ClusterWait{c.ID, c.Path, *hold})
	} else if want == Hold && !c.Phase.Ended() {
		*held = append(*held, ClusterWait{c.ID, c.Path, status.holdReason(why)})
	}
	return why
}

// givesUpSlot reports whether a cluster returns to the intent Wait instead of getting another one.
func (s *rolloutSnapshot) givesUpSlot(c *Cluster, next Intent) bool {
	if next != Withdraw && s.makesWay(&s.Fleet, c) != nil {
		return true
	}
	return next == Hold && s.yieldsSlot(c)
}

// holdReason returns why a cluster is held: the wait for its schedule if there is one, and otherwise the state of the
// rollout.
func (status state) holdReason(scheduleWait *Waiting) Waiting {
	if scheduleWait != nil {
		return *scheduleWait
	}
	return *wait(status.reason, "the rollout %s, so no further machine starts", Phrase(string(status.phase)))
}

// nextIntent returns the intent of a starting or started cluster, the start deadline for its machines, and the reason if it is
// held.
func (sc *scheduleCache) nextIntent(status state, c *Cluster, begins bool) (want Intent, until time.Time, why *Waiting) {
	stopped := status.phase == PhaseCancelled || status.phase == PhaseSuperseded
	continues := status.phase.continues() || status.reason == ReasonRetrying && c.Retries > 0
	switch {
	case begins:
		return sc.runOrHold(c)
	case c.toSkip(), c.Phase == Failed, stopped && !c.Phase.Ended():
		return Withdraw, time.Time{}, nil
	case c.Phase == Deferred, c.blocked(): // No upgrade was requested.
		return Wait, time.Time{}, nil
	case c.Phase.Ended():
		return c.intent(), c.NotAfter, nil
	case continues:
		return sc.runOrHold(c)
	default:
		return Hold, c.NotAfter, nil
	}
}

// runOrHold lets a cluster continue while its schedule allows it (invariant "Stop between machines"). Otherwise the cluster is
// held and keeps its slot, with two exceptions: a pending cluster returns to Wait and releases its slot, and a cluster that
// is being verified keeps its intent.
func (sc *scheduleCache) runOrHold(c *Cluster) (want Intent, until time.Time, why *Waiting) {
	if c.Phase == Verifying && c.intent() == Run {
		return Run, c.NotAfter, nil
	}
	h := sc.of(c)
	why, until = sc.mayContinue(c)
	switch {
	case c.pending() && (why != nil || h.noStart != nil):
		return Wait, time.Time{}, nil
	case why == nil:
		return Run, until, nil
	case c.Phase == Verifying:
		return c.intent(), c.NotAfter, nil
	default:
		return Hold, c.NotAfter, why
	}
}

// keepsIntent reports whether nothing but a start changes the intent of a cluster.
func (c *Cluster) keepsIntent() bool {
	return !c.toSkip() && (c.intent() == Wait || c.intent() == Withdraw)
}
