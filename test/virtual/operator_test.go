// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func single(name string) virtual.Cluster { return virtual.Cluster{Name: name, ControlPlane: 1} }

func TestSkippingTheOnlyClusterOfAWaveDoesNotHaltTheRollout(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("canary"), single("early"), single("late"))
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Waves = append([]fleetv1.Wave{{Name: "early", Names: []string{path("early")}}}, s.Waves...)
	})
	f.await(time.Minute, "canary", "^Progressing")
	f.request("skip", fleetv1.VerbSkip, "early")
	f.await(time.Hour, "late", "^Succeeded")
	f.await(0, "early", "^Skipped")
}

func TestADeletedRolloutCanBeRestarted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("canary"), single("late"))
	f.apply(inPlace())
	f.await(time.Minute, "canary", "^Progressing")
	deleted := f.rollout()
	f.Delete(deleted)
	f.Run(time.Hour)
	if name := f.rollout().Name; name != "" {
		t.Fatalf("rollout %s exists after the deletion", name)
	}
	restart := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{Rollout: deleted.Name, Verb: fleetv1.VerbRestart, By: f.User, Reason: "test"}}
	restart.Name = "restart"
	f.Create(restart)
	f.Run(time.Minute)
	f.wantUpgradedOnce()
}
