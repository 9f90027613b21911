// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// snapd reports a refresh as done whichever version it has installed. If the request names no patch version, only the kubelet shows a
// downgrade, and the Machine may show the kubelet's version later than snapd's result. This file keeps such a refresh from succeeding.

// kubeletDelay is how long after the end of a refresh the Machine may still show the previous kubelet version.
const kubeletDelay = time.Minute

// versionTest compares the kubelet version of a machine with the one before its refresh.
type versionTest struct{ Observation }

// review returns the step that takes the place of a success: a failure after a downgrade, or a wait if that is not known yet.
func (t versionTest) review(success Step, now time.Time) Step {
	isNamed := capi.Want{Version: t.Plan.ExpectedVersion}.HasPatch()
	isUnchanged := t.KubeletVersion == t.Attempt.From || t.KubeletVersion == ""
	switch {
	case isNamed, t.NoChange:
		return success
	case version.Downgrades(t.Attempt.From, t.KubeletVersion):
		return t.downgraded(now)
	case !t.untested || !isUnchanged:
		return success
	}
	record := t.lastRefresh()
	if record.EndedAt.IsZero() || record.EndedAt.Before(t.Attempt.SentAt) {
		record = protocol.Installed{Undone: record.Undone, EndedAt: later(now.UTC(), t.Attempt.SentAt)}
		return write(member.Patch{protocol.InstalledKey: record.Format()})
	}
	if end := record.EndedAt.Add(kubeletDelay); now.Before(end) {
		return waitUntil(NotShown, end)
	}
	return success
}

// downgraded records the refresh like any other, but keeps its request. The version guard refuses that from now on, so it is not retried.
func (t versionTest) downgraded(now time.Time) Step {
	s := t.finish()
	if s.Action != Write {
		return s
	}
	delete(s.Patch, keys.To)
	s.Patch[keys.Status] = protocol.StatusFailed
	s.Patch[keys.LastFailed] = protocol.FormatFailedAt(now)
	s.Patch[keys.Release] = nil
	s.Events = []member.Event{member.Warning(protocol.EventFailed,
		fmt.Sprintf("Failed to perform in place upgrade with %s: it has downgraded the node from %s to %s", t.sentTarget(), t.Attempt.From, t.KubeletVersion))}
	return s
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
