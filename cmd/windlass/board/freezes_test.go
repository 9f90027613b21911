// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// frozenBoard is the sample with other Freezes than its own. Its policy selects the clusters in Europe.
func frozenBoard(t *testing.T, specs map[string]fleetv1.FreezeSpec) *board {
	t.Helper()
	in, others := sample()
	in.Policies[0].Spec.Clusters.Names = []string{"mgmt-a/shop/done", "mgmt-a/shop/failed", "mgmt-a/shop/running"}
	others = others[:len(others)-1]
	for name, spec := range specs {
		others = append(others, &fleetv1.Freeze{ObjectMeta: named(name), Spec: spec})
	}
	b, _ := newTest(t, in, others...)
	return b
}

func TestEachPageThatAFreezeConcernsOffersToThawIt(t *testing.T) {
	b := frozenBoard(t, map[string]fleetv1.FreezeSpec{
		"disks": {Scope: fleetv1.FreezeScope{Clusters: []string{"mgmt-a/shop/running"}}, Until: after(time.Hour), By: "carol", Reason: "bad disks"},
	})
	paths := []string{
		"/", "/agenda", "/fleet", "/policies", "/rollouts", rolloutPath, "/policy/fleet/prod", clusterPath("running"), "/approval/fleet/prod-1", "/act?w=approve&w=prod-1",
		"/act?w=freeze&w=--all", "/act?w=thaw&w=disks",
	}
	for _, path := range paths {
		t.Run(path, func(t *testing.T) {
			visit(t, b, path).expect(t, map[string][]string{
				".freeze-list p":      {"Freeze disks stops mgmt-a/shop/running until 13:00 UTC. By carol: bad disks Thaw"},
				".freeze-list a@href": {"/act?w=thaw&w=disks&w=-n&w=fleet"},
			})
		})
	}
	b.sharing = &Sharing{}
	visit(t, b, "/").expect(t, map[string][]string{".freeze-list b": {"Freeze disks"}, "[data-dialog]": nil})
}

func TestAPageOmitsTheFreezesOfOthers(t *testing.T) {
	b := frozenBoard(t, map[string]fleetv1.FreezeSpec{"other": {Scope: fleetv1.FreezeScope{Clusters: []string{"mgmt-a/shop/newer"}}}})
	for _, path := range []string{rolloutPath, "/policy/fleet/prod", clusterPath("running"), "/agenda?label=region%3Deu"} {
		visit(t, b, path).expect(t, map[string][]string{".freeze-list p": nil})
	}
}

func TestAButtonCreatesNoSecondFreeze(t *testing.T) {
	const freeze = `a[href^="/act?w=freeze"]`
	for path, scope := range map[string]fleetv1.FreezeScope{
		"/":                    {All: new(true)},
		rolloutPath:            {Policies: []string{"prod"}},
		clusterPath("waiting"): {Clusters: []string{"mgmt-a/shop/waiting"}},
	} {
		t.Run(path, func(t *testing.T) {
			expiring := frozenBoard(t, map[string]fleetv1.FreezeSpec{"first": {Scope: scope, Until: after(time.Minute)}})
			visit(t, expiring, path).expect(t, map[string][]string{freeze: {"Freeze"}})
			lasting := frozenBoard(t, map[string]fleetv1.FreezeSpec{"first": {Scope: scope}})
			visit(t, lasting, path).expect(t, map[string][]string{freeze: nil})
		})
	}
}

func TestTheOverviewSaysWhatAFrozenRolloutWaitsFor(t *testing.T) {
	in, others := sample()
	in.Rollouts[0].Status.Waiting = &fleetv1.Waiting{Reason: policy.ReasonFrozen, Freeze: "launch"}
	in.ClusterUpgrades[2].Status.Phase = fleetv1.UpgradeHolding
	b, _ := newTest(t, in, others...)
	wantTexts(t, b, [2]string{"/", "1 of 5 upgraded, 1 failed, 1 paused midway"}, [2]string{"/", "Waits for Freeze launch"})
}
