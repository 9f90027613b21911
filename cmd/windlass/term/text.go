// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Wrap breaks a text into lines of at most width columns, with one indent for the first line and another for the others. It never splits a
// word, which may be a path, a URL or an image: one that is longer than a line overflows on a line of its own.
func Wrap(width int, first, others, text string) string {
	var b strings.Builder
	line, space := first, ""
	next := func() {
		b.WriteString(strings.TrimRight(line, " ") + "\n")
		line, space = others, ""
	}
	occupied := strings.TrimSpace(first) != strings.TrimSpace(others) // The first indent has a label, or the cells of a table.
	for word := range strings.FieldsSeq(printable(text)) {
		if occupied && columns(line+space+word) > width {
			next()
		}
		line, space = line+space+word, " "
		occupied = true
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

// Instant reads the date or time of a flag, also in the formats that the CLI prints; an empty value means the default.
func Instant(flag, value string, zone *time.Location, fallback time.Time) (time.Time, error) {
	if value == "" {
		return fallback, nil
	}
	t, err := text.ParseInstant(value, zone)
	if err != nil {
		return time.Time{}, fmt.Errorf("%s %w", flag, err)
	}
	return t, nil
}

// Clip shortens a line to a width. It omits a later sentence that does not fit, and otherwise marks the cut with an ellipsis.
func Clip(line string, width int) string {
	if columns(line) <= width {
		return line
	}
	head, tail := cut(line, width-1)
	if end := strings.LastIndex(head, ". "); end > 0 {
		return head[:end]
	}
	if end := strings.LastIndex(head, " "); end > 0 && !strings.HasPrefix(tail, " ") {
		head = head[:end]
	}
	return strings.TrimRight(head, " .,:;") + "…"
}

// StartTime formats a time for a schedule, in which each entry has its day and its time of day: "Sat 9 Jan 00:00 UTC".
func StartTime(t, now time.Time) string { return text.Day(t, now) + t.Format(" 15:04 MST") }
