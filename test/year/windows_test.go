// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// isOpen reports whether the calendar of a cluster's region has a window at some time. It shares no code with the hub, and reads only
// weekly schedules.
func (f *fleet) isOpen(c *cluster, at time.Time) bool {
	for _, calendar := range virtual.List[*fleetv1.MaintenanceCalendar](f.Env) {
		if calendar.Name != c.region {
			continue
		}
		local := at.In(f.zoneOf(c))
		for _, w := range calendar.Spec.Windows {
			var minute, hour, weekday int
			if _, err := fmt.Sscanf(string(*w.Schedule)+"\n", "%d %d * * %d\n", &minute, &hour, &weekday); err != nil {
				f.fail("calendar %s has the schedule %q: %v", calendar.Name, *w.Schedule, err)
			}
			daysAgo := (int(local.Weekday()) - weekday + 7) % 7
			opens := time.Date(local.Year(), local.Month(), local.Day()-daysAgo, hour, minute, 0, 0, local.Location())
			if (period{opens, opens.Add(w.Duration.Duration)}).contains(at) {
				return true
			}
		}
	}
	return false
}

// zones caches the time zones by region, since loading one reads a file.
var zones = map[string]*time.Location{}

func (f *fleet) zoneOf(c *cluster) *time.Location {
	for _, r := range regions {
		if zones[r.name] != nil {
			continue
		}
		zone, err := time.LoadLocation(r.zone)
		if err != nil {
			f.t.Fatal(err)
		}
		zones[r.name] = zone
	}
	return zones[c.region]
}
