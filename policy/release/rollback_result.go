// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// The canary fails a check after its upgrade, and is rolled back. If the check still fails, the fault is the cluster's own, and a user has to
// know. This file reads the result of a rollback, and recognizes a decision that a user has made instead.

// rollbackPatience is how long a rollback may take to start, and the checks that observe its cluster to pass after its end.
const rollbackPatience = 10 * time.Minute

// resultOf is empty until a rollback has one.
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
	case x.Cause == CauseNoInstance && x.Witness:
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

// mayTryElsewhere reports whether another cluster may try an artifact after a Machine without an instance.
func (o *observer) mayTryElsewhere(x Incident, u *Upgrade) bool {
	noInstanceBefore := func(other Incident) bool {
		return other.Artifact == x.Artifact && other.Cause == CauseNoInstance && other.Witness && other.BrokeAt.Before(x.BrokeAt)
	}
	mayTry := func(w *Workload) bool {
		return w.ID != u.Cluster && o.rollout(u.Rollout).Target.artifact(w) == x.Artifact
	}
	return x.Rollbacks < lastRollback && !slices.ContainsFunc(o.Status.Incidents, noInstanceBefore) && slices.ContainsFunc(o.Fleet.Selected(), mayTry)
}

// running returns the upgrades of the clusters that run an artifact.
func (o *observer) running(artifact string) []*Upgrade {
	return policy.Filter(slices.Collect(maps.Values(o.last)), func(u *Upgrade) bool { return u.Artifact == artifact && u.succeeded() && u.RolledBackBy == "" })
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
