// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// repeatWithin is how long after the removal of a failed request the provider may still report that it has repeated the refresh.
const repeatWithin = 10 * time.Second

// FollowRepeat tracks a refresh that the provider has repeated by itself, so that the machine stays protected until that has finished.
// It returns whether it wrote, and otherwise when to be called again; zero if never.
func (r Refresher) FollowRepeat(ctx context.Context, m capi.Machine) (wrote bool, recheck time.Time, err error) {
	patch, recheck := followRepeat(m.Annotations, r.Member.Clock.Now())
	if len(patch) > 0 {
		_, err = r.Member.Annotate(ctx, r.Member.Kinds.Machine, m.Meta, patch)
	}
	return len(patch) > 0, recheck, err
}

// followRepeat decides for FollowRepeat. The provider polls a change only while the machine has a request. If no further attempt is going
// to make one, protocol.PollOnly takes its place.
func followRepeat(annotations map[string]string, now time.Time) (member.Patch, time.Time) {
	request, marks := protocol.ParseRequest(annotations[protocol.RequestKey]), theirs.Read(annotations)
	if request.RepeatUntil.IsZero() || marks.HasTo && marks.To != protocol.PollOnly {
		return nil, time.Time{}
	}
	attempt, _ := protocol.ParseAttempt(annotations[protocol.AttemptKey]) // an unreadable one is not the last
	running := marks.ChangeID != "" && (marks.Status == protocol.StatusInProgress || marks.Status == protocol.StatusDone)
	last := attempt.Quarantined || !ours.Read(annotations).HasTo
	switch {
	case running && !request.Repeated:
		plan, _ := protocol.ParsePlan(annotations[protocol.PlanKey])
		request.Repeated, request.RepeatUntil = true, now.Add(time.Duration(plan.WithDefaults().Timeout)).UTC()
		return member.Patch{protocol.RequestKey: request.Format()}, time.Time{}
	case request.Repeated && !running, !now.Before(request.RepeatUntil):
		return endRepeat(request, marks, running), time.Time{}
	case running && last && !marks.HasTo:
		return member.Patch{theirs.To: protocol.PollOnly}, time.Time{}
	}
	return nil, request.RepeatUntil
}

// endRepeat removes what following a repeated refresh has caused. A change that is still running stays for the next request.
func endRepeat(request protocol.Request, marks protocol.Marks, running bool) member.Patch {
	request.Repeated, request.RepeatUntil = false, time.Time{}
	p := member.Patch{protocol.RequestKey: request.Format(), theirs.To: nil, theirs.LastFailed: nil}
	if !running && marks.Status != protocol.StatusDone {
		p[theirs.Status], p[theirs.ChangeID] = nil, nil
	}
	if marks.Release == protocol.PollOnly {
		p[theirs.Release] = nil
	}
	return p
}
