// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// startIncremental lets the steps after a decision be incremental, unless the log or the watcher needs each decision whole.
func (r *rollout) startIncremental() {
	d := &r.lastDecision
	unusual := func(w policy.ClusterWait) bool { return !policy.ReasonIs(w.Waiting.Reason, policy.Routine) }
	switch {
	case !r.in.Brief && !r.in.Quiet, len(r.rollouts) > 1, r.lag > 0, r.checksChanged:
	case slices.ContainsFunc(r.in.Events, func(e Event) bool { return e.Kind == HubDown }): // the result may show the decision before it
	case !r.in.Quiet && (d.Waiting != nil && unusual(policy.ClusterWait{Waiting: *d.Waiting}) || slices.ContainsFunc(d.ClusterWaits, unusual)):
	default:
		r.countActiveElsewhere()
		r.incremental = policy.NewIncremental(r.fleet, d, r.now)
		for _, change := range d.Intents {
			r.changed(r.byID[change.ID].index)
		}
	}
}

func (r *rollout) changed(cluster int) {
	if r.incremental != nil {
		r.incremental.Changed(cluster)
	}
}

// stepsPerDecision is how many incremental steps cost about as much as one decision, per thousand clusters.
const stepsPerDecision = 10

// decideIncrementally makes one step, or returns false if a whole decision is needed.
func (r *rollout) decideIncrementally() bool {
	if r.incremental == nil {
		return false
	}
	step, ok := r.incremental.Next(r.now)
	if !ok || step.Unusual && !r.in.Quiet {
		return false
	}
	if r.steps++; r.steps%(1+stepsPerDecision*len(r.clusters)/1000) == 0 {
		r.decisions++ // for Input.Decisions
	}
	r.needsDecision, r.recheck, r.outdated = false, step.Recheck, true
	d := policy.Decision{Phase: r.lastDecision.Phase, Current: r.lastDecision.Current, Intents: step.Intents, Held: step.Held}
	r.writeIntents(d)
	clusters := make([]*rolloutCluster, 0, len(step.Clusters))
	for _, i := range step.Clusters {
		clusters = append(clusters, r.clusters[i])
	}
	changed := r.writeInstructions(d, clusters)
	r.peak = max(r.peak, r.incremental.InFlight())
	r.notifyWatcher(Step{Decision: d, Decided: true, Incremental: true, Changed: step.Clusters})
	r.detectLoop(d)
	for _, rc := range changed {
		rc.reconcile()
	}
	return true
}

// finishIncremental updates the last decision, from which the result takes its messages.
func (r *rollout) finishIncremental() {
	if r.outdated {
		r.countActiveElsewhere()
		r.lastDecision = policy.Decide(r.fleet, r.decisionsNowAt)
		for i, state := range r.lastDecision.Waves {
			r.waves[i].State = state
		}
	}
}
