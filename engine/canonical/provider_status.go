// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// startTimeout is how long the providers may take to start a refresh. They do not record an error from k8sd in an
// annotation, and retry with backoff.
const startTimeout = 2 * time.Minute

// These are snapd's statuses of an unfinished change.
const (
	waiting = "Do"
	running = "Doing"
)

// status derives the progress of an attempt from the providers' annotations.
func status(m capi.Machine, a protocol.Attempt, now time.Time) k8sd.Status {
	plan, _ := protocol.ParsePlan(m.Annotations[protocol.PlanKey]) // the engine refuses one that cannot be read
	marks, waited := providerKeys.Read(m.Annotations), now.Sub(a.SentAt)
	started := marks.HasChangeID && marks.ChangeID != ""
	switch {
	case marks.To == protocol.PollOnly, marks.Release == protocol.PollOnly:
		return failedStatus("") // its repetition is being followed
	case !marks.HasTo:
		return statusWithoutRequest(m, a, plan)
	case started && marks.Status == protocol.StatusInProgress && waited >= time.Duration(plan.Timeout):
		return statusAtDeadline(m, plan)
	case marks.ChangeOpen():
		return k8sd.Status{Status: running, ChangeID: marks.ChangeID} // if it is done, the release is about to be written
	case marks.LastFailed != "", marks.Status == protocol.StatusFailed, started: // an unknown status is a failure too
		return failedStatus("")
	}
	return statusNotStarted(m, a.Target, plan, waited)
}

// versionCounts reports whether a new kubelet version can only be the result of a change that was started for this target.
func versionCounts(m capi.Machine) bool {
	return !protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Superseded && engineKeys.Read(m.Annotations).ChangeID != protocol.ChangeAsked
}

// statusAtDeadline returns the status of a change that is still in progress at its deadline.
func statusAtDeadline(m capi.Machine, p protocol.Plan) k8sd.Status {
	if protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Superseded {
		return failedStatus("the refresh did not finish within " + text.Duration(time.Duration(p.Timeout)))
	}
	return k8sd.Status{} // it may have ended unseen: the version of the node decides
}

// statusWithoutRequest returns the status of a refresh whose request is gone, because it either finished or was revoked.
func statusWithoutRequest(m capi.Machine, a protocol.Attempt, p protocol.Plan) k8sd.Status {
	marks := providerKeys.Read(m.Annotations)
	arrived := p.ExpectedVersion != "" && m.KubeletVersion != a.From && version.Fits(m.KubeletVersion, p.ExpectedVersion)
	switch {
	case marks.Status == protocol.StatusDone, arrived && versionCounts(m): // the request removed any earlier status
		return k8sd.Status{Status: k8sd.StatusDone, Completed: true}
	case !a.FailedAt.IsZero():
		return failedStatus("") // the request was revoked because it failed
	}
	return failedStatus("its request was removed before the refresh finished")
}

// statusNotStarted returns the status of a refresh without a change ID: either the providers have not started it, or there
// was nothing to do.
func statusNotStarted(m capi.Machine, target string, p protocol.Plan, waited time.Duration) k8sd.Status {
	nothing := providerKeys.Read(m.Annotations).HasChangeID
	limit := startTimeout
	if protocol.ParseRequest(m.Annotations[protocol.RequestKey]).Again {
		limit = time.Duration(p.Timeout)
	}
	switch {
	case nothing && version.Fits(m.KubeletVersion, p.ExpectedVersion):
		return k8sd.Status{Status: k8sd.StatusDone, Completed: true}
	case waited < limit:
		return k8sd.Status{Status: waiting}
	case nothing:
		return failedStatus("no update was available, and the node runs " + m.KubeletVersion + " instead of " + p.ExpectedVersion)
	}
	return failedStatus(protocol.SnapCommandFailed(target, m.NodeName, "no change of snapd was reported within "+text.Duration(limit)))
}

func failedStatus(why string) k8sd.Status {
	return k8sd.Status{Status: k8sd.StatusFailed, Completed: true, ErrorMessage: why}
}
