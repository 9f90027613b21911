// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// stopReason returns why no further machine may start, or the zero value if machines may start.
func (s *clusterSnapshot) stopReason() policy.Waiting {
	var w policy.Waiting
	switch {
	case s.Intent == policy.Hold && s.Hold.Reason != "":
		w = s.Hold
		w.RequiresAction = w.Until.IsZero() && policy.LookupReason(w.Reason).Ends != policy.ByEvent
	case s.Intent == policy.Hold:
		w = waiting(policy.ReasonOnHold, "the rollout has stopped it: no further machine starts")
	case s.windowEnded():
		w = waiting(policy.ReasonWindowEnded, "no machine starts after %s", s.NotAfter.UTC().Format(time.RFC3339))
	case s.started: // Before the start, startBlocker handles the deferral.
		w = s.Deferral.wait(s.now, s.WaveOpen)
	}
	return s.rules().explainStop(s, w)
}

// firstWrite returns a write that precedes every wait: one that stops machines, or that releases a node group that is being
// deleted.
func (s *clusterSnapshot) firstWrite(stop policy.Waiting) (Step, bool) {
	if s.Claim.State != ClaimOurs {
		return Step{}, false
	}
	if stop.Reason != "" {
		if step, found := s.rules().suspend(s, s.wait(stop)); found {
			return step, true
		}
	}
	during := Step{
		Phase: policy.Progressing, Reason: policy.ReasonStarting, Message: "removing upgrade annotations from a node group that is being deleted",
	}
	if w := cmp.Or(stop, s.deletedOrPaused()); w.Reason != "" {
		during = s.wait(w)
	}
	return s.releaseDeletedGroup(during)
}

// windowEnded reports whether the start deadline for machines has passed.
func (s *clusterSnapshot) windowEnded() bool {
	return reached(s.NotAfter, s.now)
}

// hasSlot reports whether the rollout has started the cluster, and has not withdrawn it.
func (s *clusterSnapshot) hasSlot() bool { return s.Intent == policy.Run || s.Intent == policy.Hold }

// reached reports whether a time has come. The zero time never does.
func reached(t, now time.Time) bool { return !t.IsZero() && !now.Before(t) }
