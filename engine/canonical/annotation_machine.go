// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"cmp"
	"maps"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

// requestOf returns the target under Canonical's key, unless their controllers have started it, or a hub has written it for them.
func requestOf(m capi.Machine) (target string, found bool) {
	marks := theirs.Read(m.Annotations)
	return marks.To, marks.HasTo && marks.ChangeID == "" && m.Annotations[protocol.RequestKey] == ""
}

func (g group) want(m capi.Machine, target string) capi.Want {
	plan, _ := protocol.ParsePlan(g.Annotations[protocol.PlanKey]) // The orchestrator reports these errors.
	goal, _ := protocol.ParseGoal(g.Annotations[protocol.GoalKey])
	expected, _ := safety.ExpectedVersion(target, plan.ExpectedVersion)
	return m.Want(target, expected, goal)
}

// isUpgrading lasts from the selection of a machine until it is verified.
func isUpgrading(m capi.Machine) bool {
	return m.Annotations[protocol.PlanKey] != "" || own.Read(m.Annotations).Busy()
}

// hasFinished reports whether a machine runs a target, so that the same request does not refresh it again.
func (g group) hasFinished(m capi.Machine, target string) bool {
	m.Annotations = maps.Clone(m.Annotations)
	delete(m.Annotations, theirs.To)
	return target != "" && !isUpgrading(m) && m.Runs(g.want(m, target), "").Good()
}

// machinePatch returns the next change of a machine's annotations, and the cause if its request has failed. cluster has all machines.
func (g group) machinePatch(m capi.Machine, cluster []capi.Machine, now time.Time) (p member.Patch, failure string) {
	target, requested := requestOf(m)
	if !requested || g.mode == leave {
		return g.withoutRequest(m, now), ""
	}
	if g.hasFinished(m, target) {
		return done(target), ""
	}
	attempt, _ := member.Attempt(m) // The machine reconciler repairs an unreadable one.
	switch current, _ := protocol.ReadAdoption(g.Annotations); {
	case member.RetryNotice(attempt, target):
		failure = cmp.Or(attempt.LastError, "no error was reported")
	case current == protocol.Adoption{Target: target, Machine: m.Name}:
		failure = g.failure()
	case g.Name == "":
		failure = safety.CheckVersions(m, g.want(m, target), cluster).Message
	}
	p = progress(m.Annotations, failure != "", now)
	p[protocol.AdoptedKey] = protocol.Adoption{Target: target}.Format()
	if g.Name == "" && g.mode == answer { // No orchestrator passes the request on.
		p[own.To] = target
	}
	return p, failure
}

// withoutRequest reports the share of a machine in the request of its node group, or the end of a request that was removed.
func (g group) withoutRequest(m capi.Machine, now time.Time) member.Patch {
	adoption, active := protocol.ReadAdoption(m.Annotations)
	ofGroup, _ := protocol.ReadAdoption(g.Annotations)
	isReported := m.Annotations[protocol.AdoptedKey] != ""
	switch marks := theirs.Read(m.Annotations); {
	case marks.ChangeID != "", m.Annotations[protocol.RequestKey] != "": // Canonical's controllers report it.
		return member.Patch{protocol.AdoptedKey: nil}
	case active && g.Name == "":
		return member.Patch{own.To: nil}
	case ofGroup.Target != "" && ofGroup.Machine == "" && !marks.HasTo:
		adoption = ofGroup
	case !isReported:
		return nil
	}
	return g.report(m, adoption, now)
}

// report shows the state of a machine that has no request of its own.
func (g group) report(m capi.Machine, adoption protocol.Adoption, now time.Time) member.Patch {
	isReported := m.Annotations[protocol.AdoptedKey] != ""
	switch {
	case isUpgrading(m):
		attempt, _ := member.Attempt(m)
		p := progress(m.Annotations, member.RetryNotice(attempt, adoption.Target), now)
		p[protocol.AdoptedKey] = adoption.Format()
		return p
	case g.hasFinished(m, adoption.Target): // The machine reconciler has written the release.
		return member.Patch{protocol.AdoptedKey: nil, theirs.Status: protocol.StatusDone, theirs.LastFailed: nil}
	case isReported:
		return member.Patch{protocol.AdoptedKey: nil, theirs.Status: nil, theirs.LastFailed: nil}
	}
	return nil
}
