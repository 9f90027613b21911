// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// replacement has the rules of upgrades in which Cluster API replaces the machines. It needs no permission. A MachineDeployment can
// be held between two machines, a MachinePool only before it has the version, and a control plane not at all.
type replacement struct{}

// conflict waits for a rollout that Windlass did not start. One to the same version is continued, and one that is stuck is taken over,
// since the new target may be its fix. A minor upgrade also waits for an earlier upgrade that has stopped halfway.
func (replacement) conflict(s *clusterSnapshot) policy.Waiting {
	if Started(s.all) {
		return policy.Waiting{} // Pools may depend on getting the version of the control plane.
	}
	if v := s.Replacement.Halfway; v != "" {
		return waiting(policy.ReasonEarlierUpgradeUnfinished,
			"an earlier upgrade to %s has stopped halfway, and Cluster API accepts no other version until all machines have it", v)
	}
	for _, o := range s.all {
		r := o.Replacement
		stuck := r.Stalled || reached(s.stuckAt(o), s.now)
		if r.RollsOut && !o.Held && !stuck && !o.mayBeContinued() {
			w := waiting(policy.ReasonForeignUpgrade, "Cluster API is already replacing the machines of %s, in a rollout that this upgrade "+
				"did not start", o.ID())
			if o.Role == ControlPlane && o.Summary != nil && !s.Together {
				w.Message += "; if its provider does not offer that version, set its spec.version to " + o.Version
			}
			return w
		}
	}
	return policy.Waiting{}
}

func (replacement) methodBlocker(s *clusterSnapshot) policy.Waiting {
	if b := s.Replacement.Stuck; b.Cause != "" {
		return waiting(policy.ReasonControlPlaneStuck, "%s. %s", b.Cause, b.Advice)
	}
	if why := s.Replacement.UndoWaits; why != "" && s.Refused == "" {
		return waiting(policy.ReasonClusterUnhealthy, "%s", why)
	}
	if w := s.repositoryBlocker(); w.Reason != "" || s.Refused == "" {
		return w
	}
	return waiting(policy.ReasonVersionRefused, "%s", s.Refused)
}

func (replacement) health(s *clusterSnapshot) Verdict {
	if next, found := s.planned.next(); found && next.Role == Workers {
		// Cluster API remediates no worker until its pool has the version of the control plane.
		return Verdict{Status: True}
	}
	if slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Replacement.RollsOut }) {
		return s.Replacement.StableHealth
	}
	return s.Health
}

func (r replacement) start(s *clusterSnapshot, o NodeGroup) Step {
	if w := r.methodBlocker(s); w.Reason != "" {
		return s.wait(w)
	}
	other, found := find(s.planned, func(other NodeGroup) bool { return other.ID() != o.ID() && other.running() })
	switch unhealthy := s.notHealthy(); {
	case s.repositoryUnread():
		return s.readingRepository()
	case o.Role == Workers && s.Replacement.TopologyPending && o.Ours:
		return s.Replacement.awaitTopology() // The control plane may be about to change.
	case o.Role == Workers && found && o.turn() != urgentTurn:
		return o.waitFor(other, s.all.inFlight())
	case o.Ours && o.Replacement.AwaitsVersion:
		return s.Replacement.awaitTopology()
	case !o.Ours && unhealthy.Reason != "":
		return s.wait(unhealthy)
	}
	return o.requestUpgrade(o.Version)
}

// prepare holds the pools before the control plane starts, where Cluster API would continue with them by itself.
func (replacement) prepare(s *clusterSnapshot, step Step) Step {
	next, _ := s.planned.next()
	if step.Action != GrantOwner || next.Role != ControlPlane || !s.Together {
		return step
	}
	proposes := s.commitDue() && s.proposal().State == ProposalDue
	if pool, found := s.unheldPool(); found && !proposes {
		step.Action, step.Group = WithdrawOwner, pool.ID()
		step.Message = fmt.Sprintf("holding %s until %s is upgraded", pool.ID(), next.ID())
	} else if s.commitDue() {
		return s.prepareCommit(step)
	}
	return step
}

func (s *clusterSnapshot) unheldPool() (NodeGroup, bool) {
	return find(s.all, func(o NodeGroup) bool { return s.holdable(o) && !o.Held && !o.done() })
}

func (replacement) progress(s *clusterSnapshot, o NodeGroup) Step {
	verb := "replacing"
	if o.Replacement.UpdatesInPlace {
		verb = "updating"
	}
	step := progressing(policy.ReasonUpgrading, "%s: Cluster API is %s its machines, %d of %d done", o.ID(), verb, o.Verified(), o.Replicas)
	if o.Summary != nil {
		step.Message = cmp.Or(o.Summary.Verdict.Message, o.ID()+" is being upgraded") + "; waiting for its provider"
	}
	if name := s.Replacement.Obstruction; name != "" {
		step.Action, step.Machines, step.CurrentMachine = DeleteMachine, []string{name}, name
		step.Message = fmt.Sprintf("deleting outdated machine %s, which has no Node and blocks %s", name, o.ID())
		return step
	}
	if s.awaitsDrain() {
		return s.Drain.step()
	}
	step.CurrentMachine = cmp.Or(s.Replacement.Blocker.Machine, o.ID())
	step.Message += s.Replacement.Reminder
	return s.Replacement.Blocker.explain(step)
}

func (r Replacement) awaitTopology() Step {
	return r.Blocker.explain(progressing(policy.ReasonUpgrading, "waiting for Cluster API to reconcile the topology"))
}

// explain replaces the reason of a step if the blocker is not routine.
func (b Blocker) explain(step Step) Step {
	if b.Cause != "" && !b.Routine {
		step.Reason, step.Message, step.RequiresAction = policy.ReasonReplacementBlocked, b.Cause+". "+b.Advice, b.ActionRequired
		step.Fault = b.Cause
	} else if b.Quoted {
		step.Message += "; " + b.Cause
	}
	return step
}

// failure ends an upgrade that Cluster API would keep trying forever, and one that another client has reverted: each further write
// would replace the machines again.
func (replacement) failure(s *clusterSnapshot, timedOut bool) (Step, bool) {
	if step, found := s.reverted(); found && s.hasSlot() {
		return step, true
	}
	if !timedOut {
		return Step{}, false
	}
	next, found := s.planned.next()
	b := s.Replacement.Blocker
	if s.FailedRequest.Message != "" {
		b = Blocker{Cause: s.FailedRequest.Message, Advice: "Check the admission policies, webhooks and RBAC permissions in the management cluster"}
	}
	if b.Cause == "" {
		b = Blocker{Cause: "the upgrade is stuck, and Cluster API reports no cause", Advice: "Check the cluster with clusterctl describe cluster <name> -n <namespace> --kubeconfig-context=…"}
	}
	if s.getsNoInstance() {
		b.Advice = noInstanceAdvice
	}
	if found {
		b.Machine = cmp.Or(b.Machine, next.ID())
	}
	setting := "machine.timeout"
	if s.Replacement.Hosted {
		setting = "hostedTimeout"
	} else if n := s.Replacement.PoolNodes; n > 1 {
		setting += fmt.Sprintf(" for each of %d nodes", n)
	}
	advice := fmt.Sprintf("There was no progress for %s (%s). %s", text.Duration(s.ProgressDeadline), setting, b.Advice)
	return failedWithAdvice(policy.ReasonProgressDeadlineExceeded, b.Machine, b.Cause, advice), true
}

func (s *clusterSnapshot) reverted() (Step, bool) {
	id := s.Replacement.Reverted
	switch {
	case s.Replacement.Commit != nil:
		return s.revertedCommit()
	case id == "":
		return Step{}, false
	}
	return failedWithAdvice(policy.ReasonChangedByOther, id, cmp.Or(s.ChangedBy, id+" was changed after the hub wrote the target"),
		"To keep that change, update spec.target of the policy. To overwrite it, stop that client from managing the field, then retry the cluster"), true
}

func (replacement) observesDrains() bool { return true }

// maxRewrites allows for a stale cache that does not show the write yet. The repeated write then fails with a conflict and
// is not counted.
func (replacement) maxRewrites() int { return 1 }

// explainStop names an unhealthy machine that Cluster API does not remediate while its pool waits.
func (replacement) explainStop(s *clusterSnapshot, stop policy.Waiting) policy.Waiting {
	for _, o := range s.all {
		if m, found := find(o.Machines, Machine.unhealthy); found && s.started && s.Intent == policy.Hold {
			stop.Message += fmt.Sprintf("; %s, and may not be remediated until %s continues: an upgrade-now action allows that", m.LastError, o.ID())
			break
		}
	}
	return s.explainGap(stop)
}

// suspend holds the pools that are being replaced, except while they replace a machine that is already deleted.
func (replacement) suspend(s *clusterSnapshot, during Step) (Step, bool) {
	if step, found := s.holdPool(during, true); found {
		return step, true
	}
	return s.refill(during)
}

// holdPool returns the step that holds the next pool. It skips a pool whose hold another client has removed
// (invariant "Other clients are respected").
func (s *clusterSnapshot) holdPool(during Step, refills bool) (Step, bool) {
	for _, o := range slices.Backward(s.planned) {
		if s.holdable(o) && o.needsHold() && !o.Replacement.Idle && !(refills && o.needsRefill()) {
			during.Action, during.Group = WithdrawOwner, o.ID()
			return during, true
		}
	}
	return Step{}, false
}

func (replacement) cleanUp(s *clusterSnapshot, during, _ Step) (Step, bool) {
	refills := s.mayRefill(during)
	if step, found := s.holdPool(during, refills); found {
		return step, true
	}
	if step, found := s.refill(during); found && refills {
		return step, true
	}
	if step, found := s.awaitRefill(during); found && refills {
		return step, true
	}
	during.Action = Settle
	return during, s.Replacement.ObsoleteRecord || slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Replacement.Marked || o.HasObsoleteHold() })
}

// awaitUnstoppable keeps the slot while Cluster API finishes work that cannot be stopped, as long as it makes progress.
func (replacement) awaitUnstoppable(s *clusterSnapshot, during Step) (Step, bool) {
	if b := s.Replacement.Blocker; b.Cause != "" && !b.Routine && b.Machine == "" {
		return Step{}, false // No machine is being replaced.
	}
	started := slices.DeleteFunc(slices.Clone(s.all), func(o NodeGroup) bool { return o.GrantedAt.IsZero() })
	if deadline := s.stopDeadline(); !deadline.IsZero() {
		if !s.now.Before(deadline) {
			return Step{}, false
		}
		during.Recheck = deadline
	}
	if o, found := find(started, func(o NodeGroup) bool { return o.Replacement.Spec == SpecRollingOut && !o.Held }); found {
		during.Message += "; Cluster API is still upgrading " + o.ID() + ", which cannot be stopped"
		during.CurrentMachine = cmp.Or(s.Replacement.Blocker.Machine, o.ID())
		return during, true
	}
	if machine := started.inFlight(); machine != "" {
		return during.finishing(machine), true
	}
	return Step{}, false
}

// stopDeadline returns when a stopped upgrade gives up waiting for machines in progress. Zero means never.
func (s *clusterSnapshot) stopDeadline() time.Time {
	if s.ProgressDeadline <= 0 {
		return time.Time{}
	}
	last := policy.Later(s.StartedAt, s.Replacement.LastProgressAt)
	for _, o := range s.all {
		last = policy.Later(last, o.GrantedAt)
	}
	return last.Add(s.ProgressDeadline)
}

func (replacement) unfinishedText(s *clusterSnapshot) string {
	var text string
	var behind []string
	for _, o := range s.planned {
		switch {
		case o.Role == ControlPlane && o.Replacement.Spec == SpecOutdated:
			return ""
		case o.Role == ControlPlane && o.hasTarget():
			text = "; Cluster API continues to upgrade " + o.ID() + " whenever it can"
		case o.machinePool() && o.hasTarget() && o.HasVersion:
			text += "; its provider continues to upgrade " + o.ID()
		case o.Role == Workers && !o.done():
			behind = append(behind, o.ID())
		}
	}
	if len(behind) > 0 {
		text += "; not upgraded: " + policy.JoinNames(behind) + ". Cluster API may not remediate these pools until they are upgraded"
	}
	return text + s.Replacement.Reminder
}

// nextMachine usually names only the node group, since Cluster API chooses among its machines.
func (replacement) nextMachine(s *clusterSnapshot) string {
	if o, found := s.planned.next(); found {
		return cmp.Or(s.Replacement.Stuck.Machine, o.ID())
	}
	return ""
}

func (replacement) stopped(s *clusterSnapshot) bool {
	return !s.commitPending() && !slices.ContainsFunc(s.all, func(o NodeGroup) bool {
		return o.wasLetStart() && o.hasTarget() && !o.Held && !o.Replacement.Idle
	})
}

// awaitsWrite lets an upgrade that has started follow a pool to which another client has given a newer patch.
func (replacement) awaitsWrite(s *clusterSnapshot, o NodeGroup) bool {
	switch {
	case o.Replacement.Spec == SpecOutdated:
		return true
	case o.requested(), Started(s.all) && !o.Held:
		return false
	}
	return o.hasPendingWork() || o.needsRefresh()
}

// mayReplaceNewer allows the rollback of a worker that a user has requested, and the correction of one whose image has a later minor
// version than its spec and the whole control plane.
func (replacement) mayReplaceNewer(s *clusterSnapshot, o NodeGroup, m Machine) bool {
	if o.Role == Workers && o.Replacement.ReplacesNodes && o.undoes(m.Kubelet) {
		return true
	}
	supports := func(controlPlane string) bool {
		return controlPlane != "" && !version.LaterMinor(m.Kubelet, controlPlane)
	}
	controlPlane := s.versionsOf(ControlPlane)
	return o.Role == Workers && o.HasVersion && len(controlPlane) > 0 && !slices.ContainsFunc(controlPlane, supports)
}
