// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// cleanUp removes the method's annotations and then the claim (invariant "Nothing is left behind"). It returns the step
// during until cleanup is complete, and the step end afterward.
func (s *clusterSnapshot) cleanUp(during, end Step) Step {
	if !s.annotated {
		if step, found := s.rules().awaitUnstoppable(s, during); found && s.Intent == policy.Withdraw && !Final(during.Phase) {
			return step
		}
		end.Fault = cmp.Or(end.Fault, end.Message)
		end.Message += s.rules().unfinishedText(s)
		return end
	}
	if s.Claim.State != ClaimOurs {
		during.Action = TakeClaim
		return during
	}
	if step, found := s.releaseDeletedGroup(during); found {
		return step
	}
	if s.commitPending() {
		return s.awaitCommit(during)
	}
	if step, found := s.rules().cleanUp(s, during, end); found {
		return step
	}
	during.Action = ReleaseClaim
	return during
}

// finishing returns the step that waits for a machine to finish.
func (s Step) finishing(machine string) Step {
	if !Final(s.Phase) {
		s.Message += "; machine " + machine + " finishes first"
	}
	s.CurrentMachine = cmp.Or(s.CurrentMachine, machine)
	return s
}

// withdrawn returns the final step of a withdrawn upgrade.
func withdrawn() Step {
	return Step{Phase: policy.Skipped, Reason: policy.ReasonWithdrawn, Message: "stopped before all of its machines were upgraded"}
}

// takenOver reports whether another upgrade has claimed the cluster, and nothing of this one is left there.
func (s *clusterSnapshot) takenOver() bool {
	return s.Reachable && s.Claim.State == ClaimOther && !s.annotated
}

func (s *clusterSnapshot) hasNothingToWithdraw() bool { return !s.started || s.takenOver() }

// lostClaimBeforeStart reports whether another upgrade took the claim before any node group was requested, so that this one has left
// nothing there.
func (s *clusterSnapshot) lostClaimBeforeStart() bool {
	return s.Claim.State == ClaimOther && !Started(s.all) && !slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Ours })
}

// hasLeftovers reports whether this upgrade has annotations on the machines of a node group. Before its start, they belong to another
// client (invariant "Other clients are respected").
func (s *clusterSnapshot) hasLeftovers(o NodeGroup) bool {
	return s.started && o.anyMachine(func(m Machine) bool { return m.Leftovers })
}
