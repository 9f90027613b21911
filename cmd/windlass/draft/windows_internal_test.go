// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestParseWindow(t *testing.T) {
	for input, want := range map[string]string{
		"Sat 22:00-04:00":          "0 22 * * 6 for 6h0m0s",
		" saturday 2:30 – 4:00 ":   "30 2 * * 6 for 1h30m0s",
		"Fri-Mon, Wed 20:00-24:00": "0 20 * * 0,1,3,5,6 for 4h0m0s",
		"daily 08:00-08:00":        "0 8 * * * for 24h0m0s",
		"22:00-04:00":              "",
		"S 22:00-04:00":            "",
		"Sat 25:00-04:00":          "",
		"Sat 22:00-22:05":          "",
		"Sat 10pm-4am":             "",
	} {
		got := ""
		if w, ok := parseWindow(input); ok {
			got = fmt.Sprint(w.Schedule, " for ", w.Duration)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", input, diff)
		}
	}
}
