// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestASlowMachineInStagingRequiresNoActionInProduction(t *testing.T) {
	t.Parallel()
	for name, pause := range map[string]time.Duration{"before its rollout": 2 * time.Hour, "during its rollout": 7 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			f := trialFleet(t, "eu1", "eu2", "us1", "us2")
			f.addStaging("eu2", "us2")
			f.Owner(mgmt, "us2").SetPaused(true)
			f.setImages("a")
			f.Run(pause)
			f.NextBootTime = 35 * time.Minute
			f.Owner(mgmt, "us2").SetPaused(false)
			suspended := false
			for range 60 {
				f.Run(time.Minute)
				f.wantAdvice("^$")
				for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
					suspended = suspended || len(p.Status.Suspensions) > 0
				}
			}
			if !suspended {
				t.Error("the timeout has not suspended the release")
			}
			f.wantFleet(11*time.Hour-pause, 2, "a", "a", "a", "a")
		})
	}
}

func TestASlowMachineRequiresNoActionForTheClusterBesideIt(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "us1")
	f.setImages("a")
	f.Run(time.Hour)
	f.NextBootTime = 40 * time.Minute
	f.BootTime = 28 * time.Minute
	f.DrainTime = 4 * time.Minute
	halted := false
	for range 180 {
		f.Run(time.Minute)
		f.wantAdvice("^$")
		for _, name := range []string{"eu2", "us1"} {
			halted = halted || f.upgrade(name).Status.Reason == policy.ReasonFailureBudgetExceeded
		}
	}
	if !halted {
		t.Error("the timeout has not halted the other cluster")
	}
	f.wantFleet(time.Hour, 1, "a", "a", "a")
}
