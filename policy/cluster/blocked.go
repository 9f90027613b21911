// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

const (
	// deferBlockedAfter is how long a cluster may be blocked before its wave continues without it.
	deferBlockedAfter = 10 * time.Minute
	// retryDeferredAfter is how long a cluster stays deferred if only another attempt can show whether it is still blocked.
	retryDeferredAfter = time.Hour
)

// deferBlocked defers a partially upgraded cluster that stays blocked. The hub first cleans up, between two machines
// (invariant "Fixed membership").
func (s *clusterSnapshot) deferBlocked(step Step) Step {
	driven := s.started && s.Reachable && s.hasSlot()
	switch {
	case !driven, s.attemptFailedLocally(), step.Phase != policy.Holding && step.Phase != policy.Progressing:
		return step
	case s.deferring(s.Reason):
		return s.cleanUpAndDefer(s.Reason, s.BlockedAttempt.messageFor(s.Reason))
	case s.isBlocked(step):
	case s.deferringHasFailed(step):
		return s.cleanUpAndDefer(step.Reason, step.Message)
	default:
		return step
	}
	patience := deferBlockedAfter
	unready, broken := s.brokenByRefresh()
	if broken {
		patience = s.MachineTimeout
	}
	if s.Blocked.At(s.now) < patience {
		step.Blocked = true
		if !s.Blocked.Since.IsZero() {
			step.Recheck = policy.Earlier(step.Recheck, s.Blocked.Since.Add(patience-s.Blocked.Elapsed))
		}
		return step
	}
	if broken {
		return s.failUnready(unready)
	}
	if w := cmp.Or(s.startBlocker(), s.nothingToRefresh()); policy.ReasonIs(step.Reason, policy.ShowsAtWork) && w.Reason != "" {
		return s.cleanUpAndDefer(w.Reason, w.Message) // Prefer a reason that clears without another attempt.
	}
	return s.cleanUpAndDefer(step.Reason, step.Message)
}

// cleanUpAndDefer cleans up and then defers the cluster. If the hub may not write to it, the cleanup is postponed.
func (s *clusterSnapshot) cleanUpAndDefer(reason, message string) Step {
	end := Step{Phase: policy.Deferred, Reason: reason, Message: message, BlockedAttempt: BlockedAttempt{Reason: reason, Message: message}}
	if !s.Access || s.Claim.State == ClaimOther {
		return end
	}
	during := end
	during.Phase = policy.Holding
	return s.cleanUp(during, end)
}

// isBlocked reports whether a cluster-specific reason prevents machines from starting although the rollout allows work.
func (s *clusterSnapshot) isBlocked(step Step) bool {
	switch {
	case s.Intent != policy.Run, s.windowEnded(), !defers(step.Reason), s.commitPending(), s.proposalPending():
		return false
	case s.Claim.State == ClaimOther:
		return true
	case s.Paused && s.Recovery.Automatic && s.Method.Traits().WritesVersion: // No machine finishes before the pause ends.
		return true
	case !s.Access && s.StartBefore.After(s.now): // An engine in the management cluster may continue until then.
		return false
	}
	// Before the checks, a machine in progress is from an earlier upgrade, and no progress deadline would end the wait for it.
	return s.all.inFlight() == "" || s.awaitsChecksBefore()
}

// deferring reports whether deferBlockedAfter expired in an earlier reconcile, so that the clock is stopped and the cleanup for
// a reason is in progress.
func (s *clusterSnapshot) deferring(reason string) bool {
	return s.Phase == policy.Holding && defers(reason) && s.Blocked.Since.IsZero() && s.Blocked.Elapsed >= deferBlockedAfter
}

// deferringHasFailed is deferring after a failed request, which replaces the stored reason.
func (s *clusterSnapshot) deferringHasFailed(step Step) bool {
	hasFailed := s.Reason == policy.ReasonRequestFailed || s.Reason == policy.ReasonStopFailed
	return hasFailed && s.deferring(step.Reason)
}

// defers reports whether a wait with this reason eventually defers the cluster. An unreachable cluster keeps its state
// (invariant "Isolated outages").
func defers(reason string) bool {
	return policy.ReasonIs(reason, policy.ReleasesSlot) && reason != policy.ReasonMemberUnreachable
}

// retryBackoff returns the wait before the next attempt on a cluster that was deferred for a policy.ShowsAtWork reason.
func (s *clusterSnapshot) retryBackoff() policy.Waiting {
	again := s.Since.Add(retryDeferredAfter)
	if s.Phase != policy.Deferred || !policy.ReasonIs(s.Reason, policy.ShowsAtWork) || !s.now.Before(again) {
		return policy.Waiting{}
	}
	return policy.Waiting{Reason: s.Reason, Message: s.BlockedAttempt.messageFor(s.Reason), Until: again}
}

// endOverdue treats timed-out refreshes as finished, as the engine would. In a paused cluster or without an engine, they
// would otherwise stay in progress forever.
func (all nodeGroups) endOverdue(now time.Time) nodeGroups {
	overdue := func(m Machine) bool { return m.InFlight && reached(m.overdueAt(), now) }
	if !slices.ContainsFunc(all, func(o NodeGroup) bool { return o.anyMachine(overdue) }) {
		return all
	}
	all = slices.Clone(all)
	for i := range all {
		all[i].Machines = slices.Clone(all[i].Machines)
		for k, m := range all[i].Machines {
			all[i].Machines[k].InFlight = m.InFlight && !overdue(m)
		}
	}
	return all
}

// overdueAt returns the earliest time at which a refresh in progress becomes overdue, or zero if none is known.
func (all nodeGroups) overdueAt() time.Time {
	var first time.Time
	for _, o := range all {
		for _, m := range o.Machines {
			if m.InFlight {
				first = policy.Earlier(first, m.overdueAt())
			}
		}
	}
	return first
}

// overdueAt adds a grace period to the timeout, so that the engine can record the result first.
func (m Machine) overdueAt() time.Time {
	if m.EndsBy.IsZero() {
		return time.Time{}
	}
	return m.EndsBy.Add(Quiet)
}
