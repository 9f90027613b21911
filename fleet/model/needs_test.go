// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// seriesAt returns a policy that follows a catalog with one release, and one cluster whose control plane and pool run that.
func seriesAt(version string, target fleetv1.Target) (*model.Series, *fleetv1.WorkloadCluster) {
	wc := seen("mgmt-a/shop/a")
	wc.Status.ControlPlane = new(owner("cp", map[string]int32{"unknown": 3}, map[string]int32{version: 3}))
	wc.Status.ControlPlane.Kind = "KubeadmControlPlane"
	wc.Status.ControlPlane.Version = version
	wc.Status.Pools = []fleetv1.OwnerStatus{owner("md", map[string]int32{"unknown": 3}, map[string]int32{version: 3})}
	wc.Status.Pools[0].Version = version
	target.Follow = &fleetv1.Follow{Catalog: "upstream"}
	p := &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{
		Target: target, Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
		Canaries: fleetv1.Canaries{None: new(true)}, Waves: []fleetv1.Wave{{Name: "rest", Rest: new(true)}},
		Checks: []fleetv1.PolicyCheck{{Name: "smoke", At: fleetv1.AfterCluster}},
	}}
	catalog := &fleetv1.VersionCatalog{
		Name:   "upstream",
		Spec:   fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: version}}},
		Status: fleetv1.VersionCatalogStatus{Versions: []fleetv1.SeenVersion{{Version: version, FirstSeen: metav1.NewTime(now.Add(-time.Hour))}}},
	}
	s := model.Snapshot{
		ManagementClusters: []*fleetv1.ManagementCluster{member("mgmt-a", nil)}, WorkloadClusters: []*fleetv1.WorkloadCluster{wc},
		Catalogs: []*fleetv1.VersionCatalog{catalog},
	}
	return new(s.Series(p)), wc
}

func TestHealthIsNoReasonToNeedARelease(t *testing.T) {
	const version = "v1.33.9"
	type change func(*model.Series, *fleetv1.WorkloadCluster)
	secondWorker := func(kubelet string) change {
		return func(_ *model.Series, wc *fleetv1.WorkloadCluster) {
			wc.Status.Pools[0].ByKubelet = []fleetv1.VersionCount{{Name: version, Count: 2}, {Name: kubelet, Count: 1}}
		}
	}
	withoutNodeAfter := func(phase fleetv1.UpgradePhase) change {
		return func(s *model.Series, wc *fleetv1.WorkloadCluster) {
			secondWorker("unknown")(s, wc)
			cu := of(wc)
			cu.Status.Phase = phase
			cu.Status.StartedAt = new(metav1.NewTime(now.Add(-time.Hour)))
			s.ClusterUpgrades = append(s.ClusterUpgrades, cu)
		}
	}
	cases := map[string]struct {
		change change
		want   bool
	}{
		"only unhealthy":           {func(*model.Series, *fleetv1.WorkloadCluster) {}, false},
		"a machine without a Node": {secondWorker("unknown"), false},
		"a missing machine":        {func(_ *model.Series, wc *fleetv1.WorkloadCluster) { wc.Status.Pools[0].Replicas++ }, false},
		"a pool that is not ready": {func(_ *model.Series, wc *fleetv1.WorkloadCluster) { wc.Status.Pools[0].Outdated = 1 }, false},
		"after a success":          {withoutNodeAfter(fleetv1.UpgradeSucceeded), false},
		"after a failure":          {withoutNodeAfter(fleetv1.UpgradeFailed), true},
		"an older worker":          {secondWorker("v1.33.8"), true},
		"an upgrade in progress":   {func(_ *model.Series, wc *fleetv1.WorkloadCluster) { wc.Status.ClaimedBy = "other" }, true},
		"evidence of another version": {func(s *model.Series, wc *fleetv1.WorkloadCluster) {
			cu := of(wc)
			cu.Spec.Owners = []fleetv1.UpgradeOwner{{Version: version}}
			cu.Status.Owners = []fleetv1.OwnerProgress{{Evidence: []fleetv1.Evidence{{Contradiction: "a Node runs v1.33.4"}}}}
			s.ClusterUpgrades = append(s.ClusterUpgrades, cu)
		}, true},
		"a hold": {func(s *model.Series, wc *fleetv1.WorkloadCluster) {
			secondWorker("unknown")(s, wc)
			wc.Status.Holds = []fleetv1.Hold{{Kind: "MachineDeployment", Name: "md"}}
		}, true},
		"checks that have not passed": {func(_ *model.Series, wc *fleetv1.WorkloadCluster) {
			wc.Annotations = map[string]string{fleetv1.UncheckedAnnotation: "k8s-1"}
		}, true},
	}
	for method, target := range map[string]fleetv1.Target{
		"in place":    {Channel: new("${minor}-classic/stable")},
		"replacement": {ClusterAPI: &fleetv1.ClusterAPITarget{}},
	} {
		for name, c := range cases {
			t.Run(method+"/"+name, func(t *testing.T) {
				s, wc := seriesAt(version, target)
				wc.Status.Conditions[0].Status = metav1.ConditionFalse
				c.change(s, wc)
				got := map[string]bool{"needs": s.Needs(version), "starts": model.Decide(*s, now).Next.Start != nil}
				if diff := cmp.Diff(map[string]bool{"needs": c.want, "starts": c.want}, got); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			})
		}
	}
}

func TestASnapThatMustBeRefreshedNeedsItsReleaseAgain(t *testing.T) {
	for name, c := range map[string]struct {
		last           string
		refreshedAfter *metav1.Time
		want           bool
	}{
		"from the channel":     {last: "channel=1.33-classic/stable"},
		"from another channel": {last: "channel=1.33-classic/edge", want: true},
		"with refreshedAfter":  {last: "channel=1.33-classic/stable", refreshedAfter: new(metav1.NewTime(now)), want: true},
	} {
		t.Run(name, func(t *testing.T) {
			s, wc := seriesAt("v1.33.9", fleetv1.Target{Channel: new("${minor}-classic/stable"), RefreshedAfter: c.refreshedAfter})
			wc.Status.Pools[0].ByRelease[0].Name = c.last
			if got := s.Needs("v1.33.9"); got != c.want {
				t.Errorf("needs: %t", got)
			}
		})
	}
}
