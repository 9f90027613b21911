// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

// growingCluster is a fixture with the Canonical Kubernetes cluster eu, whose snaps are held.
type growingCluster struct {
	*fixture

	workers int
}

func clusterWithHeldSnaps(name string) virtual.Cluster {
	return virtual.Cluster{Name: name, ControlPlane: 1, Pools: []int{1}, Snap: &virtual.Snap{Held: true}}
}

func newGrowingCluster(t *testing.T, workloadAccess bool) *growingCluster {
	t.Helper()
	f := &growingCluster{newFixture(t, virtual.ManagementCluster{}, clusterWithHeldSnaps("eu")), 1}
	if workloadAccess {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	}
	f.Create(&fleetv1.VersionCatalog{
		Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(t)},
	})
	return f
}

func (f *growingCluster) addWorker() {
	f.workers++
	f.Owner(mgmt, "eu").ScalePool(machineDeployment, "eu-md", f.workers)
}

// skip lets time pass without the cost of the hub's polls.
func (f *growingCluster) skip(d time.Duration) {
	f.StopHub()
	f.Run(d)
	f.StartHub()
	f.Run(5 * time.Minute)
}

func (f *growingCluster) status() fleetv1.WorkloadClusterStatus {
	return virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status
}

// wantSettled checks the kubelets of all nodes and the number of Rollouts, and that nothing is reported.
func (f *growingCluster) wantSettled(rollouts int, kubelets ...string) {
	f.t.Helper()
	var got []string
	for _, node := range f.Nodes() {
		got = append(got, f.NodeState(node).Kubelet)
	}
	slices.Sort(got)
	if diff := cmp.Diff(kubelets, slices.Compact(got)); diff != "" {
		f.t.Fatalf("kubelets (-want +got):\n%s%s\n%+v", diff, f.state("eu"), f.policy(policyName).Status)
	}
	if got := f.rollout().Spec.Number; got != int64(rollouts) {
		f.t.Errorf("%d Rollouts, want %d", got, rollouts)
	}
	f.wantNothingBehind()
}

func (f *growingCluster) wantNothingBehind() {
	f.t.Helper()
	status := f.policy(policyName).Status
	for _, step := range append(slices.Clone(status.Steps), fleetv1.PolicyStep{Behind: status.Behind}) {
		if step.Behind != nil && step.Behind.Count > 0 {
			f.t.Fatalf("behind: %+v", step.Behind)
		}
	}
	if status.Lag != nil && len(status.Lag.Groups) > 0 {
		f.t.Fatalf("lag: %+v", status.Lag)
	}
	f.wantAdvice("^$")
}

func stableSnaps(revisions bool) fleetv1.Target {
	return fleetv1.Target{Channel: new("${minor}-classic/stable"), Follow: &fleetv1.Follow{Catalog: "snap", Revisions: new(revisions)}}
}

func upgradesBehind(s *fleetv1.RolloutPolicySpec) {
	s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
}

func TestAnAutoscalerCausesNoActionAndNoRollout(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		target         fleetv1.Target
		workloadAccess bool
	}{
		"a version":               {target: inPlace()},
		"only a channel":          {target: fleetv1.Target{Channel: new(channel)}},
		"followed versions":       {target: stableSnaps(false)},
		"followed revisions":      {target: stableSnaps(true)},
		"revisions that are read": {target: stableSnaps(true), workloadAccess: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newGrowingCluster(t, c.workloadAccess)
			f.PublishSnap(newVersion)
			f.apply(c.target)
			f.Run(time.Hour)
			f.addWorker()
			for range 15 {
				f.Run(time.Minute)
				f.wantNothingBehind()
			}
			f.edit(upgradesBehind)
			f.addWorker()
			f.Run(3 * time.Hour)
			f.wantSettled(1, newVersion)
		})
	}
}

func TestAScalingClusterThatRunsTheReleaseGetsNoRollout(t *testing.T) {
	t.Parallel()
	f := newGrowingCluster(t, false)
	f.Run(time.Minute)
	f.addWorker()
	f.Run(10 * time.Second)
	f.apply(stableSnaps(false))
	f.Run(time.Hour)
	f.wantSettled(0, oldRelease)
}

func TestANewWorkerWithAnOlderSnapCatchesUp(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		target  fleetv1.Target
		version string
	}{
		"an older patch":              {inPlace(), newVersion},
		"an older patch of a channel": {fleetv1.Target{Channel: new(channel)}, newVersion},
		"an older revision":           {stableSnaps(true), oldRelease},
	} {
		t.Run(name, func(t *testing.T) {
			f := newGrowingCluster(t, true)
			old := f.NewestSnap(oldRelease).Revisions[virtual.AMD64]
			want := f.PublishSnap(c.version).Revisions[virtual.AMD64]
			f.apply(c.target, upgradesBehind)
			f.Run(time.Hour)
			f.Owner(mgmt, "eu").SetTemplateRelease("eu-md", "revision="+old)
			f.Run(time.Minute)
			f.addWorker()
			f.Run(3 * time.Hour)
			f.wantSettled(2, c.version)
			for _, node := range f.Nodes() {
				if got := f.NodeState(node).Revision; got != want {
					t.Errorf("%s runs revision %s, want %s", node, got, want)
				}
			}
		})
	}
}

func TestANewWorkerWithALaterPatchKeepsItsClusterEligible(t *testing.T) {
	t.Parallel()
	f := newGrowingCluster(t, false)
	f.PublishSnap("v1.33.10")
	f.addWorker()
	f.Run(15 * time.Minute)
	f.apply(inPlace())
	f.Run(time.Hour)
	f.wantSettled(1, "v1.33.10")
}

func TestACanaryThatRefreshedItselfVerifiesNothing(t *testing.T) {
	t.Parallel()
	f := newGrowingCluster(t, false)
	canaries := f.Nodes()
	f.AddCluster(mgmt, clusterWithHeldSnaps("us"))
	f.PublishSnap(newVersion)
	for _, node := range canaries {
		f.RefreshByHand(node, "channel="+channel)
	}
	f.Run(15 * time.Minute)
	f.apply(inPlace())
	f.wantSuccess()
	if !f.upgrade("us").Spec.Trial {
		t.Error("us was upgraded without the gates of a canary")
	}
}

// withOldWorker upgrades a cluster to v1.34.1, and adds a worker, which joins with v1.33.
func withOldWorker(t *testing.T) *growingCluster {
	t.Helper()
	f := newGrowingCluster(t, false)
	f.PublishSnap("v1.34.1")
	target := stableSnaps(false)
	target.MinorUpgrade = fleetv1.MinorUpgradeAllow
	target.Follow.UpTo = "v1.34"
	f.apply(target)
	f.Run(time.Hour)
	f.wantSettled(1, "v1.34.1")
	f.addWorker()
	f.Run(15 * time.Minute)
	if got, want := f.status().Kubelets, "v1.34.1 (2), v1.33.4 (1)"; got != want {
		t.Fatalf("kubelets: %s, want %s", got, want)
	}
	return f
}

func TestAWorkerWithTheOldMinorVersionStopsNoRelease(t *testing.T) {
	t.Parallel()
	for version, edit := range map[string]func(*fleetv1.RolloutPolicySpec){
		"v1.34.1": upgradesBehind,
		"v1.34.2": func(s *fleetv1.RolloutPolicySpec) { s.Target = stableSnaps(false) },
		"v1.35.0": func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.UpTo = "v1.35" },
	} {
		t.Run(version, func(t *testing.T) {
			f := withOldWorker(t)
			f.PublishSnap(version)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
			f.skip(7 * time.Hour) // The hub reads the catalog.
			f.edit(func(s *fleetv1.RolloutPolicySpec) {
				edit(s)
				lenient.Spec(s)
				s.Paused = false
			})
			f.Run(2 * time.Hour)
			f.wantSettled(2, version)
		})
	}
}

func TestAnIneligibleClusterWithAnOldWorkerBecomesOverdue(t *testing.T) {
	t.Parallel()
	f := withOldWorker(t)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries = fleetv1.Canaries{None: new(true)}
		s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneRefuse
	})
	f.AddCluster(mgmt, virtual.Cluster{Name: "us", Version: "v1.34.1", ControlPlane: 3, Snap: &virtual.Snap{Held: true}})
	f.PublishSnap("v1.34.2")
	f.skip(7 * time.Hour)
	f.Run(time.Hour)
	f.skip(8 * 24 * time.Hour)
	f.wantAdvice("^PatchOverdue.*windlass explain " + path("eu"))
}
