// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
)

// A production cluster lacks a patch for three weeks, because staging has not verified it, and is then deleted. No rollout has listed
// that cluster, and status.lag has only a hash of its name. A policy therefore compares its clusters with those of its last reconcile.

// Sighting is the inventory as one reconcile of a policy has read it.
type Sighting struct {
	Members  []*fleetv1.ManagementCluster
	Clusters []*fleetv1.WorkloadCluster
	At       time.Time
}

// Sightings keeps the last Sighting of each policy in memory. That suffices for a new leader: a WorkloadCluster outlasts its Cluster
// until the hub has read the management cluster. The zero value is empty, and safe for concurrent use.
type Sightings struct {
	mu   sync.Mutex
	last map[types.NamespacedName]Sighting
}

// Last returns an empty Sighting before the first reconcile of a policy.
func (s *Sightings) Last(policy types.NamespacedName) Sighting {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.last[policy]
}

// Keep replaces the Sighting of a policy. Call it after the episodes that follow from the previous one are stored.
func (s *Sightings) Keep(policy types.NamespacedName, read model.Snapshot, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == nil {
		s.last = map[types.NamespacedName]Sighting{}
	}
	s.last[policy] = Sighting{Members: read.ManagementClusters, Clusters: read.WorkloadClusters, At: now}
}

// Forget drops the Sighting of a deleted policy.
func (s *Sightings) Forget(policy types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.last, policy)
}

// lagsOfDeleted returns an episode for each cluster that was behind at the last sighting, and no longer exists.
func (o observer) lagsOfDeleted(last Sighting) (all []fleetv1.Episode) {
	existing := model.ByName(o.WorkloadClusters)
	deleted := o.Snapshot
	deleted.ManagementClusters = last.Members // The whole management cluster may be unregistered.
	deleted.WorkloadClusters = nil
	for _, wc := range last.Clusters {
		if existing[wc.Name] == nil {
			deleted.WorkloadClusters = append(deleted.WorkloadClusters, wc)
		}
	}
	if len(deleted.WorkloadClusters) == 0 {
		return nil
	}
	for _, lag := range deleted.Series(o.Policy).Lags(o.now) {
		if lag.Since.After(last.At) { // The cluster may have been gone before that release.
			continue
		}
		wants, _ := release.SplitArtifact(lag.Wants)
		all = append(all, fleetv1.Episode{
			Kind: fleetv1.EpisodeBehind, Cluster: lag.Cluster.Path(), UID: lag.Cluster.Spec.Cluster.UID,
			From: metav1.NewTime(lag.Since), Until: fleetv1.WholeSeconds(o.now),
			Has: fleetv1.BoundTo(maxVersion, model.OldestKubelet(lag.Cluster)), Wants: fleetv1.BoundTo(maxVersion, wants),
		})
	}
	return all
}
