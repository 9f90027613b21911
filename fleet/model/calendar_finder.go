// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// The policy names the calendar weeknights, and the calendar eu-holidays selects eu-1 by a label. eu-1 may then start only while both are
// open. In a minor upgrade, it also keeps the calendars of its patch policy. Doubt never opens a window: a calendar with an invalid
// selector applies to every cluster.

// calendarFinder finds the calendars of each cluster: those that the policy names, and those that select the cluster.
type calendarFinder struct {
	hub    *Hub
	byName map[string]*fleetv1.MaintenanceCalendar
	own    namedCalendars
	// ofStages has the calendars of each policy in patchedBy, by its name. It is empty while patchedBy is invalid. The rollout is then
	// paused, and must not defer its clusters past their waves.
	ofStages  map[string]namedCalendars
	selecting calendarSelectors
	// stageOf returns the policy in patchedBy whose calendars a cluster keeps.
	stageOf func(*fleetv1.WorkloadCluster) *fleetv1.RolloutPolicy
	// all are the calendars that apply to at least one cluster, by key.
	all map[string]policy.Calendar
	// shared are the lists of keys that were returned, so that clusters with the same calendars share one list.
	shared map[string][]string
}

// selectingCalendar is a calendar with a clusterSelector.
type selectingCalendar struct {
	name string
	// selects is nil if the selector is invalid: the calendar then applies to every cluster.
	selects labels.Selector
}

type calendarSelectors []selectingCalendar

func selectorsOf(calendars []*fleetv1.MaintenanceCalendar) (all calendarSelectors) {
	for _, cal := range calendars {
		if cal.Spec.ClusterSelector != nil {
			selects, _ := selectorOf("spec.clusterSelector", cal.Spec.ClusterSelector, false) // The selector is nil if it is invalid.
			all = append(all, selectingCalendar{cal.Name, selects})
		}
	}
	return all
}

func newCalendarFinder(h *Hub) *calendarFinder {
	x := &calendarFinder{
		hub: h, byName: ByName(h.Calendars), all: map[string]policy.Calendar{}, shared: map[string][]string{}, stageOf: h.stageFinder(h.Policy),
		ofStages: map[string]namedCalendars{},
	}
	if h.Policy == nil {
		return x // The rollout is cancelled.
	}
	stages, _ := patchPoliciesOf(&h.Policy.Spec, h.Policies)
	for _, p := range stages {
		x.ofStages[p.Name] = namedBy(p.RolloutPolicy, h.Rollout, h.Calendars)
	}
	x.own = namedBy(h.Policy, h.Rollout, h.Calendars)
	if len(h.Policy.Spec.Calendars)+len(x.own.byCluster) == 0 && !value(h.Policy.Spec.AnyTime) && !h.Policy.HasPatchPolicies() {
		// The API server rejects a policy with neither. If one exists, it never opens
		// (invariant "No implicit widening").
		x.own.common = []string{""}
		x.all[""] = policy.Calendar{Message: noCalendar}
	}
	x.selecting = selectorsOf(h.Calendars)
	return x
}

// of returns the keys of the calendars that apply to a cluster.
func (x *calendarFinder) of(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []string {
	selecting := x.selecting.of(wc)
	stage := x.stageOf(wc)
	if why := x.whyNone(stage, selecting); wc != nil && why != "" {
		x.all[policy.NoCalendar] = policy.Calendar{Message: why}
		return []string{policy.NoCalendar}
	}
	names := slices.Concat(x.own.common, selecting)
	if stage != nil {
		names = append(names, x.ofStages[stage.Name].common...)
	}
	if wc == nil { // Its labels are unknown.
		names = slices.Concat(names, x.own.regional, x.own.byCluster)
		for _, n := range x.ofStages {
			names = slices.Concat(names, n.common, n.regional, n.byCluster)
		}
	}
	if len(names) == 0 {
		return nil
	}
	for i, name := range names {
		names[i] = x.add(name, cu, wc)
	}
	names = distinct(names)
	joined := strings.Join(names, "\n")
	if _, found := x.shared[joined]; !found {
		x.shared[joined] = names
	}
	return x.shared[joined]
}

// of returns the names of the calendars that select a cluster, which may be nil.
func (all calendarSelectors) of(wc *fleetv1.WorkloadCluster) (names []string) {
	for _, b := range all {
		matches := b.selects != nil && wc != nil && b.selects.Matches(labels.Set(wc.Labels))
		if matches || b.selects == nil {
			names = append(names, b.name)
		}
	}
	return names
}

// whyNone returns why a cluster lacks a calendar that it needs, or an empty string. stage is its policy in patchedBy, or nil.
func (x *calendarFinder) whyNone(stage *fleetv1.RolloutPolicy, selecting []string) string {
	switch {
	case !x.own.cover(selecting):
		return x.own.whyUncovered(x.hub.Calendars)
	case stage != nil && !x.ofStages[stage.Name].cover(selecting):
		return x.ofStages[stage.Name].whyUncovered(x.hub.Calendars)
	case stage == nil && len(x.ofStages) > 0:
		return "no policy of patchedBy selects it any more, so it has no maintenance window"
	}
	return ""
}

// add adds a calendar in the time zone of a cluster, and returns its key.
func (x *calendarFinder) add(name string, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) string {
	cal, key, zone := x.byName[name], name, ""
	zoned := cal != nil && cal.Spec.TimeZoneFrom == fleetv1.TimeZoneFromCluster
	if zoned {
		zone = x.zone(cu, wc)
		key += "@" + zone
	}
	if _, found := x.all[key]; found {
		return key
	}
	c := policy.Calendar{Name: name}
	switch {
	case cal == nil:
		c.Message = notFound(name, x.hub.Rollout.Namespace)
	case zoned && zone == "":
		c.Message = fmt.Sprintf("calendar %s uses the time zone of each cluster, and this cluster has none; set the annotation %s: "+
			"Europe/Berlin on the Cluster or its ManagementCluster", name, fleetv1.TimeZoneAnnotation)
	default:
		c = x.compiled(cal, zone)
	}
	x.all[key] = c
	return key
}

func (x *calendarFinder) compiled(cal *fleetv1.MaintenanceCalendar, zone string) policy.Calendar {
	c := policy.Calendar{Name: cal.Name}
	var err error
	if c.Hours, err = x.hub.Compiled.Compile(cal, zone); err == nil {
		return c
	}
	c.Hours, c.Message = nil, invalid(cal.Name, err)
	if zone == "" {
		return c
	}
	if _, inUTC := x.hub.Compiled.Compile(cal, ""); inUTC == nil {
		c.Message = fmt.Sprintf("calendar %s uses the time zone of each cluster, and the annotation %s is invalid: %v",
			cal.Name, fleetv1.TimeZoneAnnotation, err)
	}
	return c
}

// zone returns the time zone that was stored when the cluster was planned, and falls back to its current one.
func (x *calendarFinder) zone(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) string {
	return cmp.Or(cu.Spec.TimeZone, Zone(wc, x.hub.Members[cu.Spec.ManagementCluster]))
}

// Zone returns the time zone of a cluster, and falls back to that of its management cluster. It may be empty.
func Zone(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) string {
	zone := ""
	if wc != nil {
		zone = wc.Status.TimeZone
	}
	if zone == "" && mc != nil {
		zone = mc.Annotations[fleetv1.TimeZoneAnnotation]
	}
	return zone
}
