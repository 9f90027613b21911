// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// checksValidFor is how long BeforeCluster results stay valid if the cluster does not start, for example because its window
// has closed.
const checksValidFor = time.Hour

// recordInterval is how often a rollback checks whether its start is recorded.
const recordInterval = 2 * time.Second

// checkBefore returns the step of a cluster that must pass its checks before a node group starts. They run under the claim.
func (s *clusterSnapshot) checkBefore() (Step, bool) {
	check, unpassed := policy.Unpassed(s.Checks, policy.BeforeCluster)
	if !unpassed {
		restart := Step{Phase: policy.Pending, Reason: policy.ReasonWaiting, Message: "its checks have expired, and run again"}
		if !s.checksExpired() {
			return s.awaitRecord(), s.Unrecorded
		}
		return s.cleanUp(Step{Phase: policy.Holding, Reason: policy.ReasonCleaningUp, Message: restart.Message}, restart), true
	}
	step := progressing(policy.ReasonChecking, "before the upgrade: %s", check)
	switch {
	case s.Claim.State != ClaimOurs:
		step.Action, step.Message = TakeClaim, "claiming the cluster to run its checks"
		return step, true
	case !check.Pending():
		step = Step{Phase: policy.Holding, Reason: policy.ReasonCheckBlocked, Message: check.Explain(), RequiresAction: check.Stuck()}
	}
	step.Checks = policy.BeforeCluster
	return step, true
}

// awaitRecord is the step of a rollback whose checks have passed, until its rollout has seen that too. No event reports that.
func (s *clusterSnapshot) awaitRecord() Step {
	return Step{
		Phase: policy.Progressing, Reason: policy.ReasonStarting, Message: "recording the start of the rollback",
		Checks: policy.BeforeCluster, Recheck: s.now.Add(recordInterval),
	}
}

// checksExpired stays true after the release of the claim, until the status no longer has the start.
func (s *clusterSnapshot) checksExpired() bool {
	started := slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Ours || !o.GrantedAt.Before(s.StartedAt) })
	return !started && s.isChecked(policy.BeforeCluster) && s.now.Sub(s.lastCheckedAt()) > checksValidFor
}

func (s *clusterSnapshot) lastCheckedAt() (last time.Time) {
	for _, c := range s.Checks {
		last = policy.Later(last, c.ObservedAt)
	}
	return last
}

// deniedCheck is the wait of a cluster whose upgrade could not be checked.
func (s *clusterSnapshot) deniedCheck() policy.Waiting {
	if s.DeniedCheck == "" {
		return policy.Waiting{}
	}
	return waiting(policy.ReasonAccessReadOnly, "%s", s.DeniedCheck)
}

// stillBlockedByCheck is the wait of a cluster that was deferred by a check, until that passes. A Job gets a new run after a while.
func (s *clusterSnapshot) stillBlockedByCheck() policy.Waiting {
	if s.Phase != policy.Deferred || s.Reason != policy.ReasonCheckBlocked {
		return policy.Waiting{}
	}
	check, unpassed := policy.Unpassed(s.Checks, policy.BeforeCluster)
	if !unpassed || check.Result == "" || check.Done && !s.now.Before(s.Since.Add(retryDeferredAfter)) {
		return policy.Waiting{}
	}
	return policy.Waiting{Reason: policy.ReasonCheckBlocked, Message: check.Explain(), RequiresAction: true}
}

// awaitChecks keeps a verified cluster from succeeding until its checks have passed. The caller ends the wait if one has failed.
func awaitChecks(s *clusterSnapshot) (Step, bool) {
	check, unpassed := policy.Unpassed(s.Checks, policy.AfterCluster)
	step := Step{
		Phase: policy.Verifying, Reason: policy.ReasonChecking, Message: "after the upgrade: " + check.Explain(), AllVerified: true,
		Checks: policy.AfterCluster, WaitUntil: check.FinalAt,
	}
	if check.Stuck() {
		step.Reason, step.RequiresAction = policy.ReasonCheckUnknown, true
	}
	return step, unpassed
}

// failedCheck returns the Failed step if a check has failed permanently. AfterCluster requires VerifiedSince: after a read
// in which a machine was not verified, the stored status still names the runs from before that machine.
func (s *clusterSnapshot) failedCheck() (Step, bool) {
	check, _ := policy.Unpassed(s.Checks, policy.AfterCluster)
	if check.Result != policy.CheckFailed || !check.Done || s.VerifiedSince.IsZero() {
		return failedAfterBatch(s)
	}
	return Step{Phase: policy.Failed, Reason: policy.ReasonCheckFailed, Message: "after the upgrade: " + check.String()}, true
}

// isChecked reports whether the cluster has a check at a point.
func (s *clusterSnapshot) isChecked(at policy.CheckPoint) bool {
	return slices.ContainsFunc(s.Checks, func(c policy.Check) bool { return c.At == at })
}

// checksToRun keeps blocking checks running even while the cluster is deferred, so that it can recover.
func (s Step) checksToRun() policy.CheckPoint {
	if s.Reason == policy.ReasonCheckBlocked {
		return policy.BeforeCluster
	}
	return s.Checks
}
