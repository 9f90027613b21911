// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
)

const (
	// memberPatience matches the event MemberSilent and the alert WindlassMemberSilent.
	memberPatience = 15 * time.Minute
	// sourcePatience is longer, because the outage of a catalog's source only delays new releases.
	sourcePatience = 24 * time.Hour
)

// BriefOutages describes the outages of management clusters and catalog sources that require no action yet.
func BriefOutages(s *hubstate.State, now time.Time) (warnings []string) {
	a := advisor{s, now}
	catalogs := each(s.Catalogs, func(c *fleetv1.VersionCatalog) []Item { return a.catalog(c, nil) })
	for _, item := range append(each(s.ManagementClusters, a.managementCluster), catalogs...) {
		if a.isBriefOutage(item) {
			warnings = append(warnings, item.What+": "+item.Causes[0].Why.Message+". The hub keeps retrying")
		}
	}
	return warnings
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
