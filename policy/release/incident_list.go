// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A shared database fails, and with it a check in 300 upgraded clusters. The status has room for MaxIncidents, so dropping the oldest
// could lose the incident of the canary, and with it the suspension of a bad image. This file advances the stored incidents, opens new
// ones, and decides which are kept: those that stop an artifact come first.

// failedRelevantFor is how long the failure of an artifact keeps its place in a full list.
const failedRelevantFor = 30 * 24 * time.Hour

// incidents returns the stored ones in their next state, followed by the new ones.
func (o *observer) incidents() (all []Incident) {
	for _, x := range o.Status.Incidents {
		if x = o.next(x); o.keeps(x) {
			all = append(all, x)
		}
	}
	stored := all
	for _, path := range slices.Sorted(maps.Keys(o.last)) {
		u := o.last[path]
		if slices.ContainsFunc(stored, func(x Incident) bool { return x.isOf(u) }) {
			continue
		}
		if x := o.open(u); x.State != "" {
			all = append(all, x)
		}
	}
	o.markWidespread(all)
	return o.bounded(all)
}

// keeps reports whether an incident still has an effect, or counts for the next fault of its cluster.
func (o *observer) keeps(x Incident) bool {
	last := o.last[x.Cluster]
	// An ended incident holds the number of suspensions. Without it, a cluster that keeps breaking would start from zero each time.
	counts := last != nil && last.Artifact == x.Artifact && (x.Suspensions > 0 || x.Dismissed)
	return x.State != IncidentEnded || x.OwnFault || x.RequiresAction || counts
}

// bounded keeps the incidents of witnesses first. Those of other clusters are opened again once there is room.
func (o *observer) bounded(all []Incident) []Incident {
	rank := func(x Incident) int {
		recent := x.State == IncidentFailed && o.now.Sub(x.Since) < failedRelevantFor
		switch {
		case recent, x.Witness && x.IsOpen():
			return 0
		case x.IsOnlyReported() && !x.Widespread: // Its CheckRun shows the fault too.
			return 3
		case x.IsOpen(), x.OwnFault:
			return 1
		}
		return 2
	}
	if len(all) > MaxIncidents {
		slices.SortStableFunc(all, func(a, b Incident) int { return cmp.Compare(rank(a), rank(b)) })
	}
	return all[:min(len(all), MaxIncidents)]
}

// recheck returns when an incident changes without an event, or zero.
func (o *observer) recheck(all []Incident) (next time.Time) {
	for _, x := range all {
		if x.IsOpen() && !x.DueAt.IsZero() && !x.isDue() {
			next = policy.NextAfter(o.now, next, x.DueAt, x.suspendsAt(), x.ObservedAt.Add(heartbeat))
		}
	}
	return policy.Earlier(next, o.nextSpread(all))
}

// ExplainsSuspension reports whether only incidents suspend a release. They end by themselves, or require action for their clusters.
func (s *State) ExplainsSuspension(t Target) bool {
	// Nothing repairs a cluster whose upgrade is lost. A deleted cluster requires no action, and without a catalog no next release comes.
	isAbandoned := func(x Incident) bool {
		if x.State != IncidentFailed || x.Result != "" || !t.has(x.Artifact) {
			return false
		}
		u := s.upgrade(x.Upgrade)
		return u == nil || s.workloadOf(u) == nil && s.Policy.Catalog == ""
	}
	if slices.ContainsFunc(s.Status.Incidents, isAbandoned) {
		return false
	}
	stops := func(x Suspension) bool { return x.State != OnTrial && t.has(x.Artifact) }
	return s.After == nil || !slices.ContainsFunc(s.After.otherSuspensions(), stops)
}
