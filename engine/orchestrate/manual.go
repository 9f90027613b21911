// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// A hub reads the machines itself, and reports on its own requests. A user who annotates a node group has only its status and its
// events, so those show each wait, refusal and failed attempt. The adapter for Canonical's key copies that status, and both keys
// therefore have the same outcome.

// readPlan sets the plan and the goal of the node group, for the engine of a hub or, if that is empty, for an agent.
func (o *Observation) readPlan(hub string) {
	annotations := o.Subject.Annotations
	o.Plan, o.Goal, o.PlanErr = protocol.ReadPlan(annotations)
	isOfHub := annotations[protocol.HolderKey] != "" || o.Plan.Hub != ""
	o.manual = !isOfHub || o.Subject.isAdopted()
	if _, planned := annotations[protocol.PlanKey]; !planned {
		o.Plan.Hub = hub // the same engine handles the node group and its machines
	}
	if o.manual && o.PlanErr == nil {
		o.Plan.ExpectedVersion, o.PlanErr = safety.ExpectedVersion(o.Marks.To, o.Plan.ExpectedVersion)
	}
}

// isFailure reports whether a manual request that waits for this reason has the status failed. The other waits need no action.
func isFailure(r Reason) bool {
	switch r { //nolint:exhaustive // the others clear by themselves
	case Invalid, MachineQuarantined, WouldDowngrade, VersionSkew, SingleControlPlane, NoQuorum:
		return true
	}
	return false
}

// report returns the step that shows a wait on the node group, or the wait itself if it is shown.
func (o Observation) report(waits Step, now time.Time) Step {
	if waits.Action != Wait || !o.manual {
		return o.showReason(waits, now)
	}
	step := Step{Action: WriteOwner, Reason: waits.Reason, Message: waits.Message, Patch: member.Patch{}}
	if isFailure(waits.Reason) {
		maps.Copy(step.Patch, o.failurePatch(waits, now))
	} else {
		maps.Copy(step.Patch, o.showReason(waits, now).Patch)
		maps.Copy(step.Patch, o.attemptPatch())
	}
	step.Patch = step.Patch.Reduced(o.Subject.Annotations)
	if len(step.Patch) == 0 {
		return waits
	}
	step.Events = o.eventsOf(waits, step.Patch)
	return step
}

// failurePatch shows a wait that requires action. Unlike for other waits, a new message is written: it may be about another target.
func (o Observation) failurePatch(waits Step, now time.Time) member.Patch {
	p := member.Patch{onOwner.Status: protocol.StatusFailed}
	isShown := waiting(waits, o.Waiting.Since) == o.Waiting.Format()
	if !isShown {
		p[protocol.WaitingKey] = waiting(waits, now)
	}
	if !isShown || o.Marks.LastFailed == "" {
		p[onOwner.LastFailed] = protocol.FormatFailedAt(now)
	}
	return p
}

// attemptPatch shows the status failed from a failed attempt until its retry is sent. Its time stays until the request ends.
func (o Observation) attemptPatch() member.Patch {
	if m, found := o.lastFailedMachine(); found {
		return member.Patch{onOwner.Status: protocol.StatusFailed, onOwner.LastFailed: protocol.FormatFailedAt(m.Attempt.FailedAt)}
	}
	return member.Patch{onOwner.Status: protocol.StatusInProgress}
}

// lastFailedMachine returns the machine with the latest failure among those that wait for a retry.
func (o Observation) lastFailedMachine() (last Machine, found bool) {
	for _, m := range o.Machines {
		awaitsRetry := m.Marked() && m.Marks.HasTo && !m.Deleting && member.RetryNotice(m.Attempt, m.Marks.To)
		if awaitsRetry && m.Attempt.FailedAt.After(last.Attempt.FailedAt) {
			last = m
			found = true
		}
	}
	return last, found
}

// eventsOf returns an event for each new cause in the patch of a wait.
func (o Observation) eventsOf(waits Step, p member.Patch) (events []member.Event) {
	hasNewReason := p[protocol.WaitingKey] != nil
	switch {
	case hasNewReason && waits.Reason == MachineQuarantined:
		return []member.Event{member.FailedNotice(waits.Message + ". That was the last attempt; to start again, remove the request and set it again")}
	case hasNewReason && isFailure(waits.Reason):
		return []member.Event{member.FailedNotice(waits.Message)}
	case hasNewReason && waits.Reason == MachineUnhealthy:
		events = append(events, member.RepairNotice(waits.Message))
	case hasNewReason:
		events = append(events, member.WaitingNotice(waits.Message))
	}
	if m, found := o.lastFailedMachine(); found && p[onOwner.LastFailed] != nil {
		failed := member.FailedNotice(fmt.Sprintf("machine %s: %s. It is retried", m.Name, cmp.Or(m.Attempt.LastError, "no error was reported")))
		failed.Machine = m.Name
		events = append(events, failed)
	}
	return events
}

// unwrittenEvents describes the states of a node group that none of its annotations shows.
func (o Observation) unwrittenEvents() []member.Event {
	switch {
	case !o.manual, o.Subject.Deleting:
		return nil
	case o.Marks.HasTo && o.Paused:
		return []member.Event{member.WaitingNotice(member.PausedNotice)}
	}
	return o.machinesBehind()
}
