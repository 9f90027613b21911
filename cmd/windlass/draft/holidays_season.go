// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// asParts splits an all-day series that is too long for one exclusion into consecutive yearly ones. It returns nil if they
// would not cover exactly the same days.
func (s series) asParts(total time.Duration) (all []converted) {
	if !s.start.allDay || total > 366*day {
		return nil
	}
	first := s
	first.extra = nil
	all = first.asRule(window.MaxDuration)
	for offset := window.MaxDuration; offset < total; offset += window.MaxDuration {
		part, exact := s.shifted(offset, true)
		if !exact {
			part, exact = s.shifted(offset, false)
		}
		if !exact {
			return nil
		}
		all = append(all, part.asRule(min(window.MaxDuration, total-offset))...)
	}
	return append(all, s.asDates(s.extra)...)
}

// shifted returns a yearly series that starts later by an offset, and whether that holds for every occurrence. Days of the year
// are counted from its start or from its end, since only one of the two is unaffected by leap days.
func (s series) shifted(offset time.Duration, fromEnd bool) (series, bool) {
	first, last := s.regular[0].wall.Add(offset), s.regular[len(s.regular)-1].wall.Add(offset)
	e := &event{start: moment{first, utc, true}, rule: s.shiftedRule(offset, fromEnd), removed: map[int64]bool{}}
	if !s.endless {
		e.until = last
	}
	for _, o := range s.skipped {
		e.removed[o.wall.Add(offset).Unix()] = true
	}
	part, err := e.expand(first, last.Add(-day))
	return part, err == nil && slices.EqualFunc(s.regular, part.regular, func(a, b occurrence) bool { return a.wall.Add(offset).Equal(b.wall) })
}

func (s series) shiftedRule(offset time.Duration, fromEnd bool) []string {
	var days, weekdays []string
	for _, o := range s.regular {
		date := o.wall.Add(offset)
		number := date.YearDay()
		if fromEnd {
			number -= time.Date(date.Year(), 12, 31, 0, 0, 0, 0, time.UTC).YearDay() + 1
		}
		days, weekdays = append(days, strconv.Itoa(number)), append(weekdays, strings.ToUpper(date.Weekday().String()[:2]))
	}
	list := func(values []string) string {
		return strings.Join(slices.Compact(slices.Sorted(slices.Values(values))), ",")
	}
	rule := []string{"FREQ=YEARLY", "BYYEARDAY=" + list(days)}
	for _, part := range s.rule {
		if strings.HasPrefix(part, "BYDAY=") {
			rule = append(rule, "BYDAY="+list(weekdays))
		} else if strings.HasPrefix(part, "INTERVAL=") && slices.Contains(s.rule, "FREQ=YEARLY") {
			rule = append(rule, part)
		}
	}
	return rule
}
