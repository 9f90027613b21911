// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package text formats counts, lists and durations for messages. It is shared by the hub, the engine and the CLI, and is not a
// stable API.
package text

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Count returns a number with a regular noun: "1 cluster", "2 clusters".
func Count[N int | int32 | int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.FormatInt(int64(n), 10) + " " + noun + "s"
}

// Times returns "once", "twice" or "3 times".
func Times[N int | int32 | int64](n N) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return fmt.Sprintf("%d times", n)
}

// Duration formats a duration without trailing zero units, and with days from 48 hours: "90ms", "1h30m", "36h", "7d".
func Duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d < 2*day:
		return Setting(d)
	case d%day == 0:
		return fmt.Sprintf("%dd", d/day)
	}
	return fmt.Sprintf("%dd%s", d/day, Setting(d%day))
}

// Setting formats a duration as it is written in a field, where days are not accepted: "168h".
func Setting(d time.Duration) string {
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(d.String())
}

// Truncate limits a text to a number of bytes, including the ellipsis that marks a cut. It never cuts inside a character.
func Truncate(text string, limit int, ellipsis string) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit-len(ellipsis)], "") + ellipsis
}

// List joins words with commas.
func List[T ~string](words []T) string {
	texts := make([]string, len(words))
	for i, word := range words {
		texts[i] = string(word)
	}
	return strings.Join(texts, ", ")
}

// Abbreviate lists the first names and counts the rest: "a, b and 3 more".
func Abbreviate(names []string, shown int) string {
	if len(names) <= shown {
		return List(names)
	}
	return fmt.Sprintf("%s and %d more", List(names[:shown]), len(names)-shown)
}

// Capitalize starts a text with a capital letter. It leaves a version or a name with a digit or a slash as it is.
func Capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	word, _, _ := strings.Cut(text, " ")
	if size == 0 || strings.ContainsAny(word, "/0123456789") {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}
