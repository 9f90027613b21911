// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package spelling suggests existing names for misspelled ones.
package spelling

import "github.com/windlass-dev/windlass/policy/text"

// Distance returns the Levenshtein distance between two names.
func Distance(from, to string) int { return text.Distance(from, to) }

// Nearest returns the known name that differs least from a misspelled one: by at most three letters, and at most half of them.
// It is empty if there is none.
func Nearest(name string, known []string) string { return text.Nearest(name, known) }
