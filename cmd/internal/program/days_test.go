// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy/text"
)

func TestEveryPrintedDurationIsAccepted(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := time.Duration(rapid.Int64().Draw(t, "nanoseconds"))
		for _, printed := range []string{text.Duration(want), want.String()} {
			if got, err := ParseDuration(printed); got != want || err != nil {
				t.Fatalf("%s is %s, %v", printed, got, err)
			}
		}
	})
}

func TestInvalidDurationsAreRejected(t *testing.T) {
	for _, given := range []string{"", "d", "14", "2w", "14days", "1h2d", "1d2d", "1d-1h", "-1d1h", "999999d"} {
		if got, err := ParseDuration(given); err == nil {
			t.Errorf("%q is %s", given, got)
		}
	}
}
