// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (f *fixture) versions() []string {
	var all []string
	for _, name := range f.Nodes() {
		all = append(all, f.NodeState(name).Kubelet)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func TestAPolicyDoesNotUndoTheUpgradeOfAnother(t *testing.T) {
	t.Parallel()
	fromChannel := func(channel, version string) fleetv1.Target {
		return fleetv1.Target{Channel: &channel, Version: version, MinorUpgrade: fleetv1.MinorUpgradeAllow}
	}
	newerWithOldImage := withTemplates("v1.33.9", fleetv1.MachineTemplates{ControlPlane: "good", Workers: "good"})
	const refused = "Ineligible Downgrade"
	for name, c := range map[string]struct {
		cluster      virtual.Cluster
		first, later fleetv1.Target
		want         string
	}{
		"a minor version":        {virtual.Cluster{Kind: virtual.Kubeadm}, to("v1.34.2"), to("v1.33.10"), refused},
		"with a class":           {virtual.Cluster{Kind: virtual.Kubeadm, Class: true}, to("v1.34.2"), to("v1.33.10"), refused},
		"a hosted control plane": {virtual.Cluster{Kind: virtual.Kamaji}, to("v1.34.2"), to("v1.33.10"), refused},
		"a patch":                {virtual.Cluster{Kind: virtual.Kubeadm}, to("v1.33.10"), to("v1.33.9"), "Succeeded UpgradedElsewhere"},
		"the image of a patch":   {virtual.Cluster{Kind: virtual.Kubeadm}, to("v1.33.10"), newerWithOldImage, refused},
		"the image of a build": {
			virtual.Cluster{Kind: virtual.RKE2, Version: "v1.33.4+rke2r1"},
			to("v1.33.4+rke2r10"),
			withTemplates("v1.33.4+rke2r9", newerWithOldImage.ClusterAPI.Templates), refused,
		},
		"a minor version in place": {virtual.Cluster{}, fromChannel("1.34/stable", "v1.34.2"), inPlace(), refused},
		"a patch in place":         {virtual.Cluster{}, fromChannel("1.33/edge", "v1.33.10"), inPlace(), refused},
	} {
		t.Run(name, func(t *testing.T) {
			c.cluster.Name, c.cluster.ControlPlane, c.cluster.Pools = "eu", 1, []int{1}
			f := newFixture(t, virtual.ManagementCluster{}, c.cluster)
			f.Releases["channel=1.34/stable"], f.Releases["channel=1.33/edge"] = "v1.34.2", "v1.33.10"
			f.StopHub()
			f.apply(c.later, noCanaries)
			f.createFirst(c.first)
			f.StartHub()
			f.Run(2 * time.Hour)

			got := map[string]string{}
			for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
				got[cu.Labels["fleet.windlass.dev/policy"]] = string(cu.Status.Phase) + " " + cu.Status.Reason
			}
			if diff := cmp.Diff(map[string]string{"first": "Succeeded Proven", policyName: c.want}, got); diff != "" {
				t.Errorf("upgrades (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff([]string{c.first.Version}, f.versions()); diff != "" {
				t.Errorf("kubelets (-want +got):\n%s", diff)
			}
			if n, running, left := f.started(""), len(f.running()), f.Leftovers(mgmt); n != 2 || running > 0 || len(left) > 0 {
				t.Errorf("%d upgrades of 2 machines, %d rollouts have not ended, left behind: %q", n, running, left)
			}
		})
	}
}

func TestAVersionThatTheClusterOwnerHasWrittenIsNotLowered(t *testing.T) {
	t.Parallel()
	for name, delay := range map[string]time.Duration{"while no machine has it": 0, "after all have it": time.Hour} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, Version: "v1.34.0", ControlPlane: 1})
			freeze := f.freeze()
			f.apply(to("v1.34.3"))
			f.Run(time.Minute)
			f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "v1.35.1", "spec", "version")
			f.Run(delay)
			f.Delete(freeze)
			f.Run(time.Hour)
			f.await(0, "eu", `^Ineligible Downgrade .*KubeadmControlPlane/eu-cp has version v1.35.1, which is newer than the target v1.34.3`)
			if diff := cmp.Diff([]string{"v1.35.1"}, f.versions()); diff != "" {
				t.Errorf("kubelets (-want +got):\n%s", diff)
			}
			if s := f.rollout().Status; s.Phase != fleetv1.RolloutHalted {
				t.Errorf("without its canary the rollout is %s", s.Phase)
			}
		})
	}
}

func TestAControlPlaneThatWasSetBackDoesNotSkipAMinorVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1})
	freeze := f.freeze()
	f.apply(to("v1.34.0"))
	f.Run(time.Minute)
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", "v1.32.8", "spec", "version")
	f.Run(time.Hour)
	f.Delete(freeze)
	f.await(time.Hour, "eu", "^Deferred SkewTooWide .*is at v1.32.8")
}

func TestClustersThatWaitForAnotherPolicyAreNotWrittenInALoop(t *testing.T) {
	t.Parallel()
	kubeadm := func(name string) virtual.Cluster {
		return virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1}
	}
	f := newFixture(t, virtual.ManagementCluster{}, kubeadm("eu"), kubeadm("us"))
	f.StopHub()
	f.apply(to(newVersion), noCanaries)
	f.createFirst(to("v1.33.10"))
	f.StartHub()
	f.Run(time.Minute)
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if cu.Generation > 5 {
			t.Errorf("after a minute, %s has generation %d", cu.Name, cu.Generation)
		}
	}
}

// createFirst copies the policy, with another target and a higher priority.
func (f *fixture) createFirst(target fleetv1.Target) {
	other := &fleetv1.RolloutPolicy{Name: "first", Spec: *f.policy(policyName).Spec.DeepCopy()}
	other.Spec.Target, other.Spec.Priority = target, new(int32(10))
	f.Create(other)
}

func TestAnInPlaceUpgradeDoesNotContinueInAMovedCluster(t *testing.T) {
	t.Parallel()
	for _, refresh := range []fleetv1.Refresh{fleetv1.RefreshK8sd, fleetv1.RefreshProvider} {
		f := newFixture(t, virtual.ManagementCluster{Refresh: refresh}, virtual.Cluster{Name: "eu", ControlPlane: 3})
		f.apply(inPlace())
		f.RunUntil(time.Minute, func() bool { return f.refreshes() == 1 })
		if _, err := f.Owner(mgmt, "eu").Move(mgmt, time.Second); err != nil {
			t.Fatal(err)
		}
		f.Run(2 * time.Hour)
		if n, left := f.refreshes(), f.Leftovers(mgmt); n != 1 || len(left) > 0 {
			t.Errorf("%s: %d refreshes, want 1; left behind: %q", refresh, n, left)
		}
	}
}

func TestAClusterThatChangesBetweenTheDecisionAndTheWriteIsNotDowngraded(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1})
	f.AtPoint = func(virtual.Point) {
		if groups := f.upgrade("eu").Status.Owners; len(groups) > 0 && groups[0].GrantedAt != nil && f.NodeState("eu-cp-1").Kubelet != "v1.34.1" {
			f.SetKubelet("eu-cp-1", "v1.34.1")
			f.SetField(mgmt, "Machine", "eu-cp-1", "v1.34.1", "status", "nodeInfo", "kubeletVersion") // the control plane stays as it was read
		}
	}
	f.apply(to(newVersion))
	f.await(time.Minute, "eu", "^Ineligible Downgrade .*machine eu-cp-1 runs v1.34.1")
	if f.Run(time.Hour); len(f.Created) > 0 {
		t.Errorf("new machines: %q", f.Created)
	}
}

func TestAHostedControlPlaneIsNotVerifiedOnItsWayToANewerVersion(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{virtual.GKE, virtual.Kamaji} {
		t.Run(kind, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1, Pools: []int{1}})
			f.apply(to(newVersion), noCanaries)
			f.Run(20 * time.Second)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target = to(virtual.InitialVersion) })
			f.await(time.Minute, "eu", "^Ineligible Downgrade .*Cluster API continues to upgrade")
		})
	}
}
