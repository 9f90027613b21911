// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"testing"
	"time"
)

func TestTimeoutsExcludeTheHubsOwnRateLimit(t *testing.T) {
	for name, tc := range map[string]struct {
		qps      float32
		requests int
		want     time.Duration
	}{
		"within the burst":           {requests: 100},
		"16 kinds in 100 namespaces": {requests: 1600, want: 30 * time.Second},
		"a lower limit":              {qps: 20, requests: 700, want: 30 * time.Second},
		"a very low limit":           {qps: 1, requests: 700, want: maxThrottling},
		"no limit":                   {qps: -1, requests: 700},
	} {
		if got := NewProvider(Options{QPS: tc.qps}).throttling(tc.requests); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
