// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// All clusters of the first wave are deferred. None is in progress and none has failed, so the wave has nothing left to do, but it has
// not shown that the release works. If that completed it, the next and larger wave would be the first to try. A wave therefore normally
// needs a success of its own, besides staying within its failure budget. This file counts the clusters of each wave, and decides when
// that is complete. rolloutSnapshot.passed has the exceptions, such as a deferred wave after a success in an earlier one.

// wave is a Wave with the state derived from its clusters.
type wave struct {
	*Wave
	counts
	index      int
	assignment *waveAssignment
	// isCatchUp is true for the final wave, which receives the deferred clusters.
	isCatchUp bool
	// seen counts the existing clusters that were planned for the wave, and moved counts those that now belong to the catch-up
	// wave.
	seen, moved int
	// setAside counts the pending clusters that the wave does not wait for, and tolerated the failures outside its budget.
	setAside, tolerated int
	health              waveHealth
	soak                soak
	// deadline, and the number of pending clusters that are individually frozen, are computed on first use.
	deadline *deadlineClock
	frozen   *int
	// gate caches rolloutSnapshot.strictestGate.
	gate *Wave
	// valuesNote caches rolloutSnapshot.valuesNote.
	valuesNote *string
	// trialSoaksSince is when a trial that the wave waits for has started its soak, or zero.
	trialSoaksSince time.Time
}

// counts holds the number of a wave's clusters in each state. A new field must be added to counts.fields.
type counts struct {
	clusters, succeeded, failed, active, pending, deferred, settled int
	// atRisk counts the clusters in progress that can still fail.
	atRisk int
	// proposed is the part of active that awaits a merge.
	proposed int
	// held counts the clusters that occupy a slot but start no machine.
	held int
	// skipped counts skipped and withdrawn clusters. gone counts removed and ineligible ones.
	skipped, gone int
	// newerThanTarget is the part of gone that was already newer than the target.
	newerThanTarget int
	// failedBefore and goneBefore are the parts of failed and gone that precede a resume, and no longer halt the rollout.
	failedBefore, goneBefore int
	// verified is the part of succeeded that shows that the upgrade works (see Fleet.countsAsEvidence).
	verified int
	// startedInWave counts the clusters that started without an UpgradeNow action.
	startedInWave int
}

func (s *rolloutSnapshot) addTo(w *counts, c *Cluster) {
	w.add(c, c.InFlight(), s.endedBeforeResume(c))
	if s.countsAsEvidence(c) {
		w.verified++
	}
}

func (n *counts) add(c *Cluster, inFlight, beforeResume bool) {
	n.clusters++
	if c.Urgent == nil && c.hasStarted(inFlight) {
		n.startedInWave++
	}
	if inFlight {
		n.addInFlight(c)
	}
	if beforeResume {
		n.addEndedBeforeResume(c)
	}
	if c.settled() {
		n.settled++
	}
	switch c.Phase {
	case Succeeded:
		n.succeeded++
	case Failed:
		n.failed++
	case Deferred:
		n.deferred++
	case Skipped:
		n.skipped++
	case Ineligible:
		n.gone++
		n.newerThanTarget++
	case Removed:
		n.gone++
	case Pending, Progressing, Verifying, Holding, "":
		if !inFlight && c.pending() {
			n.pending++
		}
	}
}

// hasStarted reports whether any machine of the cluster may have been upgraded.
func (c *Cluster) hasStarted(inFlight bool) bool {
	return inFlight || c.Phase == Succeeded || c.Phase == Failed
}

func (n *counts) addInFlight(c *Cluster) {
	n.active++
	if c.Review == ReviewOpen {
		n.proposed++
	}
	if !c.Phase.Ended() {
		n.atRisk++
	}
	if c.Phase == Holding || c.blocked() {
		n.held++
	}
}

func (n *counts) addEndedBeforeResume(c *Cluster) {
	switch {
	case c.Phase == Failed:
		n.failedBefore++
	case c.unsuccessful():
		n.goneBefore++
	}
}

// final counts the clusters in a terminal phase.
func (n *counts) final() int { return n.succeeded + n.failed + n.skipped + n.gone }

// started reports whether a cluster of the wave has started without an UpgradeNow action.
func (w *wave) started() bool { return w.startedInWave > 0 || !w.StartedAt.IsZero() }

// overBudget reports whether the failures since the last resume exceed maxFailures.
func (w *wave) overBudget() bool { return w.countedFailures() > w.MaxFailures }

func (w *wave) countedFailures() int { return w.failed - w.failedBefore - w.tolerated }

// completionRules decide whether the current wave is complete, so that the next one may start
// (invariant "Fixed membership"). The first rule that applies wins.
var completionRules = [...]func(s *rolloutSnapshot, w *wave) (complete, applies bool){
	awaitsTrial,
	func(s *rolloutSnapshot, w *wave) (bool, bool) { return w.isCatchUp && s.caughtUp(), w.isCatchUp },
	// A closed wave stays closed, even if one of its clusters recovers.
	func(_ *rolloutSnapshot, w *wave) (bool, bool) { return true, !w.ClosedAt.IsZero() },
	func(s *rolloutSnapshot, w *wave) (bool, bool) {
		return w.clusters == 0 && w.ended(s.schedules), w.clusters == 0
	},
	awaitsSoak,
	lacksEvidence,
	canariesFinished,
	// The clusters may be deferred only because the hub is isolated, so they keep their place.
	func(s *rolloutSnapshot, w *wave) (bool, bool) { return false, s.isolated != nil && w.deferred > 0 },
}

// awaitsSoak keeps a wave open during an earlier wave's soak, even if UpgradeNow has already upgraded its clusters.
func awaitsSoak(s *rolloutSnapshot, w *wave) (complete, applies bool) {
	return false, !w.started() && s.soaking() != nil
}

func lacksEvidence(s *rolloutSnapshot, w *wave) (complete, applies bool) {
	return false, w.overBudget() || w.verified == 0 && !s.passed(w)
}

func canariesFinished(s *rolloutSnapshot, w *wave) (complete, applies bool) {
	finished := func(c *Cluster) bool {
		if c.unsuccessful() && s.endedBeforeResume(c) {
			return true
		}
		return c.Phase == Succeeded || c.Phase == Skipped || s.isPassedOver(c)
	}
	return w.Canary && w.ended(s.schedules) && w.allMatch(finished), w.Canary
}

// complete reports whether the current wave is complete.
func (s *rolloutSnapshot) complete() bool {
	w := &s.waves[s.current]
	for _, rule := range completionRules {
		if complete, applies := rule(s, w); applies {
			return complete
		}
	}
	return w.ended(s.schedules) || w.DeadlineContinue && w.overdue(s.schedules)
}

// passed reports whether a wave is complete although this rollout has upgraded none of its clusters. If some were deferred, frozen by name
// or upgraded by other means, or all are past the target, that requires an earlier success or that no cluster is left. If an operator has skipped all, it requires an earlier
// success, and so do failures within maxFailures. Otherwise the rollout halts, and can be resumed unless a cluster has failed.
func (s *rolloutSnapshot) passed(w *wave) bool {
	if w.ended(s.schedules) && s.passesOverWave(w) {
		return true
	}
	upgraded := slices.ContainsFunc(s.waves[:w.index], func(e wave) bool { return e.verified > 0 })
	if ended := w.ended(s.schedules); !ended || w.failed > 0 {
		return ended && upgraded && w.deferred == 0 && w.failed-w.tolerated <= w.MaxFailures
	}
	earlier := upgraded || len(s.Verified) > 0
	passesOverFrozen := earlier && !w.Canary && (exemptions{s}).hasClusterFrozenByName(w)
	return passesOverFrozen || s.passedWithoutFailures(w, earlier)
}

func (s *rolloutSnapshot) passedWithoutFailures(w *wave, earlier bool) bool {
	if w.deferred+w.succeeded == 0 {
		if w.newerThanTarget == w.clusters && !w.Canary && (earlier || s.notStarted == 0) {
			return true
		}
		skipped, resumed := w.allMatch(func(c *Cluster) bool { return c.Skip }), w.allMatch(s.endedBeforeResume)
		if w.Canary { // Another cluster then runs the trial.
			return skipped && resumed
		}
		return resumed || earlier && skipped
	}
	return earlier && !w.Canary || w.deferred == 0 && s.notStarted == 0
}

// allMatch reports whether all clusters of a wave meet a condition.
func (w *wave) allMatch(is func(*Cluster) bool) bool {
	for _, c := range w.all() {
		if !is(c) {
			return false
		}
	}
	return true
}

// ended reports whether every planned cluster has finished or is deferred, and was cleaned up. The wave does not wait for
// individually frozen clusters, whereas a Freeze of all clusters stops the wave itself.
func (w *wave) ended(sc *scheduleCache) bool {
	if w.seen < w.Planned {
		return false
	}
	left := w.clusters - w.settled - w.setAside
	if left == 0 || len(sc.fleet.Freezes) == 0 {
		return left == 0
	}
	if w.frozen == nil {
		w.frozen = new(int)
		for _, c := range w.all() {
			if c.notStarted() && sc.frozenIndividually(c.ID) {
				*w.frozen++
			}
		}
	}
	return left == *w.frozen
}

func (s *rolloutSnapshot) waveStates(phase Phase) []WaveState {
	states := make([]WaveState, len(s.waves))
	var turn *Waiting
	if phase.continues() {
		turn = s.wave().waitForWave()
	}
	for i := range s.waves {
		states[i] = s.waveState(i, phase)
		if i > s.current && states[i].Phase == WaveWaiting {
			states[i].Waiting = turn
		}
	}
	return states
}

// waitForWave returns the wait that later waves report until this one is complete.
func (w *wave) waitForWave() *Waiting {
	if w.Canary {
		return wait(ReasonWaitingForWave, "the canaries must finish first")
	}
	return wait(ReasonWaitingForWave, "wave %s must finish first", w.Name)
}

func (s *rolloutSnapshot) waveState(i int, phase Phase) WaveState {
	w := &s.waves[i]
	gate := s.strictestGate(w)
	state := WaveState{
		Name: w.Name, Phase: s.wavePhase(i, phase), Planned: w.Planned, Succeeded: w.succeeded, Failed: w.failed,
		Active: w.active, Pending: w.pending, Skipped: w.skipped + w.gone, Deferred: w.deferred + w.moved,
		Approvals: gate.ApprovalsNeeded(), Closed: i < s.current, UpgradedElsewhere: w.succeeded - w.verified,
	}
	if w.isCatchUp {
		state.Planned = w.clusters
	}
	state.ApprovedBy, _ = s.approvals(w, gate)
	state.Approved = len(state.ApprovedBy)
	state.Rejections = s.keptRejections(w.Name, s.decisionTime)
	if i < s.current {
		state.SoakClock, state.SoakUntil, state.Soaking = w.soak.clock, w.soak.until, !w.soak.over
	}
	if i == s.current && w.Deadline > 0 {
		clock := w.deadlineClock(s.schedules)
		state.DeadlineRuns, state.DeadlineStoppedAt = clock.runs && phase.continues(), clock.stopped
		if passes := w.deadlineExpiry(); state.DeadlineRuns && s.now.Before(passes) {
			s.recheckAt(passes)
			state.DeadlineAt = passes
		}
	}
	return state
}

func (s *rolloutSnapshot) wavePhase(i int, phase Phase) WavePhase {
	w := &s.waves[i]
	empty := w.seen == 0 && w.Planned == 0
	if w.isCatchUp {
		empty = w.clusters == 0 && i < s.current
	}
	switch {
	case empty:
		return WaveEmpty
	case i < s.current:
		return WaveSucceeded
	case w.isCatchUp && (i > s.current || s.soaking() != nil):
		return WaveWaiting
	case i == s.current && phase == PhaseHalted:
		return WaveHalted
	case w.started():
		return WaveProgressing
	default:
		return WaveWaiting
	}
}
