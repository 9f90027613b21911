// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// Hours is a calendar in one time zone.
type Hours struct {
	Zone string
	// Calendar is nil if it is invalid, in which case Err is set.
	Calendar *window.Calendar
	Err      error
}

// Calendar returns the status of a MaintenanceCalendar, and the next time at which it changes without an event; zero
// means never. A calendar with warnings still opens.
func Calendar(
	cal *fleetv1.MaintenanceCalendar, zones []Hours, warnings error, now time.Time,
) (s fleetv1.MaintenanceCalendarStatus, next time.Time) {
	s = *cal.Status.DeepCopy()
	s.ObservedGeneration, s.ZoneData = cal.Generation, window.ZoneData()
	s.Open, s.Until, s.Zone, s.Zones = fleetv1.CalendarIsClosed, "", "", nil
	at := metav1.NewTime(now.Truncate(time.Second))
	invalid := firstInvalid(zones)
	readable := readableOf(zones)
	for _, h := range readable {
		z, edge := zoneOf(h, now)
		s.Zones = append(s.Zones, z)
		next = policy.Earlier(next, edge)
	}
	slices.SortStableFunc(s.Zones, opensFirst)
	s.Open, s.Zone = opennessOf(s.Zones), zoneText(cal, zones)
	s.Until = fleetv1.UntilAct
	if !next.IsZero() {
		s.Until = fleetv1.UntilText(new(metav1.NewTime(next)))
	}
	s.Zones = s.Zones[:min(len(s.Zones), fleetv1.MaxZones)]
	meta.SetStatusCondition(&s.Conditions, calendarReady(cal, invalid, len(readable), warnings, at))
	return s, next
}

// firstInvalid returns the first time zone in which the calendar is invalid.
func firstInvalid(zones []Hours) *Hours {
	for i := range zones {
		if zones[i].Err != nil {
			return &zones[i]
		}
	}
	return nil
}

func readableOf(zones []Hours) []Hours {
	return slices.DeleteFunc(slices.Clone(zones), func(h Hours) bool { return h.Err != nil || h.Calendar == nil })
}

func calendarReady(
	cal *fleetv1.MaintenanceCalendar, invalid *Hours, readable int, warnings error, at metav1.Time,
) metav1.Condition {
	c := metav1.Condition{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AcceptedReason,
		ObservedGeneration: cal.Generation, LastTransitionTime: at,
	}
	why := cal.Spec.WhyUnknown()
	switch {
	case why != "":
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnknownFieldReason, fleetv1.Bound(why+"; it is closed")
	case invalid != nil:
		c.Status, c.Reason = metav1.ConditionFalse, fleetv1.InvalidReason
		c.Message = fleetv1.Bound(fmt.Sprintf("it is closed: %v", invalid.Err))
		if readable > 0 {
			c.Message = fleetv1.Bound(fmt.Sprintf("in time zone %q it is closed: %v", invalid.Zone, invalid.Err))
		}
	case warnings != nil:
		c.Message = fleetv1.Bound("careful: " + warnings.Error())
	case readable == 0:
		c.Message = "it uses the time zone of each cluster, and no cluster has one yet"
	}
	return c
}

// zoneOf returns the status of a calendar in one time zone, and the next time at which it opens or closes.
func zoneOf(h Hours, now time.Time) (z fleetv1.CalendarZone, edge time.Time) {
	z = fleetv1.CalendarZone{TimeZone: h.Zone, Open: h.Calendar.Open(now)}
	if closes, is := h.Calendar.ClosesAt(now); is {
		z.ClosesAt, edge = new(metav1.NewTime(closes)), closes
	}
	for _, span := range window.NewSet(h.Calendar).Openings(now, fleetv1.MaxOpenings) {
		if !z.Open {
			edge = policy.Earlier(edge, span.Start)
		}
		opening := fleetv1.CalendarOpening{
			OpensAt: metav1.NewTime(span.Start), Local: model.WindowText(span, h.Calendar.Location()),
		}
		if !span.End.IsZero() {
			opening.ClosesAt = new(metav1.NewTime(span.End))
		}
		z.Next = append(z.Next, opening)
	}
	return z, edge
}

// opensFirst sorts open zones first, then the others by when they open.
func opensFirst(a, b fleetv1.CalendarZone) int {
	rank := func(z fleetv1.CalendarZone) int64 {
		switch {
		case z.Open:
			return 0
		case len(z.Next) > 0:
			return z.Next[0].OpensAt.Unix()
		}
		const never = 1 << 62
		return never
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.TimeZone, b.TimeZone))
}

func opennessOf(zones []fleetv1.CalendarZone) fleetv1.CalendarOpen {
	open := 0
	for _, z := range zones {
		if z.Open {
			open++
		}
	}
	switch {
	case open == 0:
		return fleetv1.CalendarIsClosed
	case open == len(zones):
		return fleetv1.CalendarIsOpen
	}
	return fleetv1.CalendarIsPartlyOpen
}

// zoneText returns the text of the ZONE column.
func zoneText(cal *fleetv1.MaintenanceCalendar, zones []Hours) string {
	switch {
	case cal.Spec.TimeZoneFrom == fleetv1.TimeZoneFromCluster && len(zones) != 1:
		return fmt.Sprintf("%d zones", len(zones))
	case len(zones) == 1:
		const longest = 64
		return zones[0].Zone[:min(longest, len(zones[0].Zone))]
	}
	return ""
}
