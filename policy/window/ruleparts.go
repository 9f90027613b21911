// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// maxTimesPerDay limits the number of starts on one day.
const maxTimesPerDay = 24 * 60

// listParts are the parts of an RRULE that are lists of numbers, with their limits. negative allows counting from the end.
var listParts = map[string]struct {
	low, high int
	negative  bool
}{
	"BYMONTH":    {low: 1, high: 12},
	"BYWEEKNO":   {low: 1, high: 53, negative: true},
	"BYYEARDAY":  {low: 1, high: 366, negative: true},
	"BYMONTHDAY": {low: 1, high: 31, negative: true},
	"BYHOUR":     {high: 23},
	"BYMINUTE":   {high: 59},
	"BYSECOND":   {high: 59},
	"BYSETPOS":   {low: 1, high: 366, negative: true},
}

const fixPart = "write only FREQ, INTERVAL, COUNT, UNTIL, WKST, BYMONTH, BYWEEKNO, BYYEARDAY, BYMONTHDAY, BYDAY, " +
	"BYHOUR, BYMINUTE, BYSECOND and BYSETPOS"

// ruleParts are the parts of an RRULE, such as FREQ=DAILY.
type ruleParts struct {
	value string
	// text contains all parts by their name.
	text      map[string]string
	freq      frequency
	interval  int
	count     int
	weekStart int
	lists     map[string]numbers
	weekdays  numbers
	nth       []nthWeekday
}

// parseParts reads the value of an RRULE.
func parseParts(value string) (ruleParts, *Problem) {
	p := ruleParts{value: value, text: map[string]string{}, lists: map[string]numbers{}, interval: 1, weekStart: 1}
	for part := range strings.SplitSeq(strings.ToUpper(value), ";") {
		name, text, found := strings.Cut(part, "=")
		if !found || text == "" {
			return p, problemf(part, "write parts as NAME=value, with semicolons between them", "has no name or no value")
		}
		if _, twice := p.text[name]; twice {
			return p, problemf(part, "remove one of them", "is a second %s", name)
		}
		p.text[name] = text
		if problem := p.read(name, text); problem != nil {
			problem.Text = part
			return p, problem
		}
	}
	if p.text["FREQ"] == "" {
		return p, problemf(value, "add FREQ=DAILY, WEEKLY, MONTHLY or YEARLY", "has no FREQ")
	}
	return p, p.check()
}

func (p *ruleParts) read(name, text string) (problem *Problem) {
	switch name {
	case "FREQ":
		p.freq, problem = parseFrequency(text)
	case "INTERVAL":
		p.interval, problem = positive(text)
	case "COUNT":
		p.count, problem = positive(text)
	case "UNTIL":
	case "WKST":
		if p.weekStart = slices.Index(rruleWeekdays, text); p.weekStart < 0 {
			return problemf(text, "write "+strings.Join(rruleWeekdays, ", "), "is not a weekday")
		}
	case "BYDAY":
		problem = p.readWeekdays(text)
	default:
		problem = p.readList(name, text)
	}
	return problem
}

func parseFrequency(text string) (frequency, *Problem) {
	switch text {
	case "DAILY":
		return daily, nil
	case "WEEKLY":
		return weekly, nil
	case "MONTHLY":
		return monthly, nil
	case "YEARLY":
		return yearly, nil
	case "HOURLY", "MINUTELY", "SECONDLY":
		return 0, problemf(text, "write FREQ=DAILY with BYHOUR and BYMINUTE", "is not supported")
	}
	return 0, problemf(text, "write DAILY, WEEKLY, MONTHLY or YEARLY", "is not a frequency")
}

func positive(text string) (int, *Problem) {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > 99999 || text[0] == '+' {
		return 0, problemf(text, "write a number from 1 to 99999", "is out of range")
	}
	return n, nil
}

func (p *ruleParts) readList(name, text string) *Problem {
	limits, known := listParts[name]
	if !known {
		return problemf(text, fixPart, "is not supported in an RRULE")
	}
	fix := fmt.Sprintf("write numbers from %d to %d", limits.low, limits.high)
	if limits.negative {
		fix += fmt.Sprintf(", or from -%d to -1 to count from the end", limits.high)
	}
	for item := range strings.SplitSeq(text, ",") {
		n, err := strconv.Atoi(item)
		size := n
		if limits.negative {
			size = max(n, -n)
		}
		if err != nil || len(item) > 4 || size < limits.low || size > limits.high {
			return problemf(text, fix, "has a value that is not a number in range")
		}
		p.lists[name] = append(p.lists[name], n)
	}
	slices.Sort(p.lists[name])
	p.lists[name] = slices.Compact(p.lists[name])
	return nil
}

func (p *ruleParts) readWeekdays(text string) *Problem {
	const fix = "write SU, MO, TU, WE, TH, FR or SA, with a number only in a month or year, for example 1SU"
	for item := range strings.SplitSeq(text, ",") {
		cut := max(0, len(item)-2)
		count, name := item[:cut], item[cut:]
		weekday := slices.Index(rruleWeekdays, name)
		if weekday < 0 {
			return problemf(text, fix, "has a value that is not a weekday")
		}
		if count == "" {
			p.weekdays = append(p.weekdays, weekday)
			continue
		}
		n, err := strconv.Atoi(count)
		if err != nil || len(count) > 3 || n == 0 || max(n, -n) > 53 {
			return problemf(text, fix, "has a weekday with a number that is out of range")
		}
		p.nth = append(p.nth, nthWeekday{n, weekday})
	}
	return nil
}

// check rejects combinations that RFC 5545, 3.3.10, does not allow.
func (p *ruleParts) check() *Problem {
	frequency := p.text["FREQ"]
	inMonth := p.freq == monthly || p.freq == yearly && p.text["BYMONTH"] != ""
	switch {
	case p.freq != yearly && p.has("BYWEEKNO", "BYYEARDAY"):
		return problemf(p.value, "write FREQ=YEARLY", "has BYWEEKNO or BYYEARDAY, which FREQ=%s does not allow", frequency)
	case p.freq == weekly && p.has("BYMONTHDAY"):
		return problemf(p.value, "write FREQ=MONTHLY", "has BYMONTHDAY, which FREQ=WEEKLY does not allow")
	case len(p.nth) > 0 && (p.freq == daily || p.freq == weekly || p.has("BYWEEKNO")):
		return problemf(p.value, "write FREQ=MONTHLY without BYWEEKNO",
			"has BYDAY=%s, and its number needs a month or year", p.text["BYDAY"])
	case inMonth && slices.ContainsFunc(p.nth, func(d nthWeekday) bool { return max(d.n, -d.n) > 5 }):
		return problemf(p.value, "write a number from 1 to 5, or from -5 to -1",
			"has BYDAY=%s, and no month has so many weeks", p.text["BYDAY"])
	case p.text["BYSETPOS"] != "" && !p.hasChoice():
		return problemf(p.value, "add BYDAY or another BY part", "has BYSETPOS, but nothing to choose from")
	}
	return nil
}

// has reports whether at least one of the parts is there.
func (p *ruleParts) has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return p.text[name] != "" })
}

// hasChoice reports whether BYSETPOS has something to choose from.
func (p *ruleParts) hasChoice() bool {
	return p.has("BYDAY", "BYMONTH", "BYWEEKNO", "BYYEARDAY", "BYMONTHDAY", "BYHOUR", "BYMINUTE", "BYSECOND")
}

// rule converts the parts to a rule. Omitted values are taken from dtstart, if there is one.
func (p *ruleParts) rule(dtstart *int64) (*rule, *Problem) {
	if dtstart == nil {
		if problem := p.checkComplete(); problem != nil {
			return nil, problem
		}
	}
	r := &rule{
		freq: p.freq, interval: int64(p.interval), anchor: firstDay, weekStart: p.weekStart,
		months: p.lists["BYMONTH"], monthDays: p.lists["BYMONTHDAY"], yearDays: p.lists["BYYEARDAY"],
		weeks: p.lists["BYWEEKNO"], weekdays: p.weekdays, nth: p.nth, positions: p.lists["BYSETPOS"],
	}
	var clock int64
	if dtstart != nil {
		r.anchor = floorDiv(*dtstart, daySeconds)
		clock = *dtstart - r.anchor*daySeconds
		p.fillDates(r)
	}
	hours := p.listOr("BYHOUR", clock/3600)
	minutes := p.listOr("BYMINUTE", clock/60%60)
	seconds := p.listOr("BYSECOND", clock%60)
	if len(hours)*len(minutes)*len(seconds) > maxTimesPerDay {
		return nil, problemf(p.value, fmt.Sprintf("write at most %d", maxTimesPerDay), "has too many times of day")
	}
	for _, hour := range hours {
		for _, minute := range minutes {
			for _, second := range seconds {
				r.times = append(r.times, int64(hour)*3600+int64(minute)*60+int64(second))
			}
		}
	}
	return r, nil
}

func (p *ruleParts) listOr(name string, n int64) numbers {
	if list := p.lists[name]; len(list) > 0 {
		return list
	}
	return numbers{int(n)}
}

// fillDates takes the day from DTSTART if no part specifies it.
func (p *ruleParts) fillDates(r *rule) {
	first := dateOf(r.anchor)
	if p.hasDay() {
		return
	}
	switch {
	case r.freq == weekly, len(r.weeks) > 0:
		r.weekdays = numbers{first.weekday}
	case r.freq == monthly:
		r.monthDays = numbers{first.day}
	case r.freq == yearly:
		r.monthDays = numbers{first.day}
		if len(r.months) == 0 {
			r.months = numbers{first.month}
		}
	}
}

func (p *ruleParts) hasDay() bool { return p.has("BYDAY", "BYMONTHDAY", "BYYEARDAY") }

// checkComplete rejects a rule that needs a DTSTART. It is called if there is none.
func (p *ruleParts) checkComplete() *Problem {
	const fix = "add a line such as DTSTART:20261018T023000 before it"
	switch {
	case !p.has("BYHOUR"):
		return problemf(p.value, fix+", or add BYHOUR", "has no time of day")
	case p.freq != daily && !p.hasDay():
		return problemf(p.value, fix+", or add BYDAY", "does not specify a day")
	case p.count > 0 || p.interval > 1:
		return problemf(p.value, fix, "has INTERVAL or COUNT, but no DTSTART to count from")
	}
	return nil
}

// nthStart returns the local time of the nth start from first on, or math.MaxInt64 if it is after 2199.
func (r *rule) nthStart(first int64, n int) int64 {
	for day, times := range r.dates(floorDiv(first, daySeconds), lastDay) {
		for _, time := range times {
			if wall := day*daySeconds + time; wall >= first {
				n--
				if n == 0 {
					return wall
				}
			}
		}
	}
	return math.MaxInt64
}
