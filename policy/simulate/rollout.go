// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// rollout is the state of one rollout in the hub.
type rollout struct {
	*simulation
	in           Input
	fleet        policy.Fleet
	clusters     []*rolloutCluster
	byID, byPath map[string]*rolloutCluster
	// activeElsewhere counts clusters in progress that are not part of this simulation.
	activeElsewhere map[string]int
	// versions are set by the input and by events. defaultVersions apply if there is neither such a version nor a verified one.
	versions, defaultVersions map[string]string
	windowSets                map[string]window.Set

	// needsDecision is set when something changed since the last decision. recheck is when to decide again anyway.
	needsDecision bool
	recheck       time.Time
	decisions     int
	// decisionsNow counts the decisions made at the instant decisionsNowAt.
	decisionsNow   int
	decisionsNowAt time.Time
	abortReason    string

	// incremental replaces decisions while it can. outdated is set if lastDecision is one of its steps.
	incremental *policy.Incremental
	outdated    bool

	lastDecision policy.Decision
	// missed is a missed window that is not yet logged.
	missed     *policy.Missed
	newBatches []Batch
	log        []Entry
	logged     loggedState
	waves      []WaveResult
	peak       int
	// finalClusters counts the clusters that have reached a final phase in this simulation.
	finalClusters int
	endedAt       time.Time
}

// addRollout adds a rollout with the state that its fleet describes.
func (s *simulation) addRollout(in Input) {
	r := &rollout{
		simulation: s, in: in, fleet: clone(in.Fleet), byID: map[string]*rolloutCluster{},
		byPath: map[string]*rolloutCluster{}, needsDecision: true, windowSets: map[string]window.Set{},
		activeElsewhere: map[string]int{}, versions: maps.Clone(in.Versions), defaultVersions: defaultVersions(in),
	}
	if r.versions == nil {
		r.versions = map[string]string{}
	}
	for i, w := range r.fleet.Waves {
		r.waves = append(r.waves, WaveResult{Name: w.Name, Began: w.StartedAt, Complete: w.ClosedAt, SoakedUntil: w.ClosedAt})
		if in.Approved {
			r.fleet.Waves[i].Approvals, r.fleet.Waves[i].MinApprovals = 0, 0
		}
	}
	if in.Approved {
		r.fleet.Trials.Approvals = 0
	}
	s.rollouts = append(s.rollouts, r)
	s.queue.schedule(in.From, func() { r.needsDecision = true })
	r.scheduleChannel()
	for name, m := range r.fleet.Members {
		r.activeElsewhere[name] = m.Active
	}
	for i, c := range r.fleet.Clusters {
		if c.InFlight() {
			r.activeElsewhere[c.Member] = max(0, r.activeElsewhere[c.Member]-1)
		}
		r.addCluster(i)
	}
}

// addCluster adds the cluster with this index in the fleet.
func (r *rollout) addCluster(i int) {
	c := &r.fleet.Clusters[i]
	if r.unhealthyFromUpgrade(c) {
		c.Health, c.HealthSince = policy.Healthy, r.now
	}
	shared := r.sharedClusters[c.Path]
	if shared == nil {
		shared = newSharedCluster(*c, r.now)
		r.sharedClusters[c.Path] = shared
	}
	if c.Phase == policy.Progressing || c.Phase == policy.Verifying {
		// Another rollout may have taken this upgrade for a foreign claim, and for a fault.
		shared.claimedBy = ""
		if c.Health == policy.Healthy {
			shared.health = c.Health
			shared.healthSince = c.HealthSince
		}
	}
	c.Health, c.HealthSince, c.Checks = shared.health, shared.healthSince, nil
	rc := newRolloutCluster(r, i, shared)
	r.clusters = append(r.clusters, rc)
	r.byID[c.ID], r.byPath[c.Path] = rc, rc
	r.queue.schedule(r.now, rc.reconcile)
}

// unhealthyFromUpgrade reports whether a cluster is unhealthy because a machine is being upgraded, or has a fault that its upgrade
// repairs. Both clear without an event.
func (r *rollout) unhealthyFromUpgrade(c *policy.Cluster) bool {
	working := c.Phase == policy.Progressing || c.Phase == policy.Verifying || c.Phase == policy.Holding && r.in.Details[c.ID].Running > 0
	clears := working || c.Repair && !c.Phase.Ended()
	return c.Health == policy.Unhealthy && clears && c.Reason != policy.ReasonClusterUnhealthy && !c.RequiresAction
}

// clone copies the parts that a simulation changes.
func clone(f policy.Fleet) policy.Fleet {
	f.Changing = nil // They are not simulated, so they would never finish.
	f.Waves = slices.Clone(f.Waves)
	f.Clusters = slices.Clone(f.Clusters)
	f.Members = maps.Clone(f.Members)
	f.Freezes = slices.Clone(f.Freezes)
	f.Approvals = slices.Clone(f.Approvals)
	f.Limits, f.WaveChecks = slices.Clone(f.Limits), nil // checks pass unless an event fails them
	f.Trials.Checks = nil
	f.HealthAsOf = nil // Simulated health is always current. A soak would otherwise wait for a confirmation that never comes.
	return f
}

// windowSet returns when a cluster may be upgraded.
func (r *rollout) windowSet(c policy.Cluster) window.Set {
	key := strings.Join(c.Calendars, "\n")
	set, known := r.windowSets[key]
	if !known {
		var calendars []*window.Calendar
		for _, name := range c.Calendars {
			calendars = append(calendars, r.fleet.Calendars[name].Hours)
		}
		set = window.NewSet(calendars...)
		r.windowSets[key] = set
	}
	return set
}
