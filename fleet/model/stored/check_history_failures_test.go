// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func result(cluster string, at policy.CheckPoint, is policy.CheckResult, second int) policy.Check {
	when := time.Unix(int64(1000+second), 0)
	return policy.Check{Name: "smoke", Cluster: cluster, At: at, Result: is, Since: when, ObservedAt: when}
}

func TestOnlyALaterPassInTheSameClusterVerifiesAFailure(t *testing.T) {
	const unverified = "check smoke failed in a"
	var crowd []policy.Check
	for i := range 2 * fleetv1.MaxCheckHistory {
		crowd = append(crowd, result(fmt.Sprint(i), policy.BeforeCluster, policy.CheckFailed, 0))
	}
	for name, c := range map[string]struct {
		others []policy.Check
		want   string
	}{
		"a later pass":              {[]policy.Check{result("a", policy.DuringSoak, policy.CheckPassed, 2)}, ""},
		"an earlier pass":           {[]policy.Check{result("a", policy.AfterCluster, policy.CheckPassed, 0)}, unverified},
		"a pass in another cluster": {[]policy.Check{result("b", policy.AfterCluster, policy.CheckPassed, 2)}, unverified},
		"a pass before a retry":     {[]policy.Check{result("a", policy.BeforeCluster, policy.CheckPassed, 2)}, unverified},
		"a full history":            {crowd, unverified},
	} {
		runs := append([]policy.Check{result("a", policy.AfterCluster, policy.CheckFailed, 1)}, c.others...)
		h := &fleetv1.CheckHistory{Failures: HistoryWithResults(nil, runs)}
		if got := Unverified(h, ""); got != c.want || len(h.Failures) > fleetv1.MaxCheckHistory {
			t.Errorf("%s: %q with %d failures, want %q", name, got, len(h.Failures), c.want)
		}
		if diff := cmp.Diff(h.Failures, HistoryWithResults(h.Failures, runs)); diff != "" {
			t.Errorf("%s: the same results change the history:\n%s", name, diff)
		}
	}
}
