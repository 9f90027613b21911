// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// BeforeStart is what becomes of a cluster to which nothing was granted, when its management cluster does not answer.
type BeforeStart string

// The answers. The zero value is BeforeStartCatchUp.
const (
	// BeforeStartCatchUp defers it.
	BeforeStartCatchUp BeforeStart = "CatchUp"
	// BeforeStartWait lets its wave wait for it.
	BeforeStartWait BeforeStart = "Wait"
	// BeforeStartFail fails it after FailAfter in an open wave.
	BeforeStartFail BeforeStart = "Fail"
)

const (
	// DeferAfter is how long a management cluster must be silent before a cluster is deferred for that: a hub that starts
	// has not connected to it yet.
	DeferAfter = 30 * time.Second
	// FailAfter is how long it must be silent before a cluster fails for that.
	FailAfter = 10 * time.Minute
)

// unavailable is a cluster that cannot be seen, is gone, or may not be written to now.
func (s snapshot) unavailable() (Step, bool) {
	ended := Final(s.Phase)
	var w policy.Waiting
	switch {
	case !s.Reachable:
		return s.unreachable(), true
	case !s.Access:
		w = waiting(policy.ReasonAccessReadOnly, "%s", cmp.Or(s.ReachMessage, "the management cluster is read-only"))
	case !s.Present && ended:
		return s.stored(true), true
	case !s.Present:
		return Step{
			Phase: policy.Removed, Reason: policy.ReasonClusterRemoved, Message: "the cluster no longer exists", Settled: true,
		}, true
	case s.Claim.State == ClaimOther && (s.marked || !ended):
		w = waiting(policy.ReasonClaimedByOther, "claimed by %s", cmp.Or(s.Claim.By, "another"))
	default:
		return Step{}, false
	}
	if ended {
		return s.stored(false), true
	}
	return s.wait(w), true
}

// unreachable is a cluster whose management cluster does not answer. One that is half-way is not judged (law 14).
func (s snapshot) unreachable() Step {
	w := waiting(policy.ReasonMemberUnreachable, "%s", cmp.Or(s.ReachMessage, "the management cluster is unreachable"))
	fails, limit := s.BeforeStart == BeforeStartFail, s.SilentSince.Add(DeferAfter)
	if fails {
		limit = s.SilentSince.Add(FailAfter)
	}
	deferred := !fails && s.Phase == policy.Deferred && s.Reason == policy.ReasonMemberUnreachable // and stays so
	switch {
	case Final(s.Phase):
		return s.stored(false)
	case s.begun, s.BeforeStart == BeforeStartWait:
		return s.wait(w)
	case deferred:
	case s.SilentSince.IsZero(), fails && !s.WaveOpen:
		return s.wait(w)
	case s.now.Before(limit):
		w.Until = limit
		return s.wait(w)
	case fails:
		w.Message += ", since " + s.SilentSince.UTC().Format(time.RFC3339) + " (unreachable.beforeStart: Fail)"
		return Step{Phase: policy.Failed, Reason: w.Reason, Message: w.Message}
	}
	return Step{Phase: policy.Deferred, Reason: policy.ReasonMemberUnreachable, Message: w.Message}
}
