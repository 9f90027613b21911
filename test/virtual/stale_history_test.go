// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// withBadWorkers is a patch whose workers do not boot.
func withBadWorkers() fleetv1.Target {
	return fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{Templates: fleetv1.MachineTemplates{Workers: "bad"}}}
}

func newTemplateFleet(t *testing.T) *fixture {
	t.Helper()
	eu := virtual.Cluster{Name: "eu", Version: virtual.InitialVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{3}}
	us := eu
	us.Name = "us"
	return newFixture(t, virtual.ManagementCluster{RollbackPatches: true}, eu, us)
}

func TestARollbackKeepsAPatchThatAnotherPolicyInstalledAfterThePlan(t *testing.T) {
	t.Parallel()
	for name, recovery := range map[string]func(*fleetv1.RolloutPolicySpec){
		"manual recovery": func(*fleetv1.RolloutPolicySpec) {},
		"automatic recovery, which fails the version that both share": rollsBackPatches,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newTemplateFleet(t)
			f.apply(withBadWorkers(), func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }, recovery)
			f.Run(time.Minute)
			other := &fleetv1.RolloutPolicy{Name: "other", Spec: *f.policy(policyName).Spec.DeepCopy()}
			other.Spec.Paused = false
			other.Spec.Priority = new(int32(1))
			other.Spec.Target.ClusterAPI.Templates.Workers = "good"
			f.Create(other)
			f.Run(3 * time.Hour)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
			f.Run(5 * time.Hour)
			f.wantStatus("eu failed")
			f.requestRollback("eu", "^Refused .*since its upgrade was planned")
		})
	}
}

func TestNoAutomaticRollbackFollowsAnUnrecordedUpgradeOfTheControlPlane(t *testing.T) {
	t.Parallel()
	f := newTemplateFleet(t)
	f.apply(withBadWorkers(), rollsBackPatches, neverRollsBack)
	f.await(3*time.Hour, "eu", "^Failed")
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "v1.34.2", "spec", "version")
	f.Run(time.Hour)
	f.edit(rollsBackPatches)
	f.Run(3 * time.Hour)
	if got := f.specVersion("eu-md"); got != newVersion {
		t.Errorf("the pool has returned to %s", got)
	}
	f.wantStatus(`^\S+ is broken.*\. 1 action required`)
}

func TestASuspensionRequiresActionOnceItsUpgradeIsDeleted(t *testing.T) {
	t.Parallel()
	f := newTemplateFleet(t)
	f.apply(withBadWorkers(), rollsBackPatches, neverRollsBack)
	f.await(3*time.Hour, "eu", "^Failed")
	f.Run(time.Minute)
	f.Delete(f.upgrade("eu"))
	f.Run(time.Hour)
	f.request("resume", fleetv1.VerbResume)
	f.Run(time.Hour)
	f.wantStatus("^2 actions required", "VersionSuspended.* kubectl edit rolloutpolicy .* windlass cancel", "eu-md is paused", "!accept-unverified")
}

func TestTemplatesThatWerePlannedDuringAPatchOfAnotherPolicyAreAllUndone(t *testing.T) {
	t.Parallel()
	f := newTemplateFleet(t)
	f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) { s.Priority = new(int32(1)) })
	f.RunUntil(time.Hour, func() bool { return f.specVersion("eu-md") == newVersion })
	f.Run(3 * time.Minute) // until the inventory has that version
	other := &fleetv1.RolloutPolicy{Name: "other", Spec: *f.policy(policyName).Spec.DeepCopy()}
	other.Spec.Target = withBadWorkers()
	other.Spec.Target.ClusterAPI.Templates.ControlPlane = "good"
	other.Spec.Priority = nil
	rollsBackPatches(&other.Spec)
	f.Create(other)
	f.Run(3 * time.Hour)
	f.wantStatus("Rollback to [^;]*; ended")
	if diff := cmp.Diff(map[string]string{"cp": newVersion + ": " + initial, "md": newVersion + ": " + initial}, f.groups("eu")); diff != "" {
		t.Errorf("node groups (-want +got):\n%s", diff)
	}
}
