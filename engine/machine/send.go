// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// send records the attempt and then requests the refresh.
func (o Observation) send(now time.Time, target protocol.Target, a protocol.Attempt) Step {
	a.From = cmp.Or(a.From, o.KubeletVersion)
	a.Target, a.SentAt, a.Quarantined = o.Marks.To, now.UTC(), false
	a.Count++
	p := member.Patch{protocol.AttemptKey: a.Format()}
	if !o.throughProviders() && !o.showsEarlierRefresh() { // It no longer counts as never refreshed, even if the response is lost.
		p[protocol.InstalledKey] = o.unknownRefresh()
	}
	if o.peers.orchestrated && o.peers.unprotected && !o.Marked { // a node group does this when it selects a machine
		p[capi.SkipRemediationAnnotation] = ""
		p[protocol.SkipRemediationKey] = protocol.SkipRemediationSet
	}
	if d := o.Drain.Record; d != nil { // the node stays cordoned, the drain is finished
		p[protocol.DrainKey] = protocol.NodeDrain{Node: d.Node, By: d.By, Target: a.Target}.Format()
	}
	return Step{Action: Send, Target: target, Attempt: a, Patch: p}
}

// Sent decides the next step after a refresh request. err has one of the classes of package k8sd.
// Except for its Attempt, o is the observation from before the request.
func Sent(o Observation, changeID string, err error, now time.Time) Step {
	switch {
	case err == nil:
		return o.changeStarted(changeID)
	case k8sd.IsNotStarted(err), k8sd.IsRejected(err):
		return o.noChangeStarted(now, err)
	}
	a := o.Attempt
	a.LastError = err.Error()
	s := write(member.Patch{protocol.AttemptKey: a.Format()})
	if !o.throughProviders() { // The cluster may be paused before the next step, and the upgrade abandoned.
		maps.Copy(s.Patch, o.forgetInstalled())
	}
	s.Recheck = o.deadline()
	return s
}

func (o Observation) changeStarted(changeID string) Step {
	s := write(member.Patch{keys.Status: protocol.StatusInProgress, keys.ChangeID: changeID})
	if changeID != protocol.ChangeAsked { // after another write the providers could send the refresh twice
		maps.Copy(s.Patch, o.forgetInstalled())
	}
	started := member.Normal(protocol.EventInProgress, "Performing in place upgrade with "+o.Attempt.Target)
	started.Action = attemptAction(o.Attempt)
	s.Events = []member.Event{started}
	return s
}

// noChangeStarted handles a request that has certainly left the node as it was.
func (o Observation) noChangeStarted(now time.Time, err error) (s Step) {
	if o.Attempt.From == o.KubeletVersion {
		o.Attempt.From = "" // a version that appears before the next attempt is not its result
	}
	if k8sd.IsNotStarted(err) { // it does not count as an attempt
		o.Attempt.Count--
		s = o.postpone(now, err.Error())
	} else {
		s = o.fail(now, o.rejection(err))
	}
	s.Unstarted = true
	if o.Installed == nil && !o.throughProviders() {
		s.Patch[protocol.InstalledKey] = nil // the empty record that send has written
	}
	return s
}

// rejection describes a request that k8sd has answered with an error. It answers 500 if the snap command has failed.
func (o Observation) rejection(err error) string {
	if e, is := errors.AsType[*k8sd.Error](err); is && e.Code == http.StatusInternalServerError {
		return protocol.SnapCommandFailed(o.Attempt.Target, o.NodeName, cmp.Or(e.Text, err.Error()))
	}
	return protocol.NotStarted + ": " + err.Error()
}

// recoverAttempt handles an attempt that was recorded, and whose change was not.
func (o Observation) recoverAttempt(now time.Time) Step {
	switch {
	case o.NoRequest: // the engine stopped between the record of an attempt and its request
		a := o.Attempt
		a.SentAt, a.Count = time.Time{}, max(a.Count-1, 0)
		s := write(member.Patch{protocol.AttemptKey: a.Format()})
		s.Unstarted = true
		return s
	case o.Requested: // the provider's annotations will show the result
		return write(member.Patch{keys.Status: protocol.StatusInProgress, keys.ChangeID: protocol.ChangeAsked})
	case o.showsEarlierRefresh() && !o.versionReached(): // the node may have left it, even if its version stays the same
		return write(o.forgetInstalled())
	}
	return o.decideByVersion(now, "the response of k8sd to the refresh request was lost")
}

// showsEarlierRefresh reports whether the annotations name an installed target. An empty record overrides a release that a machine
// template keeps restoring.
func (o Observation) showsEarlierRefresh() bool { return !o.refreshedTo("") }

// throughProviders reports whether the Canonical Kubernetes providers call k8sd, instead of the engine.
func (o Observation) throughProviders() bool { return o.NoRequest || o.Requested }

// forgetInstalled records that the node's snap is unknown. Without a record, the machine would count as never refreshed.
func (o Observation) forgetInstalled() member.Patch {
	return member.Patch{keys.Release: nil, protocol.InstalledKey: o.unknownRefresh()}
}
