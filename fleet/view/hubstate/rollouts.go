// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// Latest returns the rollout that the status of a policy names, else its newest one, else nil. The policy may have been deleted.
func (s *State) Latest(namespace, policyName string) (latest *fleetv1.Rollout) {
	p := s.Policy(namespace, policyName)
	for _, ro := range s.byPolicy.find(s.Rollouts, key{namespace, policyName}, func(ro *fleetv1.Rollout) string { return ro.Spec.Policy.Name }, byAge) {
		switch {
		case ro.IsRollback():
		case p == nil:
			latest = ro
		case p.UID != ro.Spec.Policy.UID:
		case p.Status.Rollout == ro.Name:
			return ro
		case latest == nil || ro.Spec.Number > latest.Spec.Number:
			latest = ro
		}
	}
	return latest
}

func byAge(a, b *fleetv1.Rollout) int {
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Spec.Number, b.Spec.Number), cmp.Compare(a.Name, b.Name))
}

// IsCurrent reports whether a rollout is the latest one of its policy, or of one of its steps. A rollback is current until
// it has ended, and as long as the rollout that it has undone.
func (s *State) IsCurrent(ro *fleetv1.Rollout) bool {
	if ro.IsRollback() {
		if failed := s.Rollout(ro.Namespace, ro.Spec.Rollback.Rollout); failed != nil && !failed.IsRollback() && s.IsCurrent(failed) {
			return true
		}
		return ro.Status.EndedAt == nil
	}
	if p := s.Policy(ro.Namespace, ro.Spec.Policy.Name); p != nil && ro.Spec.Step {
		// The steps in the status are stale while the policy is invalid.
		listed := slices.Contains(p.Status.CurrentRollouts(), ro.Name) || ro.Spec.Number > p.Status.Number || !outcome.Ended(ro.Status.Phase)
		return p.UID == ro.Spec.Policy.UID && listed && !slices.ContainsFunc(s.Rollouts, func(other *fleetv1.Rollout) bool {
			return other.Spec.Policy.UID == p.UID && model.Supersedes(other, ro)
		})
	}
	return s.Latest(ro.Namespace, ro.Spec.Policy.Name) == ro
}

// Relevant returns the current rollouts, and older ones that are still active, sorted by policy and newest first.
func (s *State) Relevant() []*fleetv1.Rollout {
	all := slices.DeleteFunc(slices.Clone(s.Rollouts), func(ro *fleetv1.Rollout) bool {
		over := outcome.Ended(ro.Status.Phase) || ro.Status.Phase == fleetv1.RolloutHalted && s.Latest(ro.Namespace, ro.Spec.Policy.Name) != nil
		return over && ro.Status.Active == 0 && !s.IsCurrent(ro)
	})
	slices.SortFunc(all, func(a, b *fleetv1.Rollout) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Spec.Policy.Name, b.Spec.Policy.Name), cmp.Compare(b.Spec.Number, a.Spec.Number))
	})
	return all
}

// Fleet returns the input of the hub's decisions about a rollout. It is empty if that is nil.
func (s *State) Fleet(ro *fleetv1.Rollout) policy.Fleet {
	if ro == nil {
		return policy.Fleet{}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if f, found := s.fleets[ro]; found {
		return f
	}
	if s.fleets == nil {
		s.fleets = map[*fleetv1.Rollout]policy.Fleet{}
	}
	s.fleets[ro] = model.Fleet(s.Hub(ro))
	return s.fleets[ro]
}

func in[P metav1.Object](all []P, namespaces ...string) []P {
	return slices.DeleteFunc(slices.Clone(all), func(o P) bool { return !slices.Contains(namespaces, o.GetNamespace()) })
}

// verified reports whether the hub has found that the API server verified the author of an Approval. That is the case
// if the Valid condition exists and is not Unknown.
func verified(a *fleetv1.Approval) bool {
	valid := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)
	return valid != nil && valid.Status != metav1.ConditionUnknown
}

// Selects reports whether a valid policy selects a cluster.
func (s *State) Selects(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) bool {
	mc := s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
	if mc == nil || p.Namespace != wc.Namespace {
		return false
	}
	inv := model.Inventory{Members: map[string]*fleetv1.ManagementCluster{mc.Name: mc}, Clusters: []*fleetv1.WorkloadCluster{wc}}
	if wc.Status.DeclaredBy.UndoesWrites() { // The selection of no other cluster depends on them.
		inv.Repositories = in(s.Repositories, wc.Namespace)
	}
	if len(p.Spec.PatchedBy) > 0 {
		return len(model.Namespace{Inventory: inv, Policies: in(s.Policies, p.Namespace)}.Series(p).Selected()) > 0
	}
	selection, err := model.PlanInput(&p.Spec, p.Spec.Target, inv)
	return err == nil && len(selection.Candidates) > 0
}

// Series returns the objects that the next Rollout of a policy depends on.
func (s *State) Series(p *fleetv1.RolloutPolicy) model.Series { return s.In(p.Namespace).Series(p) }

// In returns the objects of a namespace.
func (s *State) In(ns string) model.Namespace {
	return model.Namespace{
		Inventory: s.Inventory(ns), Policies: in(s.Policies, ns), Catalogs: in(s.Catalogs, ns), Rollouts: in(s.Rollouts, ns),
		Checks: in(s.Checks, ns), CheckRuns: in(s.CheckRuns, ns), Freezes: in(s.Freezes, ns, s.hubNamespace),
	}
}

// Outlooks returns, in the order of Policies, which releases the clusters of each policy can be behind.
func (s *State) Outlooks() (all []model.Outlook) {
	for _, p := range s.Policies {
		all = append(all, s.Series(p).Outlook())
	}
	return all
}

// Inventory returns the objects of a namespace that a plan depends on.
func (s *State) Inventory(namespace string) model.Inventory {
	return model.Inventory{
		Members: model.ByName(in(s.ManagementClusters, namespace)), Repositories: in(s.Repositories, namespace),
		Clusters: in(s.WorkloadClusters, namespace), Upgrades: in(s.ClusterUpgrades, namespace),
	}
}

// ChecksIn returns the Checks of a namespace.
func (s *State) ChecksIn(namespace string) []*fleetv1.Check { return in(s.Checks, namespace) }

// Hub returns the objects that the decisions about a rollout depend on.
func (s *State) Hub(ro *fleetv1.Rollout) model.Hub {
	ns, members := ro.Namespace, map[string]*fleetv1.ManagementCluster{}
	for _, mc := range in(s.ManagementClusters, ns) {
		members[mc.Name] = mc
	}
	h := model.Hub{
		Rollout: ro, Members: members, WorkloadClusters: in(s.WorkloadClusters, ns), Policies: in(s.Policies, ns), Rollouts: in(s.Rollouts, ns),
		Upgrades: in(s.ClusterUpgrades, ns), Catalogs: s.Catalogs, Checks: in(s.Checks, ns), CheckRuns: in(s.CheckRuns, ns),
		Calendars: in(s.Calendars, ns), Freezes: in(s.Freezes, ns, s.hubNamespace), Approvals: in(s.Approvals, ns),
		Repositories: in(s.Repositories, ns), AuthorsVerified: verified, Compiled: &model.Calendars{},
	}
	h.Relate()
	if why := ro.Status.Waiting; ro.Status.Plan == nil && why != nil {
		h.PlanReason, h.PlanMessage = why.Reason, why.Message
	}
	return h
}

// CalendarsIn returns the calendars of a namespace.
func (s *State) CalendarsIn(namespace string) []*fleetv1.MaintenanceCalendar {
	return in(s.Calendars, namespace)
}
