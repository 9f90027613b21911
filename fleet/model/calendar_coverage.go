// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// SelectingCalendars returns, for each cluster, the names of the calendars whose clusterSelector matches it.
func SelectingCalendars(calendars []*fleetv1.MaintenanceCalendar, clusters []*fleetv1.WorkloadCluster) [][]string {
	selectors := selectorsOf(calendars)
	all := make([][]string, len(clusters))
	for i, wc := range clusters {
		all[i] = selectors.of(wc)
	}
	return all
}

// namedCalendars are the calendars that a policy names.
type namedCalendars struct {
	// common apply to each cluster.
	common []string
	// A cluster needs one of regional, and one of byCluster, that selects it, unless that list is empty.
	regional, byCluster []string
}

// namedBy returns the calendars of a policy for a Rollout, which is nil for the next one.
func namedBy(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout, calendars []*fleetv1.MaintenanceCalendar) namedCalendars {
	common, regional := p.Spec.CalendarsOf(ro, calendars)
	return namedCalendars{common: common, regional: regional, byCluster: p.Spec.CalendarsByCluster}
}

// cover reports whether a cluster has the calendars that it needs, given those that select it.
func (n namedCalendars) cover(selecting []string) bool {
	hasOneOf := func(names []string) bool {
		return len(names) == 0 || slices.ContainsFunc(selecting, func(name string) bool { return slices.Contains(names, name) })
	}
	return hasOneOf(n.regional) && hasOneOf(n.byCluster)
}

// whyUncovered describes the labels that a cluster without a calendar lacks.
func (n namedCalendars) whyUncovered(calendars []*fleetv1.MaintenanceCalendar) string {
	var parts []string
	if len(n.regional) > 0 {
		parts = append(parts, "none of calendars selects it: "+describeSelectors(n.regional, calendars))
	}
	if len(n.byCluster) > 0 {
		parts = append(parts, "none of calendarsByCluster selects it: "+describeSelectors(n.byCluster, calendars))
	}
	return strings.Join(parts, "; or ")
}

func describeSelectors(names []string, calendars []*fleetv1.MaintenanceCalendar) string {
	var problems, selectors []string
	for _, name := range names {
		switch cal := Named(calendars, name); {
		case cal == nil:
			problems = append(problems, name+" does not exist")
		case cal.Spec.ClusterSelector == nil:
			problems = append(problems, name+" has no clusterSelector")
		default:
			selectors = append(selectors, name+" selects "+metav1.FormatLabelSelector(cal.Spec.ClusterSelector))
		}
	}
	return policy.JoinNames(append(problems, selectors...))
}

// WithoutCalendar returns the clusters of the policy that need a calendar which selects them, and have none.
func (s Series) WithoutCalendar() []*fleetv1.WorkloadCluster {
	own := namedBy(s.Policy, nil, s.Calendars)
	if own.cover(nil) {
		return nil
	}
	selectors := selectorsOf(s.Calendars)
	return slices.DeleteFunc(s.Selected(), func(wc *fleetv1.WorkloadCluster) bool { return own.cover(selectors.of(wc)) })
}

// WhyNoCalendar describes the labels that such a cluster lacks.
func WhyNoCalendar(p *fleetv1.RolloutPolicy, calendars []*fleetv1.MaintenanceCalendar) string {
	return namedBy(p, nil, calendars).whyUncovered(calendars)
}

// CommonCalendars returns the calendars that a policy applies to each cluster of its next Rollout.
func CommonCalendars(p *fleetv1.RolloutPolicy, calendars []*fleetv1.MaintenanceCalendar) []string {
	return namedBy(p, nil, calendars).common
}
