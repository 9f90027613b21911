// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"regexp"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func catchingUp(s *fleetv1.RolloutPolicySpec) {
	s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
}

// addLateCluster creates a cluster with the initial version, which no plan has.
func (f *stagedFleet) addLateCluster(name, tier string) {
	c := virtual.Cluster{Name: name, ControlPlane: 1, Pools: []int{1}, Labels: map[string]string{"tier": tier}}
	if f.route == inPlace {
		c.Snap = &virtual.Snap{Held: true}
	} else {
		c.Kind = virtual.Kubeadm
		c.ImageVariable = "amiID"
	}
	f.AddCluster(mgmt, c)
	f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	f.clusters = append(f.clusters, name)
	f.Run(time.Minute)
}

func TestAClusterThatIsCreatedDuringAnExpeditedRolloutCatchesUpAtOnce(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.editBoth(catchingUp)
		f.closeWindows()
		f.publish(urgentPatch)
		f.want(expedite + " --bypass=calendar")
		f.await(2*time.Hour, urgentPatch, "p1")
		f.addLateCluster("p4", "production")
		for _, arguments := range []string{"production p4", "p4"} {
			f.want("upgrade-now "+arguments+" --reason=CVE", "p4 lacks v1.33.9, but rollout production-.* was planned without it",
				"expected to end at about", "It waits for .*the end of rollout production-.* It is expedited", "!windlass restart", "!minAge")
		}
		f.await(time.Hour, urgentPatch, "p2", "p3")
		f.require(f.RunUntil(5*time.Minute, func() bool { return !f.started[[2]string{"p4", urgentPatch}].IsZero() }), "p4 has not started")
		f.addLateCluster("p5", "production") // It misses the catch-up too.
		f.await(20*time.Minute, urgentPatch, "p4", "p5")
		f.Run(2 * time.Hour)
		f.wantRollouts("production", urgentPatch, urgentPatch, urgentPatch)
		f.want("status", "^No action required")
	})
}

func TestTheDeletionOfTheOnlyClusterOfACatchUpRequiresNoAction(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(catchingUp)
		f.editBoth(atOnce)
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, f.clusters...)
		f.addLateCluster("p4", "production")
		f.require(f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"p4", urgentPatch}].IsZero() }), "p4 has not started")
		f.Run(30 * time.Second)
		f.RemoveCluster(mgmt, "p4")
		f.Run(10 * time.Minute)
		f.want("status", "^No action required", "!WAVES")
	})
}

func TestACatchUpKeepsItsPauseOnceTheExpediteHasExpired(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[1:2], func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.editBoth(catchingUp)
		f.publish(urgentPatch)
		f.want(expedite + " --for=5m")
		f.await(2*time.Hour, urgentPatch, f.clusters...)
		f.addLateCluster("p4", "production")
		f.Run(30 * time.Minute)
		f.wantUntouchedBy(urgentPatch, "p4")
		f.want("upgrade-now production p4 --reason=CVE", "was planned without it", "windlass restart production-", "is v1.33.9 at 13:28 UTC")
		f.want(expedite, "Done: policy production expedites|requests Expedite in policy production")
		f.await(10*time.Minute, urgentPatch, "p4")
	})
}

func TestUpgradeNowSaysHowAClusterGetsIntoARollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[1:2], func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publish(urgentPatch)
		f.await(2*time.Hour, urgentPatch, "p1")
		f.addLateCluster("p4", "production")
		f.addLateCluster("lab", "none")
		f.want("upgrade-now lab --reason=CVE", "No policy selects mgmt/shop/lab", "windlass policy new")
		f.want("upgrade-now p4 --reason=CVE", "was planned without it", "Once it has ended.* windlass restart production-")
		f.Run(time.Hour)
		f.want("upgrade-now p1 --reason=CVE", "No policy has a newer release for mgmt/shop/p1")
		out := f.want("upgrade-now production p4 --reason=CVE", "Start a rollout that includes it", "!expedite")
		f.want(regexp.MustCompile(`restart \S+`).FindString(out) + " --reason=CVE --timeout=1ms")
		f.await(15*time.Minute, urgentPatch, "p4")
	})
}

func TestUpgradeNowAdvisesNoRestartOfAFailedRelease(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[1:2], func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.publishImage(urgentPatch, "no-kubelet", virtual.Image{NeverBoots: true})
		f.Run(45 * time.Minute)
		f.want("cancel staging --reason=bad")
		f.Run(time.Minute)
		f.want("upgrade-now staging s2 --reason=CVE", "That release has failed", "windlass status", "!windlass restart")
	})
}
