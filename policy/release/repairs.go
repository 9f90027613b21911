// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"sync"
)

// An upgrade normally requires a healthy cluster. If v1.35.6 has left the workers of the canary NotReady, that rule would keep the fix in
// v1.35.7 from the one cluster that needs it. This file finds the clusters that are exempt from it.

// Repairs finds the clusters for which a rollout may be the cure. They go first in their waves, and start despite unhealthy workers.
type Repairs struct {
	// Failures is how often each cluster has failed in the policy's earlier rollouts since its last success, by its ID.
	Failures map[string]int

	state   *State
	rollout *Record
	// undoes reports whether the rollout returns to verified values. replaced returns the images that upgrades to its version have
	// replaced, by the ID of their cluster.
	undoes   func() bool
	replaced func() map[string][]string
	// corrected returns the result of State.corrected.
	corrected func() []string
	// adopts returns the unfinished minor upgrades that a policy with patchedBy continues.
	adopts func() map[string]MinorUpgrade
}

// Repairs finds the damaged clusters that a rollout, which is being planned, may cure.
func (s *State) Repairs(r *Record) Repairs {
	return Repairs{
		Failures: s.earlierFailures(r), state: s, rollout: r,
		undoes:    sync.OnceValue(func() bool { return s.returnsToVerified(r) }),
		corrected: sync.OnceValue(func() []string { return s.corrected(r.Target) }),
		adopts: sync.OnceValue(func() map[string]MinorUpgrade {
			if !s.Policy.OnlyMinorUpgrade {
				return nil
			}
			return UnfinishedMinors(s)
		}),
		replaced: sync.OnceValue(func() map[string][]string { return s.replacedImages(r.Version) }),
	}
}

// goesFirst reports whether an earlier rollout has left a cluster failed, broken or partially upgraded.
func (r Repairs) goesFirst(id, path string) bool {
	return r.isBroken(id, path) || slices.Contains(r.rollout.First, path)
}

func (r Repairs) isBroken(id, path string) bool {
	broken := slices.ContainsFunc(r.state.Status.Suspensions, func(s Suspension) bool { return s.Cluster == path && s.State == Suspended })
	w := r.state.Fleet.Workload(id)
	if w != nil && w.LeftBroken {
		return true
	}
	return broken || r.Failures[id] > 0 || r.state.isLeftBroken(w)
}

// FollowsFailure reports whether a cluster gets this rollout after an earlier one has failed there or broken it, or may yet do so with the
// machine that it has in progress.
func (r Repairs) FollowsFailure(id, path string) bool {
	return r.rollout.isRollback() || r.goesFirst(id, path)
}

// MayBeCorrected reports whether a correction may bring the release to a cluster first. The rollout then only verifies it.
func (r Repairs) MayBeCorrected(path string) bool {
	return !r.rollout.isRollback() && slices.Contains(r.corrected(), path)
}

// Includes reports whether a planned upgrade is a repair: its cluster goes first, or gets an image back that it had before.
func (r Repairs) Includes(u *Upgrade) bool {
	if r.goesFirst(u.Cluster, u.Path) {
		return true
	}
	if r.adopts()[u.Cluster].Version != "" {
		return true
	}
	if r.undoes() && r.state.Fleet.Workload(u.Cluster).hasVersion(r.rollout.Version) {
		return true
	}
	replaced := r.replaced()[u.Cluster]
	return len(replaced) > 0 && slices.ContainsFunc(u.Details().Installed, func(image string) bool { return image != "" && slices.Contains(replaced, image) })
}

func (s *State) earlierFailures(r *Record) map[string]int {
	failures := map[string]int{}
	for cluster, t := range s.timelines() {
		if last, u := t.lastOwn(func(other *Record, _ *Upgrade) bool { return other.Planned && other.Number < r.Number }); u != nil {
			failures[cluster] = last.failuresAfter(u)
		}
	}
	return failures
}

func (r *Record) failuresAfter(u *Upgrade) int {
	failedSoak := u.succeeded() && r.failedItsTrial(u)
	switch {
	case u.Skip:
	case u.RolledBackBy != "", u.failed(), failedSoak:
		return u.Failures + 1
	case !u.succeeded():
		return u.Failures
	}
	return 0
}

// returnsToVerified reports whether a rollout undoes an image: the policy has verified its values, and has rolled out others since.
func (s *State) returnsToVerified(r *Record) bool {
	if !r.Target.hasValues() || r.Behind {
		return false
	}
	verified := find(s.Verified(), r.Target)
	return verified.Version != "" && slices.ContainsFunc(s.Rollouts, func(other *Record) bool {
		return other.Version == r.Version && other.Target.Fingerprint != r.Target.Fingerprint && !other.CreatedAt.Before(verified.At)
	})
}

func (s *State) replacedImages(v string) map[string][]string {
	replaced := map[string][]string{}
	for _, u := range s.Fleet.Upgrades() {
		if u.Version == v && u.Written {
			replaced[u.Cluster] = append(replaced[u.Cluster], u.Details().Previous...)
		}
	}
	return replaced
}
