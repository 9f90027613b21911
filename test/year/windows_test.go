// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"strconv"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// calendar has windows of six hours.
type calendar struct{ name, zone, schedule string }

// regions each have one window a week. Staging is in the first.
var regions = []calendar{
	{"lab", "Europe/Berlin", "0 9 * * 2"},
	{"eu", "Europe/Berlin", "0 22 * * 6"},
	{"us", "America/New_York", "0 22 * * 6"},
}

// addCalendar creates a calendar for the clusters that a label selector matches.
func (f *fleet) addCalendar(c calendar, selector string) {
	zone, err := time.LoadLocation(c.zone)
	if err != nil {
		f.t.Fatal(err)
	}
	f.zones[c.name] = zone
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {timeZone: %s,
		windows: [{schedule: %q, duration: 6h}], clusterSelector: %s}}`, c.name, c.zone, c.schedule, selector))
}

func (f *fleet) addRegionalCalendar(c calendar) {
	f.addCalendar(c, "{matchLabels: {region: "+c.name+"}}")
}

func (f *fleet) zoneOf(c *cluster) *time.Location { return f.zones[c.calendar] }

func (f *fleet) isOpen(c *cluster, at time.Time) bool { return !f.openedAt(c, at).IsZero() }

// openedAt returns the local start of the window that a cluster is in at some time, or zero. It shares no code with the hub.
func (f *fleet) openedAt(c *cluster, at time.Time) time.Time {
	for _, mc := range virtual.List[*fleetv1.MaintenanceCalendar](f.Env) {
		if mc.Name != c.calendar {
			continue
		}
		for _, w := range mc.Spec.Windows {
			opens := f.lastOpening(string(*w.Schedule), at.In(f.zoneOf(c)))
			if (period{opens, opens.Add(w.Duration.Duration)}).contains(at) {
				return opens
			}
		}
	}
	return time.Time{}
}

// lastOpening reads only daily, weekly and monthly schedules.
func (f *fleet) lastOpening(schedule string, local time.Time) time.Time {
	var minute, hour int
	var monthDay, weekday string
	if _, err := fmt.Sscanf(schedule+"\n", "%d %d %s * %s\n", &minute, &hour, &monthDay, &weekday); err != nil {
		f.fail("the schedule %q: %v", schedule, err)
	}
	matches := func(field string, n int) bool { return field == "*" || field == strconv.Itoa(n) }
	for daysAgo := range 32 {
		opens := time.Date(local.Year(), local.Month(), local.Day()-daysAgo, hour, minute, 0, 0, local.Location())
		if !opens.After(local) && matches(monthDay, opens.Day()) && matches(weekday, int(opens.Weekday())) {
			return opens
		}
	}
	f.fail("the schedule %q has had no window for a month", schedule)
	return time.Time{}
}
