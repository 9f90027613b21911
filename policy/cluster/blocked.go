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
	// deferBlockedAfter is how long a cluster may be kept from beginning, or from going on, before the others go on without
	// it.
	deferBlockedAfter = 10 * time.Minute
	// tryAgainAfter is how long a cluster stays deferred for a reason that only shows while its machines are upgraded.
	tryAgainAfter = time.Hour
)

// deferBlocked defers a cluster that is half-way and cannot go on, whatever the reason: first all that was written is taken
// back, between two machines (law 15).
func (s snapshot) deferBlocked(step Step) Step {
	driven := s.begun && s.Reachable && (s.Intent == policy.Run || s.Intent == policy.Hold)
	switch {
	case !driven, step.Phase != policy.Holding && step.Phase != policy.Progressing:
		return step
	case s.deferring():
		return s.putOff(s.Reason, s.Message)
	case !s.blocks(step):
		return step
	case s.Blocked.At(s.now) < deferBlockedAfter:
		step.Blocked = true
		if !s.Blocked.Since.IsZero() {
			step.Recheck = policy.Earlier(step.Recheck, s.Blocked.Since.Add(deferBlockedAfter-s.Blocked.Elapsed))
		}
		return step
	}
	if w := cmp.Or(s.obstacle(), s.nothingToRefresh()); policy.ReasonIs(step.Reason, policy.ShowsAtWork) && w.Reason != "" {
		return s.putOff(w.Reason, w.Message) // whose end is seen without trying again
	}
	return s.putOff(step.Reason, step.Message)
}

// putOff takes back what was written, then defers the cluster. Where nothing may be written that follows when it may.
func (s snapshot) putOff(reason, message string) Step {
	end := Step{Phase: policy.Deferred, Reason: reason, Message: message}
	if !s.Access || s.Claim.State == ClaimOther {
		return end
	}
	return s.cleanUp(Step{Phase: policy.Holding, Reason: reason, Message: message}, end)
}

// blocks reports whether a step shows that no machine can begin for a reason that is the cluster's own, although the rollout
// allows work.
func (s snapshot) blocks(step Step) bool {
	switch {
	case s.Intent != policy.Run, s.windowEnded(), !defers(step.Reason):
		return false
	case s.Claim.State == ClaimOther:
		return true
	case !s.Access && s.StartBefore.After(s.now): // an engine in the management cluster may go on until then
		return false
	}
	return s.all.inFlight() == ""
}

// deferring: the time was over at an earlier look, and what was written is being taken back. The clock has stopped since.
func (s snapshot) deferring() bool {
	return s.Phase == policy.Holding && defers(s.Reason) && s.Blocked.Since.IsZero() && s.Blocked.Elapsed >= deferBlockedAfter
}

// defers reports whether a cluster that waits for this reason is deferred after a while. One that cannot be seen is not
// judged (law 14).
func defers(reason string) bool {
	return policy.ReasonIs(reason, policy.ReleasesSlot) && reason != policy.ReasonMemberUnreachable
}

// triedLately is a cluster that was deferred for a reason that only shows at work: it is tried again after a while.
func (s snapshot) triedLately() policy.Waiting {
	again := s.Since.Add(tryAgainAfter)
	if s.Phase != policy.Deferred || !policy.ReasonIs(s.Reason, policy.ShowsAtWork) || !s.now.Before(again) {
		return policy.Waiting{}
	}
	return policy.Waiting{Reason: s.Reason, Message: s.Message, Until: again}
}

// endOverdue ends refreshes that nobody has followed to their end, as the engine does after the timeout of an attempt. In a
// paused cluster, or without an engine, they would be in flight for ever.
func (all owners) endOverdue(now time.Time) owners {
	overdue := func(m Machine) bool { return m.InFlight && !m.overdueAt().IsZero() && !now.Before(m.overdueAt()) }
	if !slices.ContainsFunc(all, func(o Owner) bool { return o.has(overdue) }) {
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

// overdueAt is the first instant at which a refresh in flight is overdue; zero: none is in flight, or it is not known.
func (all owners) overdueAt() time.Time {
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

// overdueAt leaves the engine time to record the end itself.
func (m Machine) overdueAt() time.Time {
	if m.EndsBy.IsZero() {
		return time.Time{}
	}
	return m.EndsBy.Add(Quiet)
}
