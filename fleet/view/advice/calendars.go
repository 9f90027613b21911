// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// withoutCalendar returns an item for the clusters of a policy that lack a calendar, even before a release waits.
func (a advisor) withoutCalendar(p *fleetv1.RolloutPolicy, listed []Item) []Item {
	if a.Lacks(model.KindCalendar) {
		return nil
	}
	s, calendars := a.subjectOf(p), a.In(p.Namespace).Calendars
	var all []Cause
	for _, wc := range a.Series(p).WithoutCalendar() {
		if slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) }) {
			continue
		}
		s.clusters = append(s.clusters, unplanned(wc))
		all = append(all, Cause{wc.Path(), action(policy.ReasonNoCalendar, model.WhyNoCalendar(p, calendars), nil)})
	}
	if len(all) == 0 {
		return nil
	}
	return []Item{s.item(policy.ReasonNoCalendar, "policy "+s.label()+" has no maintenance window for "+text.Count(len(all), "cluster"), all...)}
}

// unplanned stands for a cluster without an upgrade in the steps that lead to its management cluster.
func unplanned(wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	return &fleetv1.ClusterUpgrade{
		Namespace: wc.Namespace,
		Spec:      fleetv1.ClusterUpgradeSpec{ManagementCluster: wc.Spec.ManagementCluster, Cluster: wc.Spec.Cluster},
	}
}

// editCalendar opens the calendars of a policy and its rollout, unless one is missing.
func editCalendar(s subject) []Step {
	names := slices.Concat(s.ownPolicy().Spec.Calendars, s.ownPolicy().Spec.CalendarsByCluster)
	for _, c := range s.Fleet(s.Rollout(s.namespace, s.rollout)).Calendars {
		if c.Name != "" {
			names = append(names, c.Name)
		}
	}
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	for _, name := range names {
		if !slices.ContainsFunc(s.Calendars, func(c *fleetv1.MaintenanceCalendar) bool { return c.Namespace == s.namespace && c.Name == name }) {
			return kubectl("apply the manifest of MaintenanceCalendar "+name, "apply", nil, "-f", "…")
		}
	}
	return stepsIf(len(names) > 0, kubectl("change the calendar", "edit", append([]string{"maintenancecalendar"}, names...))...)
}
