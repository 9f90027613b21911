// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"testing"
	"time"
)

func TestNothingIsZeroSecondsAgo(t *testing.T) {
	now := time.Date(2027, 1, 11, 8, 0, 0, 0, time.UTC)
	for age, want := range map[time.Duration]string{-time.Minute: "just now", 0: "just now", time.Second: "1s ago", 3 * time.Minute: "3m ago"} {
		if got := Ago(now.Add(-age), now); got != want {
			t.Errorf("an age of %s is %q, want %q", age, got, want)
		}
	}
}
