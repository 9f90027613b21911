// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	calendarName, catalogName = "windows", "upstream"
	// noticeTime is how long the hub may take to see an edit.
	noticeTime = 5 * time.Second
	// closedTime is the time between two daily windows.
	closedTime = 30 * time.Minute
)

// stops is the test's own record of what forbids starts.
type stops struct {
	// closesAt is when the first window closes; zero if the policies have no calendar.
	closesAt   time.Time
	exclusions []exclusion
	// byCluster means that the calendar selects all clusters but one, which has another.
	byCluster bool
	// shortest means that the policies then name both in calendars.
	shortest bool
	// pausedAt is by policy.
	pausedAt map[string]time.Time
	catalog  catalogHistory
	// The hub cannot hold a pool while the management cluster is unreachable, or right after a restart or a failed request.
	unreachable bool
	disturbedAt time.Time
	// denied means that the management cluster denies some writes.
	denied bool
}

type exclusion struct{ createdAt, from, to time.Time }

// closed implements virtual.Judge.Closed.
func (f *randomFleet) closed(s virtual.Start) string {
	f.starts++
	why := f.stopOf(s)
	// The hub cannot hold a pool while that write is denied, so it has to require action.
	if why != "" && f.stops.denied && (f.Clock.Since(f.stops.disturbedAt) < time.Minute || f.covered()(s.Cluster, f.rollouts[s.Rollout].policy)) {
		return ""
	}
	return why
}

// stopOf returns what forbids a start, if anything does.
func (f *randomFleet) stopOf(s virtual.Start) string {
	now, ro := f.Clock.Now(), f.rollouts[s.Rollout]
	seen := func(at time.Time) bool { return !at.IsZero() && now.Sub(at) >= noticeTime }
	excludes := func(e exclusion) bool { return seen(e.createdAt) && !now.Before(e.from) && now.Before(e.to) }
	freezes := virtual.List[*fleetv1.Freeze](f.Env)
	forbids := func(o *fleetv1.Freeze) bool { return seen(o.CreationTimestamp.Time) && f.isInScope(o.Spec.Scope, s) }
	closesAt, exclusions := f.stops.closesAt, f.stops.exclusions
	if f.stops.byCluster && s.Cluster == westernCluster {
		closesAt = closesAt.Add(westernDelay)
		exclusions = nil
	}
	switch {
	case s.Unheld && (f.Hub == nil || f.stops.unreachable || now.Sub(f.stops.disturbedAt) < time.Minute):
	case slices.ContainsFunc(freezes, forbids):
		return "a Freeze is in force"
	case !s.Proposal && !now.Before(closesAt) && now.Before(closesAt.Add(closedTime)):
		return "the window is closed"
	case !s.Proposal && slices.ContainsFunc(exclusions, excludes):
		return "the calendar excludes this time"
	case seen(f.stops.pausedAt[ro.policy]):
		return "policy " + ro.policy + " is paused"
	case ro.policy == minorPolicy && seen(f.stops.pausedAt[cmp.Or(f.tiers[s.Cluster], patchPolicy)]):
		return "its patch policy is paused"
	case ro.rollback != nil && !ro.rollback.Correction: // It installs nothing from the catalog.
	case ro.declared.Catalog() != "":
		return f.catalogForbids(ro, s.Version, seen)
	}
	return ""
}

// isInScope reports whether a Freeze covers a start. That of a patch policy also covers the minor upgrade of its clusters.
func (f *randomFleet) isInScope(scope fleetv1.FreezeScope, s virtual.Start) bool {
	policies := []string{f.rollouts[s.Rollout].policy}
	if policies[0] == minorPolicy {
		policies = append(policies, cmp.Or(f.tiers[s.Cluster], patchPolicy))
	}
	switch {
	case len(scope.Policies) > 0:
		return slices.ContainsFunc(policies, func(name string) bool { return slices.Contains(scope.Policies, name) })
	case len(scope.Clusters) > 0:
		return slices.ContainsFunc(scope.Clusters, func(path string) bool { return strings.HasSuffix(path, "/"+s.Cluster) })
	}
	return true
}

// drawStops gives a third of the fleets a calendar. Its window is closed at first, or closes during the events.
func (f *randomFleet) drawStops() {
	f.stops = stops{pausedAt: map[string]time.Time{}, catalog: newCatalogHistory(), byCluster: f.settings.calendarsByCluster, shortest: f.shortest}
	if f.stops.byCluster || f.settings.finishInWindow || f.oneIn(3, "calendar") {
		f.stops.closesAt = f.Clock.Now().Add(time.Duration(oneOf(f, "closes in", -25, 13, 18, 35, 600)) * time.Minute)
		f.note("the window closes at %s for %s", f.stops.closesAt.Format(time.TimeOnly), closedTime)
		f.Create(&fleetv1.MaintenanceCalendar{Name: calendarName, Spec: f.stops.calendar()})
	}
	if f.stops.byCluster {
		f.addWesternCalendar()
	}
}

// restrict gives a policy the calendar, if there is one.
func (s stops) restrict(p *fleetv1.RolloutPolicy) {
	p.Spec.Calendars = nil
	p.Spec.CalendarsByCluster = nil
	p.Spec.AnyTime = nil
	switch {
	case len(p.Spec.PatchedBy) > 0: // It has the windows of its patch policy.
	case s.closesAt.IsZero():
		p.Spec.AnyTime = new(true)
	case s.byCluster && s.shortest:
		p.Spec.Calendars = []string{calendarName, west}
	case s.byCluster:
		p.Spec.CalendarsByCluster = []string{calendarName, west}
	default:
		p.Spec.Calendars = []string{calendarName}
	}
}

func (s stops) calendar() fleetv1.MaintenanceCalendarSpec {
	opens := s.closesAt.Add(closedTime)
	spec := fleetv1.MaintenanceCalendarSpec{Windows: []fleetv1.CalendarWindow{{
		Schedule: new(fleetv1.Schedule(fmt.Sprintf("%d %d * * *", opens.Minute(), opens.Hour()))), Duration: &metav1.Duration{Duration: 24*time.Hour - closedTime},
	}}}
	if s.byCluster {
		spec.ClusterSelector = selectRegion(east)
	}
	moment := func(t time.Time) *fleetv1.CalendarMoment { return new(fleetv1.CalendarMoment(t.Format(time.RFC3339))) }
	for _, e := range s.exclusions {
		spec.Exclusions = append(spec.Exclusions, fleetv1.CalendarExclusion{From: moment(e.from), To: moment(e.to)})
	}
	return spec
}

func (f *randomFleet) stopEvents() []fleetEvent {
	events := []fleetEvent{
		{"freeze", 3, func() { f.command("freeze", "--all") }},
		{"thaw", min(len(virtual.List[*fleetv1.Freeze](f.Env)), 1) * 4, func() { deleteOne[*fleetv1.Freeze](f) }},
		{"pause or unpause a policy", 2, f.with(f.policies, func(name string) { f.pausePolicy(name, f.stops.pausedAt[name].IsZero()) })},
	}
	if !f.stops.closesAt.IsZero() {
		events = append(events, fleetEvent{"close the window", 6, func() {
			from := f.Clock.Now().Truncate(time.Second).Add(oneOf(f, "in", 0, time.Minute, 12*time.Minute))
			f.note("  from %s", from.Format(time.TimeOnly))
			f.stops.exclusions = append(f.stops.exclusions, exclusion{f.Clock.Now(), from, from.Add(20 * time.Minute)})
			virtual.Edit(f.Env, calendarName, func(c *fleetv1.MaintenanceCalendar) { c.Spec = f.stops.calendar() })
		}})
	}
	return append(events, f.catalogEvents()...)
}

func (f *randomFleet) pausePolicy(name string, paused bool) {
	if delete(f.stops.pausedAt, name); paused {
		f.stops.pausedAt[name] = f.Clock.Now()
	}
	virtual.Edit(f.Env, name, func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = paused })
}

func (f *randomFleet) endStops() {
	if len(f.stops.catalog.deleted) > 0 {
		f.createCatalog()
	}
	for _, freeze := range virtual.List[*fleetv1.Freeze](f.Env) {
		f.Delete(freeze)
	}
	f.stops.closesAt, f.stops.exclusions = time.Time{}, nil
	for _, name := range f.policies() {
		f.pausePolicy(name, false)
		virtual.Edit(f.Env, name, f.stops.restrict)
	}
	if f.stops.byCluster { // A calendar with a selector also applies to the policies that do not name it.
		for _, c := range virtual.List[*fleetv1.MaintenanceCalendar](f.Env) {
			f.Delete(c)
		}
	}
}
