// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// firstDate and lastDate limit the dates of a MaintenanceCalendar.
var (
	firstDate = time.Date(1900, 1, 1, 0, 0, 0, 0, time.UTC)
	lastDate  = time.Date(2199, 12, 30, 0, 0, 0, 0, time.UTC)
)

// occurrence lasts from start until before end. wall is the start as the rule or the file specifies it.
type occurrence struct{ wall, start, end time.Time }

func (o occurrence) length() time.Duration { return o.end.Sub(o.start) }

// series has the occurrences of an event that have not ended.
type series struct {
	*event
	// regular occurrences follow from the rule, as would the skipped ones. The extra ones do not.
	regular, skipped, extra []occurrence
	// endless is set if the rule continues beyond the expanded time.
	endless bool
}

func (s series) all() []occurrence {
	all := slices.Concat(s.regular, s.extra)
	slices.SortStableFunc(all, func(a, b occurrence) int { return a.start.Compare(b.start) })
	return all
}

func (e *event) removes(o occurrence) bool {
	return e.removed[o.start.Unix()] || e.removedDates[e.start.zone.wall(o.start).Truncate(day).Unix()]
}

// expand returns the occurrences that end after from. It follows the rule up to the horizon.
func (e *event) expand(from, horizon time.Time) (series, error) {
	s, first := series{event: e}, e.length.from(e.start)
	earliest := from.Add(-max(0, first.length())).Add(-2 * day)
	if len(e.rule) > 0 && (e.until.IsZero() || e.until.After(earliest)) {
		if err := s.follow(earliest, horizon); err != nil {
			return s, err
		}
	}
	// DTSTART is an occurrence even if the rule does not match it.
	for _, o := range append([]occurrence{first}, e.added...) {
		same := func(other occurrence) bool { return o.start.Equal(other.start) && o.end.Equal(other.end) }
		if !e.removes(o) && !slices.ContainsFunc(s.regular, same) && !slices.ContainsFunc(s.extra, same) {
			s.extra = append(s.extra, o)
		}
	}
	over := func(o occurrence) bool { return !o.end.After(from) && o.start.Before(from) }
	s.regular, s.skipped, s.extra = slices.DeleteFunc(s.regular, over), slices.DeleteFunc(s.skipped, over), slices.DeleteFunc(s.extra, over)
	return s, nil
}

// follow adds the occurrences of the rule. It evaluates the rule as a window in UTC, whose starts are the wall clock times.
func (s *series) follow(earliest, horizon time.Time) error {
	rule := "DTSTART:" + s.start.wall.Format(localLayout) + "\nRRULE:" + strings.Join(s.rule, ";")
	starts, err := compile(window.Spec{Windows: []window.Recurrence{{RRule: rule, Duration: window.MinDuration}}})
	if err != nil {
		return err
	}
	if earliest.Before(s.start.wall) {
		earliest = s.start.wall.Add(-time.Second)
	}
	for next, found := starts.Next(earliest); found && !s.endless; next, found = starts.Next(next.Start) {
		switch o := s.length.from(moment{next.Start, s.start.zone, s.start.allDay}); {
		case !s.until.IsZero() && o.start.After(s.until):
			return nil
		case s.removes(o):
			s.skipped = append(s.skipped, o)
		default:
			s.regular, s.endless = append(s.regular, o), o.start.After(horizon)
		}
		if next.End.Sub(next.Start) != window.MinDuration {
			return errTooFrequent
		}
	}
	if starts.Open(earliest) && starts.Open(earliest.Add(window.MinDuration)) {
		return errTooFrequent
	}
	return nil
}

var errTooFrequent = errors.New("starts within 15 minutes of each other are not supported; use one longer event")

// compile reports problems without their position in the spec, which the user has not written.
func compile(spec window.Spec) (*window.Calendar, error) {
	calendar, _, err := window.Compile(spec)
	if problems, is := errors.AsType[window.Problems](err); is {
		for i, p := range problems {
			problems[i].Field = p.Field[strings.LastIndex(p.Field, ".")+1:]
		}
	}
	return calendar, err
}
