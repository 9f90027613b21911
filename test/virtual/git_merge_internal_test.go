// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheModelMergesLikeGit(t *testing.T) {
	t.Parallel()
	file := func(letters string) string { return strings.Join(strings.SplitAfter(letters, ""), "\n") + "\n" }
	// Each letter is a line, and the base is abcde. An empty result is a conflict.
	for name, tt := range map[string]struct{ ours, theirs, want string }{
		"one side":                  {"abcde", "abXde", "abXde"},
		"a line between":            {"Xbcde", "abYde", "XbYde"},
		"adjacent lines":            {"aXcde", "abYde", ""},
		"the same line":             {"abXde", "abYde", ""},
		"the same change":           {"abXde", "abXde", "abXde"},
		"a part of the same change": {"abXde", "abXYe", ""},
		"an adjacent insertion":     {"abcXde", "abYde", ""},
		"a distant insertion":       {"XYabcde", "abcZe", "XYabcZe"},
		"an adjacent deletion":      {"abce", "abYde", ""},
		"a distant deletion":        {"bcde", "abcdY", "bcdY"},
	} {
		merged, _ := mergeLines(file("abcde"), file(tt.ours), file(tt.theirs))
		if diff := cmp.Diff(tt.want, strings.ReplaceAll(merged, "\n", "")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
