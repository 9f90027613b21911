// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestASlowMachineInStagingRequiresNoActionInProduction(t *testing.T) {
	sample.Long(t)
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

func TestARolloutDoesNotEndBeforeItsAutomaticRetry(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		clusters    []string
		maxFailures int32
	}{
		"the trial of a region":        {[]string{"eu1", "us1"}, 0},
		"a failure within maxFailures": {[]string{"eu1", "eu2"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			f := trialFleet(t, tc.clusters...)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxFailures = new(intstr.FromInt32(tc.maxFailures)) })
			f.setImages("a")
			f.Run(time.Hour)
			f.NextBootTime = 50 * time.Minute
			for range 60 {
				f.Run(5 * time.Minute)
				f.wantAdvice("^$")
			}
			f.wantFleet(2*time.Hour, 1, "a", "a")
			if cu := f.upgrade(tc.clusters[1]); cu.Spec.Retries != 1 || cu.Status.Phase != fleetv1.UpgradeSucceeded {
				t.Errorf("the cluster is %s after %d retries, want Succeeded after 1", cu.Status.Phase, cu.Spec.Retries)
			}
		})
	}
}
