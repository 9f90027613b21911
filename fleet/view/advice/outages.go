// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

const (
	// memberPatience matches the event MemberSilent and the alert WindlassMemberSilent.
	memberPatience = 15 * time.Minute
	// sourcePatience is longer, because the outage of a catalog's source only delays new releases.
	sourcePatience = 24 * time.Hour
)

// BriefOutages returns the outages of management clusters and catalog sources that require no action yet.
func BriefOutages(s *hubstate.State, now time.Time) []Item {
	a := advisor{s, now}
	catalogs := each(s.Catalogs, func(c *fleetv1.VersionCatalog) []Item { return a.catalog(c, nil) })
	return slices.DeleteFunc(append(each(s.ManagementClusters, a.managementCluster), catalogs...), func(item Item) bool { return !a.isBriefOutage(item) })
}

// isBriefOutage reports whether an item is about a server that the hub has read before, and that may still recover by itself.
func (a advisor) isBriefOutage(item Item) bool {
	lasted := func() time.Duration { return a.observedFor(item.Causes[0].Why.Since.Time) }
	switch item.Kind {
	case "ManagementCluster":
		status := &a.ManagementCluster(item.Namespace, item.Name).Status
		return item.Reason == fleetv1.UnreachableReason && status.LastProbeTime != nil && lasted() < memberPatience
	case "VersionCatalog":
		status := &a.Catalog(item.Namespace, item.Name).Status
		ignored := item.Reason == fleetv1.SourceWentBackwardsReason && status.Failures > 0
		failed := ignored || item.Reason == fleetv1.SourceUnavailableReason
		return failed && status.ReadAt != nil && lasted() < sourcePatience
	}
	return false
}

// withSuspendedSoaks returns the items of management clusters, followed by those of rollouts. A soak that only an outage has paused is
// no cause of its own, so the item of that outage gets the step that ends it.
func (a advisor) withSuspendedSoaks(members, rollouts []Item) []Item {
	for _, ro := range a.Relevant() {
		i := slices.IndexFunc(members, func(outage Item) bool { return a.suspendsSoak(outage, ro) })
		if i < 0 {
			continue
		}
		end := act("end the soak of rollout "+ro.Name+", which the outage has paused", "promote")
		members[i].Steps = a.rolloutSubject(ro).offer(members[i].Steps, end)
		rollouts = slices.DeleteFunc(slices.Clone(rollouts), func(item Item) bool {
			return item.Kind == "Rollout" && item.Namespace == ro.Namespace && item.Name == ro.Name && item.Reason == waitOf(ro).Reason
		})
	}
	return append(members, rollouts...)
}

// suspendsSoak reports whether a rollout waits for the soak of a wave whose upgraded clusters are all unreachable for one outage.
func (a advisor) suspendsSoak(outage Item, ro *fleetv1.Rollout) bool {
	reason := waitOf(ro).Reason
	isSoak := reason == policy.ReasonSoakStopped || reason == policy.ReasonSoakWaitsForCheck
	if !isSoak || outage.Reason != fleetv1.UnreachableReason || outage.Namespace != ro.Namespace || a.isBriefOutage(outage) {
		return false
	}
	done := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == fleetv1.UpgradeSucceeded })
	if len(done) == 0 {
		return false
	}
	last := slices.MaxFunc(done, func(a, b *fleetv1.ClusterUpgrade) int {
		return fleetv1.Instant(a.Status.EndedAt).Compare(fleetv1.Instant(b.Status.EndedAt))
	})
	return !slices.ContainsFunc(done, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Wave == last.Spec.Wave && (cu.Spec.ManagementCluster != outage.Name || a.ClusterOf(cu) == nil)
	})
}
