// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// A control plane fits into the last hour of Saturday's window, and its workers only into that of the next week. Cluster API remediates
// no worker until its pool has the version of the control plane, so a worker that fails on Sunday would not be replaced for six days.
// With workersWithin, this file delays the start until the workers can follow in time. If the control plane is upgraded machine by
// machine, the limit applies to each pause between two machines.

// limitsWorkers reports whether WorkersWithin applies to the work.
func limitsWorkers(work []Work) bool { return len(work) >= 2 && work[0].WorkersWithin > 0 }

// workersFollow returns the first time, from the given one, at which a control plane may start so that its workers wait no
// longer than WorkersWithin. It returns zero if there is none. Cluster API remediates no worker until its pool has the
// version of the control plane.
func (h *schedule) workersFollow(work []Work, begin time.Time) time.Time {
	if !limitsWorkers(work) {
		return begin
	}
	if !work[0].Whole {
		return h.withoutLongPause(work, begin)
	}
	controlPlane := nextUnit(work).takes
	follow, fits := h.firstFit(begin.Add(controlPlane), nextUnit(work[1:]).takes)
	if !fits {
		return time.Time{}
	}
	return Later(begin, follow.Add(-work[0].WorkersWithin-controlPlane))
}

// withoutLongPause returns the given time if no pause between machines would exceed WorkersWithin, and otherwise the end of
// the first such pause. It returns zero if a machine never fits.
func (h *schedule) withoutLongPause(work []Work, begin time.Time) time.Time {
	at := begin
	for _, w := range work {
		for left := w.Machines; left > 0; left -= max(1, w.AtOnce) {
			start, fits := h.firstFit(at, roundUpToSecond(w.Each))
			switch {
			case !fits:
				return time.Time{}
			case start.Sub(at) > work[0].WorkersWithin:
				return start
			}
			at = start.Add(roundUpToSecond(w.Each))
		}
	}
	return begin
}

// waitForWorkers returns a wait if the control plane could start now, but its workers could not follow within WorkersWithin.
func (h *schedule) waitForWorkers(work []Work) *Waiting {
	from := h.workersFollow(work, h.now)
	if from.Equal(h.now) {
		h.recheckWorkers(work)
		return nil
	}
	why := wait(ReasonWorkersTooLate, "%s, %s", workersTooLate(work), h.names())
	why.Until = h.earliestStart(work, from)
	why.RequiresAction = why.Until.IsZero()
	h.recheckAt(why.Until)
	return why
}

// recheckWorkers schedules a recheck for the time at which the workers could no longer follow in the same window. None is
// needed if they already wait for a later window, because that wait only gets shorter.
func (h *schedule) recheckWorkers(work []Work) {
	if !limitsWorkers(work) || h.set.Always() {
		return
	}
	if !work[0].Whole {
		h.pollNextMinute()
		return
	}
	end, room := h.now.Add(nextUnit(work).takes), requiredWindow(nextUnit(work[1:]).takes)
	if at, span, fits := h.set.Fits(end, room); fits && at.Equal(end) {
		h.recheckAt(span.End.Add(-room - nextUnit(work).takes + 1))
	}
}

func workersTooLate(work []Work) string {
	if !work[0].Whole {
		return fmt.Sprintf("its upgrade would pause for more than %s before the last worker (workersWithin)", text.Duration(work[0].WorkersWithin))
	}
	return fmt.Sprintf("its first worker could not follow within %s of %s (workersWithin)", text.Duration(work[0].WorkersWithin), nextUnit(work))
}

// NeedsConsentToDowntime ends a message about a control plane that would lose its quorum.
const NeedsConsentToDowntime = "this needs the annotation fleet.windlass.dev/allow-single-control-plane=true on its Cluster, and a policy without " +
	"singleControlPlane: Refuse"

// PartialUpgradeWarning describes the limitations of a cluster during an in-place upgrade.
const PartialUpgradeWarning = "until all nodes are upgraded, k8sd refuses control plane joins and applies no network, DNS or ingress changes"
