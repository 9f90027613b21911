// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

// The hub and the CLI each evaluate calendars with their own time zone data. If one of them lacks a change of the rules, a window opens
// at another time than the user expects. Different versions alone are harmless, so the windows themselves are compared.

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/window"
)

// timeZones warns of the first window in each time zone of a calendar on which the hub and this machine disagree.
func timeZones(in *Input) (all List) {
	var calendars model.Calendars
	for _, cal := range in.Calendars {
		if cal.Status.ObservedGeneration != cal.Generation {
			continue // The status describes an earlier spec.
		}
		for _, zone := range cal.Status.Zones {
			local, err := calendars.Compile(cal, zone.TimeZone)
			if err != nil {
				all = append(all, about(in.name("calendar", cal), "its windows were not compared with those of the hub: "+err.Error())...)
				continue
			}
			onHub, here, differ := firstDifference(zone.Next, window.NewSet(local))
			if !differ {
				continue
			}
			all = append(all, about(in.name("calendar", cal), fmt.Sprintf("a window in %s is %s on the hub (time zone data %s), but %s on this machine (%s). "+
				"The hub's time applies. If its data is older, upgrade the hub, or rebuild it with make deploy ZONEINFO=<directory with newer data>. "+
				"Otherwise update the tzdata package of this machine",
				zone.TimeZone, model.WindowText(onHub, time.UTC), cal.Status.ZoneData,
				cmp.Or(model.WindowText(here, time.UTC), "absent"), window.ZoneData()))...)
		}
	}
	return all
}

// firstDifference returns the first window of the hub that this machine does not have, and the nearest one that it has, if any.
func firstDifference(reported []fleetv1.CalendarOpening, local window.Set) (onHub, here window.Span, differ bool) {
	const largestShift = 3 * time.Hour
	for _, opening := range reported {
		onHub = window.Span{Start: opening.OpensAt.Time, End: fleetv1.Instant(opening.ClosesAt)}
		next := local.Openings(onHub.Start.Add(-time.Second), 1)
		if len(next) > 0 && next[0].Start.Equal(onHub.Start) && next[0].End.Equal(onHub.End) {
			continue
		}
		if near := slices.Concat(next, local.Openings(onHub.Start.Add(-largestShift), fleetv1.MaxOpenings)); len(near) > 0 {
			here = slices.MinFunc(near, func(a, b window.Span) int {
				return cmp.Compare(a.Start.Sub(onHub.Start).Abs(), b.Start.Sub(onHub.Start).Abs())
			})
		}
		return onHub, here, true
	}
	return window.Span{}, window.Span{}, false
}
