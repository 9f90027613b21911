// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"regexp"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// This file rewords for people what a status or a JSON value has for programs.

const camelCase = `(?:[A-Z][a-z0-9]+){2,}`

var (
	wordStart = regexp.MustCompile(`([a-z])([A-Z])`)
	// label matches a reason that introduces its message, as in "WindowClosed: …", "prod, v1.35.8: VersionTooNew: …" or "Halted(CanaryFailed): …".
	label = regexp.MustCompile(`(^|: |\w\()(` + camelCase + `)(\)?: )`)
)

// PlainWords spells a phase as words, such as "Completed with failures".
func PlainWords(name string) string {
	return text.Capitalize(strings.ToLower(wordStart.ReplaceAllString(name, "$1 $2")))
}

// StartTime formats a time for a schedule, in which each entry has its day and its time of day: "Sat 9 Jan 00:00 UTC".
func StartTime(t, now time.Time) string { return text.Day(t, now) + t.Format(" 15:04 MST") }

// PlainCause joins the phrase of a reason and its message. Either may be empty.
func PlainCause(reason, message string) string {
	if reason == "" || message == "" {
		return policy.Phrase(reason) + message
	}
	return policy.Phrase(reason) + ": " + message
}

// PlainText replaces the reasons that introduce messages with their phrases. Any other name stays, such as that of a kind.
func PlainText(line string) string {
	return label.ReplaceAllStringFunc(line, func(match string) string {
		parts := label.FindStringSubmatch(match)
		before, phrase := parts[1], policy.LookupReason(parts[2]).Phrase
		if phrase == "" {
			return match
		}
		if last := len(before) - 1; last > 0 && before[last] == '(' {
			before = before[:last] + " ("
		}
		return before + phrase + parts[3]
	})
}
