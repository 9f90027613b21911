// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// ConfirmAfter is how long all machines must stay verified before a cluster succeeds. A node group with a stale status can
// briefly appear done.
const ConfirmAfter = 10 * time.Second

// confirmRules apply, in this order, to a cluster whose node groups are all done. It has succeeded when none returns a step.
var confirmRules = [...]func(*clusterSnapshot) (Step, bool){
	awaitTopology,
	awaitK8sd,
	awaitJoin,
	awaitSecondRead,
	awaitRepository,
	awaitChecks,
}

// awaitTopology waits until Cluster API has applied the topology, and its lifecycle hooks have passed. Before that, node groups look done
// with their old ClusterClass. It releases a pool that has finished on hold, since Cluster API calls the last hooks when the status
// of a pool changes, and does not update that of a paused one.
func awaitTopology(s *clusterSnapshot) (Step, bool) {
	step := s.Replacement.awaitTopology()
	pool, held := find(s.planned, func(o NodeGroup) bool { return o.Held })
	if held && s.Replacement.LastHooksPending && s.Claim.State == ClaimOurs {
		step.Action, step.Group = Settle, pool.ID()
	}
	return step, s.Replacement.TopologyPending
}

func awaitSecondRead(s *clusterSnapshot) (Step, bool) {
	step := Step{
		Phase: policy.Verifying, Reason: policy.ReasonConfirming, Message: "all machines are upgraded, and the hub checks them once more",
		AllVerified: true, Recheck: s.now,
	}
	if s.VerifiedSince.IsZero() {
		return step, true
	}
	again := s.VerifiedSince.Add(ConfirmAfter)
	step.Recheck, step.WaitUntil = again, again
	return step, s.now.Before(again)
}

// unconfirmed returns the step of the first rule that applies.
func (s *clusterSnapshot) unconfirmed() (Step, bool) {
	for _, rule := range confirmRules {
		if step, applies := rule(s); applies {
			return step, true
		}
	}
	return Step{}, false
}

// confirm applies the rules, then cleans up.
func (s *clusterSnapshot) confirm() Step {
	if step, found := s.unconfirmed(); found {
		return step
	}
	if step, found := s.setTemplateReleases(); found {
		return step
	}
	during := Step{Phase: policy.Verifying, Reason: policy.ReasonCleaningUp, Message: "verified; removing upgrade annotations", AllVerified: true}
	done := Step{Phase: policy.Succeeded, Reason: policy.ReasonProven, AllVerified: true, Versions: s.planned.versions()}
	switch {
	case Started(s.planned):
		done.Message = "the upgrade is complete"
	case s.Recheck:
		done.Message = "it already had the release, so it was only checked"
	case s.Replacement.Commit != nil && s.Replacement.Commit.WasAtTarget:
		done.Message = "it already had the release, so nothing was committed"
	default:
		done.Reason = policy.ReasonUpgradedElsewhere
		done.Message = "another rollout or client upgraded it, so it does not count as a test of the release"
	}
	done.Message += s.evidenceText() + s.Replacement.Kept
	return s.cleanUp(during, done)
}

// evidenceText is the second sentence of a success. It is the only account of the evidence that a RolloutRecord keeps.
func (s *clusterSnapshot) evidenceText() string {
	if s.Evidence == "" {
		return ""
	}
	return ". " + s.Evidence
}
