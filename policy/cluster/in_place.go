// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// permission is how long machines may keep starting without the hub. It is renewed when half of it has elapsed.
const permission = time.Hour

// inPlace has the rules of in-place upgrades. The engine upgrades a node group that has a target, while the cluster has a permission.
type inPlace struct{}

func (inPlace) prioritize(planned nodeGroups) nodeGroups { return planned }

func (inPlace) conflict(s *clusterSnapshot) policy.Waiting {
	for _, o := range s.planned {
		if machine, busy := o.inFlight(); busy && !o.Ours {
			return upgradedByOthers(machine.Name)
		}
	}
	if o, found := find(s.planned, func(o NodeGroup) bool { return o.ForeignChange != "" }); found && s.ForeignMachine == "" {
		return waiting(policy.ReasonForeignUpgrade, "%s: %s", o.ID(), o.ForeignChange)
	}
	return upgradedByOthers(s.ForeignMachine)
}

// EngineTooOld is the message for an agent that the hub no longer works with.
const EngineTooOld = "windlass-engine is too old for this hub: register the management cluster again to upgrade it"

func (inPlace) methodBlocker(s *clusterSnapshot) policy.Waiting {
	switch {
	case s.ProviderAbsent:
		return waiting(policy.ReasonProviderAbsent,
			"the Canonical Kubernetes providers are not running: start them, or set refresh: K8sd")
	case s.EngineAbsent:
		return waiting(policy.ReasonEngineAbsent,
			"windlass-engine is not running in the management cluster: start it there, or set engine: Hub")
	case s.EngineTooOld:
		return waiting(policy.ReasonEngineAbsent, "%s", EngineTooOld)
	case s.DrainNotPermitted:
		return waiting(policy.ReasonDrainNotPermitted, "%s", DrainNotPermitted)
	}
	return policy.Waiting{}
}

func (inPlace) health(s *clusterSnapshot) Verdict { return s.Health }

func (inPlace) start(s *clusterSnapshot, o NodeGroup) Step {
	if w := cmp.Or(o.awaitRunningRefresh(), upgradedByOthers(s.ForeignMachine)); w.Reason != "" {
		return s.wait(w)
	}
	other, found := find(s.all, func(other NodeGroup) bool { return other.ID() != o.ID() && other.busy() })
	again, unhealthy := o.GrantedAt.Add(Quiet), s.notHealthy()
	switch {
	case found && other.lacksMachines():
		step := progressing(policy.ReasonStarting, "%s lacks a machine: %s is upgraded first", other.ID(), o.ID())
		step.Action, step.Group = WithdrawOwner, other.ID()
		return step
	case found:
		return o.waitFor(other, s.all.inFlight())
	case !o.Ours && unhealthy.Reason != "":
		return s.wait(unhealthy)
	case o.Ours && !o.HasTo && !o.BatchFinished && s.now.Before(again):
		step := progressing(policy.ReasonMachineNotProven,
			"%s is not verified, although the engine reported it as done: requesting the upgrade again", o.ID())
		step.Recheck, step.WaitUntil = again, again
		return step
	}
	step := o.requestUpgrade(o.refreshTargets())
	if o.RefreshAgain && o.anyMachine(func(m Machine) bool { return m.Release == o.Target }) {
		step.Action = ClearReleases // A machine that has the annotation afterward was refreshed.
		step.Message = "the machines of " + o.ID() + " must be refreshed again: removing the record of their last refresh"
	}
	return step
}

// refreshTargets describes the targets of the machines. With several architectures, there is a revision for each.
func (o NodeGroup) refreshTargets() string {
	if !o.anyMachine(func(m Machine) bool { return m.RevisionTarget != "" }) {
		return o.Target
	}
	var targets []string
	for _, m := range o.Machines {
		targets = append(targets, cmp.Or(m.RevisionTarget, o.Target))
	}
	slices.Sort(targets)
	return strings.Join(slices.Compact(targets), " and ")
}

// awaitRunningRefresh returns the wait for a refresh that must finish before its node group gets another target
// (invariant "Nothing is left behind").
func (o NodeGroup) awaitRunningRefresh() policy.Waiting {
	machine, busy := o.inFlight()
	switch {
	case !busy, o.hasTarget():
		return policy.Waiting{}
	case o.Ours:
		return waiting(policy.ReasonWaitingForOwner, "the upgrade of %s is requested when machine %s has finished", o.ID(), machine.Name)
	}
	return upgradedByOthers(machine.Name)
}

// prepare removes the annotations that the provider's orchestrators act on, and renews the permission for an hour or until
// NotAfter.
func (inPlace) prepare(s *clusterSnapshot, step Step) Step {
	if orders, found := find(s.ProviderOrders, ProviderOrders.present); found {
		return orders.retire(step)
	}
	until, end := s.now.Add(permission), s.now.Add(permission+Quiet)
	if !s.NotAfter.IsZero() {
		until, end = policy.Earlier(until, s.NotAfter), policy.Earlier(end, s.NotAfter)
	}
	until = until.Truncate(time.Second)
	renewal := s.StartBefore.Add(-permission / 2)
	due := !s.now.Before(renewal) && until.After(s.StartBefore)
	if due || s.StartBefore.After(end) {
		step.Action, step.Group, step.Until = SetPermission, "", until
		return step
	}
	if s.NotAfter.IsZero() || s.StartBefore.Before(s.NotAfter.Truncate(time.Second)) {
		step.Recheck = policy.Earlier(step.Recheck, renewal)
	}
	return step
}

func (inPlace) failure(s *clusterSnapshot, timedOut bool) (Step, bool) {
	if m, found := s.planned.quarantined(); found {
		why := cmp.Or(m.LastError, "no error was reported")
		if m.Undone {
			why = "snapd has undone the refresh: " + why
		}
		return Step{
			Phase: policy.Failed, Reason: policy.ReasonMachineQuarantined, CurrentMachine: m.Name, LastError: m.LastError,
			Message: fmt.Sprintf("machine %s failed %s: %s", m.Name, text.Times(m.Attempts), why),
		}, true
	}
	if !timedOut {
		return Step{}, false
	}
	message := fmt.Sprintf("no machine has finished in %s of allowed time (progressDeadline)", text.Duration(s.ProgressDeadline))
	if s.FailedRequest.Message != "" {
		message += ": " + s.FailedRequest.Message
	}
	return Step{Phase: policy.Failed, Reason: policy.ReasonProgressDeadlineExceeded, CurrentMachine: s.all.inFlight(), Message: message}, true
}

func (inPlace) observesDrains() bool { return false }

func (inPlace) maxRewrites() int { return maxRewrites }

func (r inPlace) explainStop(s *clusterSnapshot, stop policy.Waiting) policy.Waiting {
	if stop.Reason == "" && s.started {
		return r.methodBlocker(s)
	}
	if stop.Reason != "" && s.Intent == policy.Hold {
		stop.Message += r.unfinishedText(s)
	}
	return stop
}

func (inPlace) suspend(s *clusterSnapshot, during Step) (Step, bool) {
	during.Action, during.Until = SetPermission, s.now.Truncate(time.Second)
	return during, s.StartBefore.After(s.now)
}

// withdraw returns the next write that prevents machines from starting. It revokes the requests on node groups, in reverse
// order, before it ends the permission.
func (r inPlace) withdraw(s *clusterSnapshot, during Step) (Step, bool) {
	if orders, found := find(s.ProviderOrders, ProviderOrders.stale); found {
		return orders.retire(during), true
	}
	for _, o := range slices.Backward(s.planned) {
		if o.hasOwnRequest() && o.Present {
			during.Action, during.Group = WithdrawOwner, o.ID()
			return during, true
		}
	}
	if slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.anyMachine(Machine.awaitsRefresh) }) {
		return r.suspend(s, during)
	}
	return Step{}, false
}

func (r inPlace) cleanUp(s *clusterSnapshot, during, end Step) (Step, bool) {
	if step, found := r.withdraw(s, during); found {
		return step, true
	}
	if machine := s.all.inFlight(); machine != "" {
		return during.finishing(machine), true
	}
	machines := s.all.clearable()
	requested := slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Present && o.Ours })
	orders, returns := find(s.ProviderOrders, ProviderOrders.returnable)
	switch {
	case requested || len(machines) > 0 || !s.StartBefore.IsZero():
		during.Action, during.Machines = Settle, machines
	case returns && end.Phase == policy.Succeeded:
		during.Action, during.Group = ReturnRelease, orders.Group
	default:
		return Step{}, false
	}
	return during, true
}

// unfinishedText warns about the limitations of Canonical Kubernetes between the refresh of the first control plane node and that
// of the last node.
func (inPlace) unfinishedText(s *clusterSnapshot) string {
	refreshed := func(o NodeGroup) bool { return o.Role == ControlPlane && o.Verified() > 0 }
	if s.Brief || !slices.ContainsFunc(s.all, refreshed) || !s.hasOldNodes() {
		return ""
	}
	return "; " + policy.PartialUpgradeWarning
}

func (inPlace) nextMachine(s *clusterSnapshot) string { return s.planned.nextMachine() }

func (inPlace) awaitUnstoppable(*clusterSnapshot, Step) (Step, bool) { return Step{}, false }

func (inPlace) stopped(s *clusterSnapshot) bool { return !s.StartBefore.After(s.now) }

func (inPlace) awaitsWrite(_ *clusterSnapshot, o NodeGroup) bool { return o.needsRefresh() }

// mayReplaceNewer allows for a channel, whose latest release may be newer than the version of the plan.
func (inPlace) mayReplaceNewer(s *clusterSnapshot, o NodeGroup, m Machine) bool {
	if version.LaterMinor(m.Kubelet, o.Version) {
		return false
	}
	asNew := func(peer Machine) bool { return peer.Release == o.Target && version.Fits(peer.Kubelet, m.Kubelet) }
	refreshed := o.Ours && m.attempted()
	releasesRemoved := s.started && !s.NotBefore.IsZero() // for refreshedAfter
	return refreshed || releasesRemoved || slices.ContainsFunc(s.all, func(group NodeGroup) bool { return group.anyMachine(asNew) })
}

// attempted reports whether a refresh was sent to the machine.
func (m Machine) attempted() bool { return m.InFlight || m.Attempts > 0 }

// hasOldNodes reports whether some nodes are not upgraded yet, or are not part of the upgrade.
func (s *clusterSnapshot) hasOldNodes() bool {
	behind := func(o NodeGroup) bool { return o.Present && o.Verified() < len(o.Machines) }
	return s.Order == policy.ControlPlaneOnly || slices.ContainsFunc(s.all, behind)
}
