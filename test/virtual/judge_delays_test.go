// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheJudgeLimitsTheGraceOfACheck(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		recovery string
		failsFor time.Duration
		want     string
	}{
		"another cluster starts": {"Automatic", time.Hour, "check app fails in us"},
		"it lasts too long":      {"Automatic", 3 * time.Hour, "is not final"},
		"recovery is manual":     {"Manual", time.Hour, "is not final"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newGateForger(t, "none: true", "recovery: "+tc.recovery)
			judge := f.StartJudge(mgmt)
			f.CreateFromYAML(&fleetv1.Check{}, `{metadata: {name: app}, spec: {builtin: Workloads}}`)
			f.do("plan", "us", "us2")
			f.setPhase("us", fleetv1.UpgradeVerifying, "")
			f.runCheck("us", fleetv1.AfterCluster, fleetv1.CheckFailed)
			virtual.Edit(f.Env, virtual.List[*fleetv1.CheckRun](f.Env)[0].Name, func(run *fleetv1.CheckRun) {
				run.Status.Since = fleetv1.WholeSeconds(f.Clock.Now().Add(-tc.failsFor))
			})
			virtual.Edit(f.Env, f.upgrade("us2").Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Intent = fleetv1.IntentRun })
			if got := strings.Join(judge.Violations, "\n"); !strings.Contains(got, tc.want) {
				t.Errorf("got the violations %q, want %q", got, tc.want)
			}
		})
	}
}
