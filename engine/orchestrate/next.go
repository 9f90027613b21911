// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"cmp"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/policy/text"
)

// rule returns a step, or false if it does not apply. The first rule that applies decides.
type rule func(o Observation, now time.Time) (Step, bool)

// requestedRules apply while an upgrade is requested. Their order matters.
var requestedRules = [...]rule{
	removeProviderMarks, // remove annotations that make the providers act on this node group
	unlock,              // release locks that are not needed any more
	invalid,             // never copy an invalid target or plan to machines
	updateMachines,      // update the annotations of machines that are done or have an older target
	failed,              // fail the node group if a machine has used up its attempts
	downgraded,          // fail the node group if the target has downgraded a machine
	showProgress,        // show on the node group that the upgrade is in progress
	rollingOut,          // wait while the node group replaces its machines
	done,                // finish when all machines are verified
	versionRefused,      // report a selected machine whose refresh the versions no longer allow
	retryNotPermitted,   // wait for the permission to retry a machine
	awaitsPeers,         // report a selected control plane machine that waits for another member
	atConcurrencyLimit,  // wait while the maximum number of machines is busy
	awaitsFirstMachine,  // wait until one machine has shown which version the target installs
	notVerified,         // wait until earlier machines are healthy and verified
	notReady,            // wait until the control plane is ready and can lose one machine
	notPermitted,        // wait for the permission to start
	awaitsPausedMachine, // wait with a control plane until all machines can follow
	nodesUnknown,        // wait if the check of the nodes failed
}

// withdrawnRules apply while no upgrade is requested.
var withdrawnRules = [...]rule{
	unlock,      // release locks that are not needed any more
	unmark,      // remove the annotations of machines that have not started
	finishing,   // wait until the machine in progress has finished
	clearStatus, // remove the status of the unfinished request from the node group
}

// Next decides the next step for a node group. It returns a step for every observation.
func Next(o Observation, now time.Time) Step {
	switch {
	case o.Subject.Deleting:
		return wait(Deleting, "")
	case o.Paused:
		return wait(Paused, "")
	case !o.Marks.HasTo:
		return o.showReason(firstStep(withdrawnRules[:], o, now, wait(NothingToDo, "")), now)
	}
	step := firstStep(requestedRules[:], o, now, Step{})
	if step.Action == "" {
		step = startMachine(o)
	}
	if step.Action == Wait && now.Before(o.StartBefore) && (step.Recheck.IsZero() || o.StartBefore.Before(step.Recheck)) {
		step.Recheck = o.StartBefore
	}
	return o.report(step, now)
}

func firstStep(checks []rule, o Observation, now time.Time, otherwise Step) Step {
	for _, c := range checks {
		if step, found := c(o, now); found {
			return step
		}
	}
	return otherwise
}

func wait(r Reason, format string, args ...any) Step {
	return Step{Action: Wait, Reason: r, Message: fmt.Sprintf(format, args...)}
}

// startMachine starts the first eligible machine, or explains why there is none.
func startMachine(o Observation) Step {
	var firstBlocker Step
	for _, m := range o.Machines {
		if !isCandidate(o, m) {
			continue
		}
		step := o.startBlocker(m)
		if step.Action == "" {
			return o.startMachine(m)
		}
		if o.Subject.Serial && (m.MayRefresh() || o.startsUnready(m)) { // no other machine may go down beside it
			return step
		}
		if firstBlocker.Action == "" {
			firstBlocker = step
		}
	}
	if firstBlocker.Action != "" {
		return firstBlocker
	}
	if o.Holder != nil {
		return wait(Locked, "machine %s holds the lock", o.Holder.Name)
	}
	return o.unfinished()
}

func isCandidate(o Observation, m Machine) bool {
	return o.Plan.Includes(m.Name) && !m.Busy && !m.Deleting && !m.Paused && !o.atTarget(m) && o.lockAllows(m)
}

// startBlocker returns a wait if this machine cannot start, though its node group allows it.
func (o Observation) startBlocker(m Machine) Step {
	if step, refused := o.checkVersions(m); refused {
		return step
	}
	switch h := m.Health(); {
	case !h.Good() && !o.startsUnready(m):
		return wait(MachineUnhealthy, "%s", h.Message)
	case o.targetFor(m) == "":
		return wait(Invalid, "the target has no revision for architecture %q of machine %s", m.Architecture, m.Name)
	}
	return Step{}
}

// unfinished explains why a node group is not done although no machine can start.
func (o Observation) unfinished() Step {
	if step, busy := o.waitForBusy(); busy {
		return step
	}
	for _, m := range o.Machines {
		switch v := o.verify(m); {
		case m.Deleting, v.Good(), !o.Plan.Includes(m.Name):
		case m.Paused:
			return paused(m.Machine)
		default:
			return wait(MachineNotProven, "%s", v.Message)
		}
	}
	return wait(MachinesMissing, "%s, %s expected", text.Count(len(o.Machines), "machine"), replicas(o.Subject.Replicas))
}

func invalid(o Observation, now time.Time) (Step, bool) {
	_, err := o.SnapFolders.ParseTarget(o.Marks.To)
	err = cmp.Or(err, o.PlanErr)
	if err == nil {
		return Step{}, false
	}
	if o.Marks.Status == protocol.StatusFailed || o.manual {
		return wait(Invalid, "%s", err), true
	}
	return o.fail("In-place upgrade failed: "+err.Error(), "", wait(Invalid, "%s", err), now), true
}

func failed(o Observation, now time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if !m.Quarantined() {
			continue
		}
		why := wait(MachineQuarantined, "machine %s: %s", m.Name, m.Attempt.LastError)
		if o.Marks.Status == protocol.StatusFailed || o.manual {
			return why, true
		}
		return o.fail(fmt.Sprintf("In-place upgrade failed for machine %q.", m.Name), m.Name, why, now), true
	}
	return Step{}, false
}

// done finishes the node group when every machine is verified and none is missing. A node group without machines is done
// only if it should have none.
func done(o Observation, now time.Time) (Step, bool) {
	machines := int32(0)
	for _, m := range o.Machines {
		isOmitted := !o.Plan.Includes(m.Name) && !m.Marked()
		if m.Deleting || isOmitted {
			continue
		}
		if m.Busy || !o.verify(m).Good() {
			return Step{}, false
		}
		machines++
	}
	lacksMachines := o.Subject.Replicas == nil || machines < *o.Subject.Replicas
	if lacksMachines && o.Plan.Only == "" {
		return Step{}, false
	}
	if step, waits := nodesUnknown(o, now); waits {
		return step, true
	}
	if step, waits := o.k8sd.wait(now); waits {
		return step, true
	}
	return o.finish(), true
}

// showProgress reports the upgrade on the node group. This is needed after a crash between annotating the machine and the node group.
func showProgress(o Observation, _ time.Time) (Step, bool) {
	if o.Marks.Status == protocol.StatusInProgress || o.manual {
		return Step{}, false
	}
	for _, m := range o.Machines {
		if m.Marked() && m.Busy {
			return Step{Action: WriteOwner, Patch: o.inProgressPatch(), Events: []member.Event{inProgressEvent(m.Name)}}, true
		}
	}
	return Step{}, false
}

// limit is the maximum number of machines that are upgraded at the same time.
func (o Observation) limit() int {
	if o.Subject.Serial {
		return 1
	}
	return o.Plan.WithDefaults().MaxConcurrentMachines
}

// lockAllows reports whether a machine may start as far as the lock is concerned.
func (o Observation) lockAllows(m Machine) bool {
	return o.Holder == nil || o.Holder.Gone || o.Holder.Key() == m.Key()
}

func replicas(n *int32) string {
	if n == nil {
		return "an unknown number"
	}
	return fmt.Sprint(*n)
}

// mayRelease reports whether a holder does not need the lock any more: its machine does not exist, or is not busy and its
// upgrade is over. A holder without a UID comes from the providers, which take the lock just before they annotate the
// machine.
func (o Observation) mayRelease(h safety.LockHolder) bool {
	if h.Gone {
		return true
	}
	for _, m := range o.Machines {
		if m.Key() != h.Key() {
			continue
		}
		isOurs := m.Marked() || h.UID != ""
		isOmitted := !m.Marked() && !o.Plan.Includes(m.Name) // It has taken the lock for a request of its own.
		isOver := !o.Marks.HasTo || isOmitted || o.verify(m).Good()
		return !m.Busy && isOurs && isOver
	}
	return false
}
