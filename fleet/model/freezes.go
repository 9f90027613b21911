// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// FreezeSpan returns when a Freeze starts and ends, in whole seconds. A zero from means that it always applied, a zero
// until that it applies until it is deleted.
func FreezeSpan(s *fleetv1.FreezeSpec) (from, until time.Time) { return floor(s.From), ceil(s.Until) }

// ApprovalExpiry returns when an Approval stops counting; zero means never.
func ApprovalExpiry(s *fleetv1.ApprovalSpec) time.Time { return floor(s.ExpiresAt) }

// FreezeUnreadable reports whether the scope of a Freeze is invalid, so that it stops everything
// (invariant "No implicit widening").
func FreezeUnreadable(s *fleetv1.FreezeSpec) bool {
	_, err := selectorOf("spec.scope.selector", s.Scope.Selector, false)
	return err != nil || mayBeMisspelled(s.Unknown, "spec.scope") || s.Scope.Selector == nil && hasNoScope(&s.Scope)
}

// Frozen counts the recorded clusters that a Freeze covers. members are the clusters in rollouts of each policy, by
// the UID of their WorkloadClusters.
func Frozen(s *fleetv1.FreezeSpec, clusters []*fleetv1.WorkloadCluster, members map[string]map[types.UID]bool) int {
	if FreezeUnreadable(s) || value(s.Scope.All) {
		return len(clusters)
	}
	covered := map[types.UID]bool{}
	for _, policy := range s.Scope.Policies {
		for uid := range members[policy] {
			covered[uid] = true
		}
	}
	covers := coverage(&s.Scope)
	for _, wc := range clusters {
		if covers(wc.Spec.ManagementCluster, wc.Path(), wc) {
			covered[wc.UID] = true
		}
	}
	return len(covered)
}

// FreezeCoverage returns a function that reports whether a Freeze covers a cluster, given the names of the policies that upgrade it.
func FreezeCoverage(s *fleetv1.FreezeSpec) func(wc *fleetv1.WorkloadCluster, policies []string) bool {
	all, covers := FreezeUnreadable(s) || value(s.Scope.All), coverage(&s.Scope)
	isNamed := func(policy string) bool { return slices.Contains(s.Scope.Policies, policy) }
	return func(wc *fleetv1.WorkloadCluster, policies []string) bool {
		return all || slices.ContainsFunc(policies, isNamed) || covers(wc.Spec.ManagementCluster, wc.Path(), wc)
	}
}

// coverage returns a function that reports whether a readable scope names or selects a cluster. wc may be nil.
func coverage(s *fleetv1.FreezeScope) func(managementCluster, path string, wc *fleetv1.WorkloadCluster) bool {
	clusters, members := set(s.Clusters), set(s.ManagementClusters)
	selects, _ := selectorOf("spec.scope.selector", s.Selector, false) // FreezeUnreadable has validated it.
	return func(managementCluster, path string, wc *fleetv1.WorkloadCluster) bool {
		return members[managementCluster] || clusters[path] ||
			selects != nil && wc != nil && selects.Matches(labels.Set(wc.Labels))
	}
}

// IsRunning reports whether a Rollout has a plan, and has not ended.
func IsRunning(ro *fleetv1.Rollout) bool { return ro.Status.Plan != nil && ro.Status.EndedAt == nil }

// NotHolding returns the upgrades of running rollouts that a Freeze covers and in which machines may still start, by path. An upgrade that
// bypasses freezes is not covered.
func (s Snapshot) NotHolding(spec *fleetv1.FreezeSpec) []*fleetv1.ClusterUpgrade {
	policies, clusters := map[types.UID]string{}, map[types.UID]*fleetv1.WorkloadCluster{}
	for _, ro := range s.Rollouts {
		if IsRunning(ro) {
			policies[ro.UID] = ro.Spec.Policy.Name
		}
	}
	for _, wc := range s.WorkloadClusters {
		clusters[wc.UID] = wc
	}
	all, covers := FreezeUnreadable(spec) || value(spec.Scope.All), coverage(&spec.Scope)
	var found []*fleetv1.ClusterUpgrade
	for _, cu := range s.ClusterUpgrades {
		policy, open := policies[cu.Spec.Rollout.UID]
		if open && mayStartMachines(cu) && (all || slices.Contains(spec.Scope.Policies, policy) ||
			covers(cu.Spec.ManagementCluster, cu.Path(), clusters[cu.Spec.WorkloadCluster.UID])) {
			found = append(found, cu)
		}
	}
	slices.SortFunc(found, func(a, b *fleetv1.ClusterUpgrade) int { return strings.Compare(a.Path(), b.Path()) })
	return found
}

func mayStartMachines(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Spec.Intent == fleetv1.IntentRun {
		return InFlight(cu) && (cu.Spec.Urgent == nil || !slices.Contains(cu.Spec.Urgent.Bypass, fleetv1.BypassFreeze))
	}
	return InFlight(cu) && (!cu.Status.Stopped || cu.Status.ObservedGeneration != cu.Generation)
}
