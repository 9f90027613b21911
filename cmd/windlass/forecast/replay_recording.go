// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"maps"
	"slices"
	"sort"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Recording is the history of one simulated rollout.
type Recording struct {
	// hub has the objects as they were planned.
	hub     model.Hub
	planned policy.Fleet
	start   time.Time

	// decided has the last instant of a decision, complete or incremental. decisions has the complete ones.
	decided   history[time.Time]
	decisions history[decision]
	// clusters are in the order of the plan, and batches by ID.
	clusters []history[policy.Cluster]
	batches  map[string][]simulate.Batch
}

// decision is a fleet without its clusters, and the status of the Rollout after a decision about it.
type decision struct {
	fleet  policy.Fleet
	status fleetv1.RolloutStatus
}

// newRecording returns an empty recording of a rollout that was planned at a time.
func newRecording(hub model.Hub, fleet policy.Fleet, at time.Time) *Recording {
	hub.Rollout = hub.Rollout.DeepCopy() // a series changes its status later
	r := &Recording{hub: hub, planned: fleet, start: at, batches: map[string][]simulate.Batch{}}
	r.clusters = make([]history[policy.Cluster], len(fleet.Clusters))
	for i, c := range fleet.Clusters {
		r.clusters[i].set(at, c)
	}
	r.decided.set(at, at)
	r.decisions.set(at, decision{fleet, hub.Rollout.Status})
	return r
}

// Watch records a step. It is a simulate.Input.Watch.
func (r *Recording) Watch(step simulate.Step) {
	for _, b := range step.Began {
		r.batches[b.ID] = append(r.batches[b.ID], b)
	}
	if !step.Decided {
		return
	}
	r.decided.set(step.At, step.At)
	for _, i := range step.Changed {
		r.recordCluster(step.At, i, &step.After.Clusters[i])
	}
	if step.Incremental && !r.needsStatus(&step) {
		return
	}
	for i := range step.After.Clusters {
		r.recordCluster(step.At, i, &step.After.Clusters[i])
	}
	ro := *r.hub.Rollout
	ro.Status = r.decisions.last().status
	status, f := outcome.Rollout(&ro, step.After, step.Decision, step.At), step.After
	f.Clusters, f.Waves, f.Members, f.Limits = nil, slices.Clone(f.Waves), maps.Clone(f.Members), slices.Clone(f.Limits)
	for k := range f.Limits {
		f.Limits[k].Elsewhere = maps.Clone(f.Limits[k].Elsewhere)
	}
	r.decisions.set(step.At, decision{f, status})
}

// needsStatus reports whether an incremental step has state that rolloutAt cannot derive from the clusters: the start or end of an
// unusual wait, or the slots of other rollouts.
func (r *Recording) needsStatus(step *simulate.Step) bool {
	unusual := func(w *policy.Waiting) string {
		if w == nil || policy.ReasonIs(w.Reason, policy.Routine) {
			return ""
		}
		return w.Reason
	}
	previous, current := r.decisions.last().fleet, &step.After
	return unusual(previous.LastWaiting) != unusual(current.LastWaiting) || previous.BesideActive != current.BesideActive ||
		!slices.EqualFunc(previous.Limits, current.Limits, func(a, b policy.Limit) bool { return maps.Equal(a.Elsewhere, b.Elsewhere) })
}

// recordCluster records a cluster unless only its progress has changed, which the batches show.
func (r *Recording) recordCluster(at time.Time, i int, c *policy.Cluster) {
	previous := r.clusters[i].last()
	same := previous.Trial == c.Trial && previous.Changed == c.Changed && previous.Phase == c.Phase && previous.Reason == c.Reason && previous.Intent == c.Intent && previous.Settled == c.Settled && previous.ReleasingSlot == c.ReleasingSlot &&
		previous.Health == c.Health && previous.Until.Equal(c.Until) && (previous.Message == c.Message || c.Phase == policy.Progressing) && slices.Equal(previous.Checks, c.Checks)
	if !same {
		r.clusters[i].set(at, *c)
	}
}

// end is the last instant at which something changed.
func (r *Recording) end() time.Time {
	end := policy.Later(r.start, fleetv1.Instant(r.decisions.last().status.EndedAt))
	for _, c := range r.decisions.last().status.Conditions {
		end = policy.Later(end, c.LastTransitionTime.Time)
	}
	for _, c := range r.clusters {
		end = policy.Later(end, c[len(c)-1].at)
	}
	for _, w := range r.decisions.last().status.Waves {
		if w.Soak != nil {
			end = policy.Later(end, fleetv1.Instant(w.Soak.Until))
		}
	}
	return end
}

// fleetAt returns the input of a decision at an instant.
func (r *Recording) fleetAt(at time.Time) policy.Fleet {
	f, active := r.decisions.at(at).fleet, map[string]int{}
	f.Clusters = make([]policy.Cluster, len(r.clusters))
	for i, states := range r.clusters {
		if f.Clusters[i] = states.at(at); f.Clusters[i].InFlight() {
			active[f.Clusters[i].Member]++
		}
	}
	f.Members = maps.Clone(f.Members)
	for name, m := range f.Members {
		m.Active = active[name]
		f.Members[name] = m
	}
	return f
}

// rolloutAt returns the Rollout as the last decision before an instant has left it.
func (r *Recording) rolloutAt(at time.Time, f policy.Fleet) *fleetv1.Rollout {
	ro, last := r.hub.Rollout.DeepCopy(), r.decided.at(at)
	ro.CreationTimestamp.Time, ro.Status = policy.Earlier(ro.CreationTimestamp.Time, r.start), r.decisions.at(at).status
	ro.Status = outcome.Rollout(ro, f, policy.Decide(f, last), last)
	ro.Status.Digest = f.Digest
	ro.Status.Checks = r.hub.CheckRules()
	return ro
}

// history holds successive values, oldest first.
type history[T any] []change[T]

type change[T any] struct {
	at    time.Time
	value T
}

// set adds a value. It replaces one of the same instant.
func (h *history[T]) set(at time.Time, value T) {
	if n := len(*h); n > 0 && !at.After((*h)[n-1].at) {
		(*h)[n-1].value = value
		return
	}
	*h = append(*h, change[T]{at, value})
}

// at returns the value at an instant, or the first one if the instant is earlier.
func (h *history[T]) at(instant time.Time) T {
	later := sort.Search(len(*h), func(i int) bool { return (*h)[i].at.After(instant) })
	return (*h)[max(0, later-1)].value
}

func (h *history[T]) last() *T { return &(*h)[len(*h)-1].value }
