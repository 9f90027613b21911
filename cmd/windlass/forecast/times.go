// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"regexp"
	"time"
)

// shortTime matches the times in the texts of package simulate, which are in UTC and have no year.
var shortTime = regexp.MustCompile(`\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) \d\d [A-Z][a-z][a-z] \d\d:\d\d\b`)

// localTimes rewrites the short timestamps in a message with a year, in the given time zone. It infers the year from the
// weekday, which is unambiguous near the time at which the message was written.
func localTimes(message string, written time.Time, zone *time.Location) string {
	return shortTime.ReplaceAllStringFunc(message, func(stamp string) string {
		const withoutYear = "Mon 02 Jan 15:04"
		for year := written.UTC().Year() - 1; year <= written.UTC().Year()+2; year++ {
			at, err := time.Parse("2006 "+withoutYear, fmt.Sprintf("%d %s", year, stamp))
			if err == nil && at.Format(withoutYear) == stamp {
				return at.In(zone).Format(timeLayout)
			}
		}
		return stamp
	})
}

// dayOf returns the date of a time in a time zone.
func dayOf(at time.Time, zone *time.Location) string { return at.In(zone).Format(time.DateOnly) }
