// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// Windows warns of the ways in which the maintenance windows of a policy do not do what its author probably expects.
func Windows(s model.Series, calendars []*fleetv1.MaintenanceCalendar, now time.Time) []string {
	return append(regionalCalendars(s, calendars), shortTimeout(s, calendars, now)...)
}

// regionalCalendars warns of calendars with selectors that a policy uses without calendarsByCluster.
func regionalCalendars(s model.Series, calendars []*fleetv1.MaintenanceCalendar) (all []string) {
	spec, clusters := &s.Policy.Spec, s.Selected()
	selecting := model.SelectingCalendars(calendars, clusters)
	var overridden, uncovered []string
	for _, cal := range calendars {
		omitsCluster := slices.ContainsFunc(selecting, func(names []string) bool { return !slices.Contains(names, cal.Name) })
		if cal.Spec.ClusterSelector != nil && slices.Contains(model.CommonCalendars(s.Policy, calendars), cal.Name) && omitsCluster {
			overridden = append(overridden, cal.Name)
		}
	}
	if len(overridden) > 0 {
		slices.Sort(overridden)
		all = append(all, fmt.Sprintf("policy %s applies each of its calendars to all its clusters, whatever its clusterSelector, and all must be open at once. "+
			"To apply each only to its own clusters, write calendarsByCluster: [%s] instead", s.Policy.Name, strings.Join(overridden, ", ")))
	}
	used := slices.Compact(slices.Sorted(slices.Values(slices.Concat(selecting...))))
	if spec.AnyTime == nil || len(used) == 0 {
		return all
	}
	for i, wc := range clusters {
		if len(selecting[i]) == 0 {
			uncovered = append(uncovered, wc.Path())
		}
	}
	which := "a cluster that no calendar selects, as after a mistyped label,"
	if slices.Sort(uncovered); len(uncovered) > 0 {
		which = policy.JoinNames(uncovered) + ", which no calendar selects,"
	}
	return append(all, fmt.Sprintf("policy %s upgrades %s at any time. To let such a cluster wait, replace anyTime with calendarsByCluster: [%s]",
		s.Policy.Name, which, strings.Join(used, ", ")))
}
