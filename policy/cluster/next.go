// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package cluster decides the next step for one workload cluster: which node group gets its target, the start deadline for
// machines, which requests are withdrawn, and when to clean up. It takes plain values and returns one step. The caller
// applies the step, reads the cluster and calls Next again.
//
// Each file handles one reason why a cluster waits:
//
//   - unreachable.go: The management cluster is unreachable or read-only, or another rollout has the claim.
//   - deferral.go: The cluster owner has deferred the upgrade.
//   - gates.go lists why the cluster cannot start, and preconditions.go has the rules of a paused or unhealthy one.
//   - guard.go: The current versions do not allow the upgrade.
//   - stop.go: The rollout holds the cluster, or its maintenance window has closed.
//   - blocked.go: The upgrade has been blocked for ten minutes and is deferred.
//   - blocked_attempt.go: Only another attempt can show whether the cause of that deferral is gone.
//   - refill.go: A stopped pool still has to replace a deleted machine.
//   - deletion.go: A node group is being deleted.
//   - request.go: Another node group is upgraded first.
//   - commit.go: The target is being committed to Git, or a GitOps tool has not applied it yet.
//   - proposal.go: The commit awaits its merge, or its branch was deleted.
//   - own_revert.go: The hub reverts a commit that was not applied in time, and defers the cluster.
//   - progress.go: Machines are in progress or not verified yet.
//   - rewrite.go: Another client keeps reverting the hub's writes.
//   - provider.go: The Canonical Kubernetes providers would revert machines to an old release.
//   - k8sd.go: k8sd has not finished its own Upgrade, or refuses a control plane machine.
//   - template_release.go: The release of new workers is being changed.
//   - checks.go: A check has not passed.
//   - batches.go: A check between two machines has not passed.
//   - confirm.go: All machines are verified, and a second read must confirm that.
//   - failure.go: A machine has exhausted its attempts, or the progress deadline has passed.
//   - local_failure.go: The cluster has caused a failure, and is deferred.
//   - unready.go: A refresh has left a Node unready.
//   - drain.go: An old machine is being drained or deleted.
//   - instance.go: A new machine gets no instance.
//   - cleanup.go: The hub is removing its annotations.
//
// Decisions that depend on the upgrade method implement methodRules, in in_place.go and replacement.go.
package cluster

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Next returns the next action for a cluster and the status to report. The caller applies the action, reads the cluster and
// calls Next again.
func Next(o Observation, now time.Time) Step {
	s := unusedSnapshot()
	defer snapshots.Put(s)
	s.load(&o, now)
	step := s.withIdleWrite(s.reportUnexpectedMerge(s.deferBlocked(s.limitRewrites(s.next()))))
	step.Action = cmp.Or(step.Action, None)
	if !Final(step.Phase) {
		step.WorkAllowed = s.workAllowed()
		step.DeferralCounts = o.Reachable && o.Present && o.Deferral.counts(now, o.WaveOpen)
		step.Recheck = s.recheck(step.Recheck)
	}
	if !step.Settled {
		step.Recheck = policy.Earlier(step.Recheck, s.all.overdueAt())
	}
	step = s.BlockedAttempt.carryInto(step, s)
	step.LocalFailure = s.localFailureIn(step.Phase)
	step.NoInstance = s.noInstanceAfter(step)
	step.Stopped, step.Checks = s.stopped(), step.checksToRun()
	if step.Action != None {
		step.Recheck, step.Starts = now, o.StartedAt.IsZero()
	}
	step.RequiresAction = step.RequiresAction || policy.RequiresAction(step.Reason)
	step.Settled = step.Settled || step.Action == None && !s.annotated && (o.Reachable || o.StartedAt.IsZero())
	if !Final(step.Phase) && step.Phase != policy.Verifying || step.Phase == policy.Failed {
		step.NextMachine = s.rules().nextMachine(s)
	}
	step.Fault = step.remainingFault()
	if step.Phase != policy.Succeeded {
		step.LastError = cmp.Or(step.LastError, s.all.lastError(), o.LastError)
	}
	return step
}

// clusterSnapshot is an Observation at one point in time, with the derived values that all rules share.
type clusterSnapshot struct {
	Observation

	now time.Time
	// all holds every node group. planned holds those to upgrade, in order.
	all, planned nodeGroups
	// annotated means that a write of this upgrade was observed in the management cluster. started means that such a write exists
	// or may exist.
	annotated, started bool
}

// snapshots are reused, because they are large and a simulation calls Next dozens of times for each cluster.
var snapshots sync.Pool

func unusedSnapshot() *clusterSnapshot {
	if s, found := snapshots.Get().(*clusterSnapshot); found {
		return s
	}
	return new(clusterSnapshot)
}

// load overwrites every field of the snapshot.
func (s *clusterSnapshot) load(o *Observation, now time.Time) {
	o.Groups = nodeGroups(o.Groups).endOverdue(now)
	s.Observation = *o
	s.now, s.all, s.planned = now, o.Groups, s.rules().prioritize(nodeGroups(o.Groups).inOrder(o.Order))
	s.started = !o.StartedAt.IsZero() && !s.lostClaimBeforeStart()
	s.annotated = o.Claim.State == ClaimOurs || s.commitPending() || s.proposalPending() || slices.ContainsFunc(o.Groups, func(o NodeGroup) bool {
		return o.Ours || o.Replacement.Marked || s.hasLeftovers(o)
	})
	s.started = s.started || s.annotated
}

func (s *clusterSnapshot) next() Step {
	ended := Final(s.Phase)
	switch {
	case s.Phase == policy.Failed && s.Settled:
		return s.recovered()
	case ended && s.Settled:
		return s.stored(true)
	case !ended && s.Intent == policy.Withdraw && s.hasNothingToWithdraw():
		return withdrawn()
	}
	if step, found := s.unavailable(); found {
		return step
	}
	if s.proposalPending() {
		return s.awaitProposal()
	}
	if ended {
		return s.cleanUp(s.stored(false), s.stored(true))
	}
	return s.continueOrStop()
}

// continueOrStop returns the step of an upgrade that has not ended, in a cluster that can be read.
func (s *clusterSnapshot) continueOrStop() Step {
	if step, found := s.afterOwnRevert(); found {
		return step
	}
	if step, found := s.wouldDowngrade(); found && s.Intent != policy.Withdraw {
		return s.cleanUp(step, step)
	}
	if step, failed := s.failOrDefer(); failed {
		return step
	}
	if step, found := s.afterProposal(); found {
		return step
	}
	return s.followIntent()
}

// followIntent is the step of an upgrade that has neither ended nor failed.
func (s *clusterSnapshot) followIntent() Step {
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

// upgrade returns the step for the intents Run and Hold. In a stopped cluster, only the machines in progress finish.
func (s *clusterSnapshot) upgrade() Step {
	stop := s.stopReason()
	if s.annotated && s.Claim.State == ClaimNone {
		return Step{
			Action: TakeClaim, Phase: policy.Holding, Reason: policy.ReasonStarting, Message: "the claim was removed; claiming the cluster again",
		}
	}
	if step, found := s.firstWrite(stop); found {
		return step
	}
	if s.commitPending() {
		if stop.Reason != "" {
			return s.awaitCommit(Step{Phase: policy.Holding})
		}
		return s.awaitCommit(Step{Phase: policy.Progressing})
	}
	if w := s.deletedOrPaused(); w.Reason != "" {
		return s.wait(w)
	}
	if step, waits := checkAfterBatch(s); waits {
		return step
	}
	current, unfinished := s.planned.next()
	switch {
	case s.nothingPlanned():
		return s.wait(waiting(policy.ReasonOwnerMissing, "the cluster has nothing to upgrade in this order"))
	case !unfinished:
		return s.confirm()
	case stop.Reason != "", s.Obstacle != "":
		return s.wait(cmp.Or(stop, s.knownObstacle()))
	}
	return s.prepare(s.upgradeNodeGroup(current))
}

// stopped is the value of Step.Stopped.
func (s *clusterSnapshot) stopped() bool {
	return s.Intent != policy.Run && s.Intent != policy.Wait && (!s.started || s.Reachable && s.rules().stopped(s))
}

// stored returns a step that repeats the stored result.
func (s *clusterSnapshot) stored(settled bool) Step {
	step := Step{Phase: s.Phase, Reason: s.Reason, Message: s.Message, Fault: s.Fault, LastError: s.LastError, Settled: settled}
	if s.Phase == policy.Succeeded {
		step.Versions = s.planned.versions()
	}
	return step
}

// wait returns the step of a waiting cluster: Pending or Deferred before the start, and Holding after it. A partially
// upgraded cluster that was deferred without cleanup stays Deferred.
func (s *clusterSnapshot) wait(w policy.Waiting) Step {
	step := Step{Phase: policy.Pending, Reason: w.Reason, Message: w.Message, WaitUntil: w.Until, RequiresAction: w.RequiresAction}
	deferred := s.deferredAt(w)
	switch {
	case s.started && s.Phase == policy.Deferred:
		step.Phase = policy.Deferred
	case s.started:
		step.Phase, step.CurrentMachine = policy.Holding, s.all.inFlight()
	case w.Reason == policy.ReasonClusterPaused, w.Reason == policy.ReasonDeferredByOwner, policy.IsLocalFailure(w.Reason),
		reached(deferred, s.now):
		step.Phase = policy.Deferred
	}
	for _, t := range []time.Time{w.Until, deferred} {
		if t.After(s.now) {
			step.Recheck = policy.Earlier(step.Recheck, t)
		}
	}
	return step
}

// recheck returns the earlier of first and the next time at which the step may change without an event.
func (s *clusterSnapshot) recheck(first time.Time) time.Time {
	times := append(make([]time.Time, 0, 9), s.Deferral.end(), s.Deferral.overdueAt(), s.Deferral.DeferUntil, s.Drain.EndsAt, s.illHealthOverdueAt())
	if s.Deferral.Since.IsZero() {
		times = append(times, s.Deferral.DeferUntil.Add(-s.Deferral.Max)) // Its message no longer names the limit.
	}
	if last := s.Recovery.Last; last.Reason != "" {
		times = append(times, last.Since.Add(localPatience), last.retryAt())
	}
	if s.Intent == policy.Run {
		times = append(times, s.NotAfter)
	}
	if s.Reason == policy.ReasonCheckBlocked {
		times = append(times, s.Since.Add(retryDeferredAfter))
	}
	if !s.Access || s.Intent != policy.Run {
		times = append(times, s.StartBefore) // See isBlocked and stopped.
	}
	if s.ProgressDeadline > 0 && !s.Worked.Since.IsZero() && s.workAllowed() {
		times = append(times, s.Worked.Since.Add(s.ProgressDeadline-s.Worked.Elapsed))
	}
	for _, o := range s.all {
		if stuck := s.stuckAt(o); !stuck.IsZero() {
			times = append(times, stuck)
		}
	}
	for _, t := range times {
		if t.After(s.now) {
			first = policy.Earlier(first, t)
		}
	}
	return first
}
