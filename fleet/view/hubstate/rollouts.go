// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"cmp"
	"slices"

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

// Selects reports whether a valid policy selects a cluster.
func (s *State) Selects(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) bool {
	mc := s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
	return mc != nil && p.Namespace == wc.Namespace && s.In(p.Namespace).Selects(p, wc, mc)
}
