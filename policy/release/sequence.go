// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// The canary fails a check. Giving up the release at once would let any short outage stop patching, and continuing could spread a bad one.
// The hub therefore acts in steps, which both count from the start of the fault: it suspends the artifact, and later requires action. A
// canary or a trial that has not passed is rolled back instead (rollback_due.go).
//
// This file has every change of an incident's state, in the order in which they happen:
//
//	Broken --30 minutes--> Suspended --2 hours--> rollback --> Failed
//	  |                      |
//	  v well                 v well
//	Ended <-----soak----- Soaking <--new attempt-- Recovered

// heartbeat is how often the clock of an incident is stored. A gap above maxGap means that no hub was running.
const heartbeat, maxGap = 5 * time.Minute, 15 * time.Minute

// open returns the first incident of an attempt. It has no state unless the cluster is broken.
func (o *observer) open(u *Upgrade) Incident {
	earlier, _ := incidentWith(o.Status.Incidents, u.Path, u.Artifact)
	x := Incident{
		Cluster: u.Path, Artifact: u.Artifact, Upgrade: u.Name, Retries: u.Retries, Witness: o.isWitness(u),
		Suspensions: earlier.Suspensions, Rollbacks: earlier.Rollbacks, // The limits count all attempts with the artifact.
	}
	switch {
	case u.RolledBackBy != "" && x.Witness: // A user has rolled it back.
		return o.afterRollback(o.whileBroken(x, u, sighting{cause: CauseFinal, message: "it is rolled back", since: u.EndedAt}), u)
	case u.RolledBackBy != "":
		return x
	}
	return o.whileInstalled(x, u)
}

// next returns a stored incident in its next state.
func (o *observer) next(x Incident) Incident { //nolint:cyclop,funlen // The cases are easier to follow in one place.
	u := o.last[x.Cluster]
	if x.IsOnlyReported() {
		// It lasts as long as its fault. If that starts to count, an incident with a clock takes its place.
		if !x.isOf(u) || !o.isObserved(u) || o.observe(u).well || o.counts(u, o.look(u, x)) {
			return o.enter(x, IncidentEnded)
		}
		return x
	}
	if x.IsOpen() && u != nil && u.Artifact == x.Artifact && !x.isOf(u) {
		// The cluster tries the same artifact again, so the results of the earlier attempt no longer apply.
		if x.State == IncidentSuspended && o.rollout(u.Rollout).Restart {
			x.Suspensions-- // A fault that outlasts a user's restart has not broken the cluster another time.
		}
		x = o.enter(x, IncidentSoaking)
		x.Upgrade = u.Name
		x.Retries = u.Retries
		x.Rollback = ""
		x.Result = ""
		x.OwnFault = false
		x.DueAt = time.Time{}
	}
	if x.OwnFault && o.isRepaired(o.upgrade(x.Upgrade)) {
		x.OwnFault = false
		x.RequiresAction = false
		x.Number = o.number
	}
	if o.isDismissed(x) {
		// A user has declared the fault unrelated. While it lasts, other clusters go first.
		x.RequiresAction = false
		if x.isOf(u) {
			x.Dismissed = true
			x.OwnFault = !o.observe(u).well
			x.Number = o.number
			return o.enter(x, IncidentEnded)
		}
	}
	switch {
	case x.State == IncidentFailed && o.hasWorkedSince(x):
		return o.enter(x, IncidentEnded)
	case !x.isOf(u):
		// The cluster was deleted or has got another artifact. Its required action lasts until that has succeeded or is undone too.
		staysBroken := x.Cause.IsObserved() && u != nil && !u.succeeded() && !u.Skip && u.RolledBackBy == ""
		if !staysBroken && !x.OwnFault {
			x.RequiresAction = false
		}
		if !x.IsOpen() {
			return x
		}
		// The cluster can no longer recover with a suspended artifact.
		if x.suspension().State == Suspended && !x.isLate(o.upgrade(x.Upgrade)) {
			return o.fail(x)
		}
		return o.enter(x, IncidentEnded)
	case x.State == IncidentFailed, x.Dismissed:
		return x
	case u.RolledBackBy != "":
		return o.afterRollback(x, u)
	case o.isOverridden(x, u):
		x.RequiresAction = false
		return o.enter(x, IncidentEnded)
	}
	return o.whileInstalled(x, u)
}

// whileInstalled advances the incident of a cluster that still has the artifact, and decides whether it requires action.
func (o *observer) whileInstalled(x Incident, u *Upgrade) Incident { //nolint:cyclop // See next.
	seen := o.look(u, x)
	isUnknown := seen.cause == "" && !seen.well && !seen.since.IsZero()
	isLostFromSight := isUnknown && x.IsOpen() && x.Result == "" && o.now.Sub(seen.since) >= undoAfter
	switch {
	case seen.cause != "":
		x = o.whileBroken(x, u, seen)
	case x.State == "":
		return x
	case seen.well, u.succeeded() && !o.isObserved(u):
		x = o.whileWell(x, u, seen)
	case isLostFromSight: // Unknown is never success.
		x = o.suspend(x)
	}

	rollback := o.rollbackOf(x)
	switch {
	case rollback == nil:
	case !rollback.wasDropped(), !x.needsUndo():
		x.Rollback = rollback.Name
	case x.Rollback == rollback.Name: // It was dropped before its start, so another one may be created.
		x.Rollback = ""
	}

	switch {
	case x.State != IncidentSuspended:
		x.RequiresAction = false
	case !x.needsUndo():
		x.RequiresAction = x.keepsBreaking() || isLostFromSight
	case !rollback.wasCancelled() && rollback.Running:
		cameLate := rollback.isCorrection() && x.hasWaitedUntil(rollback.CreatedAt)
		x.RequiresAction = x.RequiresAction || cameLate || !o.isUnderWay(rollback)
	default:
		// A failed upgrade that cannot be repaired is left to its rollout.
		x.RequiresAction = x.Cause.IsObserved()
		if due := o.dueRollback(x, u); due != nil {
			x.RequiresAction = due.Correction != nil && x.hasWaitedUntil(o.now)
		}
	}
	return x
}

// whileBroken runs the clock that suspends the artifact, and then makes a repair or an action due.
func (o *observer) whileBroken(x Incident, u *Upgrade, seen sighting) Incident { //nolint:cyclop // See next.
	isFirst := x.State == ""
	if x.State != IncidentBroken && x.State != IncidentSuspended {
		// The fault is new. Of the time before the hub saw it, at most maxGap counts.
		x = o.enter(x, IncidentBroken)
		x.Cause = seen.cause
		x.BrokeAt = cmp.Or(seen.since, o.now)
		x.Message = seen.message
		x.Rollback = ""
		if !x.Witness && !o.counts(u, seen) {
			return o.dueAt(x, time.Time{}) // See IsOnlyReported.
		}
		x = o.dueAt(x, policy.Later(seen.since, o.now.Add(-maxGap)).Add(undoAfter))
	}
	// The message of a suspension stays, unless another cause says more.
	saysMore := seen.cause != x.Cause && seen.cause != CauseMachine
	isUpdate := seen.cause == x.Cause && x.State == IncidentBroken
	if saysMore || isUpdate {
		x.Cause = seen.cause
		x.Message = seen.message
		if x.isLate(u) {
			days := text.Count(int(x.BrokeAt.Sub(u.EndedAt).Hours()/24), "day")
			x.Message += " (since " + days + " after its upgrade, which need not be the cause)"
		}
	}
	for _, stored := range o.Status.otherSuspensions() { // An earlier release has started that clock without an incident.
		if isFirst && stored.State == Suspended && stored.Cluster == x.Cluster && stored.Artifact == x.Artifact {
			x = o.dueAt(o.suspend(x), cmp.Or(stored.GraceUntil, stored.Since.Add(undoAfter)))
		}
	}
	switch {
	case !x.Cause.IsObserved(): // A failed attempt does not recover, but a late machine may still join.
		x.DueAt = cmp.Or(u.RetryUntil, u.EndedAt, x.BrokeAt)
		x = o.suspend(x)
	case isFirst && seen.final: // The rollout has already waited.
		x = o.dueAt(x, o.now)
	case x.DueAt.IsZero(): // An earlier release has stopped the clock of a third suspension.
		x = o.dueAt(x, o.now.Add(undoAfter))
	}
	if x = o.tick(x); !o.now.Before(x.suspendsAt()) {
		x = o.suspend(x)
	}
	return x
}

// whileWell ends a fault that has needed no rollback.
func (o *observer) whileWell(x Incident, u *Upgrade, seen sighting) Incident {
	switch {
	case x.State == IncidentEnded, x.State == IncidentRecovered:
		return x
	case x.Suspensions == 0: // A short fault says nothing about the artifact.
		return o.enter(x, IncidentEnded)
	case x.State == IncidentSuspended && o.isUndoneByOwner(u): // That is a rollback which has healed.
		return o.fail(x)
	case seen.final && !o.MayKeep(x.Artifact):
		return o.fail(x)
	case seen.final: // The rollout has counted a failure, which only another attempt ends.
		return o.enter(x, IncidentRecovered)
	case !x.Witness, x.Cause == CauseFinal:
		return o.enter(x, IncidentEnded)
	case x.State != IncidentSoaking, x.DueAt.IsZero():
		x = o.dueAt(o.enter(x, IncidentSoaking), o.now.Add(o.Settings.Soak))
	}
	if x = o.tick(x); x.isDue() {
		return o.enter(x, IncidentEnded)
	}
	return x
}

// afterRollback advances an incident whose rollback has started. Replacing all machines heals many faults, so the rollback proves little,
// and is no experiment: once it has ended, the artifact of a witness has failed. The result is taken once, and stored.
func (o *observer) afterRollback(x Incident, u *Upgrade) Incident { //nolint:cyclop // See next.
	if x.Result == "" || x.Rollback != u.RolledBackBy {
		x.Result = ""
		x.Rollback = u.RolledBackBy
		rollback := cmp.Or(o.rollout(x.Rollback), &Record{})
		wasStopped := !rollback.Running && !rollback.hasRepaired()
		if x.Cause == CauseFinal || wasStopped {
			x.RequiresAction = false
			return o.fail(x)
		}
		if x.Result = o.resultOf(rollback, x, u); x.Result == "" {
			isHeld := rollback.Running && !o.isUnderWay(rollback)
			// A rollback that does not heal must not call a second time. A correction is the user's answer to the call.
			isAnswered := rollback.isCorrection() && !isHeld
			x.RequiresAction = isHeld || x.RequiresAction && !isAnswered
			return o.suspend(x)
		}
		x.Rollbacks++
		if rollback.isCorrection() { // The catalog has replaced the artifact, so it is not tried again.
			x.Rollbacks = max(x.Rollbacks, lastRollback)
		}
		x.OwnFault = x.Result == NotHealed
		x.RequiresAction = x.OwnFault
	}

	switch {
	case x.State == IncidentEnded:
		return x
	case x.State == IncidentRecovered && x.Cause != CauseNoInstance: // An earlier release has granted a second attempt.
		return x
	case x.Cause == CauseNoInstance && x.wasUndoneInVain():
		return o.afterMissingInstance(x, u)
	}
	return o.fail(x)
}

// afterMissingInstance advances the incident of a witness whose Machine got no instance. The image may not exist, or the cluster may lack
// quota, so one further cluster tries.
func (o *observer) afterMissingInstance(x Incident, u *Upgrade) Incident {
	hasBooted := func(other *Upgrade) bool { return other.Lookup == u.Lookup }
	switch {
	case !o.MayKeep(x.Artifact), o.rollout(x.Rollback).isCorrection():
	case slices.ContainsFunc(o.running(x.Artifact), hasBooted):
		return o.enter(x, IncidentEnded)
	case o.mayTryElsewhere(x, u):
		return o.enter(x, IncidentRecovered)
	}
	return o.fail(x)
}

// dueAt starts a clock.
func (o *observer) dueAt(x Incident, due time.Time) Incident {
	x.DueAt = due
	x.ObservedAt = o.now
	return x
}

// tick notes that the cluster is observed in its state now. A gap in the observation counts toward no limit.
func (o *observer) tick(x Incident) Incident {
	gap := o.now.Sub(x.ObservedAt)
	isTimed := x.Cause.IsObserved() || x.State == IncidentSoaking
	switch {
	case x.isDue():
		return x
	case isTimed && gap > maxGap:
		x.DueAt = x.DueAt.Add(gap)
	case o.now.Before(x.DueAt) && (!isTimed || gap < heartbeat):
		return x
	}
	x.ObservedAt = o.now
	return x
}

func (o *observer) enter(x Incident, state IncidentState) Incident {
	if x.State != state {
		x.State = state
		x.Since = o.now
		x.Number = o.number
	}
	return x
}

func (o *observer) suspend(x Incident) Incident {
	if x.State != IncidentSuspended {
		x.Suspensions++
	}
	return o.enter(x, IncidentSuspended)
}

// fail ends an incident. Only that of a witness fails the artifact.
func (o *observer) fail(x Incident) Incident {
	if !x.Witness {
		return o.enter(x, IncidentEnded)
	}
	return o.enter(x, IncidentFailed)
}

func (x Incident) suspendsAt() time.Time { return x.DueAt.Add(SuspendAfter - undoAfter) }
