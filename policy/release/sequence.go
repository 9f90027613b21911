// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/internal/finding"
)

const (
	// heartbeat is how often a running clock of an incident is stored. A longer gap than maxGap shows that nobody has observed it.
	heartbeat, maxGap = 5 * time.Minute, 15 * time.Minute
	// failedRelevantFor is how long the failure of an artifact keeps its place in a full list.
	failedRelevantFor = 30 * 24 * time.Hour
)

// incidents returns the stored ones in their next state, followed by the new ones.
func (o *observer) incidents() (all []Incident) {
	for _, x := range o.Status.Incidents {
		if x = o.review(x); o.keeps(x) {
			all = append(all, x)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(o.last)) {
		u := o.last[path]
		if slices.ContainsFunc(all, func(x Incident) bool { return x.isOf(u) }) {
			continue
		}
		if x, isBroken := o.open(u); isBroken {
			all = append(all, x)
		}
	}
	return o.bounded(all)
}

// open returns the incident of an attempt that has none, if its cluster is broken. The counts continue those of an earlier attempt.
func (o *observer) open(u *Upgrade) (x Incident, isBroken bool) {
	isWitness := o.isWitness(u)
	if !isWitness && (!o.Policy.Recovers || u.RolledBackBy != "") {
		return x, false
	}
	seen := o.look(u, x)
	if u.RolledBackBy != "" {
		seen = sighting{cause: CauseFinal, message: "it is rolled back", since: u.EndedAt, final: true}
	}
	if seen.cause == "" {
		return x, false
	}
	earlier, _ := incidentWith(o.Status.Incidents, u.Path, u.Artifact)
	x = Incident{
		Cluster: u.Path, Artifact: u.Artifact, Upgrade: u.Name, Retries: u.Retries, Witness: isWitness,
		Suspensions: earlier.Suspensions, Rollbacks: earlier.Rollbacks,
	}
	x = o.broken(o.withFault(x, seen), u, seen)
	if u.RolledBackBy != "" {
		return o.judge(x, u), true
	}
	return o.withAction(x, u, seen), true
}

// withFault starts the clock of a new fault. That of a suspension which an earlier release has stored continues.
func (o *observer) withFault(x Incident, seen sighting) Incident {
	isFirst := x.State == ""
	x = o.enter(x, IncidentBroken)
	x.Cause = seen.cause
	x.Message = seen.message
	x.BrokeAt = cmp.Or(seen.since, o.now)
	x.DueAt = policy.Later(seen.since, o.now.Add(-maxGap)).Add(UndoAfter)
	x.ObservedAt = o.now
	x.Rollback = ""
	if !isFirst {
		return x
	}
	for _, stored := range o.Status.otherSuspensions() {
		if stored.State == Suspended && stored.Cluster == x.Cluster && stored.Artifact == x.Artifact {
			x = o.suspend(x)
			x.DueAt = cmp.Or(stored.GraceUntil, stored.Since.Add(UndoAfter))
		}
	}
	if seen.final && seen.cause == CauseCheck { // The rollout has already waited.
		x.DueAt = o.now
	}
	return x
}

// review returns a stored incident in its next state.
func (o *observer) review(x Incident) Incident {
	last := o.last[x.Cluster]
	if x.IsOpen() && last != nil && last.Artifact == x.Artifact && !x.isOf(last) {
		x = o.withAttempt(x, last)
	}
	if u := o.upgrades[x.Upgrade]; x.OwnFault && (u == nil || o.isRepaired(u)) {
		x.OwnFault = false
		x.RequiresAction = false
		x.Number = o.number
	}
	switch {
	case o.isDismissed(x):
		return o.dismiss(x, last)
	case x.State == IncidentFailed && o.hasWorkedSince(x):
		return o.enter(x, IncidentEnded)
	case !x.isOf(last):
		return o.overtake(x, last)
	case x.State == IncidentFailed, x.Dismissed:
		return x
	case last.RolledBackBy != "":
		return o.judge(x, last)
	}
	return o.advance(x, last)
}

// isRepaired reports whether a cluster is well and has no machine left to join. One that a failed attempt has left behind passes as
// scaling for its first 30 minutes.
func (o *observer) isRepaired(u *Upgrade) bool { return o.observe(u).well && o.workloadOf(u).Ready }

// advance is review for a cluster that still has the artifact.
func (o *observer) advance(x Incident, u *Upgrade) Incident {
	promoted := o.rollout(u.Rollout).UserPromotedAt.After(x.BrokeAt) || u.BypassesChecks && x.Cause == CauseCheck
	if u.Skip || promoted && x.IsOpen() && !u.failed() {
		x.RequiresAction = false
		return o.enter(x, IncidentEnded)
	}
	seen := o.look(u, x)
	switch wasBroken := x.State == IncidentBroken || x.State == IncidentSuspended; {
	case seen.cause != "" && wasBroken:
		x = o.broken(x, u, seen)
	case seen.cause != "":
		x = o.broken(o.withFault(x, seen), u, seen)
	case seen.well, u.succeeded() && !o.isObserved(u):
		x = o.recovered(x, u, seen)
	case o.isLostFromSight(x, seen):
		x = o.suspend(x)
	}
	return o.withAction(x, u, seen)
}

// broken continues the clock of a cluster that is broken.
func (o *observer) broken(x Incident, u *Upgrade, seen sighting) Incident {
	saysMore := seen.cause != x.Cause && seen.cause != CauseMachine
	if saysMore || seen.cause == x.Cause && x.State == IncidentBroken {
		x.Cause = seen.cause
		x.Message = seen.message
	}
	switch {
	case !x.Cause.IsObserved(): // A late machine may still join.
		x.DueAt = cmp.Or(u.RetryUntil, u.EndedAt, x.BrokeAt)
		x = o.suspend(x)
	case x.DueAt.IsZero():
		x.DueAt = o.now.Add(UndoAfter)
		x.ObservedAt = o.now
	}
	x = o.tick(x)
	if !o.now.Before(x.suspendsAt()) {
		x = o.suspend(x)
	}
	if x.State == IncidentSuspended && x.Cause.IsObserved() && !x.isDue() && !o.allows(finding.Keep, x.Artifact, x.Cluster) {
		x.DueAt = o.now
		x.ObservedAt = o.now
	}
	return x
}

func (x Incident) suspendsAt() time.Time { return x.DueAt.Add(SuspendAfter - UndoAfter) }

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

// recovered returns the incident of a cluster that is well.
func (o *observer) recovered(x Incident, u *Upgrade, seen sighting) Incident {
	switch {
	case x.State == IncidentEnded, x.State == IncidentRecovered:
		return x
	case x.Suspensions == 0:
		return o.enter(x, IncidentEnded)
	case x.State == IncidentSuspended && o.isUndoneByOwner(u):
		return o.fail(x)
	case x.State == IncidentSuspended && x.Suspensions >= lastSuspension && x.Cause.IsObserved():
		x.DueAt = time.Time{}
		return x
	case seen.final && !o.allows(finding.Keep, x.Artifact, x.Cluster):
		return o.fail(x)
	case seen.final:
		return o.enter(x, IncidentRecovered)
	case !x.Witness, x.Cause == CauseFinal:
		return o.enter(x, IncidentEnded)
	case x.State != IncidentSoaking, x.DueAt.IsZero():
		x = o.enter(x, IncidentSoaking)
		x.DueAt = o.now.Add(o.Settings.Soak)
		x.ObservedAt = o.now
	}
	if x = o.tick(x); x.isDue() {
		return o.enter(x, IncidentEnded)
	}
	return x
}

// isUndoneByOwner reports whether another client has given a completely upgraded cluster an earlier version or image.
func (o *observer) isUndoneByOwner(u *Upgrade) bool {
	complete := u.succeeded() || u.Proven
	return complete && u.WritesVersion && o.standing(o.workloadOf(u), o.rollout(u.Rollout).Target) == Lacks
}

// isLostFromSight reports whether the state of a cluster that holds its artifact has been unknown for UndoAfter.
func (o *observer) isLostFromSight(x Incident, seen sighting) bool {
	unknown := seen.cause == "" && !seen.well && !seen.since.IsZero()
	return x.IsOpen() && x.Result == "" && unknown && o.now.Sub(seen.since) >= UndoAfter
}

// withAction decides whether a cluster that no rollback has reached requires action. A failed upgrade that cannot be undone
// is left to its rollout.
func (o *observer) withAction(x Incident, u *Upgrade, seen sighting) Incident {
	rollback := o.rollbackOf(x)
	switch {
	case rollback == nil:
	case !rollback.wasDropped() || !x.needsUndo():
		x.Rollback = rollback.Name
	case x.Rollback == rollback.Name:
		x.Rollback = ""
	}
	switch {
	case x.State != IncidentSuspended:
		x.RequiresAction = false
	case !x.needsUndo():
		x.RequiresAction = x.Cause.IsObserved() && x.Suspensions >= lastSuspension || o.isLostFromSight(x, seen)
	default:
		x.RequiresAction = o.lacksRepair(x, u, rollback)
	}
	return x
}

// lacksRepair reports whether a cluster whose rollback is due requires action. rollback is nil if it has none yet.
func (o *observer) lacksRepair(x Incident, u *Upgrade, rollback *Record) bool {
	if rollback != nil && rollback.Running && !rollback.wasCancelled() {
		cameLate := rollback.isCorrection() && x.hasWaitedUntil(rollback.CreatedAt)
		return x.RequiresAction || cameLate || !o.isUnderWay(rollback)
	}
	if due := o.dueRollback(x, u); due != nil {
		return due.Correction != nil && x.hasWaitedUntil(o.now)
	}
	return x.Cause.IsObserved()
}

// hasWaitedUntil reports whether a cluster has required action before its correction came. It does so until that has a result, or a
// correction that waits for its window would call a second time.
func (x Incident) hasWaitedUntil(t time.Time) bool { return t.Sub(x.DueAt) >= rollbackPatience }

// withAttempt moves an incident to another attempt of its cluster with the same artifact.
func (o *observer) withAttempt(x Incident, u *Upgrade) Incident {
	x = o.enter(x, IncidentSoaking)
	x.Upgrade = u.Name
	x.Retries = u.Retries
	x.Rollback = ""
	x.Result = ""
	x.OwnFault = false
	x.DueAt = time.Time{}
	return x
}

// overtake closes the incident of a cluster that was deleted or has got another artifact. last is nil or that upgrade. If the
// cluster required action, it does so until that has succeeded or is undone too.
func (o *observer) overtake(x Incident, last *Upgrade) Incident {
	staysBroken := x.Cause.IsObserved() && last != nil && !last.succeeded() && !last.Skip && last.RolledBackBy == ""
	x.RequiresAction = x.RequiresAction && (x.OwnFault || staysBroken)
	if !x.IsOpen() {
		return x
	}
	if x.suspension().State == Suspended {
		return o.fail(x)
	}
	return o.enter(x, IncidentEnded)
}

// isDismissed reports whether a user has declared this fault of a cluster, or a later one, unrelated to the release.
func (o *observer) isDismissed(x Incident) bool {
	if x.Dismissed || !x.RequiresAction && !x.IsOpen() || !x.Cause.IsObserved() && x.Result != NotHealed {
		return false
	}
	return slices.ContainsFunc(o.Status.Incidents, func(other Incident) bool {
		return other.Cluster == x.Cluster && !other.BrokeAt.Before(x.BrokeAt) && slices.Contains(o.Settings.Dismissals, other.Dismissal())
	})
}

func (o *observer) dismiss(x Incident, last *Upgrade) Incident {
	x.RequiresAction = false
	if !x.isOf(last) {
		return o.overtake(x, last)
	}
	x = o.enter(x, IncidentEnded)
	x.Dismissed = true
	x.OwnFault = !o.observe(last).well
	x.Number = o.number
	return x
}

// hasWorkedSince reports whether a user has let a cluster try a failed artifact again, with success.
func (o *observer) hasWorkedSince(x Incident) bool {
	for _, u := range o.last {
		if u.Artifact != x.Artifact || !u.succeeded() || u.RolledBackBy != "" {
			continue
		}
		r := o.rollout(u.Rollout)
		soaked := !u.Trial || r.artifact(u.Artifact).Evidence == policy.EvidencePassed
		if soaked && r.Number > x.Number {
			return true
		}
	}
	return false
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

// fail ends an incident with a verdict against the artifact, which only a witness can give.
func (o *observer) fail(x Incident) Incident {
	if !x.Witness {
		return o.enter(x, IncidentEnded)
	}
	return o.enter(x, IncidentFailed)
}

// keeps reports whether an incident still has an effect, or counts for the next fault of its cluster.
func (o *observer) keeps(x Incident) bool {
	last := o.last[x.Cluster]
	counts := last != nil && last.Artifact == x.Artifact && (x.Suspensions > 0 || x.Dismissed)
	return x.State != IncidentEnded || x.OwnFault || x.RequiresAction || counts
}

// bounded keeps the incidents of witnesses first. Those of other clusters are opened again once there is room.
func (o *observer) bounded(all []Incident) []Incident {
	rank := func(x Incident) int {
		recent := x.State == IncidentFailed && o.now.Sub(x.Since) < failedRelevantFor
		switch {
		case recent, x.Witness && x.IsOpen():
			return 0
		case x.IsOpen(), x.OwnFault:
			return 1
		}
		return 2
	}
	if len(all) > MaxIncidents {
		slices.SortStableFunc(all, func(a, b Incident) int { return cmp.Compare(rank(a), rank(b)) })
	}
	return all[:min(len(all), MaxIncidents)]
}

// recheck returns when an incident changes without an event, or zero.
func (o *observer) recheck(all []Incident) (next time.Time) {
	for _, x := range all {
		if !x.IsOpen() || x.DueAt.IsZero() || x.isDue() {
			continue
		}
		for _, at := range []time.Time{x.DueAt, x.suspendsAt(), x.ObservedAt.Add(heartbeat)} {
			if at.After(o.now) {
				next = policy.Earlier(next, at)
			}
		}
	}
	return next
}
