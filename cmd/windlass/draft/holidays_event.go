// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// event is the schedule of a VEVENT.
type event struct {
	start  moment
	length length
	// rule has the parts of the RRULE without UNTIL. until is the latest start, or zero.
	rule  []string
	until time.Time
	added []occurrence
	// removed and removedDates are starts and local dates in Unix seconds.
	removed, removedDates map[int64]bool
}

// event reads an event. moved are the occurrences that other events of the same UID replace.
func (r *reader) event(c *ics.ComponentBase, moved []*ics.IANAProperty) (*event, error) {
	if slices.ContainsFunc(c.GetProperties(ics.ComponentPropertyRecurrenceId), func(p *ics.IANAProperty) bool { return parameter(p, "RANGE") != "" }) {
		return nil, errors.New("RECURRENCE-ID with RANGE is not supported")
	}
	first := c.GetProperty(ics.ComponentPropertyDtStart)
	if first == nil {
		return nil, errors.New("it has no DTSTART")
	}
	start, err := r.moment(first, boundary(c, first))
	if err != nil {
		return nil, err
	}
	if r.floating = start.zone; start.allDay {
		r.floating = zoneOf(time.UTC) // distinct from utc, so that a time without a zone keeps its date
	}
	e := &event{start: start, removed: map[int64]bool{}, removedDates: map[int64]bool{}}
	return e, cmp.Or(r.readLength(e, c), r.readRule(e, c),
		eachValue(e, c.GetProperties(ics.ComponentPropertyRdate), r.add),
		eachValue(e, slices.Concat(c.GetProperties(ics.ComponentPropertyExdate), moved), r.remove))
}

// boundary returns the value of DTSTART or DTEND. Exchange may write the dates of an all-day event as local midnights.
func boundary(c *ics.ComponentBase, p *ics.IANAProperty) string {
	const midnight = "T000000"
	if strings.EqualFold(value(c, "X-MICROSOFT-CDO-ALLDAYEVENT"), "TRUE") &&
		strings.HasSuffix(value(c, ics.ComponentPropertyDtStart), midnight) && strings.HasSuffix(value(c, ics.ComponentPropertyDtEnd), midnight) {
		return strings.TrimSuffix(p.Value, midnight)
	}
	return p.Value
}

func (r *reader) readLength(e *event, c *ics.ComponentBase) (err error) {
	p := c.GetProperty(ics.ComponentPropertyDtEnd)
	if p == nil {
		e.length, err = parseLength(cmp.Or(value(c, ics.ComponentPropertyDuration), "PT0S"))
		return err
	}
	end, err := r.moment(p, boundary(c, p))
	if err != nil {
		return err
	}
	if end.allDay != e.start.allDay {
		return errors.New("DTSTART and DTEND must both be dates, or both be times")
	}
	e.length.elapsed = end.instant().Sub(e.start.instant())
	return nil
}

func (r *reader) readRule(e *event, c *ics.ComponentBase) error {
	if len(c.GetProperties(ics.ComponentPropertyRrule)) > 1 {
		return errors.New("more than one RRULE is not supported")
	}
	rule := strings.ToUpper(strings.ReplaceAll(value(c, ics.ComponentPropertyRrule), " ", ""))
	for part := range strings.SplitSeq(rule, ";") {
		switch name, text, _ := strings.Cut(part, "="); {
		case part == "", e.start.allDay && slices.Contains([]string{"BYHOUR", "BYMINUTE", "BYSECOND"}, name): // RFC 5545, 3.3.10
		case name == "UNTIL":
			if err := r.readUntil(e, text); err != nil {
				return err
			}
		default:
			e.rule = append(e.rule, part)
		}
	}
	return nil
}

func (r *reader) readUntil(e *event, text string) error {
	m, err := r.moment(&ics.IANAProperty{IANAToken: "UNTIL"}, text)
	switch {
	case err != nil, m.wall.After(lastDate):
		return err
	case e.start.allDay:
		m = r.date("UNTIL", m)
	case m.allDay:
		m = moment{wall: m.wall.Add(day - time.Second), zone: e.start.zone}
	}
	e.until = m.instant()
	return nil
}

func eachValue(e *event, properties []*ics.IANAProperty, read func(*event, *ics.IANAProperty, string) error) error {
	for _, p := range properties {
		for text := range strings.FieldsSeq(strings.ReplaceAll(p.Value, ",", " ")) {
			if err := read(e, p, text); err != nil {
				return err
			}
		}
	}
	return nil
}

// add reads a value of RDATE: a date, a time, or a period with its own end or duration.
func (r *reader) add(e *event, p *ics.IANAProperty, text string) error {
	first, last, period := strings.Cut(text, "/")
	start, err := r.moment(p, first)
	if err != nil {
		return err
	}
	length := e.length
	if strings.Contains(last, "P") {
		if length, err = parseLength(last); err != nil {
			return err
		}
	} else if period {
		end, err := r.moment(p, last)
		if err != nil {
			return err
		}
		length.days, length.elapsed = 0, end.instant().Sub(start.instant())
	}
	if e.start.allDay {
		start = r.date(p.IANAToken, start)
	} else if start.allDay {
		start = moment{wall: start.wall.Add(timeOfDay(e.start.wall)), zone: e.start.zone}
	}
	e.added = append(e.added, length.from(start))
	return nil
}

// remove reads a value of EXDATE or RECURRENCE-ID.
func (r *reader) remove(e *event, p *ics.IANAProperty, text string) error {
	switch m, err := r.moment(p, text); {
	case err != nil:
		return err
	case e.start.allDay || m.allDay:
		e.removedDates[r.date(p.IANAToken, m).wall.Unix()] = true
	default:
		e.removed[m.instant().Unix()] = true
	}
	return nil
}
