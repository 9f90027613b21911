// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// With an AfterMachine check, each request to the engine names one batch of machines, and ends with it. The next request follows a pass
// of the check, so an agent also waits while the hub is down.

// unpassedAfterBatch returns the check that holds the next batch, if the cluster is between two.
func unpassedAfterBatch(s *clusterSnapshot) (policy.Check, bool) {
	check, unpassed := policy.Unpassed(s.Checks, policy.AfterMachine)
	if !unpassed || s.Claim.State != ClaimOurs || slices.ContainsFunc(s.all, NodeGroup.busy) {
		return policy.Check{}, false
	}
	_, awaitsStart := policy.Unpassed(s.Checks, policy.BeforeCluster)
	return check, !awaitsStart && len(s.UpgradedMachines()) > 0 && slices.ContainsFunc(s.planned, NodeGroup.needsRefresh)
}

// checkAfterBatch returns the step that waits for that check. It also runs in a stopped cluster, since other clusters depend on it.
func checkAfterBatch(s *clusterSnapshot) (Step, bool) {
	check, holds := unpassedAfterBatch(s)
	if !holds {
		return Step{}, false
	}
	step := progressing(policy.ReasonChecking, "before the next machine: %s", check.Explain())
	step.Checks = policy.AfterMachine
	step.WaitUntil = check.FinalAt
	if check.Stuck() {
		step.Reason = policy.ReasonCheckUnknown
	}
	return step, true
}

// failedAfterBatch returns the Failed step if that check has failed permanently.
func failedAfterBatch(s *clusterSnapshot) (Step, bool) {
	check, holds := unpassedAfterBatch(s)
	if !holds || check.Result != policy.CheckFailed || !check.Done {
		return Step{}, false
	}
	upgraded := s.UpgradedMachines()
	return Step{
		Phase: policy.Failed, Reason: policy.ReasonCheckFailed, CurrentMachine: upgraded[len(upgraded)-1].Name,
		Message: "after " + text.Count(len(upgraded), "machine") + ": " + check.String(),
	}, true
}
