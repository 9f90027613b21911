// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// maxDecisionsNow is how many decisions may be made at one instant, in addition to one for each cluster. More than
// that is an endless loop.
const maxDecisionsNow = 100

func (r *rollout) decisionDue() bool {
	if r.abortReason != "" || r.limitReached() || r.now.Before(r.in.From) {
		return false
	}
	r.countActiveElsewhere()
	if !r.needsDecision && r.recheckDue() {
		r.confirmRecheck()
	}
	return r.needsDecision || r.recheckDue()
}

func (r *rollout) recheckDue() bool { return !r.recheck.IsZero() && !r.recheck.After(r.now) }

func (r *rollout) limitReached() bool { return r.in.Decisions > 0 && r.decisions >= r.in.Decisions }

// decide makes one decision, stores it and writes the intents.
func (r *rollout) decide() {
	if r.decideIncrementally() {
		return
	}
	r.incremental, r.outdated = nil, false
	r.updateChecks()
	before := r.fleetForWatcher()
	d := policy.Decide(r.fleet, r.now)
	r.decisions++
	stateChanged := r.apply(d)
	active := inFlight(r.fleet)
	if !stateChanged && (active > 0 || len(r.rollouts) > 1) { // Otherwise few steps follow before the next window boundary.
		r.startIncremental()
	}
	r.peak = max(r.peak, active)
	r.finishStep(Step{Before: before, Decision: d, Decided: true}, r.clusters)
}

// apply stores a decision and writes its intents. It reports whether a clock, a wave or a final phase has changed.
func (r *rollout) apply(d policy.Decision) bool {
	r.idleDecisions++
	r.lastDecision, r.recheck = d, d.Recheck
	stateChanged := r.store(d)
	r.needsDecision = r.setWaiting(d.Waiting) || stateChanged
	r.writeIntents(d)
	return stateChanged
}

// finishStep passes a decision to the watcher, and to the controllers of the clusters that it may concern.
func (r *rollout) finishStep(step Step, clusters []*rolloutCluster) {
	changed := r.writeInstructions(step.Decision, clusters)
	r.notifyWatcher(step)
	r.detectLoop(step.Decision)
	for _, rc := range changed {
		r.afterLag(rc.reconcile)
	}
}

// detectLoop stops the rollout when its decisions never settle.
func (r *rollout) detectLoop(d policy.Decision) {
	if !r.decisionsNowAt.Equal(r.now) {
		r.decisionsNowAt, r.decisionsNow = r.now, 0
	}
	r.decisionsNow++
	switch {
	case !d.Recheck.IsZero() && !d.Recheck.After(r.now):
		r.abortReason = fmt.Sprintf("the next decision is due at %s, which is not in the future", r.formatTime(d.Recheck))
	case r.decisionsNow > maxDecisionsNow+len(r.clusters):
		r.abortReason = fmt.Sprintf("the decisions do not converge: %s", d)
	}
}

// store records the state that the hub would store in its objects: clocks and final phases. It reports whether the next
// decision can be different.
func (r *rollout) store(d policy.Decision) bool {
	changed := false
	for i, state := range d.Waves {
		wave := &r.fleet.Waves[i]
		previous := *wave
		wave.SoakClock = state.SoakClock
		wave.DeadlineClock = wave.DeadlineClock.Run(state.DeadlineRuns, cmp.Or(state.DeadlineStoppedAt, r.now))
		if state.Closed && wave.ClosedAt.IsZero() {
			wave.ClosedAt = r.now
		}
		changed = changed || wave.SoakClock != previous.SoakClock || wave.DeadlineClock != previous.DeadlineClock ||
			wave.ClosedAt != previous.ClosedAt
		r.waves[i].update(state, r.now)
	}
	r.fleet.Verified = d.Verified
	changed = changed || !slices.Equal(r.fleet.Artifacts, d.Artifacts)
	r.fleet.Artifacts = d.Artifacts
	if d.Missed != nil {
		r.missed = d.Missed // only part of the decision while the wait is the same
	}
	if d.Phase == policy.PhaseHalted || d.Phase == policy.PhaseCancelled || d.Phase == policy.PhaseSuperseded {
		changed = changed || r.fleet.Stopped != d.Phase
		r.fleet.Stopped, r.fleet.StoppedReason, r.fleet.StoppedMessage = d.Phase, d.Reason, d.Message
	}
	return changed
}

// setWaiting stores the wait that is shown, and reports whether it changed.
func (r *rollout) setWaiting(w *policy.Waiting) bool {
	previous := r.fleet.LastWaiting
	if w == nil {
		r.fleet.LastWaiting = nil
		return previous != nil
	}
	shown := w.Carry(previous, r.now)
	r.fleet.LastWaiting = &shown
	return previous == nil || *previous != shown
}

// update records when a wave was complete and when its soak ended.
func (c *WaveResult) update(state policy.WaveState, now time.Time) {
	c.State = state
	if c.Complete.IsZero() && state.Closed {
		c.Complete, c.SoakedUntil = now, now
	}
	if !state.SoakUntil.IsZero() {
		c.SoakedUntil = state.SoakUntil
	}
}

// writeIntents writes the intents that change.
func (r *rollout) writeIntents(d policy.Decision) {
	for _, id := range slices.Sorted(maps.Keys(d.TrialChanges)) {
		rc, trial := r.byID[id], d.TrialChanges[id]
		r.fleet.Clusters[rc.index].Trial = trial
		rc.result.Trial = trial
		if len(rc.checks) > 0 {
			r.queue.schedule(r.now, rc.reconcile)
		}
	}
	for _, change := range d.Intents {
		rc := r.byID[change.ID]
		c := &r.fleet.Clusters[rc.index]
		r.needsDecision = true
		r.changed(rc.index)
		if r.logsAll() {
			r.logIntent(*c, change)
		}
		if c.Wave >= 0 && c.Wave < len(r.waves) && change.Intent == policy.Run && r.waves[c.Wave].Began.IsZero() {
			r.waves[c.Wave].Began = r.now
			r.fleet.Waves[c.Wave].StartedAt = r.now
		}
		if change.Intent == policy.Run {
			c.AnyTime = r.fleet.Expedite.BypassesCalendars(c, r.now)
		}
		started := c.Intent != policy.Wait && c.Intent != ""
		c.ReleasingSlot = change.Intent == policy.Wait && (started || c.ReleasingSlot)
		c.Intent, c.NotAfter = change.Intent, change.NotAfter
	}
}

// writeInstructions updates the instructions for the upgrade controller, and returns the clusters for which they changed.
func (r *rollout) writeInstructions(d policy.Decision, clusters []*rolloutCluster) []*rolloutCluster {
	holds := make(map[string]policy.Waiting, len(d.Held))
	for _, held := range d.Held {
		holds[held.ID] = held.Waiting
	}
	var changed []*rolloutCluster
	for _, rc := range clusters {
		c := &r.fleet.Clusters[rc.index]
		open := defers(c.Reason) && rc.waveOpen()
		idle := c.Intent == policy.Wait || c.Intent == "" || c.Phase == policy.Succeeded && c.Settled
		// Any other hold of an idle cluster changes only its message, which is not worth a reconcile.
		needsHold := c.Review == policy.ReviewOpen || defers(holds[c.ID].Reason) || defers(rc.written.hold.Reason)
		if idle && !needsHold && rc.written.intent == c.Intent && rc.written.waveOpen == open {
			continue
		}
		next := instructions{rc.written.generation, c.Intent, c.NotAfter, rc.nextRole(*c), holds[c.ID], open}
		if next != rc.written {
			next.generation++
			rc.written = next
			changed = append(changed, rc)
		}
	}
	return changed
}

func defers(reason string) bool { return policy.ReasonIs(reason, policy.ReleasesSlot) }

func inFlight(f policy.Fleet) int {
	count := 0
	for i := range f.Clusters {
		if f.Clusters[i].InFlight() {
			count++
		}
	}
	return count
}

// ended reports whether the rollout is in a final phase with no cluster in progress.
func (r *rollout) ended() bool {
	switch r.lastDecision.Phase {
	case policy.PhaseSucceeded, policy.PhaseCompletedWithFailures, policy.PhaseHalted, policy.PhaseCancelled,
		policy.PhaseSuperseded:
		return (!r.needsDecision || r.hubDown()) && r.idle()
	case policy.PhasePlanning, policy.PhaseAwaitingApproval, policy.PhaseProgressing, policy.PhasePaused,
		policy.PhaseCatchingUp:
	}
	return false
}

// idle reports whether no cluster is in progress. None starts after the rollout has ended.
func (r *rollout) idle() bool { return !r.endedAt.IsZero() || inFlight(r.fleet) == 0 }

// fleetForWatcher copies the fleet for Input.Watch.
func (r *rollout) fleetForWatcher() policy.Fleet {
	if r.in.Watch == nil || r.in.Brief {
		return policy.Fleet{}
	}
	f := clone(r.fleet)
	f.Limits = cloneLimits(f.Limits)
	return f
}

func (r *rollout) notifyWatcher(step Step) {
	step.Rollout, step.At, step.After, step.Began = r.in.Name, r.now, r.fleet, r.newBatches
	if r.in.Watch == nil {
		r.newBatches = r.newBatches[:0]
		return
	}
	r.newBatches = nil
	if !r.in.Brief {
		step.After = r.fleetForWatcher()
	}
	r.in.Watch(step)
}

// notifyRemaining reports the machines that started after the last decision.
func (r *rollout) notifyRemaining() {
	if len(r.newBatches) > 0 {
		r.notifyWatcher(Step{Before: r.fleetForWatcher()})
	}
}
