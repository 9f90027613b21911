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
	// Namespace of the policies; it may be empty.
	Namespace string
	// Inventory has the objects that apply in that namespace, as they were at From. Its policies and catalogs are not used.
	Inventory model.Snapshot
	// Until is zero if the simulation had no limit.
	From, Until time.Time
	Events      []simulate.Event
	// Ended has the Rollouts that had ended at From, with their ClusterUpgrades.
	Ended []model.Hub
	// Recordings are in the order of their start.
	Recordings []*Recording

	policies history[model.Snapshot]
}

// SetPolicies records the policies and catalogs as they are from an instant on. It must be called at least once.
func (r *Replay) SetPolicies(at time.Time, policies []*fleetv1.RolloutPolicy, catalogs []*fleetv1.VersionCatalog) {
	current := r.Inventory
	current.Policies = copies(policies)
	current.Catalogs = copies(catalogs)
	r.policies.set(at, current)
}

// Span is the time in which something changes. It lasts at least a minute.
func (r *Replay) Span() window.Span {
	end := r.policies[len(r.policies)-1].at
	for _, e := range r.Events {
		end = policy.Later(end, e.At)
	}
	for _, recording := range r.Recordings {
		end = policy.Later(end, recording.end())
	}
	return window.Span{Start: r.From, End: policy.Later(policy.Earlier(end, r.Until), r.From.Add(time.Minute))}
}

// Middle is the instant at which half of the upgrades have started.
func (r *Replay) Middle() time.Time {
	var starts []time.Time
	for _, recording := range r.Recordings {
		for _, batches := range recording.batches {
			starts = append(starts, batches[0].At)
		}
	}
	if len(starts) == 0 {
		return r.From
	}
	slices.SortFunc(starts, time.Time.Compare)
	return policy.Later(r.From, starts[(len(starts)-1)/2])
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
	s := ReplayState{Namespace: cmp.Or(r.Namespace, config.FleetNamespace), Fleets: map[string]policy.Fleet{}}
	byName := model.ByName(env.WorkloadClusters)
	var hubs []model.Hub
	for _, h := range r.Ended {
		h.Rollout = h.Rollout.DeepCopy()
		h.ClusterUpgrades = copies(h.ClusterUpgrades)
		hubs = append(hubs, h)
	}
	for _, recording := range r.Recordings {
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
		input.AppendObjects(nil, copies(r.Inventory.Calendars)), input.AppendObjects(nil, copies(r.Inventory.Checks)), input.AppendObjects(nil, copies(r.Inventory.Repositories)),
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
