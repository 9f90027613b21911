// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// BeforeStart selects how a cluster that has not started is handled while its management cluster is unreachable.
type BeforeStart string

// These are the valid values. The zero value means BeforeStartCatchUp.
const (
	// BeforeStartCatchUp defers the cluster.
	BeforeStartCatchUp BeforeStart = "CatchUp"
	// BeforeStartWait makes the wave wait for the cluster.
	BeforeStartWait BeforeStart = "Wait"
	// BeforeStartFail fails the cluster after FailAfter, if its wave is open.
	BeforeStartFail BeforeStart = "Fail"
)

const (
	// DeferAfter is how long a management cluster must be unreachable before its clusters are deferred. It gives a restarted hub
	// time to connect.
	DeferAfter = 30 * time.Second
	// FailAfter is how long a management cluster must be unreachable before BeforeStartFail applies.
	FailAfter = 10 * time.Minute
)

// unavailable returns the step of a cluster that is unreachable, read-only, deleted or claimed by another upgrade.
func (s *clusterSnapshot) unavailable() (Step, bool) {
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
	case s.Claim.State == ClaimOther && (s.annotated || !ended):
		w = waiting(policy.ReasonClaimedByOther, "claimed by %s", cmp.Or(s.Claim.By, "another"))
		if s.Hold.Reason == w.Reason { // The rollout knows what the holder waits for, and until when.
			w = s.Hold
		}
	default:
		return Step{}, false
	}
	if ended {
		return s.stored(false), true
	}
	return s.wait(w), true
}

// unreachable returns the step of a cluster whose management cluster is unreachable. An upgrade in progress neither fails
// nor is deferred (invariant "Isolated outages").
func (s *clusterSnapshot) unreachable() Step {
	w := waiting(policy.ReasonMemberUnreachable, "%s", cmp.Or(s.ReachMessage, "the management cluster is unreachable"))
	fails, limit := s.BeforeStart == BeforeStartFail, s.UnreachableSince.Add(DeferAfter)
	if fails {
		limit = s.UnreachableSince.Add(FailAfter)
	}
	deferred := !fails && s.Phase == policy.Deferred && s.Reason == policy.ReasonMemberUnreachable // It stays deferred.
	switch {
	case Final(s.Phase):
		return s.stored(false)
	case s.started, s.BeforeStart == BeforeStartWait:
		return s.wait(w)
	case deferred:
	case s.UnreachableSince.IsZero(), fails && !s.WaveOpen:
		return s.wait(w)
	case s.now.Before(limit):
		w.Until = limit
		return s.wait(w)
	case fails:
		w.Message += ", since " + s.UnreachableSince.UTC().Format(time.RFC3339) + " (unreachable.beforeStart: Fail)"
		return Step{Phase: policy.Failed, Reason: w.Reason, Message: w.Message}
	}
	return Step{Phase: policy.Deferred, Reason: policy.ReasonMemberUnreachable, Message: w.Message}
}
