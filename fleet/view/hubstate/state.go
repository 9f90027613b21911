// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package hubstate is an indexed model.Snapshot of the hub's objects, for all code that reports on them.
package hubstate

import (
	"cmp"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// State is a Snapshot with indexes, which are built at their first use. It is safe for concurrent use.
type State struct {
	model.Snapshot

	// Leader is nil if the Lease was not requested.
	Leader *Leader
	// listErrors has the error for each kind that could not be listed.
	listErrors map[model.Kinds]error

	members           index[*fleetv1.ManagementCluster]
	clusters          index[*fleetv1.WorkloadCluster]
	policies          index[*fleetv1.RolloutPolicy]
	rollouts          index[*fleetv1.Rollout]
	catalogs          index[*fleetv1.VersionCatalog]
	byPolicy          groups[*fleetv1.Rollout]
	byRollout, byPath groups[*fleetv1.ClusterUpgrade]
	minor             minorUpgrades
	namespaces        namespaces
	// mu guards fleets.
	mu     sync.Mutex
	fleets map[*fleetv1.Rollout]policy.Fleet
}

// New indexes a Snapshot.
func New(s model.Snapshot) *State { return &State{Snapshot: s} }

// WhatIf indexes an edited copy of the Snapshot. It keeps the leader and the errors.
func (s *State) WhatIf(edited model.Snapshot) *State {
	return &State{Snapshot: edited, Leader: s.Leader, listErrors: s.listErrors}
}

// Err returns why a kind could not be listed. It is nil if the kind was read, or was not requested.
func (s *State) Err(kind model.Kinds) error { return s.listErrors[kind] }

// namespaces has the results of In. Views call that for each cluster, and it reads every object of a hub.
type namespaces struct {
	mu     sync.Mutex
	byName map[string]model.Snapshot
}

// In is model.Snapshot.In.
func (s *State) In(namespace string) model.Snapshot {
	s.namespaces.mu.Lock()
	defer s.namespaces.mu.Unlock()
	if s.namespaces.byName == nil {
		s.namespaces.byName = map[string]model.Snapshot{}
	}
	if _, found := s.namespaces.byName[namespace]; !found {
		s.namespaces.byName[namespace] = s.Snapshot.In(namespace)
	}
	return s.namespaces.byName[namespace]
}

// Series is model.Snapshot.Series.
func (s *State) Series(p *fleetv1.RolloutPolicy) model.Series { return s.In(p.Namespace).Series(p) }

// Hub is model.Snapshot.Hub.
func (s *State) Hub(ro *fleetv1.Rollout) model.Hub { return s.In(ro.Namespace).Hub(ro) }

type key struct{ namespace, name string }

// index finds objects by name.
type index[P metav1.Object] struct {
	once  sync.Once
	byKey map[key]P
}

func (x *index[P]) find(all []P, k key) P {
	x.once.Do(func() {
		x.byKey = make(map[key]P, len(all))
		for _, o := range all {
			x.byKey[key{o.GetNamespace(), o.GetName()}] = o
		}
	})
	return x.byKey[k]
}

// groups finds the sorted objects that have a value in common.
type groups[P metav1.Object] struct {
	once  sync.Once
	byKey map[key][]P
}

func (g *groups[P]) find(all []P, k key, value func(P) string, order func(a, b P) int) []P {
	g.once.Do(func() {
		g.byKey = map[key][]P{}
		for _, o := range all {
			of := key{o.GetNamespace(), value(o)}
			g.byKey[of] = append(g.byKey[of], o)
		}
		for _, group := range g.byKey {
			slices.SortFunc(group, order)
		}
	})
	return g.byKey[k]
}

// ManagementCluster returns the named ManagementCluster, or nil.
func (s *State) ManagementCluster(namespace, name string) *fleetv1.ManagementCluster {
	return s.members.find(s.ManagementClusters, key{namespace, name})
}

// Policy returns the named RolloutPolicy, or nil.
func (s *State) Policy(namespace, name string) *fleetv1.RolloutPolicy {
	return s.policies.find(s.Policies, key{namespace, name})
}

// Rollout returns the named Rollout, or nil.
func (s *State) Rollout(namespace, name string) *fleetv1.Rollout {
	return s.rollouts.find(s.Rollouts, key{namespace, name})
}

// Catalog returns the named VersionCatalog, or nil.
func (s *State) Catalog(namespace, name string) *fleetv1.VersionCatalog {
	return s.catalogs.find(s.Catalogs, key{namespace, name})
}

// RepositoryOf returns the ClusterRepository that declares a cluster, or nil.
func (s *State) RepositoryOf(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterRepository {
	return model.RepositoryOf(s.In(wc.Namespace).Repositories, wc)
}

// Cluster returns the cluster with a path, or nil.
func (s *State) Cluster(namespace, path string) *fleetv1.WorkloadCluster {
	return policy.First(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Namespace == namespace && wc.Path() == path })
}

// ClusterOf returns the cluster of an upgrade, or nil if it was deleted, even if another one has its name now.
func (s *State) ClusterOf(cu *fleetv1.ClusterUpgrade) *fleetv1.WorkloadCluster {
	wc := s.clusters.find(s.WorkloadClusters, key{cu.Namespace, cu.Spec.WorkloadCluster.Name})
	if wc == nil || wc.Spec.Cluster.UID != cu.Spec.Cluster.UID {
		return nil
	}
	return wc
}

// UpgradesIn returns the upgrades of a rollout in plan order.
func (s *State) UpgradesIn(ro *fleetv1.Rollout) []*fleetv1.ClusterUpgrade {
	rollout := func(cu *fleetv1.ClusterUpgrade) string { return cu.Spec.Rollout.Name }
	return s.byRollout.find(s.ClusterUpgrades, key{ro.Namespace, ro.Name}, rollout, func(a, b *fleetv1.ClusterUpgrade) int {
		if a.Spec.Position != b.Spec.Position {
			return cmp.Compare(a.Spec.Position, b.Spec.Position)
		}
		return cmp.Compare(a.Path(), b.Path())
	})
}

// UpgradesOf returns the upgrades of the cluster with a path, oldest first.
func (s *State) UpgradesOf(namespace, path string) []*fleetv1.ClusterUpgrade {
	return s.byPath.find(s.ClusterUpgrades, key{namespace, path}, (*fleetv1.ClusterUpgrade).Path, func(a, b *fleetv1.ClusterUpgrade) int {
		deleted := &fleetv1.Rollout{}
		return byAge(cmp.Or(s.Rollout(a.Namespace, a.Spec.Rollout.Name), deleted), cmp.Or(s.Rollout(b.Namespace, b.Spec.Rollout.Name), deleted))
	})
}

// Qualify returns a name, with its namespace if the state has all namespaces.
func (s *State) Qualify(namespace, name string) string {
	if s.Namespace == "" {
		return namespace + "/" + name
	}
	return name
}

// Warnings describes the objects that could not be read.
func (s *State) Warnings() []string {
	all := s.ReadErrors()
	if s.Err(model.KindHubFreeze) != nil {
		all = append(all, "you may not list Freezes in namespace "+s.HubNamespace+". They apply to all namespaces, and are not taken into account here.")
	}
	return all
}

// ReadErrors is Warnings without the Freezes of the hub's namespace, which a tenant can never list.
func (s *State) ReadErrors() (all []string) {
	for kind, err := range s.listErrors {
		if kind != model.KindHubFreeze {
			all = append(all, err.Error())
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
