// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// A policy with clusters on v1.34 and v1.35 has a step for each minor version, and both may have a release at once. rules.go decides each
// step alone. This file decides which of them starts now, and why the others wait.

// choose returns the rollout to create now. It updates the outcomes of the steps that have to wait for their turn.
func (p *Policy) choose(steps []*step) (chosen *Proposal) {
	var turn *step // If the steps are sequential, the others wait for this one.
	if p.Sequential {
		turn = policy.First(steps, (*step).blocksOthers)
	}
	for _, s := range p.inStartOrder(steps) {
		if p.Sequential && s.isWithheld() {
			turn = cmp.Or(turn, s)
		}
		if s.Proposal == nil && !s.lacksClusters() {
			continue
		}
		if waiting, waits := s.awaitTurn(turn, steps); waits {
			s.Outcome = waiting
			continue
		}
		s.Outcome = s.waitingFor(policy.ReasonWaitingForStep, "its rollout is being created")
		chosen = cmp.Or(chosen, s.Proposal)
		if p.Sequential {
			turn = s
		}
	}
	return chosen
}

// inStartOrder returns the steps in ascending order. A policy that follows releases continues above its last step before it
// returns to the lower ones, whose new patches would otherwise keep clusters from ever reaching a higher minor version.
func (p *Policy) inStartOrder(steps []*step) []*step {
	if p.Following == nil {
		return steps
	}
	next, highest := 0, int64(0)
	for i, s := range steps {
		if s.Last.Number > highest {
			highest = s.Last.Number
			next = i + 1
		}
	}
	return slices.Concat(steps[next:], steps[:next])
}

// blocksOthers reports whether the other steps of a sequence wait for the rollout of this one.
func (s *step) blocksOthers() bool {
	onlyLateLeft := s.Last.onlyDeferredLeft() || !s.Last.SupersedableUntil.IsZero()
	awaitsCanary := s.Last.Reason == policy.ReasonCanaryDeferred && s.now.Sub(s.Last.WaitingSince) < policy.StandInAfter
	idle := s.policy.WhyStopped(s.Last) != "" && onlyLateLeft && !awaitsCanary
	return s.Last.Running && !idle && !s.Last.lostChannel()
}

// isWithheld reports whether the catalog keeps a named version from its first rollout. Its clusters would miss the later steps
// if those started.
func (s *step) isWithheld() bool { return s.Last.Name == "" && s.Named.Waiting.Reason != "" }

// lacksClusters reports whether a step has a release that no cluster needs. Lower steps may still bring it some.
func (s *step) lacksClusters() bool { return s.Next != "" && s.Reason == policy.ReasonNoNewerVersion }

// awaitTurn returns the outcome of a step that does not start now.
func (s *step) awaitTurn(turn *step, steps []*step) (outcome Outcome, waits bool) {
	if s.comesAfter(turn) && !s.patchesMeanwhile(steps) {
		return s.waitingFor(policy.ReasonWaitingForStep, "the step to "+MinorName(turn.Minor)+" must end first"), true
	}
	if lower := s.cancelledBelow(steps); lower != nil {
		message := fmt.Sprintf("rollout %s of an earlier step was cancelled; %s continues", lower.Last.Name, lower.restartCommand())
		return s.waitingFor(policy.ReasonStepCancelled, message), true
	}
	if s.Proposal == nil {
		outcome = s.Outcome
		outcome.Next = ""
		return outcome, true
	}
	// A paused policy with one version still gets its rollout, so that users can review the plan.
	showsPlan := s.policy.OneVersion && (s.Proposal.Action == Start || s.Proposal.Action == Resume)
	if s.policy.Paused && !showsPlan {
		return s.waitingFor(policy.ReasonPaused, "the policy is paused"), true
	}
	return Outcome{}, false
}

// comesAfter reports whether a step waits for the one whose turn it is: to start, or to receive its clusters.
func (s *step) comesAfter(turn *step) bool {
	if turn == nil || turn == s {
		return false
	}
	receivesClusters := s.Minor > turn.Minor && s.TakesMinorUpgrades
	return s.Proposal != nil || receivesClusters
}

// patchesMeanwhile reports whether a step only patches clusters that a running minor upgrade has not reached, which may take weeks.
func (s *step) patchesMeanwhile(steps []*step) bool {
	raisesMinor := func(higher *step) bool {
		last := higher.Last
		hasDecided := last.Done+last.Active > 0 || last.Reason != "" // Until then, its first clusters seem to wait too.
		return higher.Minor > s.Minor && last.Running && last.RaisesMinor && hasDecided && last.Pending+last.Deferred > 0
	}
	if s.policy.Following == nil || s.Proposal == nil || !slices.ContainsFunc(steps, raisesMinor) {
		return false
	}
	return !s.policy.Preview(*s.Proposal).RaisesMinor
}

// cancelledBelow returns a cancelled step whose clusters this one would receive, or nil.
func (s *step) cancelledBelow(steps []*step) *step {
	return policy.First(steps, func(lower *step) bool {
		return s.TakesMinorUpgrades && lower.Minor < s.Minor && lower.needed && lower.Last.Phase == policy.PhaseCancelled
	})
}
