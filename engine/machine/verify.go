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
	runs, from, expected := o.KubeletVersion, o.Attempt.From, o.plan().ExpectedVersion
	if expected == "" {
		return runs != "" && from != "" && runs != from
	}
	nothingToDo := o.Marks.HasChangeID && o.Marks.ChangeID == ""
	return version.Fits(runs, expected) && (runs != from || nothingToDo)
}

// versionFits reports whether the node has the expected version, or no version is expected.
func (o Observation) versionFits() bool {
	expected := o.plan().ExpectedVersion
	return expected == "" || version.Fits(o.KubeletVersion, expected)
}

// awaitsVerification reports whether the upgrade is done but the machine is not verified yet. Its plan is removed only
// after verification.
func (o Observation) awaitsVerification() bool {
	done := o.Marks.Status == protocol.StatusDone && o.Marks.Release == o.Drain.Record.Target
	return done && o.Plan.Drain != nil &&
		!(o.Drain.Healthy && version.Fits(o.KubeletVersion, o.plan().ExpectedVersion))
}

// changeDone handles a change that snapd reports as done. It counts as a success only when the node has the expected
// version.
func (o Observation) changeDone(now time.Time) Step {
	switch {
	case o.versionFits():
		return o.markDone()
	case now.Before(o.deadline()):
		return waitUntil(NotShown, earlier(o.NextPoll, o.deadline()))
	}
	return o.fail(now, fmt.Sprintf("change %q is done, and the node still runs %s instead of %s after %s",
		o.Marks.ChangeID, o.KubeletVersion, o.plan().ExpectedVersion, text.Duration(o.timeout())))
}
