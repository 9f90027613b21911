// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A rollout of v1.35.6 has halted, and v1.35.7 is published. If the new release waited for the end of that rollout, the fleet would get
// no patch until a user cancels it. This file decides when a stopped rollout gives way.

// WhyStopped returns why a newer release may supersede a rollout, such as "was halted (the canary has failed)". It is
// empty if that release must wait for its end.
func (p *Policy) WhyStopped(r Rollout) string {
	switch {
	case p.Paused, !r.Running, !r.Planned, r.Deleting:
		return ""
	case r.lostChannel(): // Nothing has failed, so that needs no recovery.
		return "could not continue (" + policy.Phrase(r.Reason) + ")"
	case r.hasYielded():
		return "has made way for an expedited release"
	case !p.recovers(r):
		return ""
	}
	return r.whyStopped()
}

// recovers reports whether the hub acts by itself on a rollout that has stopped.
func (p *Policy) recovers(r Rollout) bool { return p.Recovers && !r.Manual }

func (r Rollout) whyStopped() string {
	isRetried := r.Reason == policy.ReasonRetrying && !r.RequiresAction
	switch {
	case r.Reason == policy.ReasonRolledBack:
		return "had an image that broke a cluster"
	case r.Phase == policy.PhaseHalted && !isRetried:
		return "was halted (" + policy.Phrase(r.Reason) + ")"
	case r.Phase == policy.PhasePaused && policy.ReasonIs(r.Reason, policy.LostRelease):
		return "could not continue (" + policy.Phrase(r.Reason) + ")"
	case r.Reason == policy.ReasonFrozen && r.FrozenByName > 0 && r.onlyDeferredLeft():
		return "had only frozen or deferred clusters left"
	case !r.isWorking(), policy.ReasonIs(r.Reason, policy.HoldsRollout):
		return ""
	case r.onlyDeferredLeft():
		return "had only deferred clusters left"
	case !r.SupersedableUntil.IsZero(), r.finishesLate():
		return "had only clusters with a distant maintenance window left"
	case r.RequiresAction, policy.ReasonIs(r.Reason, policy.FailedTrial) && r.WaitingUntil.IsZero():
		return "could not continue (" + policy.Phrase(r.Reason) + ")"
	}
	return ""
}

// lostChannel reports whether a rollout has stopped because its snap channel has another release.
func (r Rollout) lostChannel() bool {
	return r.Running && r.Reason == policy.ReasonChannelMoved && !r.isWorking()
}

func (r Rollout) isWorking() bool {
	return r.Phase == policy.PhaseProgressing || r.Phase == policy.PhaseCatchingUp
}

// onlyDeferredLeft is false while the clusters that have succeeded may still be in a soak. One that is frozen by name counts as deferred.
func (r Rollout) onlyDeferredLeft() bool {
	soaked := r.Phase == policy.PhaseCatchingUp || r.Done == 0
	return r.isWorking() && soaked && r.Deferred+r.FrozenByName > 0 && r.Active == 0 && r.Pending == r.FrozenByName
}

// A successor starts again with the canaries. If every short fault let it, a long rollout would never reach its last wave.
// A rollout therefore waits for a share of the time that it has run, up to a limit.
const (
	patienceDivisor = 10
	maxPatience     = 24 * time.Hour
)

// supersedableFrom returns until when a rollout that has stopped may still continue by itself. It is zero if it cannot.
func (r Rollout) supersedableFrom() time.Time {
	onlyWindows := !r.SupersedableUntil.IsZero() && r.Deferred == 0
	switch {
	case r.Reason == policy.ReasonVersionSuspended && !r.WaitingUntil.IsZero():
		return r.WaitingUntil
	case r.Reason == policy.ReasonVersionAboveMax:
		return time.Time{}
	case r.Phase == policy.PhaseHalted, r.Reason == policy.ReasonVersionWithdrawn, r.lostChannel(), r.hasYielded(), onlyWindows:
		return time.Time{}
	case r.Done == 0, r.StartedAt.IsZero(), r.WaitingSince.IsZero():
		return time.Time{}
	}
	return r.WaitingSince.Add(min(r.WaitingSince.Sub(r.StartedAt)/patienceDivisor, maxPatience))
}

// givesWay reports whether a newer release may supersede the last rollout now.
func (s *step) givesWay() bool {
	tooLate := !s.Last.SupersedableUntil.IsZero() && !s.now.Before(s.Last.SupersedableUntil)
	return s.policy.WhyStopped(s.Last) != "" && !tooLate && !s.now.Before(s.Last.supersedableFrom())
}
