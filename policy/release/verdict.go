// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/internal/finding"
)

// A rollback is an experiment: if the cluster works again, the artifact was the cause. Its result is taken once, and stored.

// rollbackPatience is how long a rollback may take to start, and the checks that observe its cluster to pass after its end.
const rollbackPatience = 10 * time.Minute

// judge returns the incident of an attempt whose rollback has started.
func (o *observer) judge(x Incident, u *Upgrade) Incident {
	if x.Result != "" && x.Rollback == u.RolledBackBy {
		return o.conclude(x, u)
	}
	x.Result = ""
	x.Rollback = u.RolledBackBy
	rollback := o.rollout(u.RolledBackBy)
	if x.Cause == CauseFinal || rollback == nil || !rollback.Running && !rollback.hasRepaired() {
		x.RequiresAction = false
		return o.fail(x)
	}
	if x.Result = o.resultOf(rollback, x, u); x.Result == "" {
		isHeld := rollback.Running && !o.isUnderWay(rollback)
		x.RequiresAction = x.RequiresAction || isHeld // Otherwise a rollback that does not heal would call a second time.
		return o.suspend(x)
	}
	x.Rollbacks++
	if rollback.isCorrection() { // The catalog has replaced the artifact, so it is not tried again.
		x.Rollbacks = max(x.Rollbacks, lastRollback)
	}
	x.OwnFault = x.Result == NotHealed
	x.RequiresAction = x.OwnFault
	return o.conclude(x, u)
}

// resultOf is empty until a rollback has one. Replacing a single broken machine would have helped with any image, and a Machine
// without an instance may lack only quota.
func (o *observer) resultOf(rollback *Record, x Incident, u *Upgrade) Result {
	switch {
	case rollback.Running && o.awaitsJob(rollback):
		return ""
	case o.hasFailedItsChecks(rollback), rollback.Phase == policy.PhaseHalted && rollback.RequiresAction:
		return NotHealed
	case rollback.Running:
		return ""
	case x.Cause == CauseCheck && o.observe(u).cause == CauseCheck: // The rollback may have had fewer checks.
		if o.now.Sub(rollback.EndedAt) < rollbackPatience {
			return ""
		}
		return NotHealed
	case rollback.isCorrection(), rollback.isRequested():
	case x.Cause == CauseMachine && x.Rollbacks == 0, x.Cause == CauseNoInstance && x.Witness:
		return Inconclusive
	}
	return Healed
}

func (s *State) hasFailedItsChecks(rollback *Record) bool {
	failed := func(u *Upgrade) bool { return u.failed() && u.Reason == policy.ReasonCheckFailed && !u.TriedAgain }
	return rollback.StoppedBy == policy.ReasonSoakCheckFailed || slices.ContainsFunc(s.upgradesOf(rollback), failed)
}

// awaitsJob reports whether a check before its upgrade holds a rollback that continues or is retried. That says nothing about the artifact.
func (s *State) awaitsJob(rollback *Record) bool {
	return slices.ContainsFunc(s.upgradesOf(rollback), func(u *Upgrade) bool { return u.Reason == policy.ReasonCheckBlocked })
}

// isUnderWay reports whether a rollback is new or in progress. Otherwise something holds it, such as a Freeze or a closed window.
func (o *observer) isUnderWay(rollback *Record) bool {
	if rollback.Reason == policy.ReasonWaitingForCheck && !rollback.RequiresAction { // Its Job is running.
		return true
	}
	isHeld := policy.ReasonIs(rollback.Reason, policy.Idle) && !policy.ReasonIs(rollback.Reason, policy.InSoak)
	started := rollback.Active+rollback.Done+rollback.Failed > 0 || rollback.Reason == policy.ReasonRetrying
	return o.now.Sub(rollback.CreatedAt) < rollbackPatience || started && !isHeld && !rollback.RequiresAction
}

// conclude returns an incident whose rollback has a result. Without a verdict, it follows the other witnesses and its own cluster.
func (o *observer) conclude(x Incident, u *Upgrade) Incident {
	others := o.otherWitnesses(x)
	mayBeTried := !x.OwnFault || x.Cause == CauseNoInstance // A quota that lasts stops the rollback too, but no other cluster.
	switch {
	case x.State == IncidentEnded:
		return x
	case x.Result == Healed:
		return o.fail(x)
	case !o.allows(finding.Keep, x.Artifact, x.Cluster):
	case slices.ContainsFunc(others, func(other *Upgrade) bool { return o.vouches(other, x, u) }):
		return o.enter(x, IncidentEnded)
	case o.isRepeated(x) && len(others) == 0:
		return o.fail(x)
	case x.Witness && mayBeTried && !o.isRepeated(x):
		return o.enter(x, IncidentRecovered)
	}
	return o.enter(x, IncidentSuspended)
}

// isRepeated reports whether the artifact has already had its further attempt.
func (o *observer) isRepeated(x Incident) bool {
	noInstanceBefore := func(other Incident) bool {
		return other.Artifact == x.Artifact && other.Cause == CauseNoInstance && other.Witness && other.BrokeAt.Before(x.BrokeAt)
	}
	return x.Rollbacks >= lastRollback || x.Cause == CauseNoInstance && slices.ContainsFunc(o.Status.Incidents, noInstanceBefore)
}

// otherWitnesses returns the upgrades of the witnesses that run the artifact of an incident, and have none of their own. Those of
// another policy do not count: the artifact may break only this one's clusters.
func (o *observer) otherWitnesses(x Incident) (all []*Upgrade) {
	for _, u := range o.last {
		if u.Artifact != x.Artifact || !u.succeeded() || u.RolledBackBy != "" || !o.isWitness(u) {
			continue
		}
		if own, found := o.incidentOf(u); !found || own.State == IncidentEnded && !own.OwnFault {
			all = append(all, u)
		}
	}
	return all
}

// vouches reports whether a witness has soaked with an artifact and is well. It must have run that for longer than the cluster
// of the incident did until it broke, or a fault that appears late would pass.
func (o *observer) vouches(witness *Upgrade, x Incident, broken *Upgrade) bool {
	needed := o.Settings.Soak
	if x.Witness && broken.succeeded() {
		needed = max(needed, x.BrokeAt.Sub(broken.EndedAt)+SuspendAfter)
	}
	return o.now.Sub(witness.EndedAt) >= needed && o.observe(witness).well
}
