// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	calendarName, catalogName = "windows", "upstream"
	// noticeTime is how long the hub may take to see an edit.
	noticeTime = 5 * time.Second
	// windowLength leaves room for a control plane of three machines.
	windowLength = 45 * time.Minute
)

// stops is the test's own record of what forbids starts.
type stops struct {
	// opensAt is the minute of each hour at which a window opens; negative if the calendar is always open.
	opensAt    int
	exclusions []exclusion
	// pausedAt is by policy, and blockedAt by version.
	pausedAt, blockedAt map[string]time.Time
}

type exclusion struct{ createdAt, from, to time.Time }

// closed implements virtual.Judge.Closed.
func (f *randomFleet) closed(s virtual.Start) string {
	f.starts++
	now, ro := f.Clock.Now(), f.rollouts[s.Rollout]
	seen := func(at time.Time) bool { return !at.IsZero() && now.Sub(at) >= noticeTime }
	switch {
	case slices.ContainsFunc(virtual.List[*fleetv1.Freeze](f.Env), func(o *fleetv1.Freeze) bool { return seen(o.CreationTimestamp.Time) }):
		return "a Freeze is in force"
	case f.stops.opensAt >= 0 && time.Duration((now.Minute()+60-f.stops.opensAt)%60)*time.Minute >= windowLength:
		return "the window is closed"
	case slices.ContainsFunc(f.stops.exclusions, func(e exclusion) bool { return seen(e.createdAt) && !now.Before(e.from) && now.Before(e.to) }):
		return "the calendar excludes this time"
	case seen(f.stops.pausedAt[ro.policy]):
		return "policy " + ro.policy + " is paused"
	case ro.follows && seen(f.stops.blockedAt[s.Version]):
		return "the catalog blocks " + s.Version
	}
	return ""
}

// drawStops gives a quarter of the fleets a window in each hour.
func (f *randomFleet) drawStops() {
	f.stops = stops{opensAt: -1, pausedAt: map[string]time.Time{}, blockedAt: map[string]time.Time{}}
	if f.oneIn(4, "windows") {
		f.stops.opensAt = oneOf(f, "opens at", 0, 5, 28, 33, 48)
		f.note("a window of %s opens at minute %d", windowLength, f.stops.opensAt)
	}
	f.Create(&fleetv1.MaintenanceCalendar{ObjectMeta: metav1.ObjectMeta{Name: calendarName}, Spec: f.stops.calendar()})
}

func (s stops) calendar() fleetv1.MaintenanceCalendarSpec {
	schedule, length := "0 0 * * *", 25*time.Hour
	if s.opensAt >= 0 {
		schedule, length = fmt.Sprintf("%d * * * *", s.opensAt), windowLength
	}
	spec := fleetv1.MaintenanceCalendarSpec{
		Windows: []fleetv1.CalendarWindow{{Schedule: new(fleetv1.Schedule(schedule)), Duration: &metav1.Duration{Duration: length}}},
	}
	moment := func(t time.Time) *fleetv1.CalendarMoment { return new(fleetv1.CalendarMoment(t.Format(time.RFC3339))) }
	for _, e := range s.exclusions {
		spec.Exclusions = append(spec.Exclusions, fleetv1.CalendarExclusion{From: moment(e.from), To: moment(e.to)})
	}
	return spec
}

func (f *randomFleet) writeCalendar() {
	virtual.Edit(f.Env, calendarName, func(c *fleetv1.MaintenanceCalendar) { c.Spec = f.stops.calendar() })
}

func (f *randomFleet) stopEvents() []fleetEvent {
	events := []fleetEvent{
		{"freeze", 3, func() { f.command("freeze", "--all") }},
		{"thaw", min(len(virtual.List[*fleetv1.Freeze](f.Env)), 1) * 4, func() { deleteOne[*fleetv1.Freeze](f) }},
		{"pause or unpause a policy", 2, f.with(f.policies, func(name string) { f.pausePolicy(name, f.stops.pausedAt[name].IsZero()) })},
		{"close the window", 3, func() {
			from := f.Clock.Now().Truncate(time.Second).Add(oneOf(f, "in", 0, time.Minute, 12*time.Minute))
			f.note("  from %s", from.Format(time.TimeOnly))
			f.stops.exclusions = append(f.stops.exclusions, exclusion{f.Clock.Now(), from, from.Add(20 * time.Minute)})
			f.writeCalendar()
		}},
	}
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		return events
	}
	return append(events,
		fleetEvent{"publish a release", 6, f.with(f.versions, func(v string) {
			f.editCatalog(func(all []fleetv1.ListedVersion) []fleetv1.ListedVersion {
				if slices.Contains(f.listed(), v) {
					return all
				}
				return append(all, fleetv1.ListedVersion{Version: v})
			})
		})},
		fleetEvent{"block a release", 10, f.with(f.listed, f.block)},
		fleetEvent{"withdraw a release", 6, f.with(f.listed, func(v string) {
			delete(f.stops.blockedAt, v)
			f.editCatalog(func(all []fleetv1.ListedVersion) []fleetv1.ListedVersion {
				return slices.DeleteFunc(all, func(l fleetv1.ListedVersion) bool { return l.Version == v })
			})
		})},
	)
}

func (f *randomFleet) pausePolicy(name string, paused bool) {
	if delete(f.stops.pausedAt, name); paused {
		f.stops.pausedAt[name] = f.Clock.Now()
	}
	virtual.Edit(f.Env, name, func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = paused })
}

// createCatalog creates the catalog unless it exists. A release of an old minor version keeps it from becoming empty.
func (f *randomFleet) createCatalog() {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		f.Create(&fleetv1.VersionCatalog{ObjectMeta: metav1.ObjectMeta{Name: catalogName}, Spec: fleetv1.VersionCatalogSpec{
			Versions: []fleetv1.ListedVersion{{Version: f.release("v1.20.0")}, {Version: f.release("v1.33.9")}},
		}})
	}
}

// listed are the releases that concern the fleet.
func (f *randomFleet) listed() (all []string) {
	for _, l := range virtual.List[*fleetv1.VersionCatalog](f.Env)[0].Spec.Versions[1:] {
		all = append(all, l.Version)
	}
	return all
}

func (f *randomFleet) editCatalog(edit func([]fleetv1.ListedVersion) []fleetv1.ListedVersion) {
	virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) { c.Spec.Versions = edit(c.Spec.Versions) })
}

func (f *randomFleet) block(version string) {
	if f.stops.blockedAt[version].IsZero() {
		f.stops.blockedAt[version] = f.Clock.Now()
	}
	f.editCatalog(func(all []fleetv1.ListedVersion) []fleetv1.ListedVersion {
		all[slices.IndexFunc(all, func(l fleetv1.ListedVersion) bool { return l.Version == version })].Blocked = true
		return all
	})
}

func (f *randomFleet) endStops() {
	for _, freeze := range virtual.List[*fleetv1.Freeze](f.Env) {
		f.Delete(freeze)
	}
	for _, name := range f.policies() {
		f.pausePolicy(name, false)
	}
	f.stops.opensAt, f.stops.exclusions = -1, nil
	f.writeCalendar()
}
