// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// The hub pushes a commit at 02:00, in a window that closes at 06:00, and the GitOps tool is down until noon. It would then replace the
// control plane in the middle of the day. After syncTimeout, the hub therefore pushes a second commit that restores the marked values, and
// defers the cluster until the next attempt.
//
// A revert of a commit that the tool has applied would downgrade the control plane, so there is none once any part has arrived, or while
// the tool may be applying it. A commit on which the tool has failed is tried again only by a user's retry, since it would fail again for
// all clusters of that tool.

// revertsBeforeAction is how many reverts in a row require action.
const revertsBeforeAction = 3

// OwnRevert is the state of the hub's revert of a commit that was not applied within SyncTimeout.
type OwnRevert struct {
	// Offered means that onSyncTimeout applies to the commit, and Enabled that it is Revert.
	Offered, Enabled bool
	// CommittedAt is when the commit was pushed.
	CommittedAt time.Time
	// Refusal is why the commit must not be reverted now; empty if it may.
	Refusal string
	// Arrived describes a part of the commit that has reached the cluster; empty if there is none.
	Arrived string
	// LikelyCause explains a delay that the GitOps tool does not report; it may be empty.
	LikelyCause string
	// Pushing means that a push is queued or running. NotBefore is when the next one is allowed.
	Pushing   bool
	NotBefore time.Time
	// Error is set if the push was rejected, or keeps failing.
	Error string
	// Hash is set once the branch has the revert. Cause is then the stored result of Commit.RevertCause.
	Hash, Cause string
}

// RevertCause describes the state of the GitOps tool for a revert.
func (c *Commit) RevertCause() string {
	return cmp.Or(c.Failure, c.Own.LikelyCause, c.Tool, "the hub knows of no GitOps tool that applies the cluster")
}

// mayRevert reports whether an overdue commit is safe to revert. A revert is a stop, so neither the intent nor a window matters.
func (s *clusterSnapshot) mayRevert() bool {
	c := s.Replacement.Commit
	switch {
	case !c.Own.Offered, !c.Own.Enabled, c.Own.Refusal != "", c.Own.Arrived != "":
		return false
	case c.Phase != CommitPushed, c.Reverted != "", c.Rollback != "", c.applied(s.now), s.now.Before(c.deadline()):
		return false
	}
	return !s.Deleting && !Final(s.Phase) && !s.staysReverted()
}

// revertError is why a revert that is due cannot be pushed; empty if none is known.
func (c *Commit) revertError() string { return cmp.Or(c.Problem.Message, c.Own.Error) }

// ownRevertPending overrides commitPending if decided is true. A skip waits for the revert unless that fails. Once the cluster is
// deferred, only the arrival of the commit makes the hub claim it again, to hold its pools.
func (s *clusterSnapshot) ownRevertPending() (pending, decided bool) {
	switch c := s.Replacement.Commit; {
	case c == nil, c.Phase != CommitPushed, s.Deleting:
		return false, false
	case c.Own.Hash != "" && c.Missing == "" && !c.ReadAt.IsZero() && !Final(s.Phase):
		return true, true
	case c.Own.Hash != "" && s.Settled:
		return false, true
	case s.mayRevert() && (c.Own.Pushing || c.revertError() == ""):
		return true, true
	}
	return false, false
}

// withOwnRevert completes the step of an overdue commit with its revert, or with the reason why there is none.
func (s *clusterSnapshot) withOwnRevert(step Step) Step {
	c := s.Replacement.Commit
	if c.Own.LikelyCause != "" {
		step.Message += "; " + c.Own.LikelyCause
	}
	switch refusal := cmp.Or(c.Own.Arrived, c.Own.Refusal); {
	case !c.Own.Offered, !c.Own.Enabled:
	case refusal != "":
		step.Message += "; the hub does not revert it, because " + refusal
	case s.mayRevert():
		return s.revert()
	}
	return step
}

// revert keeps a required action until the revert has succeeded.
func (s *clusterSnapshot) revert() Step {
	c := s.Replacement.Commit
	overdue := fmt.Sprintf("%s was not applied within %s (syncTimeout)", c.name(), text.Duration(c.SyncTimeout))
	step := Step{Phase: policy.Holding, Reason: policy.ReasonCommitting, Message: overdue + ", and the hub is reverting it"}
	if s.Reason == policy.ReasonSyncTimedOut {
		step.Reason = s.Reason
	}
	if err := c.revertError(); err != "" {
		step.Reason = policy.ReasonSyncTimedOut
		step.Message = overdue + ", and the hub cannot revert it: " + err + ". It retries every minute; you can also revert the commit yourself"
	}
	if c.Failure != "" { // recordRevert reads this reason from the status, since the tool may have recovered by then.
		step.Reason = policy.ReasonCommitFailed
		step.Message += "; " + c.Failure
	}
	switch {
	case c.Own.Pushing, c.Problem.Reason != "", s.repositoryUnread():
	case s.now.Before(c.Own.NotBefore):
		step.Recheck = c.Own.NotBefore
	default:
		step.Action = RevertCommit
	}
	return step
}

// afterOwnRevert returns the step of an upgrade whose commit the hub has reverted, until the next attempt starts.
func (s *clusterSnapshot) afterOwnRevert() (Step, bool) {
	c := s.Replacement.Commit
	if c == nil || c.Own.Hash == "" || s.RolledBackBy != "" {
		return Step{}, false
	}
	if s.revertedTooLate() {
		return s.reportLateRevert(), true
	}
	s.recordRevert()
	if s.started || !s.Settled {
		return s.deferLocally(), true
	}
	switch w := s.awaitLocalCause(); {
	case w.Reason != "":
		return s.wait(w), true
	case c.Revert == RevertBlocked:
		return s.wait(waiting(policy.ReasonSyncBlocked, "%s was reverted, but the GitOps tool may still apply it%s", c.name(), c.toolText())), true
	case s.Intent != policy.Run:
		return s.waitForTurn(), true
	}
	step := s.readingRepository()
	step.Phase = policy.Pending
	step.CommitObsolete = true
	return step, true
}

// recordRevert defers the cluster as for a local failure, which says nothing about the artifact.
func (s *clusterSnapshot) recordRevert() {
	c, last := s.Replacement.Commit, s.Recovery.Last
	if s.hasRecorded(policy.ReasonCommitReverted) || s.hasRecorded(policy.ReasonFailedCommitReverted) {
		return
	}
	next := LocalFailure{Reason: policy.ReasonCommitReverted, LastAt: s.now.Truncate(time.Second), Count: 1}
	next.Since = cmp.Or(last.Since, next.LastAt)
	next.Message = fmt.Sprintf("%s was not applied within %s (syncTimeout), and the hub has reverted it with commit %.12s",
		c.name(), text.Duration(c.SyncTimeout), c.Own.Hash)
	if s.Reason == policy.ReasonCommitFailed {
		next.Reason = policy.ReasonFailedCommitReverted
		next.Message = fmt.Sprintf("%s could not be applied, and the hub has reverted it with commit %.12s", c.name(), c.Own.Hash)
	} else if last.Reason == policy.ReasonCommitReverted {
		next.Count = last.Count + 1
		next.Message += fmt.Sprintf(" (%s in a row)", text.Times(next.Count))
	}
	next.Message += ": " + c.Own.Cause
	s.Recovery.Last = next
}

// revertedTooLate waits for a read after the specs have changed, since a user may have committed the target again.
func (s *clusterSnapshot) revertedTooLate() bool {
	c := s.Replacement.Commit
	arrived := c.Own.Arrived != "" || c.Missing == ""
	return s.hasRecorded(policy.ReasonRevertedTooLate) || arrived && !c.ReadAt.IsZero()
}

// hasRecorded reports whether the stored local failure has a reason, and is about the current commit.
func (s *clusterSnapshot) hasRecorded(reason string) bool {
	return s.Recovery.Last.Reason == reason && s.Recovery.Last.LastAt.After(s.Replacement.Commit.Own.CommittedAt)
}

// revertIsOver reports whether a revert needs no further wait, because a user has changed Git since.
func (s *clusterSnapshot) revertIsOver() bool {
	c, reason := s.Replacement.Commit, s.Recovery.Last.Reason
	if c != nil && c.Own.Hash != "" {
		return false
	}
	return reason == policy.ReasonRevertedTooLate || isOwnRevert(reason) && !s.commitDue()
}

// reportLateRevert requires action at once, and also after the tool has applied the revert.
func (s *clusterSnapshot) reportLateRevert() Step {
	c, last := s.Replacement.Commit, &s.Recovery.Last
	if !s.hasRecorded(policy.ReasonRevertedTooLate) {
		at := s.now.Truncate(time.Second)
		*last = LocalFailure{Reason: policy.ReasonRevertedTooLate, Since: at, LastAt: at, Count: 1}
		last.Message = fmt.Sprintf("%s has reached the cluster although the hub has reverted it with commit %.12s: %s. The revert can downgrade "+
			"the control plane. Check the control plane, and restore the target in Git: git revert %.12s",
			c.name(), c.Own.Hash, cmp.Or(c.Own.Arrived, "the cluster has the target"), c.Own.Hash)
	}
	end := Step{Phase: policy.Deferred, Reason: last.Reason, Message: last.Message}
	during := end
	during.Phase = policy.Holding
	switch givenUpAt := last.LastAt.Add(localPatience); {
	case s.Intent != policy.Withdraw:
	case s.now.Before(givenUpAt): // No action is required once its rollout has ended.
		end = during
		end.Recheck = givenUpAt
	default:
		end.Phase = policy.Failed
	}
	step := s.cleanUp(during, end)
	if s.commitPending() {
		step.Reason = last.Reason
		step.Message = last.Message
	}
	return step
}

// delayAfterReverts allows three attempts on the first day, and then one a day.
func delayAfterReverts(count int) time.Duration {
	delays := []time.Duration{3 * time.Hour, 9 * time.Hour, lastLocalRetry}
	return delays[min(max(count, 1), len(delays))-1]
}

// isOwnRevert reports whether a reason defers a cluster whose commit the hub has reverted.
func isOwnRevert(reason string) bool {
	return reason == policy.ReasonCommitReverted || reason == policy.ReasonFailedCommitReverted
}

// keepsReverting reports whether another attempt is expected to be reverted too.
func (f LocalFailure) keepsReverting() bool {
	if f.Reason == policy.ReasonFailedCommitReverted {
		return true
	}
	return f.Reason == policy.ReasonCommitReverted && f.Count >= revertsBeforeAction
}
