// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A cloud is slow, and a new machine joins ten minutes after its upgrade has timed out. The rollout has halted by then, and would call a
// user who only has to request a retry. With automatic recovery, a cluster that has timed out gets one retry, and one more for each
// correction of its ClusterClass. This file finds those clusters, and keeps their rollout from requiring action while that retry may
// still come.

// TimedOut returns the upgrades of a rollout with a retry left. There are none if anything else keeps it halted.
func (s *State) TimedOut(r *Record) (all []*Upgrade) {
	halted := r.Phase == policy.PhaseHalted
	haltedOtherwise := halted && !policy.ReasonIs(r.Reason, policy.EndsByRetry)
	if r.Failed == 0 || haltedOtherwise || (Blocks{s}).OfRollout(r) != "" {
		return nil
	}
	for _, u := range s.upgradesOf(r) {
		switch {
		case !u.RetryUntil.IsZero():
			all = append(all, u)
		case halted && u.failed() && !u.TriedAgain && !u.LeftOut:
			return nil
		}
	}
	return all
}

// AwaitRecovery returns a wait that requires action as one that does not yet, if a rollback, a retry or a recovery is expected
// to end it, or if an incident requires action in its place.
func (s *State) AwaitRecovery(r *Record, w *policy.Waiting, now time.Time) *policy.Waiting {
	if next := s.Reviewed(now).awaitIncidents(r, *w); next != nil {
		return next
	}
	if r.Phase != policy.PhaseHalted && w.Reason != policy.ReasonCanaryFailed {
		return w
	}
	var until time.Time
	for _, u := range s.TimedOut(r) {
		until = policy.Earlier(until, u.EndedAt.Add(policy.RetryPatience))
	}
	if !now.Before(until) {
		return w
	}
	next := *w
	next.RequiresAction = false
	next.Until = until
	next.Message += "; the hub retries a cluster once if its late machine joins"
	return &next
}

// MayRetryWithOtherTemplates reports whether an upgrade has timed out and is cleaned up, and the inventory shows its cluster since
// then. It is retried if that has other machine templates now.
func (s *State) MayRetryWithOtherTemplates(r *Record, u *Upgrade) bool {
	timedOut := u.Reason == policy.ReasonProgressDeadlineExceeded && u.Settled
	if !timedOut || u.Skip || u.RolledBackBy != "" || (Blocks{s}).OfRollout(r) != "" {
		return false
	}
	w := s.Fleet.Workload(u.Cluster)
	return w != nil && !w.Claimed && !w.ObservedAt.Before(u.EndedAt)
}
