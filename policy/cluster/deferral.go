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

// OwnerRequest is what the owner of a cluster asks for on its Cluster: to wait until an instant, or to be left alone.
type OwnerRequest struct {
	// DeferUntil is the instant until which the upgrade is to wait; zero: none. DeferReason is why, in the owner's words.
	DeferUntil  time.Time
	DeferReason string
	// Hold: it is to be left alone. HoldReason is why, in the owner's words.
	Hold       bool
	HoldReason string
	// Problem says what cannot be read; empty: nothing. Such a request counts as a hold.
	Problem string
}

// ReadOwnerRequest reads the annotations of a Cluster: "<time>; <reason>" under one key and "<reason>" under another.
func ReadOwnerRequest(annotations map[string]string, deferKey, holdKey string) OwnerRequest {
	var r OwnerRequest
	r.HoldReason, r.Hold = annotations[holdKey]
	r.HoldReason = strings.TrimSpace(r.HoldReason)
	text, found := annotations[deferKey]
	if !found {
		return r
	}
	when, why, _ := strings.Cut(text, ";")
	r.DeferReason = strings.TrimSpace(why)
	for _, layout := range [...]string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if t, err := time.Parse(layout, strings.TrimSpace(when)); err == nil {
			r.DeferUntil = t.UTC()
			return r
		}
	}
	r.Problem = fmt.Sprintf("%s %q has no time; use, for example: 2026-12-01T02:00:00Z; the reason", deferKey, text)
	return r
}

// Deferral is the request of a cluster's owner, and for how long it is honoured.
type Deferral struct {
	OwnerRequest

	// Since is since when it is honoured, as stored (see Step.DeferralCounts); zero: it is not yet.
	Since time.Time
	// Max is for how long it is honoured; 0: it is not.
	Max time.Duration
}

// asked: there is a request, and it is not over.
func (d Deferral) asked(now time.Time) bool {
	return d.Hold || d.Problem != "" || now.Before(d.DeferUntil)
}

// end is when the request is honoured no longer; zero: its time does not count yet.
func (d Deferral) end() time.Time {
	if d.Since.IsZero() {
		return time.Time{}
	}
	return d.Since.Add(d.Max)
}

// honoured: nothing begins, because the owner asks for that.
func (d Deferral) honoured(now time.Time) bool {
	return d.asked(now) && d.Max > 0 && (d.Since.IsZero() || now.Before(d.end()))
}

// counts: the time for which the request is honoured runs. It does from the first look at which the wave was open.
func (d Deferral) counts(now time.Time, waveOpen bool) bool {
	return d.asked(now) && d.Max > 0 && (waveOpen || !d.Since.IsZero())
}

// wait is why nothing begins while the request is honoured.
func (d Deferral) wait(now time.Time, waveOpen bool) policy.Waiting {
	if !d.honoured(now) {
		return policy.Waiting{}
	}
	message := "the cluster owner deferred it until " + d.DeferUntil.Format(time.RFC3339)
	why, until := d.DeferReason, d.DeferUntil
	if d.Hold || d.Problem != "" {
		message, why, until = "the cluster owner put it on hold", d.HoldReason, d.end()
	}
	if !d.Hold {
		why = cmp.Or(d.Problem, why)
	}
	message += ": " + cmp.Or(why, "no reason was given")
	if end := d.end(); !end.IsZero() && !until.Before(end) {
		until = end
		message += fmt.Sprintf("; the deferral applies until %s (deferral.max: %s)", end.UTC().Format(time.RFC3339), text.Setting(d.Max))
	}
	return policy.Waiting{
		Reason: policy.ReasonDeferredByOwner, Message: message, Until: until, NeedsPerson: until.IsZero() && !waveOpen,
	}
}

// ignored says that there is a request which is not honoured, or no longer; empty: there is none.
func (d Deferral) ignored(now time.Time) string {
	switch {
	case !d.asked(now) || d.honoured(now):
		return ""
	case d.Max <= 0:
		return "; the cluster owner's deferral is ignored (deferral.max: 0s)"
	}
	return fmt.Sprintf("; the cluster owner's deferral expired at %s (deferral.max: %s)",
		d.end().UTC().Format(time.RFC3339), text.Setting(d.Max))
}
