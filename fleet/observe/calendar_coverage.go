// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// SelectingCalendars returns, for each cluster, the names of the calendars whose clusterSelector matches it.
func SelectingCalendars(calendars []*fleetv1.MaintenanceCalendar, clusters []*fleetv1.WorkloadCluster) [][]string {
	x := newCalendarFinder(&Hub{Policy: &fleetv1.RolloutPolicy{}, Calendars: calendars})
	all := make([][]string, len(clusters))
	for i, wc := range clusters {
		all[i] = x.selectors(wc)
	}
	return all
}

// WithoutCalendar returns the clusters of the policy that none of its calendarsByCluster selects.
func (s Series) WithoutCalendar(calendars []*fleetv1.MaintenanceCalendar) []*fleetv1.WorkloadCluster {
	if len(s.Policy.Spec.CalendarsByCluster) == 0 {
		return nil
	}
	x := newCalendarFinder(&Hub{Policy: s.Policy, Calendars: calendars})
	return slices.DeleteFunc(s.Selected(), func(wc *fleetv1.WorkloadCluster) bool { return covers(x.byCluster, x.selectors(wc)) })
}

// WhyNoCalendar describes the labels that such a cluster lacks.
func WhyNoCalendar(p *fleetv1.RolloutPolicy, calendars []*fleetv1.MaintenanceCalendar) string {
	var problems, selectors []string
	for _, name := range p.Spec.CalendarsByCluster {
		switch cal := named(calendars, name); {
		case cal == nil:
			problems = append(problems, name+" does not exist")
		case cal.Spec.ClusterSelector == nil:
			problems = append(problems, name+" has no clusterSelector")
		default:
			selectors = append(selectors, name+" selects "+metav1.FormatLabelSelector(cal.Spec.ClusterSelector))
		}
	}
	return "none of calendarsByCluster selects it: " + policy.JoinNames(append(problems, selectors...))
}
