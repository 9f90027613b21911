// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A Deployment fails two days after an upgrade. In the canary, that is evidence against the release. In one of 300 production clusters,
// it probably is not. A cluster whose faults count is called a witness. This file decides which clusters are witnesses, how long each
// cluster is observed, and what it shows now.

// observer has the inputs of one review of a policy's clusters.
type observer struct {
	*State

	now time.Time
	// since is Status.ObservedSince, and number that of the last rollout.
	since  time.Time
	number int64
	// last has the upgrade of the policy that has last changed or verified each existing cluster, by its path.
	last      map[string]*Upgrade
	timelines map[string]timeline
	// awaited caches isAwaited by the name of a rollout.
	awaited map[string]bool
}

func (s *State) newObserver(now time.Time) *observer {
	now = now.Truncate(time.Second)
	o := &observer{
		State: s, now: now, since: cmp.Or(s.Status.ObservedSince, now), number: s.NextNumber() - 1,
		last: map[string]*Upgrade{}, timelines: s.timelines(), awaited: map[string]bool{},
	}
	for _, t := range o.timelines {
		if u := t.lastInstalled(); u != nil {
			o.last[u.Path] = u
		}
	}
	return o
}

func (s *State) isStaging() bool { return len(s.Followers) > 0 }

// isWitness reports whether a fault after an upgrade counts against its artifact. Whoever goes first is a witness.
func (o *observer) isWitness(u *Upgrade) bool {
	if o.rollout(u.Rollout).Migrated || u.isStoppedMidway() { // The former names no artifact.
		return false
	}
	inStaging := o.isStaging() && !o.IsNoWitness(u.Path, u.Artifact)
	return u.wentFirst() || inStaging
}

// isObserved reports whether the read-only checks and the health of an upgraded cluster count now.
func (o *observer) isObserved(u *Upgrade) bool { //nolint:cyclop // The cases are easier to follow in one place.
	x, found := policy.Last(o.Status.Incidents, func(x Incident) bool { return x.Upgrade == u.Name })
	switch {
	case found && x.OwnFault:
		return true
	case o.last[u.Path] != u, u.Skip, o.workloadOf(u).Deleting:
		return false
	case found && x.IsOpen() && x.Cause != CauseFinal && !x.IsOnlyReported():
		return u.runsArtifact() || u.failed() || !u.FinalAt.IsZero() || u.isStoppedMidway() || u.awaitsContinuation()
	case u.RolledBackBy != "", o.timelines[u.Cluster].hasChangedSince(u):
		return false
	case u.runsArtifact() && o.isWitness(u):
		return o.observesWitness(u)
	case !u.runsArtifact() && !u.isStoppedMidway(): // An upgrade in progress is no fault.
		return false
	case x.IsOnlyReported():
		return true
	case u.isStoppedMidway(): // Its last machine has had the time to finish.
		return o.isRecent(u) && o.now.Sub(u.Since) >= SuspendAfter && !o.workloadOf(u).Unsupported
	}
	return o.isRecent(u) || o.isInSoak(u)
}

// isInSoak reports whether the rollout of a cluster that is no witness still depends on its state.
func (o *observer) isInSoak(u *Upgrade) bool {
	r := o.rollout(u.Rollout)
	failsSoak := r.Running && r.Checks.SoakFailures[u.Path] != ""
	return failsSoak || r.isTrying(u)
}

// isBystander reports whether a fault of a cluster says too little about its artifact to have an effect. In a large fleet, some
// application is always down.
func (o *observer) isBystander(u *Upgrade) bool {
	hasSoaked := u.runsArtifact() && !o.isWitness(u) && !o.isInSoak(u)
	return hasSoaked || u.isStoppedMidway()
}

// counts reports whether a fault leads to a repair.
func (o *observer) counts(u *Upgrade, seen sighting) bool {
	return seen.final || !o.isBystander(u) || !o.MayKeep(u.Artifact)
}

// isStoppedMidway reports whether some machines may have the artifact, and no further one starts for now.
func (u *Upgrade) isStoppedMidway() bool {
	stopped := u.Phase == policy.Holding || u.Phase == policy.Deferred || u.Phase == policy.Skipped
	return stopped && u.Written && u.LocalFailure == ""
}

// awaitsContinuation reports whether an upgrade that was stopped midway waits for its turn again.
func (u *Upgrade) awaitsContinuation() bool { return u.Phase == policy.Pending && u.Written }

// observesWitness reports whether the hub still observes a witness that has no incident: during its trial, for ObservationPeriod, and
// while other clusters await its release. An upgrade from before Status.ObservedSince is observed only for as long as it was when it
// started.
func (o *observer) observesWitness(u *Upgrade) bool {
	r := o.rollout(u.Rollout)
	switch {
	case o.IsObserved(r), r.isTrying(u):
		return true
	case u.changedAt().Before(o.since):
		return false
	}
	return o.isRecent(u) || o.isAwaited(r)
}

func (o *observer) isRecent(u *Upgrade) bool {
	ended := u.EndedAt
	if r := o.rollout(u.Rollout); r != nil && ended.IsZero() { // A rollout may end while the cluster of an upgrade is unreachable.
		ended = r.EndedAt
	}
	return !u.changedAt().Before(o.since) && o.now.Sub(cmp.Or(ended, o.now)) < ObservationPeriod
}

// isTrying reports whether a rollout is running, and the artifact of an upgrade has not passed in it.
func (r *Record) isTrying(u *Upgrade) bool {
	return r.Running && !r.hasPassedFor(u)
}

// isAwaited reports whether a cluster of the policy, or of one that follows it, may yet get the release of a rollout.
func (o *observer) isAwaited(r *Record) bool {
	awaited, found := o.awaited[r.Name]
	if found {
		return awaited
	}
	lacks := func(l Lag) bool {
		onlyVersion := r.Target.hasValues() && l.Has == r.Version
		return SameMinor(l.Has, r.Version) && (onlyVersion || !r.Target.has(l.Has))
	}
	installs := func(other *Record) bool { return other.Running && other.Target.Name() == r.Target.Name() }
	awaited = slices.ContainsFunc(o.Followers, func(f Follower) bool { return slices.ContainsFunc(f.Lags, lacks) })
	if !awaited {
		awaited = slices.ContainsFunc(o.Rollouts, installs) || slices.ContainsFunc(o.Status.Lags, lacks)
	}
	o.awaited[r.Name] = awaited
	return awaited
}

// runsArtifact reports whether the upgrade has succeeded, or has new machines and is deferred because an old one cannot be removed.
func (u *Upgrade) runsArtifact() bool {
	keepsOldMachine := u.LocalFailure == policy.ReasonDrainBlocked || u.LocalFailure == policy.ReasonDeletionBlocked
	return u.succeeded() || u.WritesVersion && keepsOldMachine
}

// sighting is what a cluster shows. Without a cause and without well, its state is unknown.
type sighting struct {
	cause   Cause
	message string
	// since is when the fault started, or from when an unknown state counts. It may be zero.
	since time.Time
	well  bool
	// final means that the rollout has taken the fault as a failure, so that only another attempt ends that.
	final bool
}

// observe returns what the checks and the health of a cluster show now. A failing check says more than ill health.
func (o *observer) observe(u *Upgrade) (seen sighting) {
	if !o.isObserved(u) {
		return seen
	}
	w := o.workloadOf(u)
	seen.well = w.Health == policy.Healthy
	if w.Health == policy.HealthUnknown {
		seen.since = w.HealthSince
	}
	if seen.well && u.EmptyPool.Name != "" { // Its applications may fail again when the machines return.
		seen.well = false
		seen.since = u.EmptyPool.Since.Add(policy.EmptyPoolPatience - undoAfter)
	}
	for _, check := range u.Checks() {
		switch check.Result {
		case policy.CheckPassed:
		case policy.CheckFailed:
			return sighting{cause: CauseCheck, message: check.String(), since: check.Since}
		case policy.CheckUnknown, "":
			seen.well = false
			seen.since = policy.Earlier(seen.since, check.Since)
		}
	}
	r := o.rollout(u.Rollout)
	if w.Health != policy.Unhealthy || r.UserPromotedAt.After(policy.Later(w.HealthSince, u.EndedAt)) {
		return seen
	}
	seen = sighting{cause: CauseHealth, message: "it has become unhealthy", since: policy.Later(w.HealthSince, u.EndedAt)}
	if w.lacksOneMachine() {
		seen.cause = CauseMachine
	}
	return seen
}

// isRepaired reports whether the cluster of an upgrade is gone, or is well and has no machine left to join. One that a failed attempt
// has left behind passes as scaling for its first 30 minutes.
func (o *observer) isRepaired(u *Upgrade) bool {
	if u == nil || o.workloadOf(u) == nil || o.rollout(u.Rollout) == nil {
		return true
	}
	return o.observe(u).well && o.workloadOf(u).Ready
}

// wasRevertedAfter reports whether the cluster no longer has the artifact of a successful upgrade, and so says nothing about it.
// w may be nil.
func (w *Workload) wasRevertedAfter(u *Upgrade) bool {
	return w != nil && u.succeeded() && !w.RevertedAt.IsZero() && !w.RevertedAt.Before(u.EndedAt)
}

// lacksOneMachine reports whether all machines but one are ready, including others of its node group.
func (w *Workload) lacksOneMachine() bool {
	unready := policy.Filter(w.Groups, func(g NodeGroup) bool { return g.Unready })
	return len(unready) == 1 && unready[0].Ready > 0 && unready[0].Ready == unready[0].Replicas-1
}

// look is observe together with what the rollout has found. x is the incident of the attempt, or the zero value.
func (o *observer) look(u *Upgrade, x Incident) sighting {
	hasNoFault := x.State == "" || x.State == IncidentEnded
	if u.Skip || u.TriedAgain || hasNoFault && o.workloadOf(u).wasRevertedAfter(u) {
		return sighting{}
	}
	failure := o.failureOf(u, x)
	switch {
	case failure.cause == CauseCheck && x.State != "":
	case failure.cause != "":
		return failure
	case !u.FinalAt.IsZero():
		failing := sighting{cause: CauseCheck, message: "a check fails after its upgrade", since: u.FinalAt.Add(-undoAfter)}
		if seen := o.observe(u); seen.cause == CauseCheck {
			failing.message = seen.message
		}
		return failing
	}
	seen := o.observe(u)
	if failure.final && seen.cause == "" && !seen.well && x.State != IncidentRecovered {
		return failure
	}
	seen.final = failure.final
	return seen
}

// failureOf returns how an upgrade has failed in its rollout, or the zero value.
func (o *observer) failureOf(u *Upgrade, x Incident) sighting {
	r := o.rollout(u.Rollout)
	failure := sighting{cause: CauseCheck, message: r.soakFailure(u), since: u.EndedAt, final: true}
	switch {
	case u.failed():
		failure.cause = u.causeOfFailure()
		failure.message = "its upgrade has failed: " + u.Summary
	case !u.succeeded():
		return sighting{}
	case failure.message == "" && r.failedItsTrial(u) && r.Reason != policy.ReasonCanaryRemoved: // A lost trial says nothing about the release.
		failure.message = "its soak has failed"
	case failure.message == "":
		return sighting{}
	}
	beforeObservation := x.State == "" && u.EndedAt.Before(o.since)
	if !o.Policy.recovers(r.Rollout) || beforeObservation || x.Cause == CauseFinal || u.FailedJob() {
		failure.cause = CauseFinal
	}
	return failure
}

func (u *Upgrade) causeOfFailure() Cause {
	switch {
	case !u.MayBlameArtifact():
		return CauseFinal
	case u.Reason == policy.ReasonCheckFailed:
		return CauseCheck
	case u.NoInstance:
		return CauseNoInstance
	}
	return CauseAttempt
}
