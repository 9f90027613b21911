// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// halfA are the images of a cluster whose last old machine is not drained.
const halfA = "a+initial"

func (f *fixture) setBudget(budget string, nodes ...string) {
	for _, name := range nodes {
		f.EditNode(name, func(n *virtual.Node) { n.DisruptionBudget = budget })
	}
}

// runUnattended fails the test if action is required at any full ten minutes.
func (f *fixture) runUnattended(d time.Duration) {
	f.t.Helper()
	for range d / (10 * time.Minute) {
		f.Run(10 * time.Minute)
		f.wantAdvice("^$")
	}
}

// runPastStandIn lets an hour pass without a required action, and then most of the day for which a patch waits for its canary. Another
// cluster stands in two hours after the deferral, by the time that is run.
func (f *fixture) runPastStandIn(d time.Duration) {
	f.t.Helper()
	f.runUnattended(time.Hour)
	f.Jump(f.Clock.Now().Add(policy.StandInAfter - 2*time.Hour))
	f.Run(d - time.Hour)
}

// drainScenarios start with the canary eu1, and the clusters eu2, us1 and us2.
var drainScenarios = map[string]func(*fixture){
	"the canary misses releases alone, until its drain ends": func(f *fixture) {
		f.setBudget("web", "eu1-md-1")
		f.setImages("a")
		f.runPastStandIn(6 * time.Hour)
		f.wantFleet(0, 1, halfA, "a", "a", "a")
		f.setImages("b")
		f.wantFleet(6*time.Hour, 2, halfA, "b", "b", "b")
		f.wantAdvice("^DrainBlocked; .*disruption budget web")
		f.setBudget("", "eu1-md-1")
		f.wantFleet(time.Hour, 2, "b", "b", "b", "b")
		f.wantAdvice("^$")
	},
	"a cluster that is paused during a drain frees its slot": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = nil })
		f.setBudget("web", "eu2-md-1")
		f.setImages("a")
		f.await(3*time.Hour, "eu2", "^Progressing")
		f.awaitDrain("eu2-md-1")
		f.Owner(mgmt, "eu2").SetPaused(true)
		f.wantFleet(2*time.Hour, 1, "a", halfA, "a", "a")
		f.setBudget("", "eu2-md-1")
		f.Owner(mgmt, "eu2").SetPaused(false)
		f.wantFleet(time.Hour, 1, "a", "a", "a", "a")
	},
	"an unhealthy canary that was passed over requires action after a day": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Canaries.SoakDuration = &metav1.Duration{Duration: 48 * time.Hour}
		})
		f.breakNode("eu1-md-1")
		f.setImages("a")
		f.Run(25 * time.Hour)
		f.wantAdvice("^ClusterUnhealthy")
	},
	"catch-up names the wave that lacks an approval": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Change = &fleetv1.Change{RequestedBy: "jane"} })
		f.Annotate(mgmt, "Cluster", "eu1", map[string]string{fleetv1.HoldAnnotation: "sale"})
		f.Owner(mgmt, "us2").SetPaused(true)
		f.setImages("a")
		f.runPastStandIn(6 * time.Hour)
		f.wantFleet(0, 1, initial, "a", "a", initial)
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} })
		f.Owner(mgmt, "us2").SetPaused(false)
		f.Run(10 * time.Minute)
		f.wantAdvice("approve " + f.rollout().Name + " rest ")
	},
	"a control plane and a trial free their slots": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = nil })
		f.setBudget("web", "eu2-cp-1", "us1-md-1")
		f.setImages("b us", "a")
		f.runUnattended(8 * time.Hour)
		f.wantFleet(0, 1, "a", halfA, "b+initial", "b")
		f.setBudget("", "eu2-cp-1", "us1-md-1")
		f.Run(time.Hour)
		f.wantPhase(fleetv1.RolloutSucceeded, "4/4")
	},
	"only one further cluster tries, and either continues the trial": func(f *fixture) {
		f.setBudget("web", "eu1-md-1", "eu2-md-1")
		f.setImages("a")
		f.runPastStandIn(8 * time.Hour)
		f.setBudget("", "eu1-md-1")
		f.wantFleet(time.Hour, 1, "a", halfA, initial, initial)
		f.wantFleet(2*time.Hour, 1, "a", halfA, "a", "a")
	},
	"an image whose Pods are not ready breaks one cluster, and its correction starts": func(f *fixture) {
		f.setBudget("web", "eu1-md-1", "eu2-md-1")
		f.setImages("a")
		f.awaitDrain("eu1-md-1")
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
		f.wantFleet(6*time.Hour, 1, halfA, initial, initial, initial)
		f.wantAdvice("^CanaryFailed")
		f.await(time.Second, "eu1", "^Failed .*Pod shop/web-.* is not ready")
		f.setImages("b")
		f.await(time.Hour, "eu1", "^Progressing Upgrading")
	},
	"without workload access only the first drain is local": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Checks = nil })
		f.RevokeWorkloadAccess(mgmt)
		f.setBudget("web", "eu1-md-1", "eu2-md-1")
		f.setImages("a")
		f.runPastStandIn(6 * time.Hour)
		f.wantFleet(0, 1, halfA, halfA, initial, initial)
		f.wantAdvice("CanaryFailed; mgmt/shop/eu2 tried")
	},
	"drains within their own timeout are waits, also without automatic recovery": func(f *fixture) {
		f.edit(manual)
		f.setBudget("web", "eu1-cp-1", "eu1-md-1")
		f.SetDrainTimeout(mgmt, "eu1-cp-1", 3*time.Hour)
		f.SetDrainTimeout(mgmt, "eu1-md-1", 3*time.Hour)
		f.setImages("a")
		for _, machine := range []string{"eu1-cp-1", "eu1-md-1"} {
			f.runUnattended(2 * time.Hour)
			f.await(time.Second, "eu1", "^Progressing .*"+machine+".* allows that until "+f.upgrade("eu1").Status.Until)
			f.setBudget("", machine)
		}
		f.wantFleet(3*time.Hour, 1, "a", "a", "a", "a")
	},
	"a long drain timeout does not hide a bad image": func(f *fixture) {
		f.setBudget("web", "eu1-md-1")
		f.SetDrainTimeout(mgmt, "eu1-md-1", 24*time.Hour)
		f.setImages("a")
		f.awaitDrain("eu1-md-1")
		f.SetWorkloads(mgmt, "eu1", virtual.WorkloadsBroken)
		f.await(2*time.Hour, "eu1", "^Failed .* is not ready")
	},
	"staging verifies without the only cluster of an artifact": func(f *fixture) {
		f.Delete(f.policy(policyName))
		f.Run(time.Minute)
		edit := func(s *fleetv1.RolloutPolicySpec) { imageFromValue(s); automatic(s) }
		f.follow("staging", fleetv1.Follow{Catalog: "upstream"}, edit, "eu1", "us1")
		f.follow(policyName, fleetv1.Follow{Catalog: "upstream", After: "staging"}, edit, "eu2", "us2")
		f.setBudget("web", "eu1-md-1")
		f.setImages("b us", "a")
		f.runPastStandIn(7 * time.Hour)
		f.wantFleet(0, 2, halfA, "a", "b", "b")
		f.setImages("d us", "c")
		f.wantFleet(time.Hour, 4, halfA, "c", "d", "d")
		f.setImages("d us", "e")
		f.wantFleet(time.Hour, 6, halfA, "e", "d", "d")
	},
}

func TestLocalDrains(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range drainScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(trialFleet(t, "eu1", "eu2", "us1", "us2"))
		})
	}
}

// plainFleet has the canary eu and the cluster us, with one kind of control plane.
func plainFleet(t *testing.T, kind string) *fixture {
	t.Helper()
	return newFixture(t, virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1, Pools: []int{1}}, virtual.Cluster{Name: "us", Kind: kind, ControlPlane: 1, Pools: []int{1}})
}

func TestLocalStoreOutagesAreRetriedWithBackoff(t *testing.T) {
	t.Parallel()
	f := plainFleet(t, virtual.Canonical)
	f.script("eu-md-1", virtual.Refused)
	f.apply(inPlace(), automatic)
	f.runUnattended(24 * time.Hour)
	if got := f.upgrade("eu").Status.LocalFailure.Count; got != 8 {
		t.Errorf("got %d attempts in a day, want 8", got)
	}
	f.Run(time.Hour)
	f.await(time.Second, "us", "^Succeeded")
	f.wantAdvice("^RefreshNotStarted; .*snap store is unreachable.* retry")
	f.script("eu-md-1")
	f.request("again", fleetv1.VerbRetry, "eu")
	f.await(10*time.Minute, "eu", "^Succeeded Proven")
}

func TestLocalDrainsInPlace(t *testing.T) {
	t.Parallel()
	f := plainFleet(t, virtual.Canonical)
	f.setBudget("web", "eu-md-1")
	f.apply(inPlace(), automatic, func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Drain = &fleetv1.Drain{Timeout: minutes(1)} })
	f.await(time.Hour, "eu", "^Deferred DrainBlocked .*budget web")
	f.await(policy.StandInAfter+time.Hour, "us", "^Succeeded")
	f.setBudget("", "eu-md-1")
	f.await(day, "eu", "^Succeeded Proven")
}

func TestLocalDenials(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for kind, target := range map[string]fleetv1.Target{virtual.Canonical: inPlace(), virtual.Kubeadm: replaceWith("")} {
		for _, denial := range []virtual.Denial{{Code: 403}, {Code: 500}, {Code: 403, Kind: "MachineDeployment"}} {
			t.Run(fmt.Sprint(kind, denial), func(t *testing.T) {
				t.Parallel()
				f := plainFleet(t, kind)
				f.apply(target, automatic)
				f.await(time.Hour, "eu", "^Progressing Upgrading")
				denial.Cluster = "eu"
				f.Deny(mgmt, denial)
				if target.Channel != nil && denial.Kind == "" { // The hub cannot revoke its request, so the permission must expire.
					f.await(70*time.Minute, "eu", "^Deferred WriteDenied")
				}
				f.runPastStandIn(4 * time.Hour)
				f.await(time.Second, "us", "^Succeeded")
				f.await(time.Hour, "eu", "^Deferred WriteDenied .*"+virtual.DenialText)
				f.Deny(mgmt, virtual.Denial{})
				f.await(4*time.Hour, "eu", "^Succeeded Proven")
			})
		}
	}
}

func TestLocalDenialsKeepTheirErrorWithoutAutomaticRecovery(t *testing.T) {
	t.Parallel()
	f := plainFleet(t, virtual.Kubeadm)
	f.Deny(mgmt, virtual.Denial{Code: 403, Kind: "Cluster"})
	f.apply(replaceWith(""))
	f.await(time.Hour, "eu", "^Failed .*"+virtual.DenialText)
}

func TestLocalSkipAndResumeContinueWithoutAutomaticRecovery(t *testing.T) {
	t.Parallel()
	f := plainFleet(t, virtual.Kubeadm)
	f.setBudget("web", "eu-md-1")
	f.apply(replaceWith(""), noCanaries, func(s *fleetv1.RolloutPolicySpec) {
		s.Waves = append([]fleetv1.Wave{{Name: "first", Names: []string{path("eu")}}}, s.Waves...)
	})
	f.await(time.Hour, "eu", "^Failed")
	f.Run(time.Minute)
	f.request("skip", fleetv1.VerbSkip, "eu")
	f.Run(time.Minute)
	f.wantAdvice("NothingProven.* resume")
	f.request("resume", fleetv1.VerbResume)
	f.await(time.Hour, "us", "^Succeeded")
}
