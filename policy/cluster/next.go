// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package cluster decides the next step for one workload cluster: which node group gets its target, the start deadline for
// machines, which requests are withdrawn, and when to clean up. It takes plain values and returns one step: the caller
// applies it, reads the cluster again and calls it again.
//
// Each file holds one answer to the question why a cluster waits:
//
//	unreachable.go  its management cluster does not answer, may not be written to, or another rollout drives the cluster
//	deferral.go     its owner asks to wait
//	begin.go        it is not begun: paused, not healthy, upgraded by somebody else, …
//	guard.go        its versions do not allow the next upgrade
//	stop.go         it is begun, and no further machine begins: held, or its window is over
//	blocked.go      it is begun, and was kept from going on for ten minutes: it is deferred
//	gap.go          it is stopped, and a pool still replaces a machine that is already deleted
//	gone.go         a node group is being deleted
//	grant.go        another owner goes first
//	progress.go     its machines are at work, or not proven yet
//	rewrite.go      somebody else keeps taking off what was written
//	provider.go     the existing controllers would take machines back to an old release
//	checks.go       a check has not passed
//	confirm.go      all is done, and is read once more
//	failure.go      a machine used up its attempts, or none ended in time
//	cleanup.go      what we have written is being removed
//
// What depends on the upgrade method is behind methodRules, in in_place.go and replacement.go.
package cluster

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Next is the one thing to do now for a cluster, with what to show. The caller carries the action out, looks again
// and asks again.
func Next(o Observation, now time.Time) Step {
	s := newSnapshot(o, now)
	step := s.disownPools(s.deferBlocked(s.respectOthers(s.next())))
	step.Action = cmp.Or(step.Action, None)
	if !Final(step.Phase) {
		step.WorkAllowed = s.workAllowed()
		step.DeferralCounts = o.Reachable && o.Present && o.Deferral.counts(now, o.WaveOpen)
		step.Recheck = s.recheck(step.Recheck)
	}
	if !step.Settled {
		step.Recheck = policy.Earlier(step.Recheck, s.all.overdueAt())
	}
	step.Stopped, step.Checks = s.stopped(), step.checksToRun()
	if step.Action != None {
		step.Recheck, step.Starts = now, o.StartedAt.IsZero()
	}
	step.NeedsPerson = step.NeedsPerson || policy.NeedsPerson(step.Reason)
	step.Settled = step.Settled || step.Action == None && !s.marked && (o.Reachable || o.StartedAt.IsZero())
	if !Final(step.Phase) && step.Phase != policy.Verifying || step.Phase == policy.Failed {
		step.NextMachine = s.rules().nextMachine(s)
	}
	if step.Phase != policy.Succeeded {
		step.LastError = cmp.Or(step.LastError, s.all.lastError(), o.LastError)
	}
	return step
}

// snapshot is one observation at one instant, with what follows from it for all rules.
type snapshot struct {
	Observation

	now time.Time
	// all owners; turn are those to upgrade, in their order.
	all, turn owners
	// marked: something that this upgrade has written was seen on the management cluster. begun: it is there, or may be.
	marked, begun bool
}

func newSnapshot(o Observation, now time.Time) snapshot {
	o.Owners = owners(o.Owners).endOverdue(now)
	s := snapshot{Observation: o, now: now, all: o.Owners, turn: owners(o.Owners).inOrder(o.Order)}
	s.rules().prioritize(s.turn)
	// Where another upgrade took the claim before we granted anything, nothing of ours is there.
	s.begun = !o.StartedAt.IsZero() && (o.Claim.State != ClaimOther || slices.ContainsFunc(o.Owners, func(o Owner) bool {
		return o.Ours || !o.GrantedAt.IsZero()
	}))
	// Marks on machines count only for an upgrade that we have begun: before that they are somebody else's (law 16).
	s.marked = o.Claim.State == ClaimOurs || slices.ContainsFunc(o.Owners, func(o Owner) bool {
		return o.Ours || o.Replacement.Marked || s.begun && o.has(func(m Machine) bool { return m.Leftovers })
	})
	s.begun = s.begun || s.marked
	return s
}

func (s snapshot) next() Step {
	ended := Final(s.Phase)
	switch {
	case s.Phase == policy.Failed && s.Settled:
		return s.recovered()
	case ended && s.Settled:
		return s.stored(true)
	case !ended && s.Intent == policy.Withdraw && (!s.begun || s.takenOver()):
		return withdrawn()
	}
	if step, found := s.unavailable(); found {
		return step
	}
	if ended {
		return s.cleanUp(s.stored(false), s.stored(true))
	}
	if step, found := s.overtaken(); found && s.Intent != policy.Withdraw {
		return s.cleanUp(step, step)
	}
	if step, failed := s.failure(); failed {
		return s.cleanUp(step, step)
	}
	return s.followIntent()
}

// followIntent is the step of an upgrade that has neither ended nor failed.
func (s snapshot) followIntent() Step {
	during := Step{Phase: policy.Holding, Reason: policy.ReasonCleaningUp, Message: "stopping the upgrade"}
	switch s.Intent {
	case policy.Run, policy.Hold:
		return s.upgrade()
	case policy.Withdraw:
		return s.cleanUp(during, withdrawn())
	case policy.Wait:
	}
	return s.cleanUp(during, s.waitForTurn())
}

// upgrade moves a cluster on. Where no further machine may begin, only what has begun ends.
func (s snapshot) upgrade() Step {
	stop := s.stop()
	if s.marked && s.Claim.State == ClaimNone {
		return Step{
			Action: TakeClaim, Phase: policy.Holding, Reason: policy.ReasonStarting, Message: "the claim was removed; claiming the cluster again",
		}
	}
	if step, found := s.firstWrite(stop); found {
		return step
	}
	if w := s.deletedOrPaused(); w.Reason != "" {
		return s.wait(w)
	}
	current, unfinished := s.turn.next()
	switch {
	case s.nothingPlanned():
		return s.wait(waiting(policy.ReasonOwnerMissing, "the cluster has nothing to upgrade in this order"))
	case !unfinished:
		return s.confirm()
	case stop.Reason != "":
		return s.wait(stop)
	}
	return s.prepare(s.upgradeOwner(current))
}

// stopped is the value of Step.Stopped.
func (s snapshot) stopped() bool {
	return s.Intent != policy.Run && s.Intent != policy.Wait && (!s.begun || s.Reachable && s.rules().stopped(s))
}

// stored is the end that the cluster has reached before.
func (s snapshot) stored(settled bool) Step {
	step := Step{Phase: s.Phase, Reason: s.Reason, Message: s.Message, LastError: s.LastError, Settled: settled}
	if s.Phase == policy.Succeeded {
		step.Versions = s.turn.versions()
	}
	return step
}

// wait shows a cluster in which nothing begins for now: Pending or Deferred when nothing was begun, else Holding. One that
// was deferred half-way, where nothing could be taken back, stays so.
func (s snapshot) wait(w policy.Waiting) Step {
	step := Step{Phase: policy.Pending, Reason: w.Reason, Message: w.Message, WaitUntil: w.Until, NeedsPerson: w.NeedsPerson}
	deferred := s.deferredAt(w)
	switch {
	case s.begun && s.Phase == policy.Deferred:
		step.Phase = policy.Deferred
	case s.begun:
		step.Phase, step.CurrentMachine = policy.Holding, s.all.inFlight()
	case w.Reason == policy.ReasonClusterPaused, w.Reason == policy.ReasonDeferredByOwner,
		!deferred.IsZero() && !s.now.Before(deferred):
		step.Phase = policy.Deferred
	}
	for _, t := range []time.Time{w.Until, deferred} {
		if t.After(s.now) {
			step.Recheck = policy.Earlier(step.Recheck, t)
		}
	}
	return step
}

// recheck is the first instant at which time alone may change the step, or the one that is given.
func (s snapshot) recheck(first time.Time) time.Time {
	times := []time.Time{s.Deferral.end(), s.Deferral.DeferUntil}
	if s.Intent == policy.Run {
		times = append(times, s.NotAfter)
	}
	if s.Reason == policy.ReasonCheckBlocked {
		times = append(times, s.Since.Add(tryAgainAfter))
	}
	if !s.Access {
		times = append(times, s.StartBefore) // see blocks
	}
	if s.ProgressDeadline > 0 && !s.Worked.Since.IsZero() && s.workAllowed() {
		times = append(times, s.Worked.Since.Add(s.ProgressDeadline-s.Worked.Elapsed))
	}
	for _, o := range s.all {
		if stuck := o.Replacement.StuckSince; !stuck.IsZero() {
			times = append(times, stuck.Add(s.ProgressDeadline))
		}
	}
	for _, t := range times {
		if t.After(s.now) {
			first = policy.Earlier(first, t)
		}
	}
	return first
}
