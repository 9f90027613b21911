// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestACorrectionThatFailsInTheCanaryReachesNoOtherCluster(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		first, correction, want string
		staging                 bool
	}{
		"it does not boot":            {first: "crashes", correction: "bad", want: "bad+crashes"},
		"it breaks the application":   {first: "bad", correction: "crashes", want: "crashes"},
		"production has afterTimeout": {first: "crashes", correction: "bad", want: "bad+crashes", staging: true},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.correction != "bad" || tc.staging {
				sample.Long(t)
			}
			t.Parallel()
			f := trialFleet(t, "eu1", "us1", "us2")
			f.edit(rollsBackPatches)
			if tc.staging {
				f.splitOffProduction(nil)
				virtual.Edit(f.Env, "production", func(p *fleetv1.RolloutPolicy) { p.Spec.Target.Follow.AfterTimeout = minutes(6 * 60) })
			}
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = minutes(120) })
			f.setValues(newVersion, tc.first)
			f.Run(5 * time.Hour)
			f.setValues(newVersion, tc.correction)
			f.wantFleet(9*time.Hour, 3, tc.want, initial, initial)
			f.setValues(newVersion, "good")
			f.Run(8 * time.Hour)
			f.wantNodeImages("good")
			f.wantAdvice("^$")
		})
	}
}

func TestACorrectionThatWaitsDoesNotCallAgain(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.edit(rollsBackPatches)
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = minutes(60) })
	f.openDailyFor(150)
	f.setValues(newVersion, "bad")
	log := newCallLog(t, f.Env)
	log.run(3*time.Hour, 30*time.Minute)
	known := len(log.all)
	f.setValues(newVersion, "good")
	if calls := log.run(30*time.Minute, time.Minute); known == 0 || len(calls) > known {
		t.Errorf("the failure has had %d calls, and the correction has added %+v", known, calls[known:])
	}
	f.wantAdvice("^ClusterBroken; .*windlass upgrade-now")
}

func TestAfterTheAbortOfANamedTemplateStatusAdvisesAnotherTarget(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{RollbackPatches: true}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3})
	f.apply(replaceWith("bad"), rollsBackPatches)
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.Run(time.Minute)
	f.wantAdvice("^CanaryFailed; .*kubectl edit rolloutpolicy k8s")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target = replaceWith("good") })
	f.wantFleet(time.Hour, 3, "good")
}
