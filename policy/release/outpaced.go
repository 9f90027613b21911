// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// An image is published on Monday and corrected on Tuesday. With a minAge of three days, the bad one would qualify on Thursday, a day
// before its correction. But if replaced images never counted, a pipeline that publishes daily would patch nothing.
//
// A policy therefore installs replaced values only while it is outpaced: for a week, each was replaced before it qualified. The period
// ends with the last publication and not now, so no correction loses by waiting, and all readers agree without a clock.

// outpacedFor is the shortest such period.
const outpacedFor = 7 * 24 * time.Hour

// pace compares the publications of a version with the time that they need to qualify in one policy.
type pace struct{ state *State }

// installable returns the replaced values of a target's version that the policy may install, the newest first.
func (p pace) installable(t Target) []Edition {
	replaced := p.state.retained(t)
	if len(replaced) == 0 || !p.isOutpaced(replaced) {
		return nil
	}
	return replaced
}

func (p pace) minAge() time.Duration { return p.state.Policy.Following.MinAge }

// period returns how long nothing must have qualified. That has to fit into what the catalog remembers, also while the last of those
// values qualify.
func (p pace) period() time.Duration {
	keep := p.state.Catalog.KeepsValuesFor
	if p.state.Settings.FollowsRevisions {
		keep = p.state.Catalog.KeepsRevisionsFor
	}
	return min(max(outpacedFor, 2*p.minAge()), keep/2)
}

// isOutpaced reports whether nothing has qualified in the period before the last publication. replaced has the newest first.
func (p pace) isOutpaced(replaced []Edition) bool {
	last := replaced[0].ReplacedAt
	since := last
	for _, e := range replaced {
		if p.hasQualified(e) {
			break
		}
		since = e.Since
		// Staging verifies no image that its clusters have always had, so the long life of this one need not have been a wait.
		if isOldEnough := e.ReplacedAt.Sub(e.Since) >= p.minAge(); isOldEnough && p.verifiedAt(e).IsZero() {
			since = e.ReplacedAt
		}
	}
	return last.Sub(since) >= p.period()
}

// hasQualified reports whether values have passed minAge and staging before they were replaced.
func (p pace) hasQualified(e Edition) bool {
	verified := p.verifiedAt(e)
	return !verified.IsZero() && !policy.Later(e.Since, verified).Add(p.minAge()).After(e.ReplacedAt)
}

// verifiedAt returns when staging has verified values, or zero. Without staging, that is their publication.
func (p pace) verifiedAt(e Edition) time.Time {
	if p.state.After == nil {
		return e.Since
	}
	return find(p.state.After.Verified, e.Target).At
}
