// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newPairs has a wave with the pair a1 and a2 and with b1, and a later wave with c1. The upgrade of a1 has failed.
func newPairs(t *testing.T) *fixture {
	t.Helper()
	f := newRegionalFleet(t, "first1", "a1", "a2", "b1", "c1")
	f.StartFault(mgmt, "a1", virtual.QuotaExceeded)
	f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) {
		s.Limits = []fleetv1.Limit{{PerLabel: "region", Max: 1}}
		s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{
			Name: "pairs", Names: []string{path("a1"), path("a2"), path("b1")}, MaxFailures: new(intstr.FromInt32(1)),
		})
	})
	f.await(5*time.Hour, "c1", "^Succeeded")
	f.await(0, "a1", "^Failed")
	f.await(0, "a2", "^Deferred PartnerBroken .*mgmt/shop/a1")
	return f
}

func TestThePartnerOfABrokenClusterWaitsUntilThatIs(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*fixture){
		"healthy": func(f *fixture) { f.EndFault(mgmt, "a1", virtual.QuotaExceeded) },
		"skipped": func(f *fixture) { f.request("skip", fleetv1.VerbSkip, "a1") },
		"deleted": func(f *fixture) { f.RemoveCluster(mgmt, "a1") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newPairs(t)
			f.wantStatus(`^\S+ is broken.*\. 1 action required`)
			end(f)
			f.await(2*time.Hour, "a2", "^Succeeded")
		})
	}
}

func TestTheNextRolloutUpgradesABrokenClusterBeforeItsPartner(t *testing.T) {
	t.Parallel()
	f := newPairs(t)
	f.AddImage(mgmt, "better", virtual.Image{})
	f.retarget(replaceWith("better"))
	f.await(2*time.Hour, "a1", "^Progressing")
	f.await(0, "a2", "^(Pending|Deferred)")
	f.EndFault(mgmt, "a1", virtual.QuotaExceeded)
	f.await(3*time.Hour, "a2", "^Succeeded")
}
