// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Unreadiness tells which refresh has left a Node unready.
type Unreadiness string

// These are the kinds of Unreadiness.
const (
	// UnreadyWithTarget means that the machine was refreshed to the target of this upgrade.
	UnreadyWithTarget Unreadiness = "WithTarget"
	// UnreadyBeforeRepair means that it was refreshed to another one, and that this upgrade is meant to repair it.
	UnreadyBeforeRepair Unreadiness = "BeforeRepair"
)

// brokenByRefresh returns a machine that fails a blocked upgrade after MachineTimeout. Deferring the cluster instead would hide that
// the release may be the cause.
func (s *clusterSnapshot) brokenByRefresh() (Machine, bool) {
	if !s.Access || s.Claim.State != ClaimOurs {
		return Machine{}, false
	}
	return s.planned.findInRequestedGroups(func(m Machine) bool { return m.Unready == UnreadyWithTarget })
}

// failUnready has the reason of a machine that does not join, so that the cluster is retried once if the Node becomes ready.
func (s *clusterSnapshot) failUnready(m Machine) Step {
	step := failedWithAdvice(policy.ReasonProgressDeadlineExceeded, m.Name, "machine "+m.Name+" is NotReady after its upgrade",
		"It has not been ready for "+text.Duration(s.MachineTimeout)+" (machine.timeout)")
	return s.cleanUp(step, step)
}

// repairNotStarted applies if the engine does not select the machine that this upgrade is meant to repair. Unlike an ordinary deferral,
// a local failure has a backoff and requires action after a day.
func (s *clusterSnapshot) repairNotStarted() LocalFailure {
	group, _ := s.planned.next()
	m, found := find(group.Machines, func(m Machine) bool { return m.Unready == UnreadyBeforeRepair && !m.Requested })
	_, brokenAgain := s.brokenByRefresh()
	if !found || brokenAgain || !group.InProgress() || group.EngineWaits == "" || s.Blocked.At(s.now) < deferBlockedAfter {
		return LocalFailure{}
	}
	return LocalFailure{Reason: policy.ReasonRefreshNotStarted, Message: fmt.Sprintf(
		"machine %s is not ready, and the engine does not refresh it (%s): run snap refresh k8s --%s on its node, or replace the machine",
		m.Name, group.EngineWaits, cmp.Or(m.RevisionTarget, group.Target))}
}
