// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// An owner defers a cluster for three weeks, and its policy has deferral.max: 72h. The upgrade then starts long before the date in the
// annotation, so that date would be a false promise.

// deferral describes the request of the cluster owner as far as the hub honors it. It is empty if none applies now.
func (c wording) deferral() string {
	s, now := &c.Object.Status, c.fleet.Time
	if !model.OwnerDefers(c.Object, now) {
		return ""
	}
	what, reason := "its owner has deferred it", cmp.Or(s.Hold, s.DeferReason)
	limit, since := c.deferralLimit()
	end := cmp.Or(since, now).Add(limit)
	isCutShort := policy.LimitsDeferral(limit) && model.OwnerDefers(c.Object, end)
	switch {
	case isCutShort && !end.After(now):
		return ""
	case isCutShort && since.IsZero():
		what += " for at most " + text.Setting(limit)
	case isCutShort:
		what += " until " + text.When(end.In(now.Location()), now) + " (deferral.max)"
	case s.Hold == "":
		what += " until " + text.When(s.DeferUntil.In(now.Location()), now)
	}
	return withReason(what, reason)
}

// deferralLimit returns deferral.max of the planned upgrade, or else the shortest one of the cluster's policies. since is when that time
// has started to count, or zero if the cluster's wave has not opened yet.
func (c wording) deferralLimit() (limit time.Duration, since time.Time) {
	since = model.DeferredSince(c.Object, c.fleet.State.Policies, c.history, c.fleet.Time)
	cu := c.Progress.Current()
	if cu != nil && cu.Status.EndedAt == nil && cu.Spec.Upgrade.DeferralMax != nil {
		return cu.Spec.Upgrade.DeferralMax.Duration, cmp.Or(fleetv1.Instant(cu.Status.DeferredSince), since)
	}
	limit = policy.UnlimitedDeferral
	for _, p := range c.Policies {
		limit = min(limit, p.Spec.Settings().DeferralMax.Duration)
	}
	return limit, since
}
