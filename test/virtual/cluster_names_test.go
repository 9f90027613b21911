// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// approvedWave puts a cluster into a first wave that needs an approval.
func approvedWave(cluster string) func(*fleetv1.RolloutPolicySpec) {
	return func(s *fleetv1.RolloutPolicySpec) {
		s.Change = &fleetv1.Change{RequestedBy: "jane"}
		s.Waves = []fleetv1.Wave{
			{Name: "critical", Names: []string{path(cluster)}, Approval: &fleetv1.ApprovalGate{Count: 1}}, {Name: "rest", Rest: new(true)},
		}
	}
}

func namedFleet(t *testing.T) *fixture {
	t.Helper()
	return newFixture(t, virtual.ManagementCluster{}, single("eu"), single("bank"), single("us"))
}

func TestAMisspelledNameDoesNotRemoveAnApproval(t *testing.T) {
	t.Parallel()
	steps := fleetv1.Target{Channel: new("${minor}-classic/stable"), Versions: []string{newVersion}}
	for name, target := range map[string]fleetv1.Target{"one version": inPlace(), "steps": steps} {
		t.Run(name, func(t *testing.T) {
			f := namedFleet(t)
			f.apply(target, automatic, approvedWave("bnak"))
			f.Run(2 * time.Hour)
			f.wantRefreshes("bank", 0)
			f.wantAdvice("^ClusterNotFound")

			f.edit(approvedWave("bank"))
			f.await(time.Hour, "eu", "^Succeeded")
			f.Run(time.Hour)
			f.wantRefreshes("bank", 0)
			f.wantAdvice("^AwaitingApproval")
		})
	}
}

func TestAMisspelledNameWithoutAGateRequiresActionAndStopsNothing(t *testing.T) {
	t.Parallel()
	for name, misspell := range map[string]func(*fleetv1.RolloutPolicySpec){
		"a second canary": func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Names = []string{path("eu"), path("su")} },
		"a selected cluster": func(s *fleetv1.RolloutPolicySpec) {
			s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu"), path("bank"), path("us"), path("su")}}
		},
		"a wave": func(s *fleetv1.RolloutPolicySpec) { approvedWave("bnak")(s); s.Waves[0].Approval = nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := namedFleet(t)
			f.apply(inPlace(), automatic, misspell)
			f.wantPhase(fleetv1.RolloutSucceeded, "3/3")
			f.wantAdvice("^ClusterNotFound")
		})
	}
}

func TestTheNameOfADeletedClusterRequiresNoAction(t *testing.T) {
	t.Parallel()
	for name, beforeRestart := range map[string]func(*fixture){
		"deleted under this release": func(*fixture) {},
		"deleted under a release that did not record names": func(f *fixture) {
			p := f.policy(policyName)
			stored := p.DeepCopy()
			p.Status.ClusterNames = nil
			if err := f.Operator().Status().Patch(f.t.Context(), p, client.MergeFrom(stored)); err != nil {
				f.t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := namedFleet(t)
			f.apply(inPlace(), automatic, approvedWave("bank"))
			f.await(time.Hour, "eu", "^Succeeded")
			f.RemoveCluster(mgmt, "bank")
			f.Run(time.Hour)
			f.Delete(f.rollout())
			f.Run(time.Hour)
			if left := virtual.List[*fleetv1.ClusterUpgrade](f.Env); len(left) > 0 {
				t.Fatalf("%d ClusterUpgrades remain", len(left))
			}
			f.StopHub()
			beforeRestart(f)
			f.StartHub()
			f.Run(time.Minute)

			f.Releases["channel="+channel] = "v1.33.10"
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.33.10" })
			f.wantPhase(fleetv1.RolloutSucceeded, "2/2")
			f.wantAdvice("^$")

			f.edit(approvedWave("su"))
			f.Run(time.Minute)
			f.wantAdvice("^ClusterNotFound")
		})
	}
}

func TestAMisspelledNameDoesNotStopARunningRollout(t *testing.T) {
	t.Parallel()
	f := namedFleet(t)
	f.apply(inPlace(), automatic)
	f.awaitStart("eu-cp")
	f.edit(approvedWave("bnak"))
	f.wantPhase(fleetv1.RolloutSucceeded, "3/3")
	f.wantAdvice("^ClusterNotFound")
}

func excepting(cluster string) func(*fleetv1.RolloutPolicySpec) {
	return func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters.Except = &fleetv1.ClusterExceptions{Names: []string{path(cluster)}}
	}
}

func TestAMisspelledExceptionDoesNotUpgradeTheClusterThatWasMeant(t *testing.T) {
	t.Parallel()
	for name, recovery := range map[string]func(*fleetv1.RolloutPolicySpec){"automatic": automatic, "manual": func(*fleetv1.RolloutPolicySpec) {}} {
		t.Run(name, func(t *testing.T) {
			f := namedFleet(t)
			f.apply(inPlace(), recovery, excepting("bnak"))
			f.Run(2 * time.Hour)
			f.wantRefreshes("bank", 0)
			f.wantAdvice("^ClusterNotFound")

			f.edit(excepting("bank"))
			f.wantPhase(fleetv1.RolloutSucceeded, "2/2")
			f.wantRefreshes("bank", 0)
			f.wantAdvice("^$")
		})
	}
}

func TestTheExceptionOfADeletedClusterStopsNothing(t *testing.T) {
	t.Parallel()
	for name, beforeRestart := range map[string]func(*fixture){
		"deleted under this release": func(*fixture) {},
		"deleted under a release that did not record exceptions": func(f *fixture) {
			p := f.policy(policyName)
			stored := p.DeepCopy()
			p.Status.ClusterNames.Except = nil
			if err := f.Operator().Status().Patch(f.t.Context(), p, client.MergeFrom(stored)); err != nil {
				f.t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := namedFleet(t)
			f.apply(inPlace(), excepting("bank"))
			f.wantPhase(fleetv1.RolloutSucceeded, "2/2")
			f.RemoveCluster(mgmt, "bank")
			f.Run(time.Hour)
			f.StopHub()
			beforeRestart(f)
			f.StartHub()
			f.Run(time.Minute)

			f.Releases["channel="+channel] = "v1.33.10"
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.33.10" })
			f.wantPhase(fleetv1.RolloutSucceeded, "2/2")
			f.wantRefreshes("us", 2)
			f.wantAdvice("^$")

			f.edit(excepting("su"))
			f.Run(time.Minute)
			f.wantAdvice("^ClusterNotFound")
		})
	}
}
