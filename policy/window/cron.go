// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// In cron, "0 2 1-7 * 0" looks like the first Sunday of the month, but matches each of the first seven days and every Sunday. A window
// that opens on the wrong day upgrades clusters when no one expects it. This parser therefore accepts only expressions with one plain
// meaning, and suggests a replacement for the others, such as an RRULE.

// cronField describes one of the five fields of a cron expression.
type cronField struct {
	name      string
	low, high int
	// highest is the highest number that can be written. It differs from high for weekdays, where 7 also means
	// Sunday.
	highest int
	// names can be written instead of numbers. The first one stands for low.
	names []string
	usage string
}

var (
	monthNames   = []string{"JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"}
	weekdayNames = []string{"SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"}
	cronFields   = []cronField{
		{name: "minute", high: 59, highest: 59, usage: "write minutes 0 to 59, for example 30"},
		{name: "hour", high: 23, highest: 23, usage: "write hours 0 to 23, for example 2"},
		{name: "day of month", low: 1, high: 31, highest: 31, usage: "write days 1 to 31, for example 15"},
		{
			name: "month", low: 1, high: 12, highest: 12, names: monthNames,
			usage: "write months 1 to 12 or JAN to DEC, for example 6",
		},
		{
			name: "day of week", high: 6, highest: 7, names: weekdayNames,
			usage: "write days 0 to 6 or SUN to SAT, for example SAT",
		},
	}
)

// These are the positions of the fields in an expression.
const (
	minuteField = iota
	hourField
	dayField
	monthField
	weekdayField
)

const (
	exampleSchedule = "0 2 * * 0"
	fixSchedule     = "write for example " + exampleSchedule
)

// parseCron reads a cron expression with five fields.
func parseCron(text string) (*rule, *Problem) {
	if problem := checkExtensions(text); problem != nil {
		return nil, problem
	}
	fields := strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || r == '\t' })
	if len(fields) != len(cronFields) {
		return nil, problemf(text, suggestFields(fields), "needs 5 fields (minute, hour, day, month, weekday), and has %d",
			len(fields))
	}
	sets := make([]numbers, len(fields))
	for i, field := range fields {
		set, problem := cronFields[i].parse(field)
		if problem == nil {
			sets[i] = set
			continue
		}
		fix := cmp.Or(rruleForLastOrNth(fields), problem.Fix)
		return nil, problemf(text, fix, "%s %q %s", cronFields[i].name, shorten(problem.Text), problem.Message)
	}
	if fields[dayField] != "*" && fields[weekdayField] != "*" {
		return nil, problemf(text, rruleForBothDays(fields, sets), "restricts day of month and day of week, and cron "+
			"opens on days that match either of them")
	}
	r := &rule{
		freq: daily, interval: 1, anchor: firstDay,
		months: sets[monthField], monthDays: sets[dayField], weekdays: sets[weekdayField],
	}
	for _, hour := range cronFields[hourField].all(sets[hourField]) {
		for _, minute := range cronFields[minuteField].all(sets[minuteField]) {
			r.times = append(r.times, int64(hour)*3600+int64(minute)*60)
		}
	}
	if !r.occurs(firstDay) {
		return nil, problemf(text, "write another day or month", "is a date that no year has")
	}
	return r, nil
}

// checkExtensions rejects nonstandard cron extensions.
func checkExtensions(text string) *Problem {
	trimmed := strings.TrimSpace(text)
	upper := strings.ToUpper(trimmed)
	switch {
	case trimmed == "":
		return problemf(text, fixSchedule, "is empty")
	case strings.ContainsFunc(text, func(r rune) bool { return r < ' ' && r != '\t' || r > '~' }):
		return problemf(text, fixSchedule, "has a line break or another character that cron does not use")
	case strings.HasPrefix(upper, "TZ=") || strings.HasPrefix(upper, "CRON_TZ="):
		return problemf(text, "write the time zone in timeZone", "has a time zone, which a schedule cannot have")
	case strings.HasPrefix(trimmed, "@"):
		return problemf(text, "write "+cmp.Or(macros[strings.ToLower(trimmed)], exampleSchedule),
			"does not show the time of day")
	}
	return nil
}

var macros = map[string]string{
	"@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
	"@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
}

// suggestFields suggests an expression with five fields.
func suggestFields(fields []string) string {
	if len(fields) == 6 && fields[0] == "0" {
		return "write " + strings.Join(fields[1:], " ") + ", without the field for seconds"
	}
	return fixSchedule
}

// parse reads a field. An empty set means all values.
func (f cronField) parse(text string) (numbers, *Problem) {
	if text == "*" {
		return nil, nil
	}
	var set numbers
	for item := range strings.SplitSeq(text, ",") {
		values, problem := f.parseItem(item)
		if problem != nil {
			return nil, problem
		}
		set = append(set, values...)
	}
	slices.Sort(set)
	return slices.Compact(set), nil
}

// parseItem reads a number, a range or *, with or without a step.
func (f cronField) parseItem(text string) (numbers, *Problem) {
	if problem := f.checkSpecialCharacters(text); problem != nil {
		return nil, problem
	}
	span, step, stepped := strings.Cut(text, "/")
	low, high, ranged, problem := f.parseRange(span)
	if problem != nil {
		return nil, problem
	}
	if problem := f.checkRange(text, low, high, ranged); problem != nil {
		return nil, problem
	}
	by := 1
	if stepped {
		if span != "*" && !ranged {
			return nil, problemf(text, fmt.Sprintf("write %d-%d/%s", low, f.high, step), "has a step without a range")
		}
		var err error
		if by, err = parseDigits(step); err != nil || by < 1 || by > high-low && by > 1 {
			return nil, problemf(text, fmt.Sprintf("write a step from 1 to %d", max(1, high-low)),
				"has a step that is 0 or larger than its range")
		}
	}
	var set numbers
	for n := low; n <= high; n += by {
		set = append(set, n%(f.high+1))
	}
	return set, nil
}

// parseRange reads a number, a range or *.
func (f cronField) parseRange(text string) (low, high int, ranged bool, problem *Problem) {
	if text == "*" {
		return f.low, f.high, false, nil
	}
	first, last, ranged := strings.Cut(text, "-")
	if low, problem = f.parseNumber(first); problem != nil || !ranged {
		return low, low, false, problem
	}
	high, problem = f.parseNumber(last)
	return low, high, true, problem
}

// checkSpecialCharacters rejects nonstandard special characters.
func (f cronField) checkSpecialCharacters(text string) *Problem {
	upper := strings.ToUpper(text)
	switch {
	case text == "":
		return problemf(text, f.usage, "is an empty item in a list")
	case strings.Contains(text, "#"):
		return problemf(text, "use rrule with BYDAY, for example BYDAY=1SU",
			"counts the weekdays of a month, which cron cannot do")
	case text == "?":
		return problemf(text, "write *", "is not standard cron")
	case upper == "L" || strings.HasSuffix(upper, "L") && len(upper) <= 4 && upper != "JUL":
		return problemf(text, "use rrule with BYMONTHDAY=-1 or with BYDAY, for example BYDAY=-1SU",
			"means the last day, which cron cannot do")
	case strings.HasSuffix(upper, "W"):
		return problemf(text, "use rrule with BYSETPOS", "means the nearest weekday, which cron cannot do")
	case strings.HasPrefix(upper, "H") || upper == "R":
		return problemf(text, f.usage, "means a random time, which is not supported")
	}
	return nil
}

// parseNumber reads a number or a name.
func (f cronField) parseNumber(text string) (int, *Problem) {
	for i, name := range f.names {
		if strings.EqualFold(name, text) {
			return f.low + i, nil
		}
	}
	n, err := parseDigits(text)
	if err != nil {
		return 0, problemf(text, f.usage, "is not valid")
	}
	if n < f.low || n > f.highest {
		return 0, problemf(text, f.usage, "is out of range")
	}
	return n, nil
}

// checkRange rejects ranges that end before they start, and ranges with 7 for Sunday.
func (f cronField) checkRange(text string, low, high int, ranged bool) *Problem {
	const with7 = "has 7 for Sunday in a range, where it is not allowed"
	switch {
	case !ranged:
		return nil
	case low > f.high: // 7-2
		return problemf(text, "write "+rangeText(f.low, high), with7)
	case high > f.high && low <= f.low+1: // 0-7, 1-7
		return problemf(text, "write * for every day, or for example 1-6,0", with7)
	case high > f.high: // 5-7
		return problemf(text, "write "+rangeText(low, f.high)+",0", with7)
	case low > high:
		return problemf(text, "write "+rangeText(low, f.high)+","+rangeText(f.low, high),
			"is a range that ends before it starts")
	}
	return nil
}

func rangeText(low, high int) string {
	if low == high {
		return strconv.Itoa(low)
	}
	return fmt.Sprintf("%d-%d", low, high)
}

// all returns the numbers of a set, in which empty means all.
func (f cronField) all(set numbers) numbers {
	if len(set) > 0 {
		return set
	}
	for n := f.low; n <= f.high; n++ {
		set = append(set, n)
	}
	return set
}

// parseDigits reads a number of one or two digits.
func parseDigits(text string) (int, error) {
	if len(text) > 2 || strings.TrimLeft(text, "0123456789") != "" {
		return 0, strconv.ErrSyntax
	}
	return strconv.Atoi(text)
}
