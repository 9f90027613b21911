// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

const (
	day         = 24 * time.Hour
	dateLayout  = "20060102"
	localLayout = "20060102T150405"
	utcLayout   = localLayout + "Z"
)

// moment is a wall clock time in a zone, or a date at midnight UTC.
type moment struct {
	wall   time.Time
	zone   *zone
	allDay bool
}

func (m moment) instant() time.Time { return m.zone.instant(m.wall) }

// reader reads the properties of one event.
type reader struct {
	find func(id string) (*zone, error)
	// calendar is the zone of the MaintenanceCalendar, and floating that of times without a zone. Both may be nil.
	calendar, floating *zone
	notes              []string
}

// readerIn returns a reader that takes all local times to be in one zone.
func readerIn(z *zone) *reader {
	return &reader{find: func(string) (*zone, error) { return z, nil }, floating: z}
}

func parameter(p *ics.IANAProperty, name string) string {
	for key, values := range p.ICalParameters {
		if strings.EqualFold(key, name) {
			return strings.Join(values, ",")
		}
	}
	return ""
}

// moment reads one value of a property.
func (r *reader) moment(p *ics.IANAProperty, value string) (m moment, err error) {
	layout, id := localLayout, parameter(p, "TZID")
	switch m.zone = r.floating; {
	case len(value) < len(localLayout):
		layout, m.zone, m.allDay = dateLayout, utc, true
	case strings.HasSuffix(value, "Z"):
		layout, m.zone = utcLayout, utc
	case id != "":
		if m.zone, err = r.find(id); err != nil {
			return m, err
		}
		if m.zone == nil {
			return m, fmt.Errorf("the time zone %q of %s is not known", id, p.IANAToken)
		}
	case m.zone == nil:
		return m, fmt.Errorf("%s has no time zone; specify one with --zone", p.IANAToken)
	}
	if m.wall, err = time.Parse(layout, value); err != nil {
		return m, fmt.Errorf("%s %q is not a date or time such as 20261224 or 20261224T180000Z", p.IANAToken, value)
	}
	return m, nil
}

// date returns the date that a time stands for in an all-day event. A time in UTC is the start of that date (Exchange) or its
// last minute, in the author's time zone, which the file does not name.
func (r *reader) date(name string, m moment) moment {
	if m.zone != utc || m.allDay {
		return moment{m.wall.Truncate(day), utc, true}
	}
	midnight, shift := m.wall, time.Duration(0)
	if midnight.Minute()%15 == 14 {
		midnight, shift = midnight.Truncate(time.Minute).Add(time.Minute), -day
	}
	if r.calendar != nil && timeOfDay(r.calendar.wall(midnight)) == 0 {
		return moment{r.calendar.wall(midnight).Add(shift), utc, true}
	}
	// From 10:00 to 12:00 UTC it is midnight on both sides of the date line. Hawaii and New Zealand are the likely origins.
	const easternmost = 13*time.Hour + 45*time.Minute
	date := midnight.Add(easternmost).Truncate(day).Add(shift)
	if clock := timeOfDay(midnight); clock >= 10*time.Hour && clock <= 12*time.Hour {
		r.notes = append(r.notes, fmt.Sprintf("has the ambiguous %s %s, which was read as %s", name, m.wall.Format(utcLayout), date.Format(time.DateOnly)))
	}
	return moment{date, utc, true}
}

func timeOfDay(wall time.Time) time.Duration { return wall.Sub(wall.Truncate(day)) }

// length is a number of calendar days, which clock changes lengthen or shorten, and elapsed time.
type length struct {
	days    int
	elapsed time.Duration
}

var duration = regexp.MustCompile(`^\+?P(?:(\d{1,4})W)?(?:(\d{1,4})D)?(?:T(?:(\d{1,5})H)?(?:(\d{1,6})M)?(?:(\d{1,8})S)?)?$`)

func parseLength(text string) (length, error) {
	parts := duration.FindStringSubmatch(text)
	if parts == nil {
		return length{}, fmt.Errorf("DURATION %q is not a duration such as P1D or PT2H", text)
	}
	n := func(i int) int { number, _ := strconv.Atoi(parts[i]); return number }
	return length{7*n(1) + n(2), time.Duration(3600*n(3)+60*n(4)+n(5)) * time.Second}, nil
}

// from returns the occurrence of this length with a given start. One that starts on a date lasts whole days, and at least one.
func (l length) from(m moment) occurrence {
	o := occurrence{wall: m.wall, start: m.instant(), end: m.zone.in(m.zone.instant(m.wall.AddDate(0, 0, l.days)).Add(l.elapsed))}
	if m.allDay && !o.end.Before(o.start) {
		if o.end = o.end.Add(day - 1).Truncate(day); o.end.Equal(o.start) {
			o.end = o.start.Add(day)
		}
	}
	return o
}
