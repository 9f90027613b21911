// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// failure returns the step for a cluster that has failed.
func (s *clusterSnapshot) failure() (Step, bool) {
	if step, failed := s.failedCheck(); failed {
		return step, true
	}
	next, unfinished := s.planned.next() // A finished cluster is being confirmed.
	timedOut := s.ProgressDeadline > 0 && s.Worked.At(s.now) >= s.ProgressDeadline && s.workAllowed()
	if timedOut && unfinished && next.Upgraded() {
		return s.notVerifiedInTime(next.ID(), next.Unverified), true
	}
	if timedOut && s.awaitsFeatures() {
		return s.notVerifiedInTime("", s.K8sd.Message), true
	}
	return s.rules().failure(s, timedOut && (unfinished || s.Replacement.TopologyPending))
}

// failedWithAdvice returns the step of a failure whose message continues with advice.
func failedWithAdvice(reason, machine, fault, advice string) Step {
	return Step{Phase: policy.Failed, Reason: reason, CurrentMachine: machine, Fault: fault, Message: fault + ". " + advice}
}

func (s *clusterSnapshot) notVerifiedInTime(group, why string) Step {
	return Step{
		Phase: policy.Failed, Reason: policy.ReasonProgressDeadlineExceeded, CurrentMachine: group,
		Message: "not verified after " + text.Duration(s.ProgressDeadline) + ": " + why,
	}
}

// workAllowed reports whether work on the cluster is allowed, so that time counts toward the progress deadline
// (invariant "Every level has a deadline"). All other waits count too, because the deadline exists to bound them.
func (s *clusterSnapshot) workAllowed() bool {
	stopped := s.Deleting || s.Paused || s.windowEnded() || s.Deferral.honored(s.now)
	if _, checking := unpassedAfterBatch(s); checking || s.awaitsChecksBefore() || s.awaitsGit() || s.awaitsDrain() {
		return false // These waits have their own timeouts.
	}
	return s.Intent == policy.Run && s.started && !Final(s.Phase) && isWritable(&s.Observation) && !stopped
}

func isWritable(o *Observation) bool {
	return o.Reachable && o.Access && o.Present && o.Claim.State != ClaimOther
}

// awaitsChecksBefore reports whether a BeforeCluster check has not passed, and this upgrade has no node group in progress.
// One that awaits its verification counts as in progress: no check runs meanwhile, so only the deadline ends that wait.
func (s *clusterSnapshot) awaitsChecksBefore() bool {
	_, checking := policy.Unpassed(s.Checks, policy.BeforeCluster)
	next, unfinished := s.planned.next()
	verifying := unfinished && next.Upgraded()
	return checking && !verifying && !slices.ContainsFunc(s.all, NodeGroup.InProgress)
}

// recovered moves a failed cluster to Succeeded once it is at the target, regardless of who upgraded it. This also takes two
// reads (invariant "Unknown is never success"). A cluster with AfterCluster checks needs a retry, which runs them.
func (s *clusterSnapshot) recovered() Step {
	step := s.stored(true)
	if s.RolledBackBy != "" {
		return step // A correction in place installs a later revision, which would pass for the target that has failed.
	}
	unfinished := slices.ContainsFunc(s.planned, func(o NodeGroup) bool { return !o.done() })
	if !s.Reachable || !s.Present || s.nothingPlanned() || unfinished || !s.Health.Good() || s.isChecked(policy.AfterCluster) {
		return step
	}
	if wait, found := s.unconfirmed(); found {
		step.AllVerified, step.Recheck = wait.AllVerified, wait.Recheck
		return step
	}
	step.Phase, step.Reason, step.Versions, step.AllVerified = policy.Succeeded, policy.ReasonUpgradedElsewhere, s.planned.versions(), true
	step.Message = "the cluster reached the target after it had failed: " + cmp.Or(s.Fault, s.Message) + s.evidenceText()
	return step
}

// awaitsGit reports whether a commit cannot be pushed, or waits to be merged or applied.
func (s *clusterSnapshot) awaitsGit() bool {
	return s.commitPending() || s.proposalPending() || s.commitBlocked()
}
