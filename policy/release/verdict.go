// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// The canary fails a check after its upgrade, and is rolled back. That is an experiment. If the check passes again, the artifact was the
// cause. If it still fails, the cause probably lies elsewhere, and failing the artifact could keep a good patch from the fleet, so other
// witnesses have to show whether it works. This file reads the result of a rollback, finds those witnesses, and recognizes a verdict that
// a user has given instead.

// rollbackPatience is how long a rollback may take to start, and the checks that observe its cluster to pass after its end.
const rollbackPatience = 10 * time.Minute

// resultOf is empty until a rollback has one. Replacing a single broken machine would have helped with any image, and a Machine
// without an instance may lack only quota.
func (o *observer) resultOf(rollback *Record, x Incident, u *Upgrade) Result {
	// A Job that blocks the rollback, or a source that still shows the undone version, says nothing about the artifact.
	isIncomplete := func(u *Upgrade) bool { return u.Reason == policy.ReasonCheckBlocked || u.Contradicted }
	switch {
	case rollback.Running && slices.ContainsFunc(o.upgradesOf(rollback), isIncomplete):
		return ""
	case rollback.isHaltedByBlock():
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

// isUnderWay reports whether a rollback is new or in progress. Otherwise something holds it, such as a Freeze or a closed window.
func (o *observer) isUnderWay(rollback *Record) bool {
	if rollback.Reason == policy.ReasonWaitingForCheck && !rollback.RequiresAction { // Its Job is running.
		return true
	}
	isHeld := policy.ReasonIs(rollback.Reason, policy.Idle) && !policy.ReasonIs(rollback.Reason, policy.InSoak)
	started := rollback.Active+rollback.Done+rollback.Failed > 0 || rollback.Reason == policy.ReasonRetrying
	return o.now.Sub(rollback.CreatedAt) < rollbackPatience || started && !isHeld && !rollback.RequiresAction
}

// hasAttemptLeft reports whether the artifact gets a further attempt. After a Machine without an instance, that needs another cluster.
func (o *observer) hasAttemptLeft(x Incident, u *Upgrade) bool {
	if x.Rollbacks >= lastRollback || x.Cause != CauseNoInstance {
		return x.Rollbacks < lastRollback
	}
	noInstanceBefore := func(other Incident) bool {
		return other.Artifact == x.Artifact && other.Cause == CauseNoInstance && other.Witness && other.BrokeAt.Before(x.BrokeAt)
	}
	mayTry := func(w *Workload) bool {
		return w.ID != u.Cluster && o.rollout(u.Rollout).Target.artifact(w) == x.Artifact
	}
	return !slices.ContainsFunc(o.Status.Incidents, noInstanceBefore) && slices.ContainsFunc(o.Fleet.Selected(), mayTry)
}

// otherWitnesses returns the upgrades of the witnesses that run the artifact of an incident, and have none of their own. Those of
// another policy do not count: the artifact may break only this one's clusters. Nor do those with another lookup, which have another image.
func (o *observer) otherWitnesses(x Incident) []*Upgrade {
	broken := o.upgrade(x.Upgrade)
	return policy.Filter(o.running(x.Artifact), func(u *Upgrade) bool {
		if broken != nil && broken.Lookup != "" && u.Lookup != broken.Lookup {
			return false
		}
		own, found := o.incidentOf(u)
		hasRecovered := own.State == IncidentEnded && !own.OwnFault
		return (!found || hasRecovered) && o.isWitness(u)
	})
}

// running returns the upgrades of the clusters that run an artifact.
func (o *observer) running(artifact string) []*Upgrade {
	return policy.Filter(slices.Collect(maps.Values(o.last)), func(u *Upgrade) bool { return u.Artifact == artifact && u.succeeded() && u.RolledBackBy == "" })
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

// hasWorkedSince reports whether a user has let a cluster try a failed artifact again, with success.
func (o *observer) hasWorkedSince(x Incident) bool {
	return slices.ContainsFunc(o.running(x.Artifact), func(u *Upgrade) bool {
		r := o.rollout(u.Rollout)
		soaked := !u.Trial || r.hasPassedFor(u)
		return soaked && r.Number > x.Number
	})
}

// isDismissed reports whether a user has declared this fault of a cluster, or a later one, unrelated to the release.
func (o *observer) isDismissed(x Incident) bool {
	matters := x.RequiresAction || x.IsOpen()
	mayBeUnrelated := x.Cause.IsObserved() || x.Result == NotHealed
	return !x.Dismissed && matters && mayBeUnrelated && slices.ContainsFunc(o.Status.Incidents, func(other Incident) bool {
		return other.Cluster == x.Cluster && !other.BrokeAt.Before(x.BrokeAt) && slices.Contains(o.Settings.Dismissals, other.Dismissal())
	})
}

// isOverridden reports whether a user has let the rollout continue despite the fault.
func (o *observer) isOverridden(x Incident, u *Upgrade) bool {
	if !x.IsOpen() || u.failed() {
		return u.Skip
	}
	bypassed := u.BypassesChecks && x.Cause == CauseCheck
	return u.Skip || bypassed || o.rollout(u.Rollout).UserPromotedAt.After(x.BrokeAt)
}

// isUndoneByOwner reports whether another client has given a completely upgraded cluster an earlier version or image.
func (o *observer) isUndoneByOwner(u *Upgrade) bool {
	complete := u.succeeded() || u.Verified
	return complete && u.WritesVersion && o.standing(o.workloadOf(u), o.rollout(u.Rollout).Target) == Lacks
}
