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

// racingProvider has one machine, whose refresh fails. The provider repeats it although the request is removed.
func racingProvider(t *testing.T, outcomes ...virtual.Outcome) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider, ProviderWinsRace: true}, single("eu"))
	f.RefreshTime = 2 * time.Minute
	f.script("eu-cp-1", outcomes...)
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade.Machine = &fleetv1.PolicyMachine{MaxAttempts: new(int32(1))}
	})
	return f
}

func TestTheClaimStaysUntilARepeatedRefreshHasFinished(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"failed":    func(*fixture) {},
		"cancelled": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
	} {
		t.Run(name, func(t *testing.T) {
			f := racingProvider(t, virtual.Fails, virtual.Succeeds)
			f.Run(time.Minute)
			stop(f)
			protection := []string{"Cluster eu: fleet.windlass.dev/claim", "Machine eu-cp-1: cluster.x-k8s.io/skip-remediation"}
			f.RunUntil(time.Hour, func() bool {
				for _, want := range protection {
					if f.NodeState("eu-cp-1").Refreshing && !slices.Contains(f.Leftovers(mgmt), want) {
						t.Fatalf("during refresh %d there is no %s: %q", f.refreshes(), want, f.Leftovers(mgmt))
					}
				}
				return false
			})
			if left := f.Leftovers(mgmt); f.refreshes() != 2 || len(left) > 0 {
				t.Errorf("%d refreshes, want 2; left behind: %q", f.refreshes(), left)
			}
		})
	}
}

func TestTheResultOfARepeatedRefreshDoesNotCountForAnotherTarget(t *testing.T) {
	t.Parallel()
	for name, version := range map[string]string{"of the same version": newVersion, "of a newer version": "v1.33.10"} {
		t.Run(name, func(t *testing.T) {
			f := racingProvider(t, virtual.Fails, virtual.Succeeds)
			f.Run(time.Hour)
			f.Releases["channel=1.33-classic/edge"] = version
			f.retarget(fleetv1.Target{Channel: new("1.33-classic/edge"), Version: version})
			f.Run(time.Minute)
			f.await(5*time.Minute, "eu", "^Succeeded")
			f.wantSuccess()
		})
	}
}

func TestARequestThatWasNeverWrittenCostsNoAttempt(t *testing.T) {
	t.Parallel()
	f := racingProvider(t)
	for _, point := range f.crashPoints(f.wantUpgradedOnce) {
		f := point.fork(t)
		f.StartHub()
		f.RunUntil(10*time.Minute, func() bool { return f.rollout().Status.EndedAt != nil })
		if diff := cmp.Diff(fleetv1.RolloutSucceeded, f.rollout().Status.Phase); diff != "" {
			t.Fatalf("10 minutes after a crash %s, the cluster is %s", point.text, f.state("eu"))
		}
	}
}
