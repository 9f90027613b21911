// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"fmt"
	"strconv"
	"strings"
)

// Some schedules cannot be expressed in cron. The functions in this file suggest the RRULE that was probably intended.

// rruleForBothDays suggests an RRULE for an expression that restricts both day fields.
func rruleForBothDays(fields []string, sets []numbers) string {
	days, weekdays := sets[dayField], sets[weekdayField]
	nth := ""
	if len(days) == 7 && days[6] == days[0]+6 && days[0]%7 == 1 { // 1-7, 8-14, …
		nth = strconv.Itoa(days[0]/7 + 1)
	}
	var names []string
	for _, weekday := range weekdays {
		names = append(names, nth+rruleWeekdays[weekday])
	}
	part := "BYDAY=" + strings.Join(names, ",")
	if nth == "" {
		part = "BYMONTHDAY=" + join(days) + ";" + part
	}
	if rrule := monthlyRRule(fields, part); rrule != "" {
		return rrule
	}
	return "use rrule: RRULE:FREQ=MONTHLY;" + part + ";BYHOUR=2"
}

// rruleForLastOrNth suggests an RRULE for an expression with L, 5L or SUN#1 in a day field. It returns an empty string for others.
func rruleForLastOrNth(fields []string) string {
	weekday := strings.ToUpper(fields[weekdayField])
	switch {
	case strings.EqualFold(fields[dayField], "L") && weekday == "*":
		return monthlyRRule(fields, "BYMONTHDAY=-1")
	case fields[dayField] != "*":
		return ""
	}
	name, nth, counted := strings.Cut(weekday, "#")
	if !counted {
		var last bool
		if name, last = strings.CutSuffix(weekday, "L"); !last {
			return ""
		}
		nth = "-1"
	}
	number, problem := cronFields[weekdayField].parseNumber(name)
	n, err := strconv.Atoi(nth)
	if problem != nil || err != nil || n < -1 || n == 0 || n > 5 {
		return ""
	}
	return monthlyRRule(fields, fmt.Sprintf("BYDAY=%d%s", n, rruleWeekdays[number%7]))
}

// monthlyRRule suggests an RRULE with the months, hours and minutes of an expression. It returns an empty string if they are long lists.
func monthlyRRule(fields []string, days string) string {
	parts := []string{"use rrule: RRULE:FREQ=MONTHLY"}
	if months, problem := cronFields[monthField].parse(fields[monthField]); problem != nil {
		return ""
	} else if len(months) > 0 {
		parts = append(parts, "BYMONTH="+join(months))
	}
	parts = append(parts, days)
	for _, field := range []int{hourField, minuteField} {
		set, problem := cronFields[field].parse(fields[field])
		if problem != nil || len(set) == 0 || len(set) > 6 {
			return ""
		}
		parts = append(parts, "BY"+strings.ToUpper(cronFields[field].name)+"="+join(set))
	}
	return strings.Join(parts, ";")
}

func join(set numbers) string {
	texts := make([]string, len(set))
	for i, n := range set {
		texts[i] = strconv.Itoa(n)
	}
	return strings.Join(texts, ",")
}
