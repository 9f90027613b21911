// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text

import (
	"regexp"
	"strings"

	"github.com/agnivade/levenshtein"
)

var wordStart = regexp.MustCompile(`([a-z])([A-Z])`)

// Words spells a name of the API, such as a phase or a verb, as words: "Completed with failures".
func Words[T ~string](name T) string {
	return Capitalize(strings.ToLower(wordStart.ReplaceAllString(string(name), "$1 $2")))
}

// Nearest returns the known name that differs least from a misspelled one: by at most three letters, and at most half of them.
// It is empty if there is none.
func Nearest(name string, known []string) string {
	best, least := "", min(3, len(name)/2)+1
	for _, candidate := range known {
		if d := levenshtein.ComputeDistance(strings.ToLower(name), strings.ToLower(candidate)); d < least {
			best, least = candidate, d
		}
	}
	return best
}
