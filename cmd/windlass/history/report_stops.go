// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const freezeKind = "Freeze"

// freeze is a Freeze in its latest known state.
type freeze struct {
	fleetv1.RecordedFreeze

	// seen is the last time at which it is known to have existed, and rollouts are those that have recorded it.
	seen     time.Time
	rollouts []*recordedRollout
	// spec is nil if the object was deleted.
	spec *fleetv1.FreezeSpec
}

// knownFreezes returns the existing Freezes, and the deleted ones that a record has.
func (b *builder) knownFreezes() []freeze {
	type identity struct {
		name string
		from int64
	}
	known := map[identity]freeze{}
	for _, r := range b.rollouts {
		for _, recorded := range r.Freezes {
			id := identity{recorded.Name, fleetv1.Instant(recorded.From).Unix()}
			f := known[id]
			if seen := cmp.Or(fleetv1.Instant(r.EndedAt), b.now); seen.After(f.seen) {
				f.RecordedFreeze = recorded
				f.seen = seen
			}
			f.rollouts = append(f.rollouts, r)
			known[id] = f
		}
	}
	for _, object := range b.state.Freezes {
		current := rollout.RecordedFreeze(object, b.state.Namespace)
		id := identity{current.Name, fleetv1.Instant(current.From).Unix()}
		known[id] = freeze{RecordedFreeze: current, seen: b.now, rollouts: known[id].rollouts, spec: &object.Spec}
	}
	return slices.Collect(maps.Values(known))
}

// covers reports whether a Freeze has applied to any of some clusters. Without both objects, it knows only the rollouts that it has met.
func (b *builder) covers(f freeze, clusters []*cluster) bool {
	matches := model.FreezeCoverage(cmp.Or(f.spec, &fleetv1.FreezeSpec{}))
	return slices.ContainsFunc(clusters, func(c *cluster) bool {
		switch {
		case f.spec == nil:
		case len(f.spec.Scope.Clusters) > 0:
			return slices.Contains(f.spec.Scope.Clusters, c.path)
		case c.object != nil:
			return matches(c.object, b.policiesOf(c))
		}
		return slices.ContainsFunc(b.upgradesOf(c), func(u upgrade) bool { return slices.Contains(f.rollouts, u.in) })
	})
}

// policiesOf returns the policies that select a cluster, or have planned an upgrade of it.
func (b *builder) policiesOf(c *cluster) []string {
	all := slices.Clone(b.policies[c.object])
	for _, u := range b.upgradesOf(c) {
		all = append(all, u.in.Policy)
	}
	return all
}

// stopsOf returns the Freezes and the pauses of policies that have applied to some clusters in the period.
func (b *builder) stopsOf(clusters ...*cluster) (all []Event) {
	for _, f := range b.freezes {
		from, until := fleetv1.Instant(f.From), fleetv1.Instant(f.Until).UTC()
		// One that was lifted before its start has never applied.
		if from.After(b.to) || cmp.Or(until, f.seen).Before(policy.Later(b.from, from)) || !b.covers(f, clusters) {
			continue
		}
		message := cmp.Or(f.Scope, "some clusters")
		if f.Until != nil {
			message += ", until " + text.Time(until.In(b.zone))
		}
		if f.LiftedBy != "" {
			message += ", lifted by " + f.LiftedBy
		}
		all = append(all, Event{At: from, Until: until, Kind: freezeKind, Subject: f.Name, By: f.By, Message: message, Reason: f.Reason, Reference: f.Reference})
	}
	for _, e := range b.pauses {
		if e.overlaps(b.from, b.to) && slices.ContainsFunc(clusters, func(c *cluster) bool { return slices.Contains(b.policiesOf(c), e.policy) }) {
			all = append(all, e.event(b.to))
		}
	}
	return all
}
