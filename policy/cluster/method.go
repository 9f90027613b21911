// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"github.com/windlass-dev/windlass/policy"
)

// methodRules are the decisions that depend on the upgrade method.
type methodRules interface {
	// prioritize returns the node groups in the order of the method, without modifying its argument.
	prioritize(planned nodeGroups) nodeGroups
	// conflict returns a wait if another upgrade must finish before this one starts.
	conflict(s *clusterSnapshot) policy.Waiting
	// methodBlocker returns a wait if the method cannot upgrade the next node group.
	methodBlocker(s *clusterSnapshot) policy.Waiting
	// health returns the health verdict that must be True before a node group starts.
	health(s *clusterSnapshot) Verdict
	// awaitsWrite reports whether an unfinished node group cannot reach the target without a further write or refresh.
	awaitsWrite(s *clusterSnapshot, o NodeGroup) bool
	// mayReplaceNewer reports whether it is no downgrade to give the target to a machine with a newer kubelet.
	mayReplaceNewer(s *clusterSnapshot, o NodeGroup, m Machine) bool

	// start returns the step for a node group that is next and was not started.
	start(s *clusterSnapshot, o NodeGroup) Step
	// prepare returns a write that must precede a step of a claimed cluster, or that step.
	prepare(s *clusterSnapshot, step Step) Step
	// progress returns the step for a node group that was started.
	progress(s *clusterSnapshot, o NodeGroup) Step
	// failure returns the step for a cluster that has failed. timedOut means that the progress deadline has passed.
	failure(s *clusterSnapshot, timedOut bool) (Step, bool)
	// observesDrains reports whether a drain continues after the upgrade has stopped, so that its end can be seen.
	observesDrains() bool
	// maxRewrites returns how often the hub repeats a write that another client has reverted.
	maxRewrites() int

	// explainStop adds details to the reason why no further machine may start. It may return a reason even if stop is empty.
	explainStop(s *clusterSnapshot, stop policy.Waiting) policy.Waiting
	// suspend returns the write that keeps further machines from starting, if one is needed.
	suspend(s *clusterSnapshot, during Step) (Step, bool)
	// stopped reports whether no further machine can start.
	stopped(s *clusterSnapshot) bool
	// cleanUp returns the next write or wait before the claim can be released.
	cleanUp(s *clusterSnapshot, during, end Step) (Step, bool)
	// awaitUnstoppable returns the step of a withdrawn cluster that waits, after cleanup, for work that cannot be stopped. The
	// claim is already released, so the next upgrade can take over at any time.
	awaitUnstoppable(s *clusterSnapshot, during Step) (Step, bool)
	// nextMachine is the value of Step.NextMachine.
	nextMachine(*clusterSnapshot) string
	// unfinishedText returns a message suffix that describes the work that an upgrade leaves unfinished.
	unfinishedText(s *clusterSnapshot) string
}

func (o *Observation) rules() methodRules {
	if o.Method == policy.Replace {
		return replacement{}
	}
	return inPlace{}
}
