// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"context"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/version"
)

// The engine revokes its request when the window closes, but the provider may be calling k8sd at that moment. The node is then refreshed
// although no annotation shows it. The machine therefore stays protected from remediation, and its cluster keeps its claim, until such a
// refresh has ended. If none appears, that takes up to 3m30s: responseTimeout and unreportedRefresh.

const (
	// responseTimeout is how long the provider may wait for k8sd: 60 s for the call, and 30 s for the lookups before it.
	responseTimeout = 90 * time.Second
	// unreportedRefresh is the time allowed for a refresh whose response the provider never received. Such a refresh cannot be polled.
	unreportedRefresh = 2 * time.Minute
	// repeatWithin is how long the provider may take to remove a failed change, which it does before it repeats the refresh.
	repeatWithin = 10 * time.Second
)

// revokedWait is how long after the removal of a request a refresh may be running that the provider has not reported.
func revokedWait(annotations map[string]string) time.Duration {
	return responseTimeout + min(unreportedRefresh, timeout(annotations))
}

func timeout(annotations map[string]string) time.Duration {
	plan, _ := protocol.ParsePlan(annotations[protocol.PlanKey]) // an unreadable one has the defaults
	return time.Duration(plan.WithDefaults().Timeout)
}

// FollowRevoked tracks a refresh that the provider may send or report after its request was revoked, so that the machine stays protected
// until that has finished. retries means that another attempt at the same target will take it over. It returns whether it wrote, and
// otherwise when to be called again; zero if never.
func (r Refresher) FollowRevoked(ctx context.Context, m capi.Machine, retries bool) (wrote bool, recheck time.Time, err error) {
	patch, recheck := followRevoked(m, retries, r.Member.Clock.Now())
	if len(patch) > 0 {
		_, err = r.Member.Annotate(ctx, r.Member.Kinds.Machine, m.Meta, patch)
	}
	return len(patch) > 0, recheck, err
}

// followRevoked decides for FollowRevoked. The provider polls a change only while the machine has a request. If no further attempt is
// going to make one, protocol.PollOnly takes its place.
func followRevoked(m capi.Machine, retries bool, now time.Time) (member.Patch, time.Time) {
	request, marks := protocol.ParseRequest(m.Annotations[protocol.RequestKey]), providerKeys.Read(m.Annotations)
	if request.RepeatUntil.IsZero() || marks.HasTo && marks.To != protocol.PollOnly {
		return nil, time.Time{}
	}
	running, end := marks.ChangeOpen(), request.RepeatUntil
	if !running && marks.HasChangeID { // the change failed and was not repeated, or there was nothing to do
		end = end.Add(repeatWithin - revokedWait(m.Annotations))
	}
	switch {
	case running && !request.Repeated:
		request.Repeated, request.RepeatUntil, request.From = true, now.Add(timeout(m.Annotations)).UTC(), ""
		return member.Patch{protocol.RequestKey: request.Format(), providerKeys.Release: nil}, time.Time{}
	case request.Repeated && !running, !now.Before(end):
		return endRevoked(request, marks, m), time.Time{}
	case running && !retries && !marks.HasTo:
		return member.Patch{providerKeys.To: protocol.PollOnly}, time.Time{}
	}
	return nil, end
}

// endRevoked removes the annotations that result from following a revoked request, and records the node's release if it is
// known. A change that is still running is kept for the next request.
func endRevoked(request protocol.Request, marks protocol.Annotations, m capi.Machine) member.Patch {
	p := member.Patch{providerKeys.To: nil, providerKeys.LastFailed: nil}
	if !marks.ChangeOpen() && marks.Status != protocol.StatusDone {
		p[providerKeys.Status], p[providerKeys.ChangeID] = nil, nil
	}
	switch {
	case request.Repeated && marks.Succeeded(), marks.HasChangeID && marks.ChangeID == "": // it succeeded, or there was nothing to do
		p[providerKeys.Release] = request.Target
		record := protocol.Installed{Target: request.Target, Revision: protocol.RevisionOf(request.Target)}
		if attempt, _ := member.Attempt(m); request.Repeated && !version.Newer(m.KubeletVersion, attempt.From) {
			record.From = attempt.From
		}
		p[protocol.InstalledKey] = record.Format()
		p[protocol.RequestKey] = nil
		return p
	case marks.ChangeOpen(), marks.Release != "" && m.KubeletVersion != request.From:
		request.Release, p[providerKeys.Release] = "", nil
	}
	request.Repeated, request.RepeatUntil, request.From = false, time.Time{}, ""
	p[protocol.RequestKey] = request.Format()
	return p
}
