// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// zone is a time zone of the database, or one that a file defines.
type zone struct {
	name string
	// in returns a time with the offset that the zone has at that time.
	in func(time.Time) time.Time
}

var utc = zoneOf(time.UTC)

func zoneOf(location *time.Location) *zone {
	if location == nil {
		return nil
	}
	return &zone{location.String(), func(t time.Time) time.Time { return t.In(location) }}
}

func (z *zone) offset(t time.Time) time.Duration {
	_, seconds := z.in(t).Zone()
	return time.Duration(seconds) * time.Second
}

// wall returns the wall clock time at t. Wall clock times are represented as times in UTC.
func (z *zone) wall(t time.Time) time.Time { return t.UTC().Add(z.offset(t)) }

// instant is the inverse of wall. A time that is skipped or repeated has the offset before the clock change (RFC 5545, 3.3.5).
func (z *zone) instant(wall time.Time) time.Time {
	before, after := wall.Add(-z.offset(wall.Add(-day))), wall.Add(-z.offset(wall.Add(day)))
	if !before.Equal(after) && !z.wall(before).Equal(wall) && z.wall(after).Equal(wall) {
		return z.in(after)
	}
	return z.in(before)
}

// zones resolves the TZIDs of one VCALENDAR.
type zones struct {
	defined []*ics.VTimezone
	found   map[string]*zone
}

// find prefers the database for regions and Windows names, since the rules in a file may be outdated. For ambiguous names such as
// EST it prefers the file. It returns nil if neither has the zone.
func (z zones) find(id string) (found *zone, err error) {
	if found = z.found[id]; found != nil {
		return found, nil
	}
	i := slices.IndexFunc(z.defined, func(d *ics.VTimezone) bool { return value(&d.ComponentBase, ics.ComponentPropertyTzid) == id })
	location, unknown := time.LoadLocation(id)
	switch windows := ics.WindowsTimezoneToIANA(id); {
	case unknown == nil && id != "Local" && (i < 0 || strings.Contains(id, "/")):
		found = zoneOf(location)
	case windows != nil:
		found = zoneOf(windows)
	case i >= 0:
		if found, err = definedZone(id, z.defined[i]); err != nil {
			return nil, fmt.Errorf("VTIMEZONE %q: %w", id, err)
		}
	}
	z.found[id] = found
	return found, nil
}

// transition is a clock change between two fixed offsets.
type transition struct {
	at       time.Time
	from, to *time.Location
}

func definedZone(id string, definition *ics.VTimezone) (*zone, error) {
	var all []transition
	for _, observance := range definition.Components {
		some, err := transitions(&ics.ComponentBase{Properties: observance.UnknownPropertiesIANAProperties()})
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	if len(all) == 0 {
		return nil, errors.New("it has neither STANDARD nor DAYLIGHT")
	}
	slices.SortStableFunc(all, func(a, b transition) int { return a.at.Compare(b.at) })
	return &zone{id, func(t time.Time) time.Time {
		if next := sort.Search(len(all), func(i int) bool { return all[i].at.After(t) }); next > 0 {
			return t.In(all[next-1].to)
		}
		return t.In(all[0].from)
	}}, nil
}

// transitions expands a STANDARD or DAYLIGHT component, which recurs like an event.
func transitions(observance *ics.ComponentBase) ([]transition, error) {
	from, err := fixedOffset(observance, "TZOFFSETFROM")
	if err != nil {
		return nil, err
	}
	to, err := fixedOffset(observance, "TZOFFSETTO")
	if err != nil {
		return nil, err
	}
	e, err := readerIn(zoneOf(from)).event(observance, nil)
	if err != nil {
		return nil, err
	}
	e.start.wall = e.start.wall.AddDate(max(0, firstDate.Year()-e.start.wall.Year()), 0, 0) // Outlook starts in 1601
	s, err := e.expand(firstDate.Add(-day), lastDate)
	var all []transition
	for _, o := range s.all() {
		all = append(all, transition{o.start, from, to})
	}
	return all, err
}

func fixedOffset(observance *ics.ComponentBase, name ics.ComponentProperty) (*time.Location, error) {
	for _, layout := range []string{"-0700", "-070000"} {
		if t, err := time.Parse(layout, value(observance, name)); err == nil {
			return time.FixedZone(t.Zone()), nil
		}
	}
	return nil, fmt.Errorf("%s %q is not an offset such as +0100", name, value(observance, name))
}
