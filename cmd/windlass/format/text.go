// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package format

import (
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Wrap breaks a text into lines of at most width columns, with one indent for the first line and another for the others. A word
// that is longer than a line is broken, too, so that nothing is lost.
func Wrap(width int, first, others, text string) string {
	var b strings.Builder
	line, space := first, ""
	next := func() {
		b.WriteString(strings.TrimRight(line, " ") + "\n")
		line, space = others, ""
	}
	for word := range strings.FieldsSeq(printable(text)) {
		if space != "" && columns(line+space+word) > width {
			next()
		}
		for columns(line+space+word) > width {
			head, tail := cut(word, width-columns(line))
			line, word = line+head, tail
			next()
		}
		line, space = line+space+word, " "
	}
	next()
	return b.String()
}

// Plural formats a count with its noun, such as "1 cluster" or "2 clusters".
func Plural(n int, noun string) string {
	return text.Count(n, noun)
}

// Duration formats a duration as it is written in a policy, such as 2h. It returns an empty string for zero.
func Duration(d time.Duration) string {
	if d == 0 {
		return ""
	}
	return text.Setting(d)
}

// Instant reads the date or time of a flag, also in the formats that the CLI prints; an empty text means the default.
func Instant(flag, text string, zone *time.Location, fallback time.Time) (time.Time, error) {
	if text == "" {
		return fallback, nil
	}
	weekday, rest := "", text
	if len(text) > len("Mon ") && text[3] == ' ' {
		weekday, rest = text[:3], text[4:]
	}
	layouts := []string{
		time.RFC3339, time.DateOnly, "2006-01-02T15:04", "2006-01-02 15:04", time.DateTime, "2006-01-02 15:04Z07:00", "2006-01-02 15:04 MST",
	}
	for _, layout := range layouts {
		switch t, err := time.ParseInLocation(layout, rest, zone); {
		case err != nil:
		case strings.HasSuffix(layout, "MST") && t.Location() != zone && t.Location() != time.UTC: // it would be read as UTC
			return time.Time{}, fmt.Errorf("%s %q is not in the time zone %s; use UTC or an offset, for example 2026-12-01T02:00:00+01:00",
				flag, text, zone)
		case weekday != "" && !strings.EqualFold(weekday, t.Format("Mon")):
			return time.Time{}, fmt.Errorf("%s %q: that date is a %s", flag, text, t.Weekday())
		default:
			return t.UTC(), nil
		}
	}
	return time.Time{}, fmt.Errorf("%s %q is neither a date nor a time; write, for example, 2026-12-01, "+
		"2026-12-01T02:00 or 2026-12-01T02:00:00Z", flag, text)
}
