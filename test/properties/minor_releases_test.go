// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestNoFurtherClusterGetsABlockedMinorRelease(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.want("catalog block upstream " + nextMinor)
		f.wantOnly(2*longSoak, nextMinor, "s1")
		f.want("status", "Wait for the next release", "!Cancel it, and")
		f.publish(newerMinor)
		f.wantOnly(2*longSoak, newerMinor, "s1")
		f.approveMinor()
		f.wantOnly(2*longSoak, newerMinor, f.clusters...)
	})
}

func TestStagingTriesAMovedChannelAndRepeatsNoLongSoak(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.publish(newerMinor)
		f.wantOnly(longSoak-10*time.Minute, nextMinor, "s1") // No patch replaces the first trial.
		f.wantOnly(time.Hour, newerMinor, "s1")
		f.wantRollouts("staging", newerMinor)
		f.approveMinor()
		f.wantOnly(time.Hour, newerMinor, "s1", "p1")

		f.publish("v1.34.4")
		f.wantOnly(longSoak, "v1.34.4", "s1", "p1")
		f.wantRollouts("minor-1-34", nextMinor, newerMinor) // The patch has restarted the soak of p1.
		f.Run(time.Hour)
		f.want("approve minor-1-34 production-rest --reason=ok")
		f.wantOnly(time.Hour, "v1.34.4", f.clusters...)
	})
}

func TestAMinorUpgradeKeepsItsReleaseWhileThatCanContinue(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[1:], func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.publish(newerMinor)
		f.wantOnly(4*longSoak, newerMinor, f.clusters...)
		f.wantRollouts("minor-1-34", nextMinor)
	})
}

func TestAMinorUpgradeRemovesNoExpeditedFix(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.Run(longSoak)
		f.publish(urgentPatch)
		f.Run(6 * time.Minute)
		f.want(expedite + " --for=1h")
		f.Run(time.Minute)
		f.approveMinor()
		f.wantOnly(3*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")
		f.want("status", "^1 action required", "FixNotNamed")

		f.publish(newerMinor)
		f.Run(6 * time.Minute)
		f.want("expedite "+newerMinor+" --reason=CVE --timeout=1ms", "This releases the minor upgrade", "!will not get it")
		f.wantOnly(time.Hour, newerMinor, "s1")
		f.approveMinor()
		f.wantOnly(2*longSoak, newerMinor, f.clusters...)
		f.wantUntouchedBy(nextMinor, "s2", "p1", "p2", "p3")
	})
}

func TestAnExpeditedPatchWithdrawsTheProposalOfAMinorUpgrade(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onRoutes(t, []route{withReviews}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.reviewerAway = true
		f.Run(longSoak + time.Hour)
		f.require(len(f.Git.Branches()) == 1, "p1 has no proposal")
		f.publish(urgentPatch)
		f.Run(time.Second)
		f.want(expedite)
		f.Run(5 * time.Minute)
		f.reviewerAway = false
		f.wantOnly(3*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")

		f.want("expedite " + nextMinor + " --reason=unaffected --timeout=1ms") // The present release is a valid answer.
		f.wantOnly(longSoak, nextMinor, "s1", "p1")
		f.wantOnly(2*time.Hour, nextMinor, f.clusters...)
	})
}

func TestAMinorUpgradePassesOverAReleaseThatHasFailedAsAPatch(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.AddCluster(mgmt, virtual.Cluster{
			Name: "s3", Version: nextMinor, ControlPlane: 1, Pools: []int{1}, Kind: virtual.Kubeadm, ImageVariable: "amiID", Labels: map[string]string{"tier": "staging"},
		})
		f.offerMinor()
		f.publishBroken(newerMinor)
		f.Run(3 * time.Hour)
		f.createMinor("minor-1-34", linkedMinor)
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.wantRollouts("minor-1-34", nextMinor)
	})
}

// failMinorReleaseAsPatch adds a staging cluster in which the release of the running minor upgrade fails.
func (f *stagedFleet) failMinorReleaseAsPatch() {
	f.approveMinor()
	f.AddCluster(mgmt, virtual.Cluster{
		Name: "s3", Version: "v1.34.0", ControlPlane: 1, Snap: &virtual.Snap{Held: true}, Labels: map[string]string{"tier": "staging"},
	})
	f.SetWorkloads(mgmt, "s3", virtual.WorkloadsAvailable)
	f.EditNode("s3-cp-1", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
	f.wantOnly(2*longSoak, nextMinor, "s1")
	f.want("status", "^1 action required", "minor-1-34-.* VersionSuspended")
}

func TestAPatchThatFailsStopsTheRunningMinorUpgradeWithTheSameRelease(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.failMinorReleaseAsPatch()
	})
}

func TestAMinorUpgradeContinuesOnlyIfTheRetryOfAFailedPatchSucceeds(t *testing.T) {
	t.Parallel()
	for _, recovery := range []fleetv1.Recovery{fleetv1.RecoveryAutomatic, fleetv1.RecoveryManual} {
		t.Run(string(recovery), func(t *testing.T) {
			onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
				f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Recovery = recovery })
				f.startMinor(linkedMinor)
				f.failMinorReleaseAsPatch()
				f.want("retry staging s3 --reason=test --timeout=1ms")
				f.Run(time.Hour)
				f.wantUntouchedBy(nextMinor, "p1")

				f.EditNode("s3-cp-1", func(n *virtual.Node) { n.Outcomes = nil })
				f.want("retry staging s3 --reason=repaired --timeout=1ms")
				f.wantOnly(time.Hour, nextMinor, "s1", "p1")
			})
		})
	}
}

func TestTheNextReleaseContinuesAMinorUpgradeThatACancelledPatchHasSuspended(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.failMinorReleaseAsPatch()
		f.want("cancel staging --reason=test --timeout=1ms")
		f.RemoveCluster(mgmt, "s3")
		f.Run(time.Hour)
		f.want("status", "^No action required", "minor-1-34-.* VersionSuspended")
		f.publish("v1.34.3")
		f.Run(2 * longSoak)
		f.want("status", "^1 action required", "Approve all waves of the minor upgrade to v1.34.3")
	})
}

func TestASuspendedMinorUpgradeIsListedOnceTheFailedPatchIsCancelled(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryManual })
		f.failMinorReleaseAsPatch()
		f.want("cancel staging --reason=test --timeout=1ms")
		f.Run(time.Hour)
		f.want("status", "^1 action required", "rollout minor-1-34-.* VersionSuspended.* windlass cancel minor-1-34-", "; its rollout was cancelled")
	})
}

func TestApprovedProductionWaitsForAPausedStagingCanary(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.offerMinor()
		f.Owner(mgmt, "s1").SetPaused(true)
		f.createMinor("minor-1-34", linkedMinor)
		f.approveMinor()
		f.wantOnly(5*time.Hour, nextMinor)
		f.Owner(mgmt, "s1").SetPaused(false)
		f.wantOnly(longSoak, nextMinor, "s1")
		f.wantOnly(longSoak, nextMinor, "s1", "p1")
		f.wantOnly(2*time.Hour, nextMinor, f.clusters...)
	})
}

func TestAnotherStagingClusterGoesFirstIfTheMinorCanaryIsDeleted(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.RemoveCluster(mgmt, "s1")
		f.clusters = f.clusters[1:]
		f.wantOnly(2*longSoak, nextMinor)
		f.want("status", "^1 action required", "s1 was deleted")
		f.actOnMinor("cancel")
		f.actOnMinor("restart")
		f.wantOnly(time.Hour, nextMinor, "s2")
	})
}

func TestAStagingClusterThatBecomesACanaryKeepsItsApproval(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:1], func(f *stagedFleet) {
		f.offerMinor()
		f.StopHub()
		f.createMinor("minor-1-34", linkedMinor)
		f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries.Names = []string{"mgmt/shop/p1"}
			s.Waves = s.Waves[len(s.Waves)-1:] // All other clusters need an approval.
		})
		f.StartHub()
		f.wantOnly(time.Hour, nextMinor)
		f.want("approve minor-1-34 canaries --reason=ok")
		f.wantOnly(time.Hour, nextMinor, "s1")
	})
}

func TestARestartRepeatsOnlyAnUnfinishedLongSoak(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		for _, soaking := range [][]string{{"s1"}, {"s1", "p1"}} {
			f.actOnMinor("cancel")
			f.actOnMinor("restart")
			f.approveMinor()
			f.wantOnly(longSoak-time.Minute, nextMinor, soaking...)
			f.Run(time.Hour)
		}
		f.wantOnly(0, nextMinor, f.clusters...)
	})
}

func TestEachStopOfAPatchPolicyHoldsItsClustersInTheMinorUpgrade(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	stops := map[string]func(*stagedFleet) (lift func()){
		"paused": func(f *stagedFleet) func() {
			f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
			return func() { f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = false }) }
		},
		"frozen": func(f *stagedFleet) func() {
			f.want("freeze --policy=production --for=6h --reason=busy")
			return func() {}
		},
		"closed": func(f *stagedFleet) func() {
			f.weekly("production", f.Clock.Now().Add(2*longSoak), 12*time.Hour)
			return func() {}
		},
		"missing": func(f *stagedFleet) func() {
			policies := virtual.List[*fleetv1.RolloutPolicy](f.Env)
			spec := policies[slices.IndexFunc(policies, func(p *fleetv1.RolloutPolicy) bool { return p.Name == "production" })].Spec
			f.removePolicy("production")
			return func() {
				f.Create(&fleetv1.RolloutPolicy{Namespace: virtual.Namespace, Name: "production", Spec: spec})
			}
		},
	}
	for name, stop := range stops {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, routes[:2], func(f *stagedFleet) {
				f.startMinor(linkedMinor)
				f.approveMinor()
				lift := stop(f)
				f.wantOnly(2*longSoak, nextMinor, "s1")
				lift()
				f.wantOnly(time.Hour, nextMinor, "s1", "p1")
			})
		})
	}
}

func TestTheMinorUpgradeGoesFirstInACommonWindow(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.weekly("production", f.Clock.Now().Add(6*time.Hour), 12*time.Hour)
		f.startMinor(linkedMinor)
		f.approveMinor()
		f.publish(urgentPatch)
		f.await(6*time.Hour, nextMinor, "p1")
		f.wantOnly(time.Hour, urgentPatch, "s2", "p2", "p3")
		f.wantUntouchedBy(urgentPatch, "p1")
	})
}

func TestAStagingClusterThatHasTheReleaseSoaksForASecondMinorPolicy(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.removePolicy("minor-1-34")
		f.StopHub()
		f.createMinor("again", linkedMinor)
		f.edit("again", func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Names = []string{"mgmt/shop/p1"} })
		f.StartHub()
		f.wantOnly(longSoak, nextMinor, "s1")
		f.wantOnly(time.Hour, nextMinor, "s1", "p1")
	})
}

func TestARestartFinishesAClusterClassBeforeTheExpeditedRelease(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.stopMinorMidway(linkedMinor, func() { f.actOnMinor("cancel") })
		f.publish(newerMinor)
		f.Run(time.Minute)
		f.want("expedite " + newerMinor + " --reason=CVE --timeout=1ms")
		f.Run(time.Minute)
		f.actOnMinor("restart")
		f.wantOnly(2*longSoak, newerMinor, "s1")
		f.approveMinor()
		f.wantOnly(2*longSoak, newerMinor, f.clusters...)
		f.wantUntouchedBy(nextMinor, "s2", "p1", "p2", "p3")
	})
}

func TestAMinorUpgradeContinuesWithoutTheDeletedCanaryOfProduction(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.startMinor(linkedMinor)
		f.RemoveCluster(mgmt, "p1")
		f.clusters = []string{"s1", "s2", "p2", "p3"}
		f.wantOnly(longSoak+10*time.Minute, nextMinor, "s1")
		f.want("status", "^1 action required", "AwaitingApproval")
		f.want("approve minor-1-34 --all --reason=ok")
		f.wantOnly(time.Hour, nextMinor, f.clusters...)
	})
}
