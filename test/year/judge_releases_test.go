// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"
)

// These are the soaks that the manual promises for the drafts, and the default of windlass expedite.
const (
	patchSoak     = 4 * time.Hour
	minorSoak     = day
	expeditedSoak = 30 * time.Minute
)

// arrivalRules apply when a node gets a release. The cluster still has its previous nodes then.
var arrivalRules = []func(*judge, *cluster, *release) string{(*judge).isBlocked, (*judge).losesFix, (*judge).isUnverified, (*judge).lacksLongSoak}

func (j *judge) judgeArrival(c *cluster, r *release) {
	for _, rule := range arrivalRules {
		if violation := rule(j, c, r); violation != "" {
			j.object("%s gets %s, which %s", c.name, r, violation)
		}
	}
}

// isBlocked lets a machine finish that has started before the block.
func (j *judge) isBlocked(_ *cluster, r *release) string {
	if r.blocked.contains(j.now().Add(-time.Minute)) {
		return "is blocked"
	}
	return ""
}

func (j *judge) losesFix(c *cluster, r *release) string {
	if previous := c.lastStay().release; r.fixes < previous.fixes {
		return "lacks the expedited fix of " + previous.String()
	}
	return ""
}

// isUnverified finds a release in production with which no staging cluster has soaked.
func (j *judge) isUnverified(c *cluster, r *release) string {
	if c.tier == staging || r.accepted || j.hasPassedIn(staging, r) {
		return ""
	}
	isPatch := r.minor == c.oldest().minor
	if isPatch && j.Clock.Since(r.at) >= j.policy(production).Spec.Target.Follow.AfterTimeout.Duration {
		return ""
	}
	return "has not passed in staging"
}

// lacksLongSoak finds a minor version in production that no staging cluster has run for a day, healthy and without a patch in between.
func (j *judge) lacksLongSoak(c *cluster, r *release) string {
	if c.tier == staging || r.minor == c.oldest().minor {
		return ""
	}
	passes := func(s stay) bool {
		return s.release.minor == r.minor && !s.release.bad && s.length(j.now()) >= minorSoak
	}
	if j.hasStayIn(staging, passes) {
		return ""
	}
	return "is of a minor version that has not soaked in staging"
}

// hasPassedIn reports whether a cluster of a tier has been healthy with a release for the soak of a patch.
func (j *judge) hasPassedIn(tier string, r *release) bool {
	soak := patchSoak
	if !r.expedited.from.IsZero() {
		soak = expeditedSoak
	}
	return j.hasStayIn(tier, func(s stay) bool { return s.release == r && !r.bad && s.length(j.now()) >= soak })
}

func (j *judge) hasStayIn(tier string, matches func(stay) bool) bool {
	return slices.ContainsFunc(j.clusters, func(c *cluster) bool { return c.tier == tier && slices.ContainsFunc(c.stays, matches) })
}
