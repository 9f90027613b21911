// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import "github.com/windlass-dev/windlass/policy"

// startIncremental lets the steps after a decision be incremental, unless the watcher needs a copy of the fleet for each.
func (r *rollout) startIncremental() {
	if r.lag > 0 || r.in.Watch != nil && !r.in.Brief && !r.in.Quiet {
		return
	}
	r.countActiveElsewhere()
	r.incremental = policy.NewIncremental(r.fleet, &r.lastDecision, r.now)
	for _, change := range r.lastDecision.Intents {
		r.changed(r.byID[change.ID].index)
	}
}

// changed records that the cluster with this index was modified.
func (r *rollout) changed(cluster int) {
	rc := r.clusters[cluster]
	for _, view := range r.views {
		view.changed = append(view.changed, rc)
	}
	if len(rc.checks) > 0 { // see updateChecks
		r.incremental = nil
	}
	if r.incremental != nil {
		r.incremental.Changed(cluster)
	}
}

// decideIncrementally makes one step, or returns false if a whole decision is needed.
func (r *rollout) decideIncrementally() bool {
	if r.incremental == nil {
		return false
	}
	d, indexes, ok := r.incremental.Decide(r.now)
	if !ok {
		return false
	}
	if r.logsAll() {
		d.Missed = r.incremental.Missed(r.fleet.LastWaiting)
	}
	r.peak, r.outdated = max(r.peak, r.incremental.InFlight()), true
	clusters := make([]*rolloutCluster, 0, len(indexes))
	for _, i := range indexes {
		clusters = append(clusters, r.clusters[i])
	}
	if r.apply(d) {
		r.incremental = nil
	}
	r.finishStep(Step{Decision: d, Decided: true, Incremental: true, Changed: indexes}, clusters)
	return true
}

// confirmRecheck replaces the recheck time of an incremental step, which may be early, with that of a whole decision. An
// additional decision would be visible to the watcher, and could start a cluster that waits for workersWithin.
func (r *rollout) confirmRecheck() {
	if !r.outdated || r.incremental != nil && !r.incremental.Expired(r.now) {
		return
	}
	if !r.in.Quiet || r.limitsWorkers {
		r.updateChecks()
		r.recheck, r.incremental, r.outdated = policy.Decide(r.fleet, r.decisionsNowAt).Recheck, nil, false
	}
}
