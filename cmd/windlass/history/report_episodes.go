// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// episode is a fault, a revert, a hold, a pause or the last lag of a deleted cluster, with a policy that has seen it.
type episode struct {
	fleetv1.Episode

	policy string
}

func (e episode) overlaps(from, to time.Time) bool { return !e.From.After(to) && !e.endsBefore(from) }

func (e episode) endsBefore(t time.Time) bool { return e.Until != nil && e.Until.Time.Before(t) }

// episodesOf returns the episodes by cluster, the oldest first. Those of whole policies have the empty name.
func (o Options) episodesOf(policies []*fleetv1.RolloutPolicy, rollouts []*recordedRollout) map[string][]episode {
	type identity struct {
		policy, cluster, rollout string
		kind                     fleetv1.EpisodeKind
		from                     int64
	}
	latest := map[identity]episode{}
	add := func(policy string, list []fleetv1.Episode, seen *metav1.Time) {
		for _, e := range list {
			// One that lasts is known to do so until it was seen. Its policy may have been deleted since.
			e.Until = cmp.Or(e.Until, seen)
			latest[identity{policy, e.Cluster, e.Rollout, e.Kind, e.From.Unix()}] = episode{e, policy}
		}
	}
	byEnd := func(a, b *recordedRollout) int { return fleetv1.Instant(a.EndedAt).Compare(fleetv1.Instant(b.EndedAt)) }
	for _, r := range slices.SortedFunc(slices.Values(rollouts), byEnd) {
		add(r.Policy, r.Episodes, r.EndedAt)
	}
	for _, p := range policies {
		add(p.Name, p.Status.Episodes, nil)
		isPause := func(e fleetv1.Episode) bool { return e.Cluster == "" && e.Until == nil }
		if p.Spec.Paused && !slices.ContainsFunc(p.Status.Episodes, isPause) && !o.isPast() { // The hub has not seen that yet.
			add(p.Name, []fleetv1.Episode{{Kind: fleetv1.EpisodePause}}, nil)
		}
	}
	byCluster := map[string][]episode{}
	byStart := func(a, b episode) int {
		return cmp.Or(a.From.Compare(b.From.Time), cmp.Compare(a.policy, b.policy), cmp.Compare(a.Kind, b.Kind))
	}
	for _, e := range slices.SortedFunc(maps.Values(latest), byStart) {
		byCluster[e.Cluster] = merged(byCluster[e.Cluster], e)
	}
	return byCluster
}

// merged appends an episode, unless it is one that another policy of the cluster has seen too.
func merged(earlier []episode, e episode) []episode {
	for i, other := range earlier {
		if e.Cluster == "" || other.Kind != e.Kind || other.Rollout != e.Rollout || other.UID != e.UID || other.endsBefore(e.From.Time) {
			continue
		}
		if e.Kind == fleetv1.EpisodeReverted && !e.From.Equal(&other.From) { // All policies read its time from the WorkloadCluster.
			continue
		}
		if other.Until != nil && !e.endsBefore(other.Until.Time) {
			earlier[i].Until = e.Until
		}
		return earlier
	}
	return append(earlier, e)
}

// event describes an episode as it was at a time.
func (e episode) event(at time.Time) Event {
	event := Event{At: e.From.UTC(), Kind: string(e.Kind), Subject: cmp.Or(e.Cluster, e.policy)}
	if e.Until != nil && !e.Until.After(at) {
		event.Until = e.Until.UTC()
	}
	switch e.Kind {
	case fleetv1.EpisodeBehind:
		event.Message = "it was deleted with " + e.Has + ", and never got " + e.Wants
	case fleetv1.EpisodeBroken:
		event.Message = "after its upgrade by rollout " + e.Rollout + ": " + e.Message
		if e.Unrelated {
			event.Message += "; the release was not the cause"
		}
	case fleetv1.EpisodeReverted:
		event.By = e.By
		event.Message = e.Message
	case fleetv1.EpisodeHold:
		event.Message = ownerDefers
		event.Reason = e.Message
	case fleetv1.EpisodePause:
		if event.Message = policyPaused; e.Cluster != "" {
			event.Message = "the Cluster is paused"
		}
	}
	return event
}

// laterEpisodes returns those that a Rollout, which may be nil, has got after its record. The end of one that lasts is known only
// from its policy, or from a later record.
func laterEpisodes(ro *fleetv1.Rollout) (all []fleetv1.Episode) {
	if ro == nil || ro.Status.EndedAt == nil {
		return nil
	}
	for _, e := range ro.Status.Episodes {
		e.Until = cmp.Or(e.Until, new(e.From))
		all = append(all, e)
	}
	return all
}
