// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

const (
	// The delay after a local failure doubles from firstLocalRetry to lastLocalRetry.
	firstLocalRetry, lastLocalRetry = 10 * time.Minute, 24 * time.Hour
	// localPatience is how long local failures may last before they require action.
	localPatience = 24 * time.Hour
)

// Recovery is the input for telling a fault of the cluster from a fault of the release.
type Recovery struct {
	// Automatic means that the policy has recovery: Automatic. Otherwise no failure is local.
	Automatic bool
	// Last is the stored Step.LocalFailure.
	Last LocalFailure
	// Retried means that an earlier attempt has failed, or has failed locally and was retried by a user.
	Retried bool
	// OtherPodsUnread means that another cluster of the rollout has a LocalFailure with PodsUnread.
	OtherPodsUnread bool
}

// LocalFailure is a series of failures of the class policy.Local. The zero value means that there is none.
type LocalFailure struct {
	Reason, Message string
	Since, LastAt   time.Time
	Count           int
	// PodsUnread means that a blocked drain or deletion was taken as local without Observation.NewPods.
	PodsUnread bool
}

// FailedRequest is a request to the management cluster that has kept failing for some time.
type FailedRequest struct {
	Message string
	For     time.Duration
}

// localFailureIn is the value of Step.LocalFailure. An upgrade that is withdrawn keeps it for the next one.
func (s *clusterSnapshot) localFailureIn(phase policy.ClusterPhase) *LocalFailure {
	if s.Recovery.Last.Reason == "" || phase == policy.Succeeded || phase == policy.Failed {
		return nil
	}
	return new(s.Recovery.Last)
}

func (f LocalFailure) retryAt() time.Time {
	if f.Reason == policy.ReasonCommitReverted {
		return f.LastAt.Add(delayAfterReverts(f.Count))
	}
	delay := firstLocalRetry
	for n := 1; n < f.Count && delay < lastLocalRetry; n++ {
		delay *= 2
	}
	return f.LastAt.Add(min(delay, lastLocalRetry))
}

// attemptFailedLocally reports whether the hub has yet to clean up after a local failure.
func (o *Observation) attemptFailedLocally() bool {
	return !o.StartedAt.IsZero() && o.StartedAt.Before(o.Recovery.Last.LastAt)
}

// failOrDefer returns the step of a cluster whose attempt has failed.
func (s *clusterSnapshot) failOrDefer() (Step, bool) {
	if s.RolledBackBy != "" {
		step := Step{Phase: policy.Failed, Reason: policy.ReasonRollbackRequested, Message: "it was stopped, and rollout " + s.RolledBackBy + " undoes it"}
		return s.cleanUp(step, step), true
	}
	if s.attemptFailedLocally() {
		return s.deferLocally(), true
	}
	if !s.started && s.staysReverted() {
		return Step{}, false // The failure is stored already.
	}
	step, failed := s.failure()
	if next := s.localCause(step); next.Reason != "" {
		next.LastAt = policy.Later(s.now.Truncate(time.Second), s.StartedAt.Add(time.Second))
		next.Since = cmp.Or(s.Recovery.Last.Since, next.LastAt)
		next.Count = s.Recovery.Last.Count + 1
		s.Recovery.Last = next
		return s.deferLocally(), true
	}
	if !failed {
		return Step{}, false
	}
	if s.NewPods.Status == False {
		step.Fault = cmp.Or(step.Fault, step.Message)
		step.Message += ". The release may be the cause: " + s.NewPods.Message
	}
	return s.cleanUp(step, step), true
}

// localCause returns the local failure that a failure, which may be the zero Step, amounts to. A failure is local if nothing was
// installed, if the new machines work and an old one cannot be removed, or if another client has interfered. Any other counts against
// the artifact.
func (s *clusterSnapshot) localCause(failure Step) LocalFailure {
	if !s.Recovery.Automatic {
		return LocalFailure{}
	}
	switch failure.Reason {
	case "":
		return cmp.Or(s.deniedWrite(deferBlockedAfter), s.repairNotStarted())
	case policy.ReasonChangedByOther:
		if s.Recovery.Retried && s.Recovery.Last.Reason == "" { // The other client may have repaired what the artifact had broken.
			return LocalFailure{}
		}
		return LocalFailure{Reason: policy.ReasonWriteReverted, Message: failure.Message}
	case policy.ReasonMachineQuarantined:
		m, _ := s.planned.quarantined()
		return s.nothingInstalled(m, failure.Message)
	case policy.ReasonProgressDeadlineExceeded:
		if removal := s.removal(); removal.Reason != "" {
			return s.blockedRemoval(removal)
		}
		return cmp.Or(s.deniedWrite(0), s.neverRefreshed())
	}
	return LocalFailure{}
}

// nothingInstalled applies if no failed attempt has changed its node.
func (s *clusterSnapshot) nothingInstalled(m Machine, message string) LocalFailure {
	_, mayHaveChanged := s.planned.findInRequestedGroups(func(m Machine) bool { return m.LastError != "" && m.Cause == "" })
	switch {
	case mayHaveChanged, m.Cause == "", !s.newNodesWork():
		return LocalFailure{}
	case m.Cause == policy.ReasonDrainBlocked:
		return s.blockedRemoval(policy.Waiting{Reason: m.Cause, Message: message})
	}
	return LocalFailure{Reason: m.Cause, Message: message}
}

// neverRefreshed applies if the deadline has passed before a machine has used up its attempts. Once another machine has the artifact,
// that may be why no request gets through.
func (s *clusterSnapshot) neverRefreshed() LocalFailure {
	m, found := s.planned.findInRequestedGroups(func(m Machine) bool { return m.Cause != "" && m.Cause != policy.ReasonDrainBlocked })
	cutOff := m.Attempts == 0 && len(s.UpgradedMachines()) > 0
	if !found || cutOff || s.all.inFlight() != "" {
		return LocalFailure{}
	}
	return s.nothingInstalled(m, "machine "+m.Name+" was not refreshed: "+m.LastError)
}

// blockedRemoval applies if the new nodes work. Without their Pods, that is assumed for one cluster of a rollout.
func (s *clusterSnapshot) blockedRemoval(removal policy.Waiting) LocalFailure {
	unread := !s.NewPods.Good() && len(s.UpgradedMachines()) > 0
	repeated := unread && s.Recovery.OtherPodsUnread
	if repeated || !s.newNodesWork() {
		return LocalFailure{}
	}
	return LocalFailure{Reason: removal.Reason, Message: removal.Message, PodsUnread: unread}
}

// deniedWrite applies only while no machine can start, since the hub may be unable to write a stop.
func (s *clusterSnapshot) deniedWrite(patience time.Duration) LocalFailure {
	switch {
	case s.Intent != policy.Run, s.now.Before(s.Recovery.Last.retryAt()):
	case s.all.inFlight() != "", s.commitPending(), !s.newNodesWork():
	case slices.ContainsFunc(s.all, NodeGroup.InProgress) && !s.rules().stopped(s):
	case s.FailedRequest.Message != "" && s.FailedRequest.For >= patience:
		return LocalFailure{Reason: policy.ReasonWriteDenied, Message: s.FailedRequest.Message}
	case s.DryRunDenied && Started(s.all):
		return LocalFailure{Reason: policy.ReasonWriteDenied, Message: s.Refused}
	}
	return LocalFailure{}
}

// deferLocally cleans up and defers the cluster. After a denied write it does not wait for the cleanup, which may be denied too.
func (s *clusterSnapshot) deferLocally() Step {
	if s.Intent == policy.Withdraw {
		return s.followIntent()
	}
	last := s.Recovery.Last
	end := Step{Phase: policy.Deferred, Reason: last.Reason, Message: last.Message, RequiresAction: s.localFailureIsOverdue()}
	during := end
	if last.Reason != policy.ReasonWriteDenied {
		during.Phase = policy.Holding
	}
	return s.cleanUp(during, end)
}

func (s *clusterSnapshot) localFailureIsOverdue() bool {
	return reached(s.Recovery.Last.Since.Add(localPatience), s.now) || s.Recovery.Last.keepsReverting()
}

// awaitLocalCause returns a wait while the cause of a local failure is seen, or else until the next attempt.
func (s *clusterSnapshot) awaitLocalCause() policy.Waiting {
	last := s.Recovery.Last
	if last.Reason == "" {
		return policy.Waiting{}
	}
	w := policy.Waiting{Reason: last.Reason, RequiresAction: s.localFailureIsOverdue()}
	removes := last.Reason == policy.ReasonDrainBlocked || last.Reason == policy.ReasonDeletionBlocked
	switch {
	case s.staysReverted():
		w.Message = last.Message
	case last.Reason == policy.ReasonWriteReverted, s.revertIsOver():
		return policy.Waiting{}
	case last.Reason == policy.ReasonFailedCommitReverted: // The same commit would stop the GitOps tool again, for all its clusters.
		w.Message = last.Message
	case removes && s.rules().observesDrains():
		return s.awaitRemoval(w)
	case s.now.Before(last.retryAt()):
		w.Until = last.retryAt()
		w.Message = last.Message + "; the next attempt is due at " + w.Until.UTC().Format(time.RFC3339)
	default:
		return policy.Waiting{}
	}
	return w
}

// awaitRemoval returns a wait while a machine is left whose drain or deletion has started before the failure.
func (s *clusterSnapshot) awaitRemoval(w policy.Waiting) policy.Waiting {
	switch failedAt := s.Recovery.Last.LastAt; {
	case reached(s.Drain.Since, failedAt):
		w.Reason = policy.ReasonDrainBlocked
		w.Message = s.Drain.Message + "; the upgrade continues when that drain has finished"
	case reached(s.Deletion.Since, failedAt):
		w.Reason = policy.ReasonDeletionBlocked
		w.Message = s.Deletion.Message + "; the upgrade continues when that machine is gone"
	default:
		return policy.Waiting{}
	}
	return w
}

// staysReverted reports whether continuing would repeat a write that another client has reverted, which only a retry allows
// (invariant "Other clients are respected").
func (s *clusterSnapshot) staysReverted() bool {
	if s.Recovery.Last.Reason != policy.ReasonWriteReverted {
		return false
	}
	return s.Replacement.Commit != nil || slices.ContainsFunc(s.all, func(o NodeGroup) bool { return o.Replacement.Spec == SpecOutdated })
}
