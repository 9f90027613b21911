// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"iter"
	"slices"
)

// frequency is the length of the periods of a rule.
type frequency int

const (
	daily frequency = iota
	weekly
	monthly
	yearly
)

// rule defines the local dates and times at which a recurrence starts. Cron expressions and RRULEs are both converted to rules,
// so that they give the same result.
type rule struct {
	freq frequency
	// interval is 1 if every period counts, 2 if every other one does, and so on. It is counted from the period that
	// contains anchor. Earlier periods do not count.
	interval int64
	anchor   int64
	// weekStart is the first day of the week. 0 is Sunday.
	weekStart int
	// These limit the dates of a period. An empty list does not limit anything.
	months    numbers
	monthDays numbers
	yearDays  numbers
	weeks     numbers
	weekdays  numbers
	nth       []nthWeekday
	// times are seconds of the day, sorted.
	times []int64
	// positions select occurrences within a period. 1 is the first, -1 the last.
	positions []int
}

// numbers is a set in which -1 stands for the last number, -2 for the one before it.
type numbers []int

// has reports whether n is in the set. last is the last number, which -1 stands for.
func (s numbers) has(n, last int) bool { return slices.Contains(s, n) || slices.Contains(s, n-last-1) }

// allows reports whether the set has n, or is empty. A part that a rule omits, such as BYMONTH, restricts nothing.
func (s numbers) allows(n, last int) bool { return len(s) == 0 || s.has(n, last) }

// nthWeekday is for example the second Monday of a month or year. A negative n counts from the end.
type nthWeekday struct{ n, weekday int }

func (d nthWeekday) matches(weekday, day, length int) bool {
	if d.weekday != weekday {
		return false
	}
	if d.n > 0 {
		return (day-1)/7+1 == d.n
	}
	return (length-day)/7+1 == -d.n
}

// dates yields each date of the rule from first to last, with its times.
func (r *rule) dates(first, last int64) iter.Seq2[int64, []int64] {
	return func(visit func(int64, []int64) bool) {
		for day := first; day <= last; {
			begin, end, active := r.period(day)
			switch {
			case !active:
			case len(r.positions) > 0:
				if !r.eachPosition(begin, end, first, last, visit) {
					return
				}
			case !r.eachDate(day, min(end, last+1), visit):
				return
			}
			day = end
		}
	}
}

// eachDate visits the dates from day until before end, which are in one period that counts.
func (r *rule) eachDate(day, end int64, visit func(int64, []int64) bool) bool {
	for ; day < end; day++ {
		if r.matches(day) && !visit(day, r.times) {
			return false
		}
	}
	return true
}

// eachPosition visits the occurrences of a period that positions select.
func (r *rule) eachPosition(begin, end, first, last int64, visit func(int64, []int64) bool) bool {
	var dates []int64
	r.eachDate(begin, end, func(day int64, _ []int64) bool {
		dates = append(dates, day)
		return true
	})
	perDate := len(r.times)
	var picked []int
	for _, position := range r.positions {
		if position < 0 {
			position += len(dates)*perDate + 1
		}
		if position >= 1 && position <= len(dates)*perDate {
			picked = append(picked, position-1)
		}
	}
	slices.Sort(picked)
	picked = slices.Compact(picked)
	for i := 0; i < len(picked); {
		date := picked[i] / perDate
		var times []int64
		for ; i < len(picked) && picked[i]/perDate == date; i++ {
			times = append(times, r.times[picked[i]%perDate])
		}
		day := dates[date]
		if day >= first && day <= last && !visit(day, times) {
			return false
		}
	}
	return true
}

// period returns the first day of the period that contains a day, the day after its last one, and whether it counts.
func (r *rule) period(day int64) (begin, end int64, active bool) {
	var index int64
	switch r.freq {
	case daily:
		begin, end, index = day, day+1, day-r.anchor
	case weekly:
		begin = r.weekOf(day)
		end, index = begin+7, (begin-r.weekOf(r.anchor))/7
	case monthly:
		date, anchor := dateOf(day), dateOf(r.anchor)
		begin = day - int64(date.day-1)
		end = begin + int64(date.monthLength)
		index = int64((date.year-anchor.year)*12 + date.month - anchor.month)
	case yearly:
		date := dateOf(day)
		begin = day - int64(date.yearDay-1)
		end, index = begin+int64(date.yearLength), int64(date.year-dateOf(r.anchor).year)
	}
	return begin, end, index >= 0 && index%r.interval == 0
}

// weekOf returns the first day of the week.
func (r *rule) weekOf(day int64) int64 { return day - int64((weekdayOf(day)-r.weekStart+7)%7) }

// matches reports whether a date belongs to the rule. The interval and positions are not checked here.
func (r *rule) matches(day int64) bool {
	if len(r.nth) == 0 && len(r.weekdays) > 0 && !slices.Contains(r.weekdays, weekdayOf(day)) {
		return false // most days end here, without computing their date
	}
	date := dateOf(day)
	return r.months.allows(date.month, 12) &&
		r.monthDays.allows(date.day, date.monthLength) &&
		r.yearDays.allows(date.yearDay, date.yearLength) &&
		r.onWeekday(date) &&
		(len(r.weeks) == 0 || r.inWeek(day))
}

func (r *rule) onWeekday(d date) bool {
	if len(r.weekdays) == 0 && len(r.nth) == 0 {
		return true
	}
	if slices.Contains(r.weekdays, d.weekday) {
		return true
	}
	day, length := d.day, d.monthLength
	if r.freq == yearly && len(r.months) == 0 {
		day, length = d.yearDay, d.yearLength
	}
	return slices.ContainsFunc(r.nth, func(n nthWeekday) bool { return n.matches(d.weekday, day, length) })
}

// inWeek reports whether the number of the week is in the rule. Week 1 is the first one with at least four days in
// the year.
func (r *rule) inWeek(day int64) bool {
	middle := r.weekOf(day) + 3
	year := dateOf(middle)
	number := (year.yearDay-1)/7 + 1
	// A week belongs to the year that its fourth day is in.
	lastMiddle := r.weekOf(dayOf(year.year, 12, 31)) + 3
	if dateOf(lastMiddle).year != year.year {
		lastMiddle -= 7
	}
	return r.weeks.has(number, (dateOf(lastMiddle).yearDay-1)/7+1)
}
