// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// beginWithin is how long the controllers may take to begin a refresh. An answer of k8sd that is an error leaves no mark:
// they ask again, with ever longer pauses.
const beginWithin = 2 * time.Minute

// What a change is, in snapd's words.
const (
	waiting = "Do"
	running = "Doing"
)

// status tells from the marks of the controllers how the refresh of an attempt is getting on.
func status(m capi.Machine, a protocol.Attempt, now time.Time) k8sd.Status {
	plan, _ := protocol.ParsePlan(m.Annotations[protocol.PlanKey]) // the engine refuses one that cannot be read
	marks, waited := theirs.Read(m.Annotations), now.Sub(a.SentAt)
	began := marks.HasChangeID && marks.ChangeID != ""
	switch {
	case marks.To == protocol.PollOnly, marks.Release == protocol.PollOnly:
		return ended("") // its repetition is being followed
	case !marks.HasTo:
		return unasked(m, a, plan)
	case began && marks.Status == protocol.StatusInProgress && waited >= time.Duration(plan.Timeout):
		return overdue(m, plan)
	case marks.ChangeOpen():
		return k8sd.Status{Status: running, ChangeID: marks.ChangeID} // where it is done the release is about to be written
	case marks.LastFailed != "", marks.Status == protocol.StatusFailed, began: // a status that nobody knows is a failure, too
		return ended("")
	}
	return notBegun(m, plan, waited)
}

// versionCounts reports whether a new kubelet version can only be the result of a change that was started for this target.
func versionCounts(m capi.Machine) bool {
	return !protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Superseded && ours.Read(m.Annotations).ChangeID != protocol.ChangeAsked
}

// overdue is a change that is still in progress at its deadline.
func overdue(m capi.Machine, p protocol.Plan) k8sd.Status {
	if protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Superseded {
		return ended("the refresh did not finish within " + text.Duration(time.Duration(p.Timeout)))
	}
	return k8sd.Status{} // it may have ended unseen: the version of the node decides
}

// unasked is a refresh that is not asked for any more: it is done, or was taken back.
func unasked(m capi.Machine, a protocol.Attempt, p protocol.Plan) k8sd.Status {
	marks := theirs.Read(m.Annotations)
	arrived := p.ExpectedVersion != "" && m.KubeletVersion != a.From && version.Fits(m.KubeletVersion, p.ExpectedVersion)
	switch {
	case marks.Status == protocol.StatusDone && (marks.HasChangeID || marks.Release == a.Target), arrived && versionCounts(m):
		return k8sd.Status{Status: k8sd.StatusDone, Completed: true}
	case !a.FailedAt.IsZero():
		return ended("") // taken back since it failed
	}
	return ended("its request was removed before the refresh finished")
}

// notBegun is a refresh that the controllers have not begun, or for which there was nothing to do: its change has no id.
func notBegun(m capi.Machine, p protocol.Plan, waited time.Duration) k8sd.Status {
	nothing := theirs.Read(m.Annotations).HasChangeID
	limit := beginWithin
	if protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Again {
		limit = time.Duration(p.Timeout)
	}
	switch {
	case nothing && version.Fits(m.KubeletVersion, p.ExpectedVersion):
		return k8sd.Status{Status: k8sd.StatusDone, Completed: true}
	case waited < limit:
		return k8sd.Status{Status: waiting}
	case nothing:
		return ended("no update was available, and the node runs " + m.KubeletVersion + " instead of " + p.ExpectedVersion)
	}
	return ended(fmt.Sprintf("the Canonical Kubernetes providers did not start a refresh within %s", text.Duration(limit)))
}

func ended(why string) k8sd.Status {
	return k8sd.Status{Status: k8sd.StatusFailed, Completed: true, ErrorMessage: why}
}
