// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import (
	"regexp"
	"time"
)

// People read times in one format, such as "Mon 18 Jan 2027 14:45 UTC". A screen omits the parts that its reader knows.
// JSON, CSV, commands and the messages in a status have RFC 3339 instead, which WithTimes converts for a screen.
const (
	dayLayout   = "Mon 2 Jan"
	yearLayout  = " 2006"
	clockLayout = "15:04 MST"

	// obviousYear is the distance within which a day needs no year.
	obviousYear = 150 * 24 * time.Hour
)

// Time formats a time in its own zone for a text that may be read much later: "Mon 18 Jan 2027 14:45 UTC".
func Time(t time.Time) string { return Date(t) + " " + t.Format(clockLayout) }

// Date is Time without the time of day: "Mon 18 Jan 2027".
func Date(t time.Time) string { return t.Format(dayLayout + yearLayout) }

// Day is Date for a screen that is read now. It omits the year of a day that is near.
func Day(t, now time.Time) string {
	if t.Sub(now).Abs() > obviousYear {
		return Date(t)
	}
	return t.Format(dayLayout)
}

// When is Time for a screen that is read now. It omits the day if that is today, and otherwise the time of day at midnight in UTC:
// "14:45 UTC", "Mon 18 Jan 14:45 UTC", "Mon 18 Jan".
func When(t, now time.Time) string {
	_, offset := t.Zone()
	switch {
	case Date(t) == Date(now.In(t.Location())):
		return t.Format(clockLayout)
	case offset == 0 && t.Equal(t.Truncate(24*time.Hour)):
		return Day(t, now)
	}
	return Day(t, now) + " " + t.Format(clockLayout)
}

// At is When after its preposition: "at 14:45 UTC", "on Mon 18 Jan 14:45 UTC".
func At(t, now time.Time) string {
	if Date(t) == Date(now.In(t.Location())) {
		return "at " + When(t, now)
	}
	return "on " + When(t, now)
}

// timestamp matches a time in a sentence. One that follows a sign such as = or @ is a value, which a user may copy.
var timestamp = regexp.MustCompile(`(^|[\s(])(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)`)

// WithTimes rewrites the RFC 3339 times in a message as When does, in the zone of now.
func WithTimes(message string, now time.Time) string {
	return timestamp.ReplaceAllStringFunc(message, func(match string) string {
		parts := timestamp.FindStringSubmatch(match)
		t, err := time.Parse(time.RFC3339, parts[2])
		if err != nil {
			return match
		}
		return parts[1] + When(t.In(now.Location()), now)
	})
}
