// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/snapshot"
)

// A finished upgrade is never updated, so it keeps its phase after the cluster is deleted.
func TestAClusterThatIsGoneSinceItsRolloutEndedIsNotCounted(t *testing.T) {
	in := allSucceeded()
	in.WorkloadClusters = in.WorkloadClusters[1:]
	r := build(t, in)
	if clusters, unknown := r.Totals["clusters"], r.Totals["healthUnknown"]; clusters != 3 || unknown != 0 || r.Fleet.Machines != 15 {
		t.Errorf("%d clusters, %d of them unknown, and %d machines; want 3, 0 and 15", clusters, unknown, r.Fleet.Machines)
	}
}

// It does not matter who brought the cluster to the target. The rollout keeps its count, as kubectl and its record do.
func TestAFailedClusterIsNoTroubleOnceHealthyAtTheTarget(t *testing.T) {
	type owner = fleetv1.OwnerStatus
	every := func(wc *fleetv1.WorkloadCluster, set func(*owner)) {
		set(wc.Status.ControlPlane)
		set(&wc.Status.Pools[0])
	}
	kubelets := func(version string) func(*owner) {
		return func(o *owner) { o.ByKubelet = []fleetv1.VersionCount{{Name: version, Count: o.Ready}} }
	}
	for name, tc := range map[string]struct {
		change func(*snapshot.Hub, *fleetv1.WorkloadCluster)
		green  bool
	}{
		"as it failed": {func(*snapshot.Hub, *fleetv1.WorkloadCluster) {}, false},
		"refreshed by hand, which leaves the old release on its machines": {
			func(_ *snapshot.Hub, wc *fleetv1.WorkloadCluster) { every(wc, kubelets(newKubelet)) }, true,
		},
		"upgraded further by another policy": {
			func(_ *snapshot.Hub, wc *fleetv1.WorkloadCluster) { every(wc, kubelets("v1.34.1")) }, true,
		},
		"one machine is still old": {
			func(_ *snapshot.Hub, wc *fleetv1.WorkloadCluster) { kubelets(newKubelet)(wc.Status.ControlPlane) }, false,
		},
		"at the target, and not healthy": {func(_ *snapshot.Hub, wc *fleetv1.WorkloadCluster) {
			every(wc, kubelets(newKubelet))
			wc.Status.Conditions[0].Status = metav1.ConditionFalse
		}, false},
		"its management cluster is unreachable": {func(in *snapshot.Hub, wc *fleetv1.WorkloadCluster) {
			every(wc, kubelets(newKubelet))
			in.ManagementClusters[1] = member("mgmt-a", metav1.ConditionFalse)
		}, false},
		"it had that version before, so only the release differs": {func(in *snapshot.Hub, wc *fleetv1.WorkloadCluster) {
			every(wc, kubelets(newKubelet))
			for i := range in.ClusterUpgrades[0].Status.Machines {
				in.ClusterUpgrades[0].Status.Machines[i].Kubelet = newKubelet
			}
		}, false},
		"it no longer exists": {func(in *snapshot.Hub, _ *fleetv1.WorkloadCluster) {
			in.WorkloadClusters = in.WorkloadClusters[1:]
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			in := canaryHalted()
			tc.change(&in, &in.WorkloadClusters[0])
			r := build(t, in)
			if found := r.Find(show.Failed); (len(found) == 0) != tc.green || r.Fleet.Upgrades.Failed != 1 {
				t.Errorf("%d failed, found %q; want it green: %v", r.Fleet.Upgrades.Failed, found, tc.green)
			}
			if len(r.Find(show.Halted)) == 0 {
				t.Error("the rollout still holds up three other clusters, and that was not found")
			}
		})
	}
}

func TestAHaltedRolloutWhoseClustersAreAllAtTheTargetIsOnlyHalted(t *testing.T) {
	in, done := canaryHalted(), allSucceeded()
	in.WorkloadClusters = done.WorkloadClusters
	r := build(t, in)
	got := map[show.Trouble]int{}
	for _, trouble := range show.Troubles() {
		got[trouble] = len(r.Find(trouble))
	}
	if diff := cmp.Diff(map[show.Trouble]int{show.Halted: 1, show.Stalled: 1, show.Failed: 0, show.Unreachable: 0, show.Skipped: 0}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
