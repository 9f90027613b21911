// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// v1.35.7 fixes a vulnerability, while the rollout of v1.35.6 has a week left. A running rollout normally finishes first, so the fix
// would wait for that week. If a user expedites it, this file asks the older rollout to yield, and supersedes that once it has paused.
//
// An expedited release does not wait for minAge, nor for the end of an older patch rollout. It still waits for staging.

// expeditedUntil is zero for a release whose rollout would take a cluster to another minor version.
func (s *State) expeditedUntil(t Target) time.Time {
	until := s.Status.Expedited[t.Name()]
	if until.IsZero() || !t.Plan.MinorUpgrade {
		return until
	}
	if p, _ := plan.Make(s.inputFor(t)); p.Minor > 0 { // Without a plan, its rollout reports why.
		return time.Time{}
	}
	return until
}

func mayOvertake(s *step) bool {
	last := s.Last
	hasStopped := last.Phase == policy.PhaseHalted || last.Phase == policy.PhaseCancelled
	return s.now.Before(s.offer.ExpeditedUntil) && hasQualified(s) && isBusy(s) && !last.RaisesMinor && !hasStopped
}

// overtake first lets the clusters in progress finish. Cancelling their rollout instead would suspend its image.
func overtake(s *step) result {
	r := s.propose(Supersede)
	if r.Proposal == nil {
		return r
	}
	if !s.givesWay() {
		r.Outcome = s.awaitOffer().waitingFor(policy.ReasonWaitingForStep, "rollout "+s.Last.Name+" finishes its clusters in progress first")
	}
	r.Yielding = s.Last.Name
	return r
}

// yielding returns the names of the rollouts that make way for an expedited release.
func (d Decision) yielding() (names []string) {
	for _, o := range d.Steps {
		if o.Yielding != "" {
			names = append(names, o.Yielding)
		}
	}
	return names
}

func (r Rollout) hasYielded() bool {
	return r.Phase == policy.PhasePaused && r.Reason == policy.ReasonYieldsToExpedited
}
