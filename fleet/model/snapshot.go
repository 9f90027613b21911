// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Snapshot holds the objects of a hub, in any order. Only the readers of a cache, an API server and files construct one, so that
// no decision gets a list that someone forgot to fill.
//
// A what-if is a copy in which a slice is replaced. The slices and their objects are shared with other copies and with the cache,
// and must not be modified.
type Snapshot struct {
	// Namespace is empty for all. The Freezes of HubNamespace apply to every namespace.
	Namespace, HubNamespace string

	ManagementClusters []*fleetv1.ManagementCluster
	WorkloadClusters   []*fleetv1.WorkloadCluster
	Policies           []*fleetv1.RolloutPolicy
	Rollouts           []*fleetv1.Rollout
	ClusterUpgrades    []*fleetv1.ClusterUpgrade
	Catalogs           []*fleetv1.VersionCatalog
	Repositories       []*fleetv1.ClusterRepository
	Checks             []*fleetv1.Check
	CheckRuns          []*fleetv1.CheckRun
	Calendars          []*fleetv1.MaintenanceCalendar
	Freezes            []*fleetv1.Freeze
	Approvals          []*fleetv1.Approval
	Actions            []*fleetv1.RolloutAction
	Records            []*fleetv1.RolloutRecord

	// Unread has the kinds that were not requested, or could not be listed. Their slices do not show that there are none.
	Unread Kinds
	// Notes name the files and objects that a reader has skipped.
	Notes []string
	// RunningSince is when the hub has started, or zero for one that has always run.
	RunningSince time.Time
}

// Kinds is a set of kinds of a Snapshot.
type Kinds uint

// The kinds, which can be combined with |.
const (
	KindManagementCluster Kinds = 1 << iota
	KindWorkloadCluster
	KindPolicy
	KindRollout
	KindClusterUpgrade
	KindCatalog
	KindRepository
	KindCheck
	KindCheckRun
	KindCalendar
	KindFreeze
	// KindHubFreeze stands for the Freezes of the hub's own namespace, which a tenant may not list.
	KindHubFreeze
	KindApproval
	KindAction
	KindRecord

	AllKinds = KindRecord<<1 - 1
)

// NewSnapshot returns a Snapshot of which nothing is read yet.
func NewSnapshot(namespace, hubNamespace string) Snapshot {
	return Snapshot{Namespace: namespace, HubNamespace: hubNamespace, Unread: AllKinds}
}

// Lacks reports whether any of some kinds was not read.
func (s Snapshot) Lacks(kinds Kinds) bool { return s.Unread&kinds != 0 }

// In returns the objects of a namespace, and the Freezes of the hub's own. Files may omit namespaces, so an object without one is in
// every namespace, and an empty namespace has all objects.
func (s Snapshot) In(namespace string) Snapshot {
	if namespace == "" || namespace == s.Namespace {
		return s
	}
	s.Namespace = namespace
	s.ManagementClusters = in(s.ManagementClusters, namespace)
	s.WorkloadClusters = in(s.WorkloadClusters, namespace)
	s.Policies = in(s.Policies, namespace)
	s.Rollouts = in(s.Rollouts, namespace)
	s.ClusterUpgrades = in(s.ClusterUpgrades, namespace)
	s.Catalogs = in(s.Catalogs, namespace)
	s.Repositories = in(s.Repositories, namespace)
	s.Checks = in(s.Checks, namespace)
	s.CheckRuns = in(s.CheckRuns, namespace)
	s.Calendars = in(s.Calendars, namespace)
	s.Freezes = in(s.Freezes, namespace, s.HubNamespace)
	s.Approvals = in(s.Approvals, namespace)
	s.Actions = in(s.Actions, namespace)
	s.Records = in(s.Records, namespace)
	return s
}

// in copies the slice only if it has other objects.
func in[P metav1.Object](all []P, namespaces ...string) []P {
	isOutside := func(o P) bool {
		namespace := o.GetNamespace()
		return namespace != "" && !slices.Contains(namespaces, namespace)
	}
	if !slices.ContainsFunc(all, isOutside) {
		return slices.Clip(all)
	}
	return slices.DeleteFunc(slices.Clone(all), isOutside)
}

// Merge adds the objects of another reader, except those whose names it has. Files usually have only some objects of a kind, so a
// kind is unread if either lacks it.
func (s *Snapshot) Merge(other *Snapshot) {
	if s.Namespace != other.Namespace {
		s.Namespace = ""
	}
	if s.HubNamespace == "" {
		s.HubNamespace = other.HubNamespace
	}
	s.Unread |= other.Unread
	s.Notes = slices.Concat(s.Notes, other.Notes)
	s.ManagementClusters = mergeByName(s.ManagementClusters, other.ManagementClusters)
	s.WorkloadClusters = mergeByName(s.WorkloadClusters, other.WorkloadClusters)
	s.Policies = mergeByName(s.Policies, other.Policies)
	s.Rollouts = mergeByName(s.Rollouts, other.Rollouts)
	s.ClusterUpgrades = mergeByName(s.ClusterUpgrades, other.ClusterUpgrades)
	s.Catalogs = mergeByName(s.Catalogs, other.Catalogs)
	s.Repositories = mergeByName(s.Repositories, other.Repositories)
	s.Checks = mergeByName(s.Checks, other.Checks)
	s.CheckRuns = mergeByName(s.CheckRuns, other.CheckRuns)
	s.Calendars = mergeByName(s.Calendars, other.Calendars)
	s.Freezes = mergeByName(s.Freezes, other.Freezes)
	s.Approvals = mergeByName(s.Approvals, other.Approvals)
	s.Actions = mergeByName(s.Actions, other.Actions)
	s.Records = mergeByName(s.Records, other.Records)
}

// mergeByName also lets an object without a namespace replace the others of its name, as applying its file would.
func mergeByName[P metav1.Object](kept, added []P) []P {
	type key struct{ namespace, name string }
	exists := map[key]bool{}
	for _, o := range kept {
		exists[key{o.GetNamespace(), o.GetName()}] = true
	}
	kept = slices.Clip(kept)
	for _, o := range added {
		if !exists[key{o.GetNamespace(), o.GetName()}] && !exists[key{"", o.GetName()}] {
			kept = append(kept, o)
		}
	}
	return kept
}

// With returns a copy of a slice of a Snapshot, in which an object replaces that of its name, or is added.
func With[P metav1.Object](all []P, edited P) []P {
	i := slices.IndexFunc(all, func(o P) bool {
		inSameNamespace := o.GetNamespace() == edited.GetNamespace() || o.GetNamespace() == "" || edited.GetNamespace() == ""
		return inSameNamespace && o.GetName() == edited.GetName()
	})
	if i < 0 {
		return append(slices.Clip(all), edited)
	}
	all = slices.Clone(all)
	all[i] = edited
	return all
}
