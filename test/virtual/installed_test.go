// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const stableTarget = "channel=" + channel

// onEachEngine runs a test on cluster eu, with one control plane machine and two workers, for each way to refresh them.
func onEachEngine(t *testing.T, name string, snap *virtual.Snap, test func(*fixture)) {
	t.Helper()
	for engine, mc := range map[string]virtual.ManagementCluster{"K8sd": {}, "Provider": {Refresh: fleetv1.RefreshProvider}, "Agent": {Agent: true}} {
		t.Run(engine+", "+name, func(t *testing.T) {
			mc.CompleteK8sdUpgrades = snap != nil
			test(newFixture(t, mc, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{2}, Snap: snap}))
		})
	}
}

// wantSent compares the targets that each node has received, separated by spaces.
func (f *fixture) wantSent(want ...string) {
	f.t.Helper()
	var got []string
	for _, node := range f.Nodes() {
		var targets []string
		for _, r := range f.Node(node).Requests {
			targets = append(targets, r.Target)
		}
		got = append(got, strings.Join(targets, " "))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Errorf("requests to %v (-want +got):\n%s", f.Nodes(), diff)
	}
}

func (f *fixture) overwriteReleases(release string) {
	f.Owner(mgmt, "eu").SetTemplateRelease("eu-cp", release)
	f.Owner(mgmt, "eu").SetTemplateRelease("eu-md", release)
	f.Run(time.Minute)
}

func (f *fixture) installRevisions(held bool) {
	f.Run(time.Minute)
	f.Create(&fleetv1.VersionCatalog{
		Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(f.t)},
	})
	f.apply(fleetv1.Target{Channel: new("${minor}-classic/stable"), SnapsHeld: held, Follow: &fleetv1.Follow{Catalog: "snap", Revisions: new(true)}})
}

func TestInstalledTargetIsRecognizedWhileTemplatesOverwriteTheRelease(t *testing.T) {
	virtual.RaiseBudget(t, 7_000) // It has many short cases.
	t.Parallel()
	const twice = stableTarget + " " + stableTarget
	for _, release := range []string{"channel=1.32-classic/stable", stableTarget} {
		for _, version := range []string{newVersion, "v1.33"} {
			onEachEngine(t, release+", "+version, nil, func(f *fixture) {
				f.overwriteReleases(release)
				target := fleetv1.Target{Channel: new(channel), Version: version}
				f.apply(target)
				f.await(time.Hour, "eu", "^Succeeded")
				f.Run(time.Hour)
				f.wantSent(stableTarget, stableTarget, stableTarget)
				target.RefreshedAfter = new(metav1.NewTime(f.Clock.Now().Add(-time.Second)))
				f.retarget(target)
				f.Run(time.Hour)
				f.await(0, "eu", "^Succeeded")
				f.wantSent(twice, twice, twice)
			})
		}
		onEachEngine(t, release+", a lost response", nil, func(f *fixture) {
			f.overwriteReleases(release)
			f.script(slowNode, virtual.LosesResponse, virtual.Succeeds)
			f.apply(inPlace())
			f.await(20*time.Minute, "eu", "^Succeeded")
			f.wantSuccess()
		})
		onEachEngine(t, release+", failures", nil, func(f *fixture) {
			f.overwriteReleases(release)
			f.script(slowNode, virtual.Fails)
			f.apply(inPlace())
			f.await(time.Hour, "eu", "^Failed MachineQuarantined")
			f.wantSent(twice+" "+stableTarget, "", "")
		})
	}
}

func TestInstalledVersionNeedsNoRefresh(t *testing.T) {
	t.Parallel()
	for _, version := range []string{newVersion, "v1.33.10"} {
		onEachEngine(t, version, nil, func(f *fixture) {
			f.apply(inPlace())
			f.await(time.Minute, "eu", "^Progressing")
			f.SetKubelet("eu-md-1", version)
			f.await(time.Hour, "eu", "^Succeeded")
			f.wantSent(stableTarget, "", stableTarget)
		})
	}
}

func TestInstalledRecordThatAClientRemovesCausesNoEndlessRefreshes(t *testing.T) {
	t.Parallel()
	onEachEngine(t, "any patch", nil, func(f *fixture) {
		f.overwriteReleases("channel=1.32-classic/stable")
		f.script("eu-md-2", virtual.Fails)
		f.apply(fleetv1.Target{Channel: new(channel), Version: "v1.33"}, func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.MaxConcurrentMachines = new(int32(2)) })
		for range 60 {
			f.Run(10 * time.Second)
			f.Annotate(mgmt, "Machine", "eu-md-1", nil, protocol.InstalledKey)
		}
		f.await(time.Hour, "eu", "^Failed MachineQuarantined.*eu-md-1.*refreshed 3 times without a lasting result")
		if got := len(f.Node("eu-md-1").Requests); got != protocol.DefaultMaxAttempts {
			f.t.Errorf("eu-md-1 has received %d requests", got)
		}
	})
}

func TestInstalledRevisionChangesOnceByChannel(t *testing.T) {
	t.Parallel()
	const twice = stableTarget + " " + stableTarget
	onEachEngine(t, "without workload access", &virtual.Snap{Held: true}, func(f *fixture) {
		f.overwriteReleases(stableTarget)
		f.PublishSnap(newVersion)
		f.installRevisions(false)
		f.wantSuccess()
		next := f.PublishSnap(newVersion).Revisions[virtual.AMD64]
		f.RunUntil(24*time.Hour, func() bool { return f.NodeState("eu-md-2").Revision == next })
		f.wantSuccess()
		f.wantSent(twice, twice, twice)
	})
}

func TestAnAbandonedRefreshToAnotherChannelIsNotVerifiedByItsVersion(t *testing.T) {
	t.Parallel()
	const edge = "1.33-classic/edge"
	for name, outcome := range map[string]virtual.Outcome{"answered": virtual.Succeeds, "a lost response": virtual.LosesResponse} {
		onEachEngine(t, name, nil, func(f *fixture) {
			f.Releases["channel="+edge] = newVersion
			f.script("eu-cp-1", outcome, virtual.Succeeds)
			f.apply(fleetv1.Target{Channel: new(edge), Version: newVersion})
			f.RunUntil(time.Hour, func() bool { return f.refreshes() > 0 })
			f.Owner(mgmt, "eu").SetPaused(true)
			f.request("cancel", fleetv1.VerbCancel)
			f.Run(2 * time.Hour)
			f.Owner(mgmt, "eu").SetPaused(false)
			f.Run(5 * time.Minute)
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target = inPlace() })
			f.Run(time.Minute)
			f.await(2*time.Hour, "eu", "^Succeeded")
			if problems := f.NotAtTarget(mgmt, "eu", inPlace()); len(problems) > 0 {
				f.t.Errorf("the cluster has succeeded, but %v", problems)
			}
		})
	}
}

func TestAFailedChangeOfTheChannelIsNotVerifiedByItsVersion(t *testing.T) {
	t.Parallel()
	const edge = "1.33-classic/edge"
	onEachEngine(t, "after a retry", nil, func(f *fixture) {
		f.Releases["channel="+edge] = newVersion
		f.apply(fleetv1.Target{Channel: new(edge), Version: newVersion})
		f.await(2*time.Hour, "eu", "^Succeeded")
		f.script("eu-cp-1", virtual.Fails)
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target = inPlace() })
		f.await(2*time.Hour, "eu", "^Failed")
		f.script("eu-cp-1")
		f.request("retry", fleetv1.VerbRetry, "eu")
		f.await(2*time.Hour, "eu", "^Succeeded")
		if problems := f.NotAtTarget(mgmt, "eu", inPlace()); len(problems) > 0 {
			f.t.Errorf("the cluster has succeeded, but %v", problems)
		}
	})
}

func TestInstalledRevisionIsNeverRequested(t *testing.T) {
	t.Parallel()
	snap := &virtual.Snap{Held: true, NoUpgrades: true}
	onEachEngine(t, "a fixed revision", snap, func(f *fixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.PublishSnap(virtual.InitialVersion)
		f.RefreshByHand("eu-md-1", "revision=4002")
		f.Run(5 * time.Minute)
		f.apply(fleetv1.Target{Revision: new("4002"), Architecture: virtual.AMD64, Version: virtual.InitialVersion}, func(s *fleetv1.RolloutPolicySpec) {
			s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
		})
		f.wantSuccess()
		f.wantSent("revision=4002", "", "revision=4002")
	})
	onEachEngine(t, "a later revision", snap, func(f *fixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.PublishSnap(virtual.InitialVersion)
		f.installRevisions(true)
		f.await(time.Hour, "eu", "^Progressing")
		f.PublishSnap(virtual.InitialVersion)
		f.Owner(mgmt, "eu").ScalePool(machineDeployment, "eu-md", 3)
		f.await(time.Hour, "eu", "^Succeeded")
		f.wantSent("revision=4002", "revision=4002", "revision=4002", "")
	})
	onEachEngine(t, "a lost response", snap, func(f *fixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.PublishSnap(virtual.InitialVersion)
		// The provider repeats its request until the engine revokes it after 2m, and would install a faster refresh twice (docs/reference/canonical-controllers.md).
		f.RefreshTime = 150 * time.Second
		f.script("eu-md-1", virtual.LosesResponse, virtual.Refused)
		f.installRevisions(true)
		f.await(20*time.Minute, "eu", "^Succeeded")
		f.wantSuccess()
		requests := f.Node("eu-md-1").Requests
		if first, last := requests[0].Attempt, requests[len(requests)-1].Attempt; first != last {
			f.t.Errorf("attempt %s was followed by %s", first, last)
		}
	})
}

func TestInstalledRevisionDependsOnTheMachine(t *testing.T) {
	t.Parallel()
	snap := &virtual.Snap{Held: true, NoUpgrades: true}
	onEachEngine(t, "a pool with two architectures", snap, func(f *fixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.EditNode("eu-md-2", func(n *virtual.Node) { n.Architecture = virtual.ARM64 })
		f.RefreshByHand("eu-md-2", "revision=4001")
		f.Run(5 * time.Minute)
		f.PublishSnap(newVersion)
		f.installRevisions(true)
		f.wantSuccess()
		f.wantSent("revision=4002", "revision=4002", "revision=4003")
	})
	onEachEngine(t, "a worker of an older minor version", snap, func(f *fixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.PublishSnap(newVersion)
		f.PublishSnap("v1.32.9")
		f.installRevisions(true)
		f.await(time.Hour, "eu", "^Progressing")
		f.RefreshByHand("eu-md-2", "channel=1.32-classic/stable")
		f.wantSuccess()
		f.wantSent("revision=4002", "revision=4002", stableTarget)
	})
}
