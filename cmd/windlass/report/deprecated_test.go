// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
)

func TestTheDeprecatedFunctionsReturnTheSameSteps(t *testing.T) {
	r := build(t, canaryHalted())
	ro := r.Rollouts[0]
	want := []report.Way{
		{When: "Fix the cause, then retry:", Command: `windlass retry k8s-1-33-7xk2p mgmt-a/shop/eu-1 -n fleet --reason="…"`},
		{When: "Or cancel the rollout:", Command: `windlass cancel k8s-1-33-7xk2p -n fleet --reason="…"`},
	}
	got := [][]report.Way{r.Needs()[0].Next, report.WaysOn(ro), report.WaysFor(ro, ro.Waves[0].Clusters[0]), report.WaysFor(ro, ro.Waves[1].Clusters[0])}
	if diff := cmp.Diff([][]report.Way{want, want, want, nil}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
