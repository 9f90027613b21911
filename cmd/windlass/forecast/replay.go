// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// The code in replay*.go records a simulation, and returns the objects that a hub would have at any instant of it.

// Replay is a simulation that has finished.
type Replay struct {
	series *Series
	// policies has the policies and catalogs after each instant of the series.
	policies history[policyState]
}

type policyState struct {
	Policies []*fleetv1.RolloutPolicy
	Catalogs []*fleetv1.VersionCatalog
}

// Span is the time in which something changes. It lasts at least a minute.
func (r *Replay) Span() window.Span {
	end := r.policies[len(r.policies)-1].at
	for _, e := range r.series.in.Events {
		end = policy.Later(end, e.At)
	}
	for _, step := range r.series.steps {
		end = policy.Later(end, step.simulation.recording.end())
	}
	return window.Span{Start: r.series.in.From, End: policy.Later(policy.Earlier(end, r.series.in.Until), r.series.in.From.Add(time.Minute))}
}

// Middle is the instant at which half of the upgrades have started.
func (r *Replay) Middle() time.Time {
	var starts []time.Time
	for _, step := range r.series.steps {
		for _, batches := range step.simulation.recording.batches {
			starts = append(starts, batches[0].At)
		}
	}
	if len(starts) == 0 {
		return r.series.in.From
	}
	slices.SortFunc(starts, time.Time.Compare)
	return policy.Later(r.series.in.From, starts[(len(starts)-1)/2])
}

// ReplayState is a hub at one instant.
type ReplayState struct {
	// Namespace of all objects.
	Namespace string
	Objects   input.MemoryReader
	// Fleets are the inputs of the decisions, by the name of the Rollout.
	Fleets map[string]policy.Fleet
}

// At returns the state at an instant.
func (r *Replay) At(at time.Time) ReplayState {
	env, current := r.environmentAt(at), r.policies.at(at)
	s := ReplayState{Namespace: cmp.Or(r.series.chosen().Namespace, config.FleetNamespace), Fleets: map[string]policy.Fleet{}}
	byName := model.ByName(env.WorkloadClusters)
	var hubs []model.Hub
	for _, h := range r.series.ended {
		h.Rollout = h.Rollout.DeepCopy()
		h.ClusterUpgrades = copies(h.ClusterUpgrades)
		hubs = append(hubs, h)
	}
	for _, step := range r.series.steps {
		recording := step.simulation.recording
		if recording.start.After(at) {
			break
		}
		f := recording.fleetAt(at)
		h := recording.hub
		h.Rollout = recording.rolloutAt(at, f)
		h.ClusterUpgrades = nil
		for i, planned := range recording.hub.ClusterUpgrades {
			if i < len(f.Clusters) {
				h.ClusterUpgrades = append(h.ClusterUpgrades, recording.upgradeAt(at, i, f.Clusters[i], byName[planned.Spec.WorkloadCluster.Name]))
			} else {
				h.ClusterUpgrades = append(h.ClusterUpgrades, planned.DeepCopy()) // it is ineligible
			}
		}
		predict(h, f, at)
		s.Fleets[h.Rollout.Name] = f
		hubs = append(hubs, h)
	}
	applyRollbacks(hubs, at)
	for _, h := range hubs {
		s.Objects = input.AppendObjects(append(s.Objects, h.Rollout), h.ClusterUpgrades)
	}
	s.Objects = slices.Concat(s.Objects, input.AppendObjects(nil, env.ManagementClusters), input.AppendObjects(nil, env.WorkloadClusters), input.AppendObjects(nil, env.Freezes),
		input.AppendObjects(nil, copies(env.Calendars)), input.AppendObjects(nil, copies(env.Checks)), input.AppendObjects(nil, copies(env.Repositories)),
		input.AppendObjects(nil, copies(current.Policies)), input.AppendObjects(nil, copies(current.Catalogs)))
	for _, o := range s.Objects {
		o.SetNamespace(s.Namespace)
	}
	return s
}

// predict adds the forecast that a hub would make at an instant, which knows nothing of later events.
func predict(h model.Hub, f policy.Fleet, at time.Time) {
	if h.Rollout.Status.EndedAt != nil {
		return
	}
	predictions := model.Predictions(f, at)
	for _, cu := range h.ClusterUpgrades {
		cu.Spec.Predicted = nil
		if p, found := predictions[cu.Name]; found {
			cu.Spec.Predicted = &p
		}
	}
	h.Rollout.Status.ETA = model.ETA(h)
}

// Replay is like Simulate, but also records the simulation in dst.
func (s *Series) Replay(in simulate.Input, zone *time.Location, dst *Replay) (SeriesSummary, error) {
	*dst = Replay{series: s}
	s.recording = dst
	return s.Simulate(in, zone)
}

// applyRollbacks gives the Rollouts of an instant the state that follows from their rollbacks. A recording also has later ones.
func applyRollbacks(hubs []model.Hub, now time.Time) {
	var rollouts []*fleetv1.Rollout
	for _, h := range hubs {
		rollouts = append(rollouts, h.Rollout)
	}
	byName := model.ByName(rollouts)
	for _, h := range hubs {
		for _, cu := range h.ClusterUpgrades {
			if byName[cu.Spec.RolledBackBy] == nil {
				cu.Spec.RolledBackBy = ""
			}
		}
		if slices.ContainsFunc(h.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.RolledBackBy != "" }) {
			h.Rollouts = rollouts
			awaitNextImage(h, now)
		}
	}
}
