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

func TestAnArchitectureWithoutACanaryDoesNotHaltATargetThatHasNotMoved(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		kind   string
		target fleetv1.Target
	}{
		"a Cluster API version": {virtual.Kubeadm, replaceWith("good")},
		"a channel":             {virtual.Canonical, inPlace()},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := func(name string) virtual.Cluster {
				return virtual.Cluster{Name: name, Kind: tc.kind, ControlPlane: 1, Pools: []int{1}}
			}
			f := newFixture(t, virtual.ManagementCluster{}, cluster("a"), cluster("b"), cluster("c"))
			f.SetArchitecture(mgmt, "b-md", virtual.ARM64)
			f.Run(time.Minute)
			f.apply(tc.target)
			f.wantPhase(fleetv1.RolloutSucceeded, "3/3")
			amd := fleetv1.ProvenVersion{Architecture: virtual.AMD64, Version: newVersion}
			arm := fleetv1.ProvenVersion{Architecture: virtual.ARM64, Version: newVersion}
			if diff := cmp.Diff([]fleetv1.ProvenVersion{amd, arm}, f.upgrade("b").Status.Versions); diff != "" {
				t.Errorf("versions of b (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff([]fleetv1.ProvenVersion{amd}, f.rollout().Status.Proven); diff != "" {
				t.Errorf("verified versions (-want +got):\n%s", diff)
			}
		})
	}
}

func TestANewerKubeletDoesNotMeanThatARevisionHasMoved(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("a"), single("b"), single("c"))
	f.Releases["revision=4002"] = newVersion
	f.apply(fleetv1.Target{Revision: new("4002"), Architecture: virtual.AMD64, Version: newVersion}, func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
		s.Canaries.SoakDuration = minutes(30)
	})
	f.await(time.Hour, "a", "^Succeeded")
	f.Releases["revision=4002"] = "v1.33.10" // The model's way to give a machine a newer kubelet.
	f.wantPhase(fleetv1.RolloutSucceeded, "3/3")
}

func TestALateBuildDelaysOnlyPoliciesThatNeedItsArchitecture(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		own, followers []string
		waits          bool
	}{
		"only amd64":           {own: []string{"c"}},
		"both":                 {own: []string{"c", "b"}, waits: true},
		"a follower has arm64": {own: []string{"c"}, followers: []string{"b"}, waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := unreadyFleet(t, virtual.ManagementCluster{}, 1)
			f.AddCluster(mgmt, virtual.Cluster{Name: "c", Version: oldRelease, Kind: virtual.Canonical, ControlPlane: 1, Snap: &virtual.Snap{Held: true}})
			f.SetWorkloads(mgmt, "c", virtual.WorkloadsAvailable)
			f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, test.own...)
			if test.followers != nil {
				f.followSnap("production", fleetv1.Follow{Revisions: new(true), After: policyName}, test.followers...)
			}
			f.Run(time.Hour)
			next := oldRelease + "0"
			f.PublishSnap(next, virtual.AMD64)
			f.Run(30 * time.Hour)
			if test.waits {
				f.wantRefreshes("c", 0)
				f.wantStatus("^No action required", "does not have "+next+" for arm64 yet")
			} else {
				f.wantRefreshes("c", 1)
			}
			f.PublishSnap(next, virtual.ARM64)
			f.Run(6 * time.Hour)
			f.wantRefreshes("c", 1)
			f.wantAdvice("^$")
		})
	}
}
