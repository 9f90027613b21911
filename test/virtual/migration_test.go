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

// upgradeFromHubWithoutArtifacts restarts the hub with objects from which all artifacts are removed.
func (f *fixture) upgradeFromHubWithoutArtifacts() {
	f.StopHub()
	virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) { p.Status.Artifacts = nil })
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		virtual.Edit(f.Env, ro.Name, func(ro *fleetv1.Rollout) { ro.Status.Artifacts = nil })
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		virtual.Edit(f.Env, cu.Name, func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Artifact, cu.Spec.Lookup = "", "" })
	}
	f.StartHub()
	f.Run(time.Minute)
}

func (f *fixture) wantArtifacts(want ...fleetv1.Artifact) {
	f.t.Helper()
	var got []fleetv1.Artifact
	for _, a := range f.rollout().Status.Artifacts {
		got = append(got, a.Artifact)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Errorf("artifacts (-want +got):\n%s", diff)
	}
}

func TestAMigratedPassCoversOnlyTheImagesThatAClusterHasTried(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
	f.setImages("b us", "a")
	f.wantFleet(4*time.Hour, 1, "a", "a")
	f.upgradeFromHubWithoutArtifacts()
	f.wantArtifacts(fleetv1.Artifact{Name: "v1.33.4 with image=a", Evidence: fleetv1.ArtifactPassed, Cluster: path("eu1")})

	for _, name := range []string{"eu3", "us1", "us2"} {
		c := regional(name)
		c.Pools = []int{1}
		c.Labels["region"] = name[:2]
		f.AddCluster(mgmt, c)
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	f.wantFleet(time.Hour, 2, "a", "a", "a", initial, initial) // The pass names no lookup, so eu3 tries its own.
	f.wantFleet(3*time.Hour, 2, "a", "a", "a", "b", initial)
	if !f.upgrade("eu3").Spec.Trial || !f.upgrade("us1").Spec.Trial {
		t.Errorf("eu3 has %+v, and us1 %+v; want a trial in both", f.upgrade("eu3").Spec, f.upgrade("us1").Spec)
	}
	f.wantFleet(4*time.Hour, 2, "a", "a", "a", "b", "b")
}

func TestAMigratedCancellationBlocksNoLaterImage(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2")
	freeze := f.freeze()
	f.setValues(newVersion, "a")
	f.Run(5 * time.Minute)
	f.request("cancel", fleetv1.VerbCancel)
	f.Run(5 * time.Minute)
	f.Delete(freeze)
	f.upgradeFromHubWithoutArtifacts()
	f.wantArtifacts(fleetv1.Artifact{Name: newVersion + " with image=a", Evidence: fleetv1.ArtifactUntested, Cancelled: true})
	f.wantFleet(time.Hour, 1, initial, initial)
	f.setImages("b")
	f.wantFleet(8*time.Hour, 2, "b", "b") // The cancelled version does not follow.
}

func TestARunningRolloutIsMigratedOnceAndKeepsItsSoak(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "eu2", "us1")
	f.setImages("b us", "a")
	f.wantFleet(time.Hour, 1, "a", initial, initial)
	digest := f.rollout().Status.Digest
	f.upgradeFromHubWithoutArtifacts()
	got := []string{f.rollout().Status.Digest, f.upgrade("eu2").Spec.Artifact, f.upgrade("us1").Spec.Artifact}
	if diff := cmp.Diff([]string{digest, "v1.33.4 with image=a", "v1.33.4 with image=b"}, got); diff != "" {
		t.Errorf("digest and artifacts (-want +got):\n%s", diff)
	}
	f.wantFleet(time.Hour, 1, "a", initial, initial)
	f.wantFleet(5*time.Hour, 1, "a", "a", "b")
	f.wantPhase(fleetv1.RolloutSucceeded, "3/3")
	f.wantNoErrors()
}
