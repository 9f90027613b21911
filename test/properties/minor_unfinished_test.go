// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestACancelledMinorUpgradeStaysUnfinishedUntilItsRestart(t *testing.T) {
	t.Parallel()
	onBothKinds(t, routes, func(f *stagedFleet, kind minorKind) {
		f.stopMinorMidway(kind, func() { f.actOnMinor("cancel") })
		upgraded, want := f.nodesOnNextMinor(), nextMinor
		f.publish(urgentPatch)
		if kind == linkedMinor {
			f.publish(newerMinor)
			if f.route == inPlace { // With a ClusterClass, it has to finish its version.
				want = newerMinor
			}
		}
		f.wantOnly(3*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")
		f.require(upgraded < 5 && f.nodesOnNextMinor() == upgraded, "the upgrade has continued")
		f.wantRollouts("staging", urgentPatch)
		f.wantRollouts("minor-1-34", nextMinor)

		f.weekly("staging", f.Clock.Now(), 12*time.Hour)
		f.actOnMinor("restart")
		f.await(2*longSoak, want, "s1")
		f.Run(10 * time.Minute)
		f.require(f.minorRecord("s1") == "", "the record has outlasted the upgrade: "+f.minorRecord("s1"))
	})
}

func TestAnUnfinishedMinorUpgradeOutlivesItsPolicyAndIsAdopted(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.stopMinorMidway(fixedMinor, func() { f.removePolicy("minor-1-34") })
		f.wantOnly(2*time.Hour, nextMinor)
		f.wantRollouts("staging")
		f.createMinor("again", linkedMinor)
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.require(f.minorRecord("s1") == "", "the record has outlasted the upgrade")
	})
}

func TestTheRecordIsDerivedForTheMinorUpgradeOfAnEarlierHub(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.stopMinorMidway(fixedMinor, func() { f.actOnMinor("cancel") })
		f.StopHub()
		f.Annotate(mgmt, "Cluster", "s1", nil, fleetv1.MinorUpgradeAnnotation)
		f.StartHub()
		f.wantOnly(time.Hour, nextMinor)
		f.require(strings.Contains(f.minorRecord("s1"), `"policy":"minor-1-34"`), "s1 has no record")
	})
}

func TestAnAcceptedClusterIsPatchedAgain(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.stopMinorMidway(linkedMinor, func() { f.actOnMinor("cancel") })
		f.Annotate(mgmt, "Cluster", "s1", map[string]string{fleetv1.MinorUpgradeAnnotation: fleetv1.MinorUpgradeAccepted})
		f.wantOnly(time.Hour, nextMinor, "s1")
		f.require(f.minorRecord("s1") == "", "the acceptance has outlasted the next upgrade")
	})
}

func TestNoPatchPolicyContinuesWhereTheMinorCanaryHasFailed(t *testing.T) {
	t.Parallel()
	onBothKinds(t, routes[:2], func(f *stagedFleet, kind minorKind) {
		f.editBoth(atOnce)
		f.publishBroken(nextMinor)
		f.Run(catalogRead)
		f.createMinor("minor-1-34", kind)
		f.Run(5 * time.Hour)
		f.require(f.nodesOnNextMinor() == 1, "a further machine has got the bad release")
		f.wantRollouts("staging")
		if kind == linkedMinor {
			f.publish(nextMinor)
			f.await(3*time.Hour, nextMinor, "s1")
		}
	})
}

func TestAHealthyMinorUpgradeStartsNoOtherRolloutAndMayBeKept(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onBothKinds(t, routes, func(f *stagedFleet, kind minorKind) {
		check := func(s *fleetv1.RolloutPolicySpec) {
			s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.AfterCluster}}
		}
		f.editBoth(check)
		f.offerMinor()
		f.createMinor("minor-1-34", kind)
		f.edit("minor-1-34", check)
		f.Run(time.Minute)
		f.approveMinor()
		f.wantOnly(3*longSoak, nextMinor, f.clusters...)
		f.wantRollouts("staging")
		f.wantRollouts("production")

		f.publish(newerMinor)
		f.wantOnly(3*time.Hour, newerMinor, f.clusters...)
		f.wantRollouts("minor-1-34", nextMinor)
		f.want("status", "^No action required")
	})
}

func TestAMinorUpgradeWaitsForTheSoakOfAPatch(t *testing.T) {
	t.Parallel()
	onBothKinds(t, routes, func(f *stagedFleet, kind minorKind) {
		f.offerMinor()
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries.SoakDuration.Duration = stagedSoak
			s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.Soak}}
		})
		f.publish(urgentPatch)
		f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"s1", urgentPatch}].IsZero() })
		f.createMinor("minor-1-34", kind)
		f.wantOnly(stagedSoak, urgentPatch, "s1")
		f.wantUntouchedBy(nextMinor, "s1")
		f.want("status", "^No action required", "WaitingForSoak")
		f.await(time.Hour, nextMinor, "s1")
	})
}

func TestAMinorUpgradeWaitsForTheSoakChecksOfAPatchWithoutASoakDuration(t *testing.T) {
	t.Parallel()
	onBothKinds(t, routes[:1], func(f *stagedFleet, kind minorKind) {
		f.offerMinor()
		f.Create(&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}})
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries.SoakDuration = &metav1.Duration{}
			s.Checks = []fleetv1.PolicyCheck{{Name: "smoke", At: fleetv1.Soak}}
		})
		f.publish(urgentPatch)
		f.RunUntil(2*time.Hour, func() bool { return !f.started[[2]string{"s1", urgentPatch}].IsZero() })
		f.createMinor("minor-1-34", kind)
		hasPassed := func(run *fleetv1.CheckRun) bool {
			isOfPatch := run.Spec.At == fleetv1.Soak && run.Spec.To == urgentPatch && run.Spec.Cluster.Name == "s1"
			return isOfPatch && run.Status.Result == fleetv1.CheckPassed
		}
		passes := f.RunUntil(2*time.Hour, func() bool { return slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](f.Env), hasPassed) })
		f.require(passes && f.started[[2]string{"s1", nextMinor}].IsZero(), "the minor upgrade has taken s1 before its Soak check")
		f.await(time.Hour, nextMinor, "s1")
	})
}

func TestAMinorUpgradeDoesNotHideAFailingSoakCheckOfAPatch(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, recovers := range map[string]bool{"the check passes again": true, "the check keeps failing": false} {
		t.Run(name, func(t *testing.T) {
			onBothKinds(t, routes[:1], func(f *stagedFleet, kind minorKind) {
				f.offerMinor()
				f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
					s.Canaries.SoakDuration.Duration = 20 * time.Minute
					s.Checks = []fleetv1.PolicyCheck{{Name: "workloads", At: fleetv1.Soak}}
				})
				f.publish(urgentPatch)
				f.await(2*time.Hour, urgentPatch, "s1")
				f.SetWorkloads(mgmt, "s1", virtual.WorkloadsBroken)
				f.createMinor("minor-1-34", kind)
				f.Run(90 * time.Minute)
				f.wantUntouchedBy(nextMinor, "s1")
				f.want("status", "WaitingForSoak")
				if recovers {
					f.SetWorkloads(mgmt, "s1", virtual.WorkloadsAvailable)
					f.await(2*time.Hour, nextMinor, "s1")
					return
				}
				f.Run(6 * time.Hour)
				f.want("status", "action required", "SoakCheckFailed", "!WaitingForSoak")
				f.wantUntouchedBy(urgentPatch, "s2", "p1", "p2", "p3")
			})
		})
	}
}

func TestAnotherClusterTriesAPatchWhoseCanaryHasLeftInItsSoak(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes[:2], func(f *stagedFleet) {
		f.offerMinor()
		f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration.Duration = stagedSoak })
		f.publish(urgentPatch)
		f.await(2*time.Hour, urgentPatch, "s1")
		f.Run(stagedSoak - time.Hour)
		f.createMinor("minor-1-34", linkedMinor)
		f.want("upgrade-now minor-1-34 s1 --for=1h --reason=test --timeout=1ms")
		f.wantOnly(stagedSoak, urgentPatch, "s2")
		f.wantOnly(2*time.Hour, urgentPatch, "s2", "p1", "p2", "p3")
	})
}

func TestAPatchEndsWhenAMinorUpgradeTakesItsLastClusters(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onBothKinds(t, routes, func(f *stagedFleet, kind minorKind) {
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Waves = append([]fleetv1.Wave{{Name: "early", Names: []string{"mgmt/shop/p2"}, Approval: &fleetv1.ApprovalGate{Count: 1}}}, s.Waves...)
		})
		f.startMinor(kind)
		f.approveMinor()
		f.await(2*longSoak, nextMinor, "p1")
		f.publish(urgentPatch)
		f.wantOnly(2*longSoak, nextMinor, f.clusters...)
		f.wantRollouts("production", urgentPatch)
		f.want("status", "^No action required", "!WAVES")
	})
}

func TestARestartFinishesTheWorkersInTheirNextWindowWithAQualifiedRelease(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.offerMinor()
		f.createMinor("minor-1-34", linkedMinor)
		f.RunUntil(time.Hour, func() bool { return !f.started[[2]string{"s1", nextMinor}].IsZero() && len(f.Git.Branches()) == 0 })
		f.actOnMinor("cancel")
		f.wantOnly(time.Hour, nextMinor)
		f.weekly("staging", f.Clock.Now().Add(2*time.Hour), 12*time.Hour)
		f.actOnMinor("restart")
		want := nextMinor
		if f.route == inPlace {
			want = newerMinor
			f.publish(want)
		}
		f.wantOnly(3*time.Hour, want, "s1")
	})
}
