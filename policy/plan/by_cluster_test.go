// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/plan"
)

func TestOpeningClustersWithoutACalendarWidensTheSettings(t *testing.T) {
	approved := plan.Settings{ByCluster: []string{"eu", "us"}}
	for name, tc := range map[string]struct {
		now  plan.Settings
		want []string
	}{
		"one calendar less": {now: plan.Settings{ByCluster: []string{"eu"}}},
		"one more":          {plan.Settings{ByCluster: []string{"ap", "eu", "us"}}, []string{"calendar ap was added to calendarsByCluster"}},
		"any time":          {plan.Settings{AnyTime: true}, []string{"calendarsByCluster was removed"}},
	} {
		if diff := cmp.Diff(tc.want, plan.Wider(approved, tc.now)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
