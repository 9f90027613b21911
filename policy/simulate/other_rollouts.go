// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// view is the state of all rollouts that the fleet of one rollout reflects.
type view struct {
	// active are the clusters that are counted as in progress, and changed those that must be recounted.
	active  map[*rolloutCluster]bool
	changed []*rolloutCluster
	// waves has the wave in which each other rollout starts clusters.
	waves map[*rollout]string
	// outsideWaves means that the rollout has urgent or retried clusters, which may start in other phases.
	outsideWaves bool
}

// newView resets the counts of the fleet to the clusters that are not part of the simulation.
func (r *rollout) newView() *view {
	v := &view{active: map[*rolloutCluster]bool{}, waves: map[*rollout]string{}}
	v.outsideWaves = slices.ContainsFunc(r.fleet.Clusters, func(c policy.Cluster) bool { return c.Urgent != nil || c.Retries > 0 })
	for name, m := range r.fleet.Members {
		m.Active, m.HostsElsewhere = r.activeElsewhere[name], 0
		r.fleet.Members[name] = m
	}
	for _, other := range r.rollouts {
		v.changed = append(v.changed, other.clusters...)
	}
	if len(r.rollouts) > 1 {
		r.fleet.BesideActive, r.fleet.Limits = 0, cloneLimits(r.fleet.Limits)
	}
	return v
}

func cloneLimits(limits []policy.Limit) []policy.Limit {
	limits = slices.Clone(limits)
	for k, limit := range limits {
		limits[k].Elsewhere = map[string]int{}
		maps.Copy(limits[k].Elsewhere, limit.Elsewhere)
	}
	return limits
}

// countActiveElsewhere updates the fleet's view of other rollouts: their clusters in progress per management cluster and per
// limit, and their precedence on shared clusters.
func (r *rollout) countActiveElsewhere() {
	v := r.views[slices.Index(r.rollouts, r)]
	for _, other := range r.rollouts {
		if other != r && v.waves[other] != other.contestedWave(r) {
			v.waves[other], v.changed = other.contestedWave(r), append(v.changed, other.clusters...)
		}
	}
	// Other rollouts only affect which clusters start.
	if len(v.changed) > 0 && r.applyChanges(v) && len(r.rollouts) > 1 && (r.startingWave() != "" || v.outsideWaves) {
		r.needsDecision = true
	}
}

// applyChanges updates the fleet for the changed clusters of a view, and reports whether it differs.
func (r *rollout) applyChanges(v *view) (differs bool) {
	beside, net := r.fleet.BesideActive, map[slotGroup]int{}
	for _, rc := range v.changed {
		awaitSoak(r, rc)
		differs = r.updateRival(rc.path) || differs
		if slots := v.recount(rc); slots != 0 {
			net[slotGroup{perMember, rc.member}] += slots
			r.countOtherRollout(rc, slots, net)
		}
	}
	v.changed = v.changed[:0]
	return r.addActive(net) || differs || beside != r.fleet.BesideActive
}

// slotGroup is a group of one of Fleet.Limits, or with perMember a management cluster.
type slotGroup struct {
	limit int
	name  string
}

const perMember = -1

// recount returns 1 if a cluster has taken its slots, -1 if it has released them, and otherwise 0.
func (v *view) recount(rc *rolloutCluster) int {
	switch active := rc.fleet.Clusters[rc.index].InFlight(); {
	case active == v.active[rc]:
		return 0
	case active:
		v.active[rc] = true
		return 1
	}
	delete(v.active, rc)
	return -1
}

// addActive adds to the clusters in progress of each group, and reports whether a count has changed.
func (r *rollout) addActive(net map[slotGroup]int) (changed bool) {
	for group, slots := range net {
		switch m, known := r.fleet.Members[group.name]; {
		case slots == 0:
		case group.limit != perMember:
			r.fleet.Limits[group.limit].Elsewhere[group.name] += slots
			changed = true
		case known:
			m.Active += slots
			r.fleet.Members[group.name], changed = m, true
		}
	}
	return changed
}

// countOtherRollout adds the slots of another rollout's cluster to net, for the limits that both rollouts share.
func (r *rollout) countOtherRollout(rc *rolloutCluster, slots int, net map[slotGroup]int) {
	if rc.rollout == r {
		return
	}
	c, otherStep := &rc.fleet.Clusters[rc.index], r.in.Step != "" && rc.in.Name == r.in.Name
	if otherStep {
		r.fleet.BesideActive += slots
	}
	for k, limit := range r.fleet.Limits {
		i := slices.IndexFunc(rc.fleet.Limits, func(l policy.Limit) bool { return l.Label == limit.Label })
		if i >= 0 && i < len(c.Groups) && (otherStep || r.in.Step == "") {
			net[slotGroup{k, c.Groups[i]}] += slots
		}
	}
	for _, name := range c.Manages {
		if m, known := r.fleet.Members[name]; known {
			m.HostsElsewhere += slots
			r.fleet.Members[name], r.incremental, r.needsDecision = m, nil, true
		}
	}
	if r.incremental != nil {
		r.incremental.ChangedElsewhere(c, slots, r.fleet.BesideActive)
	}
}

// updateRival updates the rollout that has precedence on the cluster with this path. It reports whether that starts or ends a wait.
func (r *rollout) updateRival(path string) bool {
	if len(r.rollouts) == 1 || r.byPath[path] == nil {
		return false
	}
	i, rival := r.byPath[path].index, r.competingRollout(path)
	c := &r.fleet.Clusters[i]
	differs := (rival == nil) != (c.Rival == nil)
	if r.incremental != nil && rival != c.Rival {
		r.incremental.Changed(i)
	}
	c.Rival = rival
	return differs
}

// competingRollout returns a rollout with precedence that is about to upgrade the same cluster, or nil.
func (r *rollout) competingRollout(path string) *policy.Rival {
	for _, other := range r.rollouts {
		rc := other.byPath[path]
		if other != r && rc != nil && hasPrecedence(other, r) && other.contestedWave(r) != "" && other.isAboutToUpgrade(rc) {
			return &policy.Rival{Rollout: other.in.Name, Priority: other.in.Priority}
		}
	}
	return nil
}

// hasPrecedence reports whether r has precedence over other, by priority and then by input order.
func hasPrecedence(r, other *rollout) bool {
	if areLinked(r, other) {
		return goesFirst(r, other)
	}
	if r.in.Priority != other.in.Priority {
		return r.in.Priority > other.in.Priority
	}
	return slices.Index(r.rollouts, r) < slices.Index(r.rollouts, other)
}

// isAboutToUpgrade reports whether the rollout is at the wave of this cluster, and the cluster is not done.
func (r *rollout) isAboutToUpgrade(rc *rolloutCluster) bool {
	c, wave := &r.fleet.Clusters[rc.index], r.startingWave()
	return wave != "" && !cluster.Final(c.Phase) && c.Wave >= 0 && c.Wave < len(r.fleet.Waves) && r.fleet.Waves[c.Wave].Name == wave
}

// startingWave returns the name of the current wave, or an empty string if the rollout starts no clusters.
func (r *rollout) startingWave() string {
	if d := &r.lastDecision; d.Phase == policy.PhaseProgressing || d.Phase == policy.PhaseCatchingUp {
		return d.Current
	}
	return ""
}

// contestedWave is startingWave as another rollout sees it. While a minor upgrade waits for a time or a user, a patch may take its clusters.
func (r *rollout) contestedWave(other *rollout) string {
	switch why := r.lastDecision.Waiting; {
	case why == nil:
	case areLinked(r, other):
		if !canStartSoon(why, r.now) {
			return ""
		}
	case policy.ReasonIs(why.Reason, policy.Idle) && version.LaterMinor(r.in.Target, other.in.Target):
		return ""
	}
	return r.startingWave()
}
