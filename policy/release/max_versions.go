// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A vendor has certified v1.35.9, and production may run nothing newer. Blocking v1.35.10 in the catalog would also keep it from staging,
// where it is to be certified. follow.maxVersions therefore limits one policy. A release above the limit is no candidate, so nothing that
// shortens a wait can start it, and no cluster is behind for lacking it. A rollout that already has it pauses.

// MaxVersion is an entry of follow.maxVersions in a policy.
type MaxVersion struct{ Version, Policy string }

// MaxVersions are the limits of a policy. Those of a minor upgrade include the ones of its patch policies, whose clusters it upgrades.
type MaxVersions []MaxVersion

// Exceeded returns the wait of a version that is above a limit. The reason is empty if it is above none.
func (limits MaxVersions) Exceeded(v string) policy.Waiting {
	for _, limit := range limits {
		if SameMinor(v, limit.Version) && version.Downgrades(v, limit.Version) {
			return refusal(policy.ReasonVersionAboveMax, "%s is above %s in follow.maxVersions of policy %s", v, limit.Version, limit.Policy)
		}
	}
	return policy.Waiting{}
}

func (limits MaxVersions) allow(v string) bool { return limits.Exceeded(v).Reason == "" }

// split returns the releases that the limits allow, and the newest one that only they keep from starting. published has the newest first.
// If onlyNewest is true, it has what one channel installs on each architecture, so that no release can start without the others.
func (limits MaxVersions) split(published []plan.Release, onlyNewest bool) (allowed []plan.Release, waiting Offer) {
	isAbove := func(r plan.Release) bool { return !limits.allow(r.Version) }
	if newest := policy.First(published, func(r plan.Release) bool { return isAbove(r) && !r.Blocked }); newest.Version != "" {
		waiting = Offer{Version: newest.Version, Waiting: limits.Exceeded(newest.Version)}
	}
	if onlyNewest && slices.ContainsFunc(published, isAbove) {
		return nil, waiting
	}
	return slices.DeleteFunc(published, isAbove), waiting
}
