// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"strconv"

	"github.com/windlass-dev/windlass/policy"
)

// Run simulates one rollout until it ends, cannot continue, or reaches Until.
func Run(in Input) Result { return RunAll([]Input{in})[0] }

// RunAll simulates several rollouts that share management clusters and perhaps clusters. Each starts at its own From. Until and
// Lag are those of the first input, which must have the earliest From. Only one rollout at a time upgrades a cluster. Events
// apply to all rollouts.
func RunAll(ins []Input) []Result {
	s := newSimulation(ins)
	s.run()
	results := make([]Result, 0, len(ins))
	for _, r := range s.rollouts {
		results = append(results, r.result())
	}
	return results
}

func (r *rollout) result() Result {
	d := r.lastDecision
	result := Result{
		Waves: r.waves, Log: r.log, Phase: d.Phase, Reason: d.Reason, Message: d.Message, Stopped: r.stopped(),
		Peak: r.peak, Decisions: r.decisions, Verified: d.Verified, Artifacts: d.Artifacts,
	}
	if result.Stopped == "" {
		result.EndedAt = r.endedAt
	}
	result.Clusters = slices.Grow(result.Clusters, len(r.clusters))
	for _, rc := range r.clusters {
		result.Clusters = append(result.Clusters, rc.result)
	}
	return result
}

// stopped returns why the rollout does not end, or an empty string.
func (r *rollout) stopped() string {
	d := r.lastDecision
	switch {
	case r.abortReason != "":
		return r.abortReason
	case r.ended():
		return ""
	case r.hubDown():
		return "the hub is not running"
	case r.limitReached():
		return "it reached the limit of " + strconv.Itoa(r.decisions) + " decisions"
	case d.Waiting != nil:
		return r.formatWaiting(*d.Waiting)
	case len(d.ClusterWaits) > 0:
		return d.ClusterWaits[0].Path + ": " + r.formatWaiting(d.ClusterWaits[0].Waiting)
	default:
		return describeStalledClusters(r.fleet)
	}
}

// describeStalledClusters names the clusters that are in progress and report no status.
func describeStalledClusters(f policy.Fleet) string {
	var left []string
	for _, c := range f.Clusters {
		if c.InFlight() {
			left = append(left, c.Path)
		}
	}
	switch len(left) {
	case 0:
		return "no reason was reported"
	case 1:
		return left[0] + " is in progress, and reports no status"
	default:
		return joinNames(left) + " are in progress, and report no status"
	}
}
