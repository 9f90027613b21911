// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// OwnerRequest is a cluster owner's request, in annotations on the Cluster, to defer or hold its upgrade.
type OwnerRequest struct {
	// DeferUntil is the time until which the upgrade is deferred, if any. DeferReason is the owner's explanation.
	DeferUntil  time.Time
	DeferReason string
	// Hold defers the upgrade without an end time. HoldReason is the owner's explanation.
	Hold       bool
	HoldReason string
	// Problem is set if the request cannot be parsed. Such a request counts as a hold.
	Problem string
}

// ReadOwnerRequest parses the annotations of a Cluster: "<time>; <reason>" under deferKey and "<reason>" under holdKey.
func ReadOwnerRequest(annotations map[string]string, deferKey, holdKey string) OwnerRequest {
	var r OwnerRequest
	r.HoldReason, r.Hold = annotations[holdKey]
	r.HoldReason = strings.TrimSpace(r.HoldReason)
	value, found := annotations[deferKey]
	if !found {
		return r
	}
	when, why, _ := strings.Cut(value, ";")
	r.DeferReason = strings.TrimSpace(why)
	until, err := text.ParseInstant(strings.TrimSpace(when), time.UTC)
	if err != nil {
		r.Problem = fmt.Sprintf("%s %v. A reason follows after a semicolon", deferKey, err)
		return r
	}
	r.DeferUntil = until
	return r
}

// Deferral is a cluster owner's request together with its time limit.
type Deferral struct {
	OwnerRequest

	// Since is the stored time from which Max is measured (see Step.DeferralCounts), and may precede this upgrade. It is zero until then.
	Since time.Time
	// Max limits how long the request is honored. Zero means that it is ignored, and policy.UnlimitedDeferral that it has no limit.
	Max time.Duration
}

// requested reports whether there is an unexpired request.
func (d Deferral) requested(now time.Time) bool {
	return d.Hold || d.Problem != "" || now.Before(d.DeferUntil)
}

// end returns when Max is exhausted, or zero if time does not count yet or there is no limit.
func (d Deferral) end() time.Time {
	if d.Since.IsZero() || !policy.LimitsDeferral(d.Max) {
		return time.Time{}
	}
	return d.Since.Add(d.Max)
}

// overdueAt returns when a request without a limit requires action, or zero if it has one or time does not count yet.
func (d Deferral) overdueAt() time.Time {
	if d.Since.IsZero() || policy.LimitsDeferral(d.Max) {
		return time.Time{}
	}
	return d.Since.Add(policy.DeferralPatience)
}

// honored reports whether the request currently blocks the upgrade.
func (d Deferral) honored(now time.Time) bool {
	return d.requested(now) && d.Max > 0 && !reached(d.end(), now)
}

// counts reports whether time counts toward Max, which it does from the first reconcile in which the wave is open.
func (d Deferral) counts(now time.Time, waveOpen bool) bool {
	return d.requested(now) && d.Max > 0 && (waveOpen || !d.Since.IsZero())
}

// wait returns a wait while the request is honored.
func (d Deferral) wait(now time.Time, waveOpen bool) policy.Waiting {
	if !d.honored(now) {
		return policy.Waiting{}
	}
	message := "the cluster owner deferred it until " + d.DeferUntil.Format(time.RFC3339)
	why, until := d.DeferReason, d.DeferUntil
	if d.Hold || d.Problem != "" {
		message, why, until = "the cluster owner deferred it without a date", d.HoldReason, d.end()
	}
	if !d.Hold {
		why = cmp.Or(d.Problem, why)
	}
	message += ": " + cmp.Or(why, "no reason was given")
	if policy.LimitsDeferral(d.Max) {
		return d.limitedWait(message, until, now, waveOpen)
	}
	isOverdue := reached(d.overdueAt(), now)
	if isOverdue {
		message += "; this has lasted for more than " + text.Duration(policy.DeferralPatience)
	}
	return policy.Waiting{Reason: policy.ReasonDeferredByOwner, Message: message, Until: until, RequiresAction: isOverdue}
}

// limitedWait adds Max to the message of a request. until is when the request ends, or zero if that is unknown.
func (d Deferral) limitedWait(message string, until, now time.Time, waveOpen bool) policy.Waiting {
	mayOutlast := until.IsZero() || now.Before(until.Add(-d.Max))
	if d.Since.IsZero() && mayOutlast {
		message += "; the deferral applies for at most " + text.Setting(d.Max) + " from the start of its wave (deferral.max)"
	}
	if end := d.end(); !end.IsZero() && !until.Before(end) {
		until = end
		message += fmt.Sprintf("; the deferral applies until %s (deferral.max: %s)", end.UTC().Format(time.RFC3339), text.Setting(d.Max))
	}
	return policy.Waiting{
		Reason: policy.ReasonDeferredByOwner, Message: message, Until: until, RequiresAction: until.IsZero() && !waveOpen,
	}
}

// ignored returns a message suffix if a request exists but is not honored.
func (d Deferral) ignored(now time.Time) string {
	switch {
	case !d.requested(now) || d.honored(now):
		return ""
	case d.Max <= 0:
		return "; the cluster owner's deferral is ignored (deferral.max: 0s)"
	}
	return fmt.Sprintf("; the cluster owner's deferral expired at %s (deferral.max: %s)",
		d.end().UTC().Format(time.RFC3339), text.Setting(d.Max))
}
