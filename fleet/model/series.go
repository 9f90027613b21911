// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Series is everything that the decisions about one policy depend on. Namespace.Series builds it.
type Series struct {
	Policy *fleetv1.RolloutPolicy
	// Catalog and After are the objects that the target references. Each is nil if it does not exist.
	Catalog *fleetv1.VersionCatalog
	After   *fleetv1.RolloutPolicy
	// Rollouts belong to the policy. Inventory includes the ClusterUpgrades of the namespace.
	Rollouts  []*fleetv1.Rollout
	Inventory Inventory
	// Followers are the policies that name this one in follow.after. Checks and CheckRuns cover the whole namespace.
	Followers []*fleetv1.RolloutPolicy
	Checks    []*fleetv1.Check
	CheckRuns []*fleetv1.CheckRun
	// Stages is needed only to decide about a policy with follow.afterTimeout.
	Stages Stages
}

// Followers returns the policies that name one in follow.after.
func Followers(name string, policies []*fleetv1.RolloutPolicy) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(policies), func(p *fleetv1.RolloutPolicy) bool { return value(p.Spec.Target.Follow).After != name })
}

// Namespace has the objects of one namespace of the hub.
type Namespace struct {
	Inventory Inventory
	Policies  []*fleetv1.RolloutPolicy
	Catalogs  []*fleetv1.VersionCatalog
	Rollouts  []*fleetv1.Rollout
	Checks    []*fleetv1.Check
	CheckRuns []*fleetv1.CheckRun
	// Freezes includes the Freezes of the hub's own namespace.
	Freezes []*fleetv1.Freeze
	// RunningSince is when the hub has started, or zero for one that has always run.
	RunningSince time.Time
}

// Series relates the objects to a policy. Controllers, reports and forecasts all call it, so that they decide on the same input.
func (n Namespace) Series(p *fleetv1.RolloutPolicy) Series {
	s := Series{
		Policy: p, Catalog: named(n.Catalogs, p.Spec.Target.Catalog()), After: named(n.Policies, value(p.Spec.Target.Follow).After),
		Inventory: n.Inventory, Checks: n.Checks, CheckRuns: n.CheckRuns,
		Stages: Stages{Policies: n.Policies, Catalogs: n.Catalogs, Rollouts: n.Rollouts, Freezes: n.Freezes, RunningSince: n.RunningSince},
	}
	if p.Name != "" {
		s.Followers = Followers(p.Name, n.Policies)
	}
	for _, ro := range n.Rollouts {
		if belongsTo(ro, p) {
			s.Rollouts = append(s.Rollouts, ro)
		}
	}
	return s
}

// belongsTo distinguishes a recreated policy from its predecessor. One from a file has no UID.
func belongsTo(ro *fleetv1.Rollout, p *fleetv1.RolloutPolicy) bool {
	if p.UID == "" {
		return ro.Spec.Policy.Name == p.Name
	}
	return ro.Spec.Policy.UID == p.UID
}

// named returns the object with a name, or nil.
func named[P metav1.Object](all []P, name string) (found P) {
	if i := slices.IndexFunc(all, func(o P) bool { return o.GetName() == name }); i >= 0 && name != "" {
		return all[i]
	}
	return found
}

// series returns the input for decisions about the Rollout's policy, with some clusters. A deleted policy has no settings.
func (h Hub) series(inv Inventory) Series {
	inv.Upgrades = h.Upgrades
	p := h.Policy
	if p == nil {
		p = &fleetv1.RolloutPolicy{UID: h.Rollout.Spec.Policy.UID}
	}
	s := Namespace{Inventory: inv, Policies: h.Policies, Rollouts: h.Rollouts, Checks: h.Checks, CheckRuns: h.CheckRuns, Freezes: h.Freezes}.Series(p)
	s.Catalog = h.Catalog // Callers may set it without Catalogs.
	s.Stages.Catalogs = slices.DeleteFunc(slices.Clone(h.Catalogs), func(c *fleetv1.VersionCatalog) bool { return c.Namespace != p.Namespace })
	return s
}

// inventory returns the clusters of the namespace.
func (h Hub) inventory() Inventory {
	return Inventory{Members: h.Members, Clusters: h.WorkloadClusters, Repositories: h.Repositories}
}

// historyOf returns a Series without clusters, for questions about the results of Rollouts.
func historyOf(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) Series {
	return Series{Policy: p, Rollouts: rollouts}
}
