// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// Next decides the next step for a machine. It returns a step for every observation.
func Next(o Observation, now time.Time) Step {
	step := o.next(now)
	if step.Succeeds {
		step = versionTest{o}.review(step, now)
	}
	return o.releaseCordon(step, now)
}

func (o Observation) next(now time.Time) Step {
	switch {
	case o.Deleting:
		return wait(Deleting)
	case o.Paused:
		return wait(Paused)
	case o.AttemptErr != nil && o.Marks.HasTo:
		return o.adopt(now)
	}
	switch o.Marks.State() {
	case protocol.Requested, protocol.Retrying:
		return o.requested(now)
	case protocol.InProgress:
		return o.inProgress(now)
	case protocol.Finishing:
		return o.finish()
	case protocol.FailedAttempt:
		return o.failedAttempt(now)
	case protocol.Inconsistent:
		// The change ID shows that a refresh was sent. Only its status was lost.
		return write(member.Patch{keys.Status: protocol.StatusInProgress})
	case protocol.Abandoned, protocol.Leftover, protocol.Idle:
		return o.notRequested(now)
	}
	return wait(NothingToDo)
}

// requested handles a machine with a requested upgrade and no known change.
func (o Observation) requested(now time.Time) Step {
	if o.mayBeRunning() {
		return o.recoverAttempt(now)
	}
	a := o.currentAttempt()
	target, err := o.checkedTarget()
	switch {
	case o.Withdrawn:
		return wait(Withdrawn)
	case o.Foreign: // the other controllers may be refreshing this machine
		return wait(ForeignUpgrade)
	case o.Marks.Status == protocol.StatusDone: // A client would take the result of the previous request for that of this one.
		return withoutPreviousResult(o.Marks, o.Installed)
	case err != nil:
		return o.refuse(now, a, err)
	case a.Quarantined && o.isLast(a):
		return wait(Quarantined)
	}
	if step, waits := o.waitBeforeAttempt(now, a); waits {
		return step
	}
	if step, decided := o.checkRevision(now, a); decided {
		return step
	}
	if o.Refreshes >= o.plan().MaxAttempts {
		return o.exhausted(now, a)
	}
	if step, waits := o.peers.await(now); waits { // in each step of a drain, and so also after its last
		return step
	}
	if step, draining := o.drain(now, a); draining {
		return o.recheckPermission(step)
	}
	return o.send(now, target, a)
}

// waitBeforeAttempt returns a wait if a valid request cannot be carried out now.
func (o Observation) waitBeforeAttempt(now time.Time, a protocol.Attempt) (Step, bool) {
	switch {
	case o.Revoked != "" && !o.continuesRevoked():
		return wait(OldChangeRunning), true
	case o.NodeName == "":
		return wait(NoNode), true
	case o.KubeletVersion == "":
		return wait(NoVersion), true
	case o.VersionRefused:
		return waitUntil(VersionRefused, now.Add(versionCheckInterval)), true
	case now.Before(o.retryAt(a)):
		return waitUntil(BackingOff, o.retryAt(a)), true
	case !o.permitted(now): // retries need the start permission too
		return wait(NotPermitted), true
	}
	return Step{}, false
}

// continuesRevoked reports whether the next attempt retries the revoked request. Any other request must wait for it, because the
// provider would report its change as that of the new one.
func (o Observation) continuesRevoked() bool {
	return o.Revoked == o.Marks.To && o.currentAttempt().Count > 0
}

// willRetry reports whether another attempt is going to take over the change of the revoked request.
func (o Observation) willRetry(now time.Time) bool {
	return o.continuesRevoked() && !o.Attempt.Quarantined && !o.Withdrawn && !o.VersionRefused && o.permitted(now)
}

// checkedTarget returns the requested target, or an error if the request cannot be carried out.
func (o Observation) checkedTarget() (protocol.Target, error) {
	target, err := o.SnapFolders.ParseTarget(o.Marks.To)
	err = cmp.Or(err, o.PlanErr)
	if err == nil && o.Plan.Drain != nil && !o.Drain.Supported {
		err = errCannotDrain
	}
	return target, err
}

// refuse quarantines a request that can never succeed. Only a new request is tried.
func (o Observation) refuse(now time.Time, a protocol.Attempt, err error) Step {
	if a.Quarantined {
		return wait(Quarantined)
	}
	a.Target, a.Quarantined = o.Marks.To, true
	return o.failed(now, a, err.Error(), member.Patch{})
}

// inProgress follows a change. An empty change ID means that snapd had nothing to do.
func (o Observation) inProgress(now time.Time) Step {
	if !o.mayBeRunning() {
		return o.adopt(now)
	}
	if o.Marks.ChangeID == "" {
		return o.decideByVersion(now, "k8sd started no change")
	}
	if o.Answer == nil {
		return o.poll(now, Running)
	}
	status := o.Answer.Status
	switch {
	case status.ChangeID != "" && status.ChangeID != o.Marks.ChangeID:
		return o.followChange(now, status.ChangeID)
	case o.Answer.Err != nil:
		if now.Before(o.deadline()) {
			return waitUntil(NodeSilent, earlier(o.NextPoll, o.deadline()))
		}
		return o.decideByVersion(now, o.Answer.Err.Error())
	case status.Completed && status.Status == k8sd.StatusDone:
		return o.changeDone(now)
	case status.Completed:
		return o.fail(now, failureReason(status))
	case status.Status == "":
		s := o.decideByVersion(now, fmt.Sprintf("k8sd does not know change %q", o.Marks.ChangeID))
		s.Recheck = earlier(s.Recheck, o.NextPoll)
		return s
	}
	return o.running(now, status)
}

// running waits for a change that has not ended.
func (o Observation) running(now time.Time, status k8sd.Status) Step {
	switch {
	case o.Marks.ChangeID == protocol.ChangeAsked && (o.Withdrawn || !o.permitted(now)):
		return o.revokeUnstarted(now)
	case !now.Before(o.deadline()):
		return o.fail(now, fmt.Sprintf("change %q is still %s", o.Marks.ChangeID, status.Status))
	}
	return waitUntil(Running, earlier(o.NextPoll, o.deadline()))
}

// revokeUnstarted revokes a request for which the providers have not started a change, once the machine may no longer
// start. It first gives them time to report a change that they have just started. A revoked request does not count as an
// attempt.
func (o Observation) revokeUnstarted(now time.Time) Step {
	if end := o.Attempt.SentAt.Add(revokeAfter); now.Before(end) {
		return waitUntil(Running, earlier(o.NextPoll, end))
	}
	a := o.Attempt
	a.SentAt, a.Count = time.Time{}, max(a.Count-1, 0)
	s := write(member.Patch{keys.Status: nil, keys.ChangeID: nil, protocol.AttemptKey: a.Format()})
	s.TakeBack = true
	s.Unstarted = true
	return s
}

// followChange switches to another change. The providers either started it for our request, or started it later by
// themselves; the second case counts as one more attempt.
func (o Observation) followChange(now time.Time, changeID string) Step {
	p := member.Patch{keys.ChangeID: changeID}
	if o.Marks.ChangeID != protocol.ChangeAsked {
		a := o.Attempt
		a.Count++
		a.SentAt = now.UTC()
		p[protocol.AttemptKey] = a.Format()
	}
	return write(p)
}

// awaitFailureReason waits a short time for the reason of a failure. The providers first mark the machine as failed and
// then record the reason in an event.
func (o Observation) awaitFailureReason(now time.Time, a protocol.Attempt) (Step, bool) {
	end := a.FailedAt.Add(failureReasonTimeout)
	switch {
	case a.LastError != "" || a.FailedAt.IsZero() || o.Marks.ChangeID == "":
		return Step{}, false
	case o.Answer != nil && o.Answer.Status.ErrorMessage != "":
		a.LastError = o.Answer.Status.ErrorMessage
	case !now.Before(end):
		a.LastError = "no error was reported"
	case o.Answer == nil:
		s := o.poll(now, BackingOff)
		s.Recheck = earlier(s.Recheck, end)
		return s, true
	default:
		return waitUntil(BackingOff, earlier(o.NextPoll, end)), true
	}
	a.Quarantined = o.isLast(a)
	p := o.recordUndo(a)
	p[protocol.AttemptKey] = a.Format()
	return write(p), true
}

// failedAttempt handles a failed change. The change is removed when the next attempt is due and the old change has
// ended.
func (o Observation) failedAttempt(now time.Time) Step {
	a := o.currentAttempt()
	if step, waiting := o.awaitFailureReason(now, a); waiting {
		return step
	}
	switch {
	case a.Quarantined && o.isLast(a):
		return wait(Quarantined)
	case now.Before(o.retryAt(a)):
		return waitUntil(BackingOff, o.retryAt(a))
	case o.Marks.ChangeID == "":
		return o.forgetChange()
	case o.Answer == nil:
		return o.poll(now, OldChangeRunning)
	}
	return o.afterFailedChange(now, a)
}

// afterFailedChange decides from the status of a failed attempt's change whether the next attempt may start.
func (o Observation) afterFailedChange(now time.Time, a protocol.Attempt) Step {
	status := o.Answer.Status
	switch {
	case o.mustReadNode():
		return Step{Action: ReadNode}
	case o.Answer.Err != nil && now.Before(a.FailedAt.Add(o.timeout())):
		return waitUntil(NodeSilent, earlier(o.NextPoll, a.FailedAt.Add(o.timeout())))
	case o.Answer.Err != nil:
		return o.forgetChange()
	case status.Completed && status.Status == k8sd.StatusDone && o.versionFits():
		return o.markDone() // it succeeded after its deadline
	case !status.Completed && status.Status != "":
		return waitUntil(OldChangeRunning, o.NextPoll)
	}
	return o.forgetChange()
}

// notRequested handles a machine without a requested upgrade. The annotations of the engine's last upgrade are removed
// once it has finished.
func (o Observation) notRequested(now time.Time) Step {
	switch {
	case o.AttemptErr != nil:
		return o.cleanUp()
	case o.Attempt == (protocol.Attempt{}):
		return wait(NothingToDo) // the remaining annotations belong to another client
	case o.Marks.HasChangeID && o.Marks.Status == protocol.StatusDone:
		return o.finish()
	case !o.mayBeRunning(), o.NoRequest && !o.Marks.HasChangeID, o.Marks.HasChangeID && o.Marks.Status != protocol.StatusInProgress:
		return o.cleanUp()
	case o.Marks.ChangeID != "" && o.Answer == nil:
		return o.poll(now, Running)
	}
	return o.notRequestedInFlight(now)
}

func (o Observation) notRequestedInFlight(now time.Time) Step {
	answer := ptr.Deref(o.Answer, Answer{})
	done := answer.Status.Completed && answer.Status.Status == k8sd.StatusDone
	switch {
	case o.mustReadNode():
		return Step{Action: ReadNode}
	case done && o.versionFits(), answer.Err == nil && answer.Status.Status == "" && o.versionReached():
		return o.succeed()
	case answer.Status.Completed && !done, !now.Before(o.deadline()):
		return o.cleanUp()
	case o.Marks.ChangeID != "":
		return waitUntil(Running, earlier(o.NextPoll, o.deadline()))
	}
	return o.undecided(now)
}

// decideByVersion uses the node's version: the new version means success, the deadline means failure.
func (o Observation) decideByVersion(now time.Time, why string) Step {
	switch {
	case o.mustReadNode():
		return Step{Action: ReadNode}
	case o.versionReached() && o.Marks.HasChangeID:
		return o.markDone()
	case o.versionReached():
		return o.succeed()
	case now.Before(o.deadline()):
		return o.undecided(now)
	}
	return o.fail(now, fmt.Sprintf("%s, and the node still runs %s after %s", why, o.describeNode(), text.Duration(o.timeout())))
}

// failureReason describes why a change failed.
func failureReason(s k8sd.Status) string {
	switch {
	case s.Status == k8sd.StatusFailed:
		return s.ErrorMessage
	case s.Status == k8sd.StatusError:
		return cmp.Or(s.ErrorMessage, "the change failed, and snapd reported no error")
	case s.ErrorMessage == "":
		return "invalid refresh status " + s.Status
	}
	return "invalid refresh status " + s.Status + ": " + s.ErrorMessage
}
