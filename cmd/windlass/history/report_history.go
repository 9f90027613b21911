// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// recordedRollout is a record with the clusters of all its parts, each as it started. That of a running rollout has no end.
type recordedRollout struct {
	fleetv1.RolloutRecordSpec
	missingParts int32
	// recalled means that its version is blocked or withdrawn. valuesRecalled also covers a block of only its images.
	recalled, valuesRecalled bool
	// published is when the catalogs got each version that they still offer. All rollouts share the map.
	published map[string]time.Time
}

// rolloutsOf returns the recorded and the running rollouts, the oldest first.
func rolloutsOf(s *hubstate.State, now time.Time) (all []*recordedRollout) {
	parts, existing := slices.Clone(s.Records), model.ByName(s.Records)
	for _, ro := range s.Rollouts {
		if existing[rollout.RecordName(ro.Name, 1)] == nil {
			// The hub writes part 1 last, so the others may exist already.
			parts = slices.DeleteFunc(parts, func(r *fleetv1.RolloutRecord) bool { return r.Spec.Rollout.Name == ro.Name })
			parts = append(parts, provisionalRecord(s, ro, now)...)
		}
	}
	slices.SortFunc(parts, func(a, b *fleetv1.RolloutRecord) int { return cmp.Compare(a.Spec.Part, b.Spec.Part) })
	byName, published := map[string]*recordedRollout{}, publicationTimes(s)
	for _, part := range parts {
		spec := &part.Spec
		r := byName[spec.Rollout.Name]
		if r == nil {
			r = &recordedRollout{RolloutRecordSpec: *spec, missingParts: spec.Parts}
			r.recalled = s.Recalls(spec.Version, nil)
			r.valuesRecalled = s.Recalls(spec.Version, spec.Values)
			r.published = published
			r.Clusters = nil
			r.Episodes = slices.Concat(r.Episodes, laterEpisodes(s.Rollout(part.Namespace, spec.Rollout.Name)))
			byName[spec.Rollout.Name] = r
			all = append(all, r)
		}
		for _, c := range spec.Clusters {
			r.Clusters = append(r.Clusters, asStarted(c))
		}
		r.missingParts--
	}
	slices.SortFunc(all, func(a, b *recordedRollout) int {
		return cmp.Or(a.plannedAt().Compare(b.plannedAt()), cmp.Compare(a.Rollout.Name, b.Rollout.Name))
	})
	return all
}

func publicationTimes(s *hubstate.State) map[string]time.Time {
	times := map[string]time.Time{}
	for _, c := range s.Catalogs {
		for _, v := range c.Status.Versions {
			if !s.Recalls(v.Version, nil) {
				times[v.Version] = policy.Later(times[v.Version], v.FirstSeen.Time)
			}
		}
	}
	return times
}

// provisionalRecord returns the record that a rollout would get now.
func provisionalRecord(s *hubstate.State, ro *fleetv1.Rollout, now time.Time) []*fleetv1.RolloutRecord {
	status := ro.Status
	status.EndedAt = cmp.Or(status.EndedAt, fleetv1.WholeSeconds(now)) // It has the Freezes up to that time.
	parts := rollout.RecordParts(s.Hub(ro), status)
	parts[0].Spec.EndedAt = ro.Status.EndedAt
	return parts
}

func (r *recordedRollout) plannedAt() time.Time { return fleetv1.Instant(r.CreatedAt) }

// upgrade is one cluster in one rollout.
type upgrade struct {
	*fleetv1.RecordedCluster
	in *recordedRollout
}

func (u upgrade) succeeded() bool { return u.Result == fleetv1.UpgradeSucceeded }

// wasSuperseded reports whether a newer rollout has taken over before the upgrade ended. That is no failure.
func (u upgrade) wasSuperseded() bool {
	return u.Result == fleetv1.UpgradeSkipped && u.Reason == policy.ReasonWithdrawn && u.in.Phase == fleetv1.RolloutSuperseded
}

// result is like Result, but tells an upgrade that was superseded from one that was given up.
func (u upgrade) result() fleetv1.UpgradePhase {
	if u.wasSuperseded() {
		return superseded
	}
	return u.Result
}

// started includes a retry that has only repeated the checks.
func (u upgrade) started() bool { return u.StartedAt != nil || len(u.To) > 0 }

func (u upgrade) isRunning() bool {
	return u.started() && u.in.EndedAt == nil && !policy.ClusterPhase(u.Result).Ended()
}

// at orders the upgrades of a cluster. Rollouts of two policies may reach it in another order than they were planned.
func (u upgrade) at() time.Time {
	if u.succeeded() || u.Result == fleetv1.UpgradeRemoved {
		return fleetv1.Instant(cmp.Or(u.StartedAt, u.EndedAt, u.in.CreatedAt))
	}
	return policy.Later(fleetv1.Instant(u.StartedAt), u.in.plannedAt())
}

// cluster is a workload cluster that exists, that a rollout lists, or that was deleted while it was behind.
type cluster struct {
	path string
	// object is nil if it was deleted, even if another cluster has its name now.
	object *fleetv1.WorkloadCluster
	// upgrades has the oldest first.
	upgrades []upgrade
	// episodes are its faults, reverts, holds and pauses. lastLag is nil unless it was deleted while it was behind.
	episodes []episode
	lastLag  *episode
}

// existedAt reports whether the hub is known to have had the cluster at a time.
func (c *cluster) existedAt(t time.Time) bool {
	wasPlanned := slices.ContainsFunc(c.upgrades, func(u upgrade) bool { return !u.in.plannedAt().After(t) })
	if c.object != nil {
		return wasPlanned || !c.object.CreationTimestamp.After(t)
	}
	if lag := c.lastLag; lag != nil {
		wasKnown := wasPlanned || !lag.From.After(t)
		return wasKnown && lag.Until.After(t)
	}
	return wasPlanned && slices.ContainsFunc(c.upgrades, func(u upgrade) bool { return u.at().After(t) })
}

// versionAt returns the oldest kubelet at a time: the one that its next upgrade has found, or else the present one.
func (c *cluster) versionAt(t time.Time) string {
	for _, u := range c.upgrades {
		if u.started() && fleetv1.Instant(u.EndedAt).After(t) {
			return cmp.Or(u.From...)
		}
	}
	if c.object == nil {
		return ""
	}
	return model.OldestKubelet(c.object)
}

func clustersOf(existing []*fleetv1.WorkloadCluster, rollouts []*recordedRollout, episodes map[string][]episode) (all []*cluster) {
	type identity struct {
		path string
		uid  types.UID
	}
	known := map[identity]*cluster{}
	find := func(id identity) *cluster {
		if known[id] == nil {
			known[id] = &cluster{path: id.path}
			all = append(all, known[id])
		}
		return known[id]
	}
	for _, wc := range existing {
		find(identity{wc.Path(), wc.Spec.Cluster.UID}).object = wc
	}
	for _, r := range rollouts {
		for i := range r.Clusters {
			c := find(identity{r.Clusters[i].Name, r.Clusters[i].UID})
			c.upgrades = append(c.upgrades, upgrade{&r.Clusters[i], r})
		}
	}
	isLag := func(e episode) bool { return e.Kind == fleetv1.EpisodeBehind }
	for path, list := range episodes {
		for _, e := range list {
			if isLag(e) {
				find(identity{path, e.UID}).lastLag = &e
			}
		}
	}
	for _, c := range all {
		slices.SortStableFunc(c.upgrades, func(a, b upgrade) int { return a.at().Compare(b.at()) })
	}
	slices.SortStableFunc(all, func(a, b *cluster) int { return cmp.Compare(a.path, b.path) })
	for i, c := range all {
		if i == 0 || all[i-1].path != c.path { // Of several with one name, the existing one is first.
			c.episodes = slices.DeleteFunc(slices.Clone(episodes[c.path]), isLag)
		}
	}
	return all
}
