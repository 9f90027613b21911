// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy/text"
)

func TestDistanceCountsSingleLetterEdits(t *testing.T) {
	for _, c := range []struct {
		from, to string
		want     int
	}{
		{"", "", 0},
		{"", "abc", 3},
		{"maxFailure", "maxFailures", 1},
		{"puased", "paused", 2},
		{"kitten", "sitting", 3},
		{"waves", "waves", 0},
	} {
		if got := text.Distance(c.from, c.to); got != c.want || text.Distance(c.to, c.from) != got {
			t.Errorf("%q and %q are %d apart, want %d", c.from, c.to, got, c.want)
		}
	}
}
