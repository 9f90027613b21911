// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import (
	"fmt"
	"strings"
	"time"
)

// instantLayouts are the forms that people type, and those that the CLI prints.
var instantLayouts = []string{
	time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02T15:04:05", "2006-01-02T15:04", time.DateOnly,
	"2006-01-02 15:04:05Z07:00", "2006-01-02 15:04Z07:00", time.DateTime, "2006-01-02 15:04", "2006-01-02 15:04 MST",
	"2 Jan 2006 15:04 MST", "2 Jan 2006 15:04", "2 Jan 2006",
}

// ParseInstant reads a date or a time that a user has typed, with an optional weekday such as "Mon" before it, and returns it in UTC.
// A date means its start, and zone applies unless the value has an offset. The error starts with the quoted value.
func ParseInstant(value string, zone *time.Location) (time.Time, error) {
	weekday, rest := "", value
	if len(value) > len("Mon ") && value[3] == ' ' {
		weekday, rest = value[:3], value[4:]
	}
	for _, layout := range instantLayouts {
		switch t, err := time.ParseInLocation(layout, rest, zone); {
		case err != nil:
		case strings.HasSuffix(layout, "MST") && t.Location() != zone && t.Location() != time.UTC: // it would be read as UTC
			return time.Time{}, fmt.Errorf("%q is not in the time zone %s; use UTC or an offset, for example 2026-12-01T02:00:00+01:00", value, zone)
		case weekday != "" && !strings.EqualFold(weekday, t.Format("Mon")):
			return time.Time{}, fmt.Errorf("%q: that date is a %s", value, t.Weekday())
		default:
			return t.UTC(), nil
		}
	}
	return time.Time{}, fmt.Errorf("%q is neither a date nor a time; write, for example, 2026-12-01, 2026-12-01T02:00 or 2026-12-01T02:00:00Z", value)
}
