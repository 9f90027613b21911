// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package text_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/text"
)

func TestCounts(t *testing.T) {
	var got []string
	for n := range 4 {
		got = append(got, text.Count(n, "cluster")+" "+text.Times(n))
	}
	want := []string{"0 clusters 0 times", "1 cluster once", "2 clusters twice", "3 clusters 3 times"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestDurations(t *testing.T) {
	tests := map[time.Duration][2]string{
		0:                              {"0s", "0s"},
		90 * time.Millisecond:          {"90ms", "90ms"},
		10 * time.Second:               {"10s", "10s"},
		10 * time.Minute:               {"10m", "10m"},
		90 * time.Minute:               {"1h30m", "1h30m"},
		time.Hour + 10*time.Second:     {"1h0m10s", "1h0m10s"},
		47 * time.Hour:                 {"47h", "47h"},
		168 * time.Hour:                {"7d", "168h"},
		169*time.Hour + 20*time.Minute: {"7d1h20m", "169h20m"},
	}
	for d, want := range tests {
		if diff := cmp.Diff(want, [2]string{text.Duration(d), text.Setting(d)}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", d, diff)
		}
	}
}
