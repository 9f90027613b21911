// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// unlock releases a lock that its holder does not need any more.
func unlock(o Observation, _ time.Time) (Step, bool) {
	if o.Holder == nil || !o.mayRelease(*o.Holder) {
		return Step{}, false
	}
	return Step{Action: Unlock, Holder: *o.Holder}, true
}

// removeProviderMarks removes the annotations of the providers from a node group. With an old release there, they would
// revert machines to it.
func removeProviderMarks(o Observation, _ time.Time) (Step, bool) {
	p := member.Patch{}
	for _, key := range protocol.Provider.OnNodeGroup() {
		p[key] = nil
	}
	if len(p.Reduced(o.Subject.Annotations)) == 0 || o.Subject.isAdopted() {
		return Step{}, false
	}
	return Step{Action: WriteOwner, Patch: p}, true
}

// updateMachines updates the annotations of machines to match the current request of their node group.
func updateMachines(o Observation, _ time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if m.Deleting {
			continue
		}
		if p := o.machinePatch(m).Reduced(m.Annotations); len(p) > 0 {
			return Step{Action: WriteMachine, Machine: m.Name, Patch: p}, true
		}
	}
	return Step{}, false
}

func (o Observation) machinePatch(m Machine) member.Patch {
	switch {
	case !m.Marked() && !m.Busy:
		return m.removeProtection(member.Patch{})
	case !m.Marked():
		return nil
	case !m.Busy && o.verify(m).Good():
		return m.verifiedPatch()
	case o.needsOtherTarget(m) && !m.InFlight:
		return o.markPatch(m)
	case m.Marks.HasTo:
		return o.planPatch(m)
	}
	return nil
}

// unmark removes the upgrade annotations from machines that are not refreshing. The record of the last refresh is kept.
func unmark(o Observation, _ time.Time) (Step, bool) {
	for _, m := range o.Machines {
		keepsProtection := m.Busy || !m.Protected() // A request on the Machine itself is still running, or has left nothing.
		if m.InFlight || m.Deleting || !m.Marked() && keepsProtection {
			continue
		}
		p := m.verifiedPatch()
		if m.Marked() && m.Marks.Busy() {
			p[onMachine.To], p[onMachine.ChangeID], p[onMachine.LastFailed] = nil, nil, nil
			p[protocol.AttemptKey] = nil
			if m.Marks.Status != protocol.StatusDone {
				p[onMachine.Status] = nil
			}
		}
		return Step{Action: WriteMachine, Machine: m.Name, Patch: p}, true
	}
	return Step{}, false
}

func finishing(o Observation, _ time.Time) (Step, bool) {
	for _, m := range o.Machines {
		if m.Marked() && !m.Deleting {
			return wait(Withdrawing, "machine %s is finishing", m.Name), true
		}
	}
	return Step{}, false
}

// clearStatus keeps the status failed of a hub's request, which has no time. The hub removes that itself.
func clearStatus(o Observation, _ time.Time) (Step, bool) {
	if o.Marks.Status != protocol.StatusInProgress && o.Marks.LastFailed == "" {
		return Step{}, false
	}
	p := member.Patch{onOwner.Status: nil, onOwner.LastFailed: nil, protocol.WaitingKey: nil}
	if o.Marks.Release != "" && o.manual { // The request has started no machine, so the previous one is still done.
		p[onOwner.Status] = protocol.StatusDone
	}
	return Step{Action: WriteOwner, Patch: p}, true
}

// startMachine annotates a machine and reports the upgrade on the node group.
func (o Observation) startMachine(m Machine) Step {
	started := member.Normal(protocol.EventInProgress, fmt.Sprintf("Machine %q is upgrading to %q", m.Name, o.targetFor(m)))
	started.Action, started.Machine = "BeginMachine", m.Name
	return Step{
		Action: Begin, Machine: m.Name, Patch: o.markPatch(m), OwnerPatch: o.startPatch(),
		Events: []member.Event{started, inProgressEvent(m.Name)},
	}
}

// startPatch shows an upgrade in progress and removes the reason for waiting.
func (o Observation) startPatch() member.Patch {
	p := o.inProgressPatch()
	p[protocol.WaitingKey] = nil
	return p
}

// markPatch requests the upgrade of a machine. Unlike the providers it keeps the release until the node has accepted another one.
func (o Observation) markPatch(m Machine) member.Patch {
	p := member.Patch{
		onMachine.To: o.targetFor(m), onMachine.Status: nil, onMachine.ChangeID: nil, onMachine.LastFailed: nil,
		protocol.AttemptKey: nil, protocol.PlanKey: o.planText(),
	}
	o.copyAnnotations(p, protocol.HolderKey, protocol.GoalKey)
	if m.Marks.HasChangeID { // the machine reconciler finds out whether the change has ended
		delete(p, onMachine.Status)
		delete(p, onMachine.ChangeID)
		delete(p, protocol.AttemptKey)
	}
	return m.addProtection(p)
}

// planPatch updates the copies of plan, goal and holder. A new plan gives a quarantined machine new attempts.
func (o Observation) planPatch(m Machine) member.Patch {
	p := member.Patch{protocol.PlanKey: o.planText()}
	o.copyAnnotations(p, protocol.HolderKey)
	if !m.InFlight { // a refresh is recorded with the revision for which it was sent
		o.copyAnnotations(p, protocol.GoalKey)
	}
	if m.Annotations[protocol.PlanKey] != o.planText() && m.Quarantined() {
		p[protocol.AttemptKey] = protocol.Attempt{
			Target: m.Attempt.Target, From: m.Attempt.From, LastError: m.Attempt.LastError,
		}.Format()
		p[onMachine.LastFailed] = nil
	}
	return m.addProtection(p)
}

// addProtection sets skip-remediation, so that no MachineHealthCheck replaces the machine during its upgrade or while it
// is quarantined. An annotation that a user has set is not changed.
func (m Machine) addProtection(p member.Patch) member.Patch {
	if _, found := m.Annotations[capi.SkipRemediationAnnotation]; !found && !m.Protected() {
		p[capi.SkipRemediationAnnotation], p[protocol.SkipRemediationKey] = "", protocol.SkipRemediationSet
	}
	return p
}

// removeProtection removes the annotations that addProtection has set. It keeps skip-remediation if another client has
// changed its value.
func (m Machine) removeProtection(p member.Patch) member.Patch {
	if !m.Protected() {
		return p
	}
	p[protocol.SkipRemediationKey] = nil
	if m.Annotations[capi.SkipRemediationAnnotation] == "" {
		p[capi.SkipRemediationAnnotation] = nil
	}
	return p
}

// verifiedPatch ends the upgrade of a verified machine: it removes the annotations that were copied from the node group.
func (m Machine) verifiedPatch() member.Patch {
	return m.removeProtection(member.Patch{protocol.PlanKey: nil, protocol.GoalKey: nil, protocol.HolderKey: nil})
}

func (o Observation) inProgressPatch() member.Patch {
	p := member.Patch{onOwner.Status: protocol.StatusInProgress, onOwner.To: o.Marks.To}
	if !o.keepsRelease() {
		p[onOwner.Release] = nil
	}
	return p
}

// keepsRelease reports whether a user's request is for single machines. The release of the node group then still applies to the others,
// and to those that join.
func (o Observation) keepsRelease() bool { return o.manual && o.Plan.Only != "" }

func (o Observation) fail(note, machine string, why Step, now time.Time) Step {
	e := member.Warning(protocol.EventFailed, note)
	e.Machine = machine
	return Step{
		Action: WriteOwner,
		Patch: member.Patch{
			onOwner.Status: protocol.StatusFailed, onOwner.Release: nil, protocol.WaitingKey: waiting(why, now),
		},
		Events: []member.Event{e},
	}
}

func (o Observation) finish() Step {
	step := Step{Action: WriteOwner, Finishes: true, Patch: member.Patch{
		onOwner.To: nil, onOwner.Status: protocol.StatusDone, onOwner.Release: o.Marks.To, onOwner.LastFailed: nil, protocol.WaitingKey: nil,
	}}
	hasStarted := o.Marks.Status == protocol.StatusInProgress || o.Marks.Status == protocol.StatusFailed
	switch {
	case o.keepsRelease():
		delete(step.Patch, onOwner.Release)
	case o.Plan.Only != "": // Other machines may lack the release.
		step.Patch[onOwner.Release] = nil
	case o.manual && !hasStarted:
		step.Events = []member.Event{member.SkippedNotice(o.Marks.To, o.Subject.Name), o.k8sd.addTo(member.DoneNotice())}
	default:
		step.Events = []member.Event{o.k8sd.addTo(member.DoneNotice())}
	}
	return step
}

func inProgressEvent(machine string) member.Event {
	e := member.Normal(protocol.EventInProgress, fmt.Sprintf("In-place upgrade is in-progress for %q", machine))
	e.Machine = machine
	return e
}

func (o Observation) planText() string {
	if o.manual { // with the version of its channel
		return o.Plan.Format()
	}
	if text, found := o.Subject.Annotations[protocol.PlanKey]; found {
		return text
	}
	return protocol.Plan{Hub: o.Plan.Hub}.Format() // all defaults
}

// copyAnnotations adds annotations of the node group to the patch of a machine, and removes those that the node group lacks.
func (o Observation) copyAnnotations(p member.Patch, keys ...string) {
	for _, key := range keys {
		p[key] = nil
		if text, found := o.Subject.Annotations[key]; found {
			p[key] = text
		}
	}
}
