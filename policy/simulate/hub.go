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
	"github.com/windlass-dev/windlass/policy/cluster"
)

// maxDecisionsNow is how many decisions may be made at one instant, in addition to one for each cluster. More than
// that is an endless loop.
const maxDecisionsNow = 100

func (r *rollout) decisionDue() bool {
	if r.abortReason != "" || r.limitReached() || r.now.Before(r.in.From) {
		return false
	}
	if len(r.rollouts) > 1 {
		r.countActiveElsewhere()
	}
	return r.needsDecision || !r.recheck.IsZero() && !r.recheck.After(r.now)
}

func (r *rollout) limitReached() bool { return r.in.Decisions > 0 && r.decisions >= r.in.Decisions }

// decide makes one decision, stores it and writes the intents.
func (r *rollout) decide() {
	if r.decideIncrementally() {
		return
	}
	r.incremental, r.outdated = nil, false
	r.updateChecks()
	r.countActiveElsewhere()
	before := r.fleetForWatcher()
	d := policy.Decide(r.fleet, r.now)
	r.decisions++
	r.idleDecisions++
	r.lastDecision, r.recheck = d, d.Recheck
	stateChanged := r.store(d)
	r.needsDecision = r.setWaiting(d.Waiting) || stateChanged
	r.writeIntents(d)
	changed := r.writeInstructions(d, r.clusters)
	if !stateChanged {
		r.startIncremental()
	}
	r.peak = max(r.peak, inFlight(r.fleet))
	r.notifyWatcher(Step{Before: before, Decision: d, Decided: true})
	r.detectLoop(d)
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
		r.abortReason = fmt.Sprintf("the next decision is due at %s, which is not in the future", formatTime(d.Recheck))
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
		was := *wave
		wave.SoakClock = state.SoakClock
		wave.DeadlineClock = wave.DeadlineClock.Run(state.DeadlineRuns, cmp.Or(state.DeadlineStoppedAt, r.now))
		if state.Closed && wave.ClosedAt.IsZero() {
			wave.ClosedAt = r.now
		}
		changed = changed || wave.SoakClock != was.SoakClock || wave.DeadlineClock != was.DeadlineClock ||
			wave.ClosedAt != was.ClosedAt
		r.waves[i].update(state, r.now)
	}
	r.fleet.Proven = d.Proven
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
	was := r.fleet.LastWaiting
	if w == nil {
		r.fleet.LastWaiting = nil
		return was != nil
	}
	shown := w.Carry(was, r.now)
	r.fleet.LastWaiting = &shown
	return was == nil || *was != shown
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
	for _, change := range d.Intents {
		rc := r.byID[change.ID]
		c := &r.fleet.Clusters[rc.index]
		r.needsDecision = true
		r.changed(rc.index)
		r.logIntent(*c, change)
		if c.Wave >= 0 && c.Wave < len(r.waves) && change.Intent == policy.Run && r.waves[c.Wave].Began.IsZero() {
			r.waves[c.Wave].Began = r.now
			r.fleet.Waves[c.Wave].StartedAt = r.now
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
		open := policy.ReasonIs(c.Reason, policy.ReleasesSlot) && rc.waveOpen()
		idle := c.Intent == policy.Wait || c.Intent == ""
		if idle && rc.written.intent == c.Intent && rc.written.waveOpen == open {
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

// countActiveElsewhere updates the fleet's view of other rollouts: their clusters in progress per management cluster and per
// limit, and their precedence on shared clusters.
func (r *rollout) countActiveElsewhere() {
	active := maps.Clone(r.activeElsewhere)
	for _, other := range r.rollouts {
		for i := range other.fleet.Clusters {
			if other.fleet.Clusters[i].InFlight() {
				active[other.fleet.Clusters[i].Member]++
			}
		}
	}
	for name, m := range r.fleet.Members {
		r.needsDecision = r.needsDecision || m.Active != active[name] && len(r.rollouts) > 1
		m.Active = active[name]
		r.fleet.Members[name] = m
	}
	if len(r.rollouts) > 1 {
		r.countOtherRollouts()
	}
}

// countOtherRollouts updates limits and competing rollouts. It is needed only when several rollouts run.
func (r *rollout) countOtherRollouts() {
	inOtherSteps := 0
	for _, other := range r.rollouts {
		if other != r && r.in.Step != "" && other.in.Name == r.in.Name {
			inOtherSteps += inFlight(other.fleet)
		}
	}
	r.needsDecision, r.fleet.BesideActive = r.needsDecision || inOtherSteps != r.fleet.BesideActive, inOtherSteps
	for i := range r.fleet.Limits {
		limit := &r.fleet.Limits[i]
		others := r.activeInOtherRollouts(i, limit.Label)
		r.needsDecision = r.needsDecision || !maps.Equal(others, limit.Elsewhere)
		limit.Elsewhere = others
	}
	for i := range r.fleet.Clusters {
		c := &r.fleet.Clusters[i]
		competingRollout := r.competingRollout(c.Path)
		r.needsDecision = r.needsDecision || (competingRollout == nil) != (c.Rival == nil)
		c.Rival = competingRollout
	}
}

// activeInOtherRollouts counts, by group, the clusters that other rollouts have in progress under the limit with this label.
func (r *rollout) activeInOtherRollouts(limit int, label string) map[string]int {
	counts := map[string]int{}
	maps.Copy(counts, r.in.Fleet.Limits[limit].Elsewhere)
	for _, other := range r.rollouts {
		i := slices.IndexFunc(other.fleet.Limits, func(l policy.Limit) bool { return l.Label == label })
		if other == r || i < 0 || r.in.Step != "" && other.in.Name != r.in.Name {
			continue
		}
		for _, c := range other.fleet.Clusters {
			if c.InFlight() && i < len(c.Groups) {
				counts[c.Groups[i]]++
			}
		}
	}
	return counts
}

// competingRollout returns a rollout with precedence that is about to upgrade the same cluster, or nil.
func (r *rollout) competingRollout(path string) *policy.Rival {
	for _, other := range r.rollouts {
		rc := other.byPath[path]
		if other != r && rc != nil && hasPrecedence(other, r) && other.isAboutToUpgrade(rc) {
			return &policy.Rival{Rollout: other.in.Name, Priority: other.in.Priority}
		}
	}
	return nil
}

// hasPrecedence reports whether r has precedence over other, by priority and then by input order.
func hasPrecedence(r, other *rollout) bool {
	if r.in.Priority != other.in.Priority {
		return r.in.Priority > other.in.Priority
	}
	return slices.Index(r.rollouts, r) < slices.Index(r.rollouts, other)
}

// isAboutToUpgrade reports whether the rollout is at the wave of this cluster, and the cluster is not done.
func (r *rollout) isAboutToUpgrade(rc *rolloutCluster) bool {
	c := r.fleet.Clusters[rc.index]
	phase := r.lastDecision.Phase
	if phase != policy.PhaseProgressing && phase != policy.PhaseCatchingUp || cluster.Final(c.Phase) {
		return false
	}
	return c.Wave >= 0 && c.Wave < len(r.fleet.Waves) && r.fleet.Waves[c.Wave].Name == r.lastDecision.Current
}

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
		return (!r.needsDecision || r.hubDown()) && inFlight(r.fleet) == 0
	case policy.PhasePlanning, policy.PhaseAwaitingApproval, policy.PhaseProgressing, policy.PhasePaused,
		policy.PhaseCatchingUp:
	}
	return false
}

// fleetForWatcher copies the fleet for Input.Watch.
func (r *rollout) fleetForWatcher() policy.Fleet {
	if r.in.Watch == nil || r.in.Brief {
		return policy.Fleet{}
	}
	return clone(r.fleet)
}

func (r *rollout) notifyWatcher(step Step) {
	step.Rollout, step.At, step.After, step.Began = r.in.Name, r.now, r.fleet, r.newBatches
	r.newBatches = nil
	if r.in.Watch == nil {
		return
	}
	if !r.in.Brief {
		step.After = clone(r.fleet)
	}
	r.in.Watch(step)
}

// notifyRemaining reports the machines that started after the last decision.
func (r *rollout) notifyRemaining() {
	if len(r.newBatches) > 0 {
		r.notifyWatcher(Step{Before: r.fleetForWatcher()})
	}
}
