// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// versionReached reports whether the node's version proves the refresh. A version that was right before the refresh proves
// nothing, unless snapd reported that there was nothing to do.
func (o Observation) versionReached() bool {
	if o.Revision.Node != "" || o.Revision.Err != nil { // no refresh is sent to a node that has the revision
		return o.versionFits()
	}
	runs, from, expected := o.KubeletVersion, o.Attempt.From, o.plan().ExpectedVersion
	if expected == "" {
		return runs != "" && from != "" && runs != from
	}
	nothingToDo := o.Marks.HasChangeID && o.Marks.ChangeID == ""
	return version.Fits(runs, expected) && (runs != from || nothingToDo)
}

// versionFits reports whether the node has the expected version, or no version is expected, and its revision does not contradict.
func (o Observation) versionFits() bool {
	if !o.revisionFits() {
		return false
	}
	expected := o.plan().ExpectedVersion
	return expected == "" || version.Fits(o.KubeletVersion, expected)
}

// awaitsVerification reports whether the upgrade is done but the machine is not verified yet. Its plan is removed only
// after verification.
func (o Observation) awaitsVerification() bool {
	done := o.Marks.Status == protocol.StatusDone && o.refreshedTo(o.Drain.Record.Target)
	return done && o.Plan.Drain != nil &&
		!(o.Drain.Healthy && version.Fits(o.KubeletVersion, o.plan().ExpectedVersion))
}

// refreshedTo reports whether a finished refresh had this target. An engine of an earlier release has left only the release.
func (o Observation) refreshedTo(target string) bool {
	if o.Installed == nil {
		return o.Marks.Release == target
	}
	return o.Installed.Target == target
}

// undecided waits for the node to show the result of a refresh. Its revision is polled, since Nodes are not watched.
func (o Observation) undecided(now time.Time) Step {
	if o.Revision.Read {
		return waitUntil(Undecided, earlier(now.Add(versionCheckInterval), o.deadline()))
	}
	return waitUntil(Undecided, o.deadline())
}

// changeDone handles a change that snapd reports as done. It counts as a success only when the node has the expected
// version.
func (o Observation) changeDone(now time.Time) Step {
	switch {
	case o.mustReadNode():
		return Step{Action: ReadNode}
	case o.versionFits():
		return o.markDone()
	case now.Before(o.deadline()):
		return waitUntil(NotShown, earlier(o.NextPoll, o.deadline()))
	}
	return o.fail(now, fmt.Sprintf("change %q is done, and the node still runs %s instead of %s after %s",
		o.Marks.ChangeID, o.describeNode(), withRevision(o.plan().ExpectedVersion, o.want().ExpectedRevision()), text.Duration(o.timeout())))
}
