// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// maxBackoff limits the backoff between attempts, unless the plan's first backoff is longer.
const maxBackoff = 30 * time.Minute

func wait(r Reason) Step { return Step{Action: Wait, Reason: r} }

func waitUntil(r Reason, at time.Time) Step { return Step{Action: Wait, Reason: r, Recheck: at} }

func write(p member.Patch) Step { return Step{Action: Write, Patch: p} }

// poll queries the status of the change, or waits until the next poll is due.
func (o Observation) poll(now time.Time, fallback Reason) Step {
	if now.Before(o.NextPoll) {
		return waitUntil(fallback, o.NextPoll)
	}
	return Step{Action: Poll}
}

// markDone records that the change succeeded.
func (o Observation) markDone() Step {
	s := write(member.Patch{keys.Status: protocol.StatusDone})
	s.Events = []member.Event{o.doneEvent()}
	s.Succeeds = true
	return s
}

// succeed finishes an upgrade that succeeded and has no change to wait for.
func (o Observation) succeed() Step {
	s := o.finish()
	s.Events = []member.Event{o.doneEvent()}
	s.Succeeds = s.Action == Write
	return s
}

func (o Observation) doneEvent() member.Event {
	return member.Normal(protocol.EventDone, "Successfully performed in place upgrade with "+o.sentTarget())
}

// finish records the target that was installed. If another target was requested since, that request stays.
func (o Observation) finish() Step {
	if o.mustReadNode() {
		return Step{Action: ReadNode}
	}
	p := member.Patch{
		keys.Status: protocol.StatusDone, keys.Release: o.sentTarget(), protocol.InstalledKey: o.installed().Format(), keys.ChangeID: nil,
		keys.LastFailed: nil, protocol.AttemptKey: nil, protocol.RequestKey: nil, protocol.ClearedReleaseKey: nil,
	}
	if o.Marks.To == o.sentTarget() {
		p[keys.To] = nil
	}
	s := write(p)
	s.TakeBack, s.Over = true, true
	return s
}

// fail ends the current attempt. Without a reason we cannot decide yet whether it was the last attempt: the reason
// may follow.
func (o Observation) fail(now time.Time, why string) Step {
	a := o.Attempt
	a.LastError = why
	a.NotBegun = 0
	a.Quarantined = why != "" && o.isLast(a)
	if a.Progress() != protocol.MayHaveInstalled && a.Count > 1 && mayHaveInstalled(o.Attempt) {
		why = "after an attempt that may have changed the node: " + why
	}
	return o.failed(now, a, why, o.recordUndo(a))
}

// isLast reports whether no attempt follows one that has failed.
func (o Observation) isLast(a protocol.Attempt) bool {
	return a.Count >= o.plan().MaxAttempts || o.StopAfterUndo && a.Undone()
}

// mayHaveInstalled reports whether an attempt has failed without certainly leaving the node unchanged. Later errors must not hide that.
func mayHaveInstalled(a protocol.Attempt) bool {
	return a.LastError != "" && a.Progress() == protocol.MayHaveInstalled
}

// postpone records why a refresh could not be started. It is retried after a backoff, and does not count as an attempt.
func (o Observation) postpone(now time.Time, why string) Step {
	o.Attempt.NotBegun++
	if o.Attempt.Count > 0 && !mayHaveInstalled(o.Attempt) {
		why = protocol.NotStarted + ": " + why
	}
	return o.failed(now, o.Attempt, why, member.Patch{})
}

func (o Observation) failed(now time.Time, a protocol.Attempt, why string, p member.Patch) Step {
	if now.Before(a.SentAt) { // the clock of another process is ahead
		now = a.SentAt
	}
	a.FailedAt, a.LastError = now.UTC(), why
	p[keys.Status] = protocol.StatusFailed
	p[keys.LastFailed] = protocol.FormatFailedAt(now)
	p[protocol.AttemptKey] = a.Format()
	s := write(p)
	failure := member.Warning(protocol.EventFailed, "Failed to perform in place upgrade with "+a.Target+": "+why)
	failure.Action = attemptAction(a)
	s.Events = []member.Event{failure}
	s.TakeBack, s.Over = true, !now.Before(a.SentAt.Add(o.timeout()))
	return s
}

// attemptAction makes the events of each attempt different. Otherwise the API would merge them into one.
func attemptAction(a protocol.Attempt) string { return fmt.Sprintf("Attempt-%d", a.Count) }

// forgetChange removes the change of a failed attempt, so that the next one can be sent.
func (o Observation) forgetChange() Step {
	return write(member.Patch{keys.Status: nil, keys.ChangeID: nil})
}

// withoutPreviousResult removes the status done. On a machine without a record, only that status shows that its release is installed.
func withoutPreviousResult(marks protocol.Annotations, record *protocol.Installed) Step {
	p := member.Patch{keys.Status: nil}
	if record == nil && marks.Release != "" {
		p[protocol.InstalledKey] = protocol.Installed{Target: marks.Release, Revision: protocol.RevisionOf(marks.Release)}.Format()
	}
	return write(p)
}

// cleanUp removes the annotations of an upgrade that is not requested any more.
func (o Observation) cleanUp() Step {
	p := member.Patch{keys.ChangeID: nil, keys.LastFailed: nil, protocol.AttemptKey: nil}
	switch {
	case o.Marks.Status == protocol.StatusFailed && o.Installed != nil && o.Installed.Target != "" && !o.Requested:
		p[keys.Status] = protocol.StatusDone // the recorded target is still installed
	case o.Marks.Status != protocol.StatusDone:
		p[keys.Status] = nil
	}
	s := write(p)
	s.TakeBack = true
	if o.Attempt.Target != "" {
		s.Events = []member.Event{member.Normal(protocol.EventCancelled,
			"In place upgrade with "+o.Attempt.Target+" is no longer requested")}
	}
	return s
}

// adopt starts to follow a change without a known attempt, as if it had been sent now.
func (o Observation) adopt(now time.Time) Step {
	a := o.currentAttempt()
	a.Target, a.SentAt, a.Count, a.Quarantined = o.Marks.To, now.UTC(), max(a.Count, 1), false
	if a.From == "" && !o.Marks.HasChangeID { // with a change, the version may be the one after it
		a.From = o.KubeletVersion
	}
	return write(member.Patch{protocol.AttemptKey: a.Format()})
}

// currentAttempt returns the attempt at the requested target. It is empty for a new target.
func (o Observation) currentAttempt() protocol.Attempt {
	if o.Attempt.Target != o.Marks.To {
		return protocol.Attempt{}
	}
	return o.Attempt
}

// sentTarget returns the target that was sent, or the requested one if none was sent.
func (o Observation) sentTarget() string {
	return cmp.Or(o.Attempt.Target, o.Marks.To)
}

// mayBeRunning reports whether a refresh was sent, or may have been sent, and has not ended.
func (o Observation) mayBeRunning() bool { return o.Attempt.FailedAt.Before(o.Attempt.SentAt) }

func (o Observation) plan() protocol.Plan { return o.Plan.WithDefaults() }

func (o Observation) timeout() time.Duration { return time.Duration(o.plan().Timeout) }

func (o Observation) deadline() time.Time { return o.Attempt.SentAt.Add(o.timeout()) }

// retryAt returns when the attempt after a may start. The backoff doubles after each failure.
func (o Observation) retryAt(a protocol.Attempt) time.Time {
	if a.FailedAt.IsZero() {
		return time.Time{}
	}
	pause := time.Duration(o.plan().Backoff)
	limit := max(pause, maxBackoff)
	for i := 1; i < a.Count+a.NotBegun && pause < limit; i++ {
		pause *= 2
	}
	pause = min(pause, limit)
	return a.FailedAt.Add(pause).Add(time.Duration(o.Spread * spreadShare * float64(pause)))
}

// permitted reports whether a machine may start now. Machines managed by a hub require a start permission. For other
// machines it is optional, but must not have expired.
func (o Observation) permitted(now time.Time) bool {
	switch {
	case o.StartBeforeErr != nil:
		return false
	case o.StartBefore.IsZero():
		return !o.Managed
	}
	return now.Before(o.StartBefore)
}

// recheckPermission requeues a waiting machine no later than the expiry of its start permission.
func (o Observation) recheckPermission(s Step) Step {
	if s.Action == Wait {
		s.Recheck = earlier(s.Recheck, o.StartBefore)
	}
	return s
}

func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
