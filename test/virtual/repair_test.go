// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// repairFleet has the canary eu and the cluster us, which get their images in one way, and a policy that follows a catalog.
func repairFleet(t *testing.T, way, version, image string) *fixture {
	t.Helper()
	eu, target := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2}}, imageFromValue
	switch way {
	case "variable":
		eu.ImageVariable = "amiID"
	case "class":
		eu.Class = true
		target = func(s *fleetv1.RolloutPolicySpec) {
			s.Target.ClusterAPI = &fleetv1.ClusterAPITarget{ClusterClass: "${values.image}"}
		}
	case "copy":
		eu.Infrastructure = vsphere()
		eu.Image = virtual.InitialImage
		target = func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI = withImages("", "${values.image}").ClusterAPI }
	case "chart":
		eu.Git = virtual.MarkVersionAndImage
	case "variable in Git":
		eu.Git = virtual.MarkVersionAndImage
		eu.ImageVariable = "amiID"
	}
	us := eu
	us.Name = "us"
	us.ControlPlane = 1
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{vsphereKind}}, eu, us)
	f.AddImage(mgmt, "unready", virtual.Image{NeverReady: true})
	f.AddImage(mgmt, "newer", virtual.Image{})
	f.setValues(version, image)
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}}, target, automatic)
	return f
}

// wantRepaired waits until all nodes are ready with a version and an image, and no action is required.
func (f *fixture) wantRepaired(within time.Duration, version, image string) {
	f.t.Helper()
	f.Run(within)
	f.wantFleet(0, len(virtual.List[*fleetv1.Rollout](f.Env)), image, image)
	if diff := cmp.Diff([]string{version}, f.versions()); diff != "" {
		f.t.Errorf("kubelets (-want +got):\n%s", diff)
	}
	f.wantAdvice("^$")
}

func TestEachFormOfImageIsRepairedDespiteAHealthCheck(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	const initial = virtual.InitialVersion
	type release struct{ version, image string }
	for i, tc := range []struct {
		name      string
		bad       release
		published []release
	}{
		{"corrected image", release{initial, "bad"}, []release{{initial, "good"}}},
		{"corrected image of a patch", release{newVersion, "bad"}, []release{{newVersion, "good"}}},
		{"Nodes that stay NotReady", release{initial, "unready"}, []release{{initial, "good"}}},
		{"original image", release{initial, "unready"}, []release{{initial, virtual.InitialImage}}},
		{"newer patch", release{initial, "bad"}, []release{{fixedVersion, "newer"}}},
		{"corrected image and newer patch", release{newVersion, "bad"}, []release{{newVersion, "good"}, {fixedVersion, "newer"}}},
	} {
		for j, way := range []string{"variable", "copy", "class", "chart", "variable in Git"} {
			if !sample.Runs(t, i%5 == j) {
				continue
			}
			t.Run(tc.name+"/"+way, func(t *testing.T) {
				f := repairFleet(t, way, tc.bad.version, tc.bad.image)
				f.AddHealthCheck(mgmt, "eu")
				f.await(time.Hour, "eu", "^Failed")
				for _, r := range tc.published {
					f.setValues(r.version, r.image)
				}
				last := tc.published[len(tc.published)-1]
				f.wantRepaired(55*time.Minute, last.version, last.image)
			})
		}
	}
}

func TestAVersionIsFinishedWithAnImageThatIsCorrectedAfterANewerPatch(t *testing.T) {
	virtual.RaiseBudget(t, 10_000) // The other cluster waits a day for the canary.
	t.Parallel()
	f := repairFleet(t, "variable", newVersion, "bad")
	f.AddHealthCheck(mgmt, "eu")
	f.await(time.Hour, "eu", "^Failed")
	f.setValues(fixedVersion, "newer")
	f.wantFleet(policy.StandInAfter+time.Hour, 2, "bad+initial", "newer")
	f.wantAdvice("ControlPlaneStuck")
	f.setValues(newVersion, "good")
	f.wantRepaired(time.Hour, fixedVersion, "newer")
}

func TestHeldWorkersFinishTheirVersionAfterTheOthersHaveANewerOne(t *testing.T) {
	t.Parallel()
	for name, blocked := range map[string]bool{"offered": false, "blocked": true} {
		t.Run(name, func(t *testing.T) {
			f := repairFleet(t, "variable", newVersion, "good")
			f.awaitStart("-md")
			f.SetField(mgmt, "Cluster", "eu", true, "spec", "paused")
			f.Run(27 * time.Hour) // A paused canary holds the others for a day.
			f.setValues(fixedVersion, "newer")
			rollouts, wait := 3, 3*time.Hour
			if blocked {
				f.block(newVersion)
				rollouts, wait = 2, policy.StandInAfter+time.Hour
			}
			f.wantFleet(wait, rollouts, "good+initial", "newer")
			f.SetField(mgmt, "Cluster", "eu", false, "spec", "paused")
			if blocked {
				f.wantFleet(2*time.Hour, rollouts, "good+initial", "newer")
				f.wantAdvice("VersionRefused")
				return
			}
			f.wantRepaired(2*time.Hour, fixedVersion, "newer")
		})
	}
}

func TestADrainThatStaysBlockedAcrossReleasesDelaysNoOtherCluster(t *testing.T) {
	t.Parallel()
	f := repairFleet(t, "variable", newVersion, "good")
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
	f.wantFleet(policy.StandInAfter+2*time.Hour, 1, "good+initial", "good")
	f.setValues(fixedVersion, "newer")
	f.wantFleet(2*time.Hour, 3, "good+initial", "newer")
	f.setValues(fixedVersion, "newest")
	f.wantFleet(2*time.Hour, 5, "good+initial", "newest")
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
	f.wantRepaired(time.Hour, fixedVersion, "newest")
}

func TestACorrectedClassNeedsNoRetry(t *testing.T) {
	t.Parallel()
	for _, image := range []string{"bad", "unready"} {
		t.Run(image, func(t *testing.T) {
			f := repairFleet(t, "class", newVersion, "newer")
			f.SetField(mgmt, "ClusterClass", "newer", image, "realImage")
			f.await(time.Hour, "eu", "^Failed")
			f.Run(2 * time.Hour)
			f.wantRecoveries()
			f.SetField(mgmt, "ClusterClass", "newer", "newer", "realImage")
			f.wantRepaired(time.Hour, newVersion, "newer")
			f.wantRecoveries(fleetv1.VerbRetry)
		})
	}
}

func TestAReturnToTheOriginalImageStartsDespiteADeadWorker(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"variable", "copy", "chart"} {
		t.Run(way, func(t *testing.T) {
			f := repairFleet(t, way, virtual.InitialVersion, "good")
			f.wantFleet(time.Hour, 1, "good", "good")
			f.breakNode("eu-md-4")
			f.setValues(virtual.InitialVersion, virtual.InitialImage)
			f.wantRepaired(time.Hour, virtual.InitialVersion, virtual.InitialImage)
		})
	}
}

func TestAMachineWithoutANodeIsNoUnfinishedVersion(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.setImages("a")
	f.RunUntil(time.Hour, func() bool { return len(f.Created) > 0 })
	f.Owner(mgmt, "eu1").SetPaused(true)
	first := f.rollout().Name
	f.setValues(newVersion, "b")
	for i := 0; i < 200 && f.rollout().Name == first; i++ {
		f.Jump(f.Clock.Now().Add(time.Hour))
		f.Run(time.Second)
	}
	f.wantFleet(10*time.Minute, 2, "a+initial", initial)
}

func TestAFlapAfterASupersededUpgradeRequiresNoAction(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1", "us1")
	f.setImages("crashes")
	f.RunUntil(4*time.Hour, func() bool { return f.rollout().Status.Phase == fleetv1.RolloutHalted })
	f.freeze()
	f.setImages("good")
	f.wantFleet(10*time.Minute, 2, "crashes", initial)
	f.wantAdvice("; ClusterBroken; check workloads fails")
	f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsAvailable)
	f.Run(5 * time.Minute)
	f.breakNode("eu1-md-2")
	f.Run(5 * time.Minute)
	f.wantAdvice("^Frozen;[^;]*;[^;]*$")
	f.Run(2 * time.Hour)
	f.wantAdvice("; ClusterBroken")
}

func TestABrokenClusterRequiresActionUntilItsRepairHasStarted(t *testing.T) {
	t.Parallel()
	f := repairFleet(t, "variable", virtual.InitialVersion, "bad")
	f.openDailyFor(45)
	f.Run(2 * time.Hour)
	f.breakNode("eu-md-1")
	f.setValues(virtual.InitialVersion, "good")
	f.wantFleet(time.Hour, 2, "bad+initial", "initial")
	f.wantAdvice("^ClusterBroken; .*windlass upgrade-now .*--bypass.calendar")
	f.await(24*time.Hour, "eu", "^Progressing Upgrading")
	f.Run(time.Minute)
	f.wantAdvice("^$")
	f.wantRepaired(time.Hour, virtual.InitialVersion, "good")
}
