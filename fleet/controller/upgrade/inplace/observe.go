// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// Observe reads the annotations of the in-place protocol.
func (Method) Observe(u method.Upgrade) cluster.Observation {
	o := u.Observation
	o.AllowSingleControlPlane = u.AllowsSingleControlPlane()
	o.MachineTimeout = u.Object.Spec.Upgrade.Machine.Timeout.Duration
	o.ProviderAbsent, o.EngineAbsent = u.Engine.ProviderAbsent, u.Engine.Absent
	if !u.State.Present {
		return o
	}
	if until, err := protocol.ParseStartBefore(u.State.Cluster.Annotations[protocol.StartBeforeKey]); err == nil {
		o.StartBefore = until
	}
	if u.Object.Spec.Upgrade.ManagedTopology != fleetv1.ManagedTopologyAllow {
		o.RefusedClass = u.State.Cluster.Class
	}
	for _, p := range u.Groups {
		group, _ := observeGroup(u, p)
		o.Groups = append(o.Groups, group)
	}
	o.ForeignMachine, o.ProviderOrders = foreignMachine(u.State), providerOrders(u.Object, u.State)
	return o
}

// observeGroup returns the state of a node group, and the plan that it should have.
func observeGroup(u method.Upgrade, p fleetv1.UpgradeOwner) (cluster.NodeGroup, protocol.Plan) {
	plan := planFor(u, p)
	g, o := u.ObserveGroup(p)
	if !o.Present {
		return o, plan
	}
	if g.Summary != nil { // added after planning
		o.Summary = &cluster.Summary{Verdict: cluster.Verdict{Status: cluster.False, Message: u.State.NotInPlace()}}
		return o, plan
	}
	marks := protocol.Own.Read(g.Annotations)
	o.To, o.HasTo = marks.To, marks.HasTo
	o.Finished = marks.Status == protocol.StatusDone && marks.Release == p.Target
	o.Ours = g.Annotations[protocol.HolderKey] == u.Writer.Holder.String()
	refused := false
	if o.Ours {
		o.EngineWaits, o.EngineError = parseWaiting(g.Annotations[protocol.WaitingKey])
		refused = refusesAttempt(g.Annotations[protocol.WaitingKey], p.Role)
	}
	v := newVerifier(u, &o, goalFor(u, p))
	for _, machine := range u.State.MachinesOf(g) {
		m := newMachine(machine, v, u.State.Cluster.IsPaused() || g.Paused || machine.Paused)
		m.Preparing = m.Preparing && !refused
		m.JustEnded = !m.InFlight && !m.Requested && wasInProgress(&u.Object.Status, m.Name)
		m.Unready = unreadiness(u, machine, p, m.Release)
		if plan.ByRevision && !version.LaterMinor(p.Version, machine.KubeletVersion) { // A new minor version comes from the channel.
			m.RevisionTarget = v.goal.RevisionTarget(machine.Architecture)
		}
		o.Machines = append(o.Machines, m)
	}
	if newest := requireSameKubelet(o.Machines, p.Version); newest != "" {
		plan.ExpectedVersion = newest // so that the engine refreshes the older machines again
	}
	refreshAgain(u.Object, &o)
	predictWaits(u, g, &o)
	plan.Only = observeBatch(u, g, &o, plan.MaxConcurrentMachines)
	o.PlanMatches = g.Annotations[protocol.PlanKey] == plan.Format() && g.Annotations[protocol.GoalKey] == v.goal.Format()
	o.Write = stored.NextWrite(o.Write, seeRequest(o))
	return o, plan
}

// unreadiness returns the value of cluster.Machine.Unready. If the cluster did not have to be healthy at its start, and has no failure
// to repair, only a machine that awaits its verification is known to have been ready before.
func unreadiness(u method.Upgrade, m capi.Machine, p fleetv1.UpgradeOwner, release string) cluster.Unreadiness {
	_, unverified := m.Annotations[protocol.PlanKey]
	// A channel keeps its name when it gets a new version, so only the kubelet shows whether a repair has reached the machine.
	wasRepaired := u.Object.Spec.UnreadyFirst && version.Fits(m.KubeletVersion, p.Version)
	switch {
	case m.NodeReady == capi.True, !m.WasRefreshed():
	case release == p.Target && (unverified || wasRepaired || u.Observation.Quorum == nil):
		return cluster.UnreadyWithTarget
	case method.UnreadyFirst(u.Object):
		return cluster.UnreadyBeforeRepair
	}
	return ""
}

// wasInProgress reports whether a status has the start of a machine's upgrade, but not its end.
func wasInProgress(s *fleetv1.ClusterUpgradeStatus, machine string) bool {
	return slices.ContainsFunc(s.Machines, func(m fleetv1.MachineProgress) bool {
		return m.Name == machine && m.StartedAt != nil && m.EndedAt == nil
	})
}

// seeRequest compares a node group with its upgrade request. The engine removes the target when it has finished, and the hub the holder.
func seeRequest(o cluster.NodeGroup) stored.WriteEvent {
	switch {
	case o.InProgress():
		return stored.WritePresent
	case o.Ours && o.Finished, o.Upgraded():
		return stored.WriteMatching
	}
	return stored.WriteMissing
}

// parseWaiting returns the wait and the problem that the engine reports for a node group. Invalid text is ignored.
func parseWaiting(text string) (waiting, wrong string) {
	w, err := protocol.ParseWaiting(text)
	switch {
	case err != nil || w.Reason == "":
		return "", ""
	case w.Reason == protocol.WaitingInvalid:
		return "", w.Message
	}
	return strings.TrimSuffix(w.Reason+": "+w.Message, ": "), ""
}

// refusesAttempt reports whether the engine waits for its version guard or for the other members of a control plane, so that no attempt
// is due.
func refusesAttempt(text string, role fleetv1.OwnerRole) bool {
	w, _ := protocol.ParseWaiting(text)   // an unreadable one has no reason
	if role == fleetv1.RoleControlPlane { // It has no other machine that could continue meanwhile.
		return w.Reason != ""
	}
	return w.Reason == protocol.WaitingWouldDowngrade || w.Reason == protocol.WaitingVersionSkew
}

func newMachine(m capi.Machine, v verifier, paused bool) cluster.Machine {
	marks := protocol.OnMachine.Read(m.Annotations)
	attempt, err := protocol.ParseAttempt(m.Annotations[protocol.AttemptKey])
	lastError := attempt.LastError
	if err != nil {
		lastError = err.Error()
	}
	repeatEnds := protocol.RepeatUntil(m.Annotations)
	verdict, release := v.verify(m)
	return cluster.Machine{
		Name:        m.Name,
		Verified:    method.Verdict(verdict),
		InFlight:    marks.InFlight(attempt) || !repeatEnds.IsZero(),
		EndsBy:      policy.Later(attemptEnds(m, attempt, paused), repeatEnds),
		Requested:   marks.HasTo,
		Preparing:   isPreparing(m, marks, attempt),
		Quarantined: attempt.Quarantined,
		Attempts:    attempt.Count,
		LastError:   lastError,
		Cause:       localCause(attempt),
		Undone:      attempt.Undone(),
		Leftovers:   drive.HasLeftovers(m),
		Kubelet:     m.KubeletVersion, Architecture: m.Architecture, Release: release,
	}
}

// attemptEnds is when the engine stops waiting for the end of a refresh; zero if none was sent.
func attemptEnds(m capi.Machine, a protocol.Attempt, paused bool) time.Time {
	plan, err := protocol.ParsePlan(m.Annotations[protocol.PlanKey])
	if !protocol.OnMachine.Read(m.Annotations).InFlight(a) || a.SentAt.IsZero() || err != nil {
		return time.Time{}
	}
	if !paused { // otherwise the engine does not end the provider's retries
		a.SentAt = policy.Later(a.SentAt, protocol.RepeatedAt(m.Annotations))
	}
	return a.SentAt.Add(time.Duration(plan.Timeout))
}

// isPreparing reports whether the engine drains the node of a machine, or pauses before its next attempt.
func isPreparing(m capi.Machine, marks protocol.Annotations, a protocol.Attempt) bool {
	_, drains := m.Annotations[protocol.DrainKey]
	hasStarted := drains || !a.FailedAt.IsZero()
	return marks.HasTo && hasStarted && !marks.InFlight(a) && !a.Quarantined && !m.Paused
}
