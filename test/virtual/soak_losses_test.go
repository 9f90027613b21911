// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// In these scenarios, the owner of the canary takes its release back during the soak. The judge objects if a wave starts on that.

func soakingCanary(t *testing.T) *fixture {
	t.Helper()
	f := unpatchedFleet(t)
	f.Create(f.shortestPolicy(policyName))
	f.setImages("new")
	f.await(time.Hour, "a", "^Succeeded")
	f.Run(5 * time.Minute)
	return f
}

func TestTheSoakStartsAgainWhenACanaryReturnsToItsImage(t *testing.T) {
	virtual.RaiseBudget(t, 10_000)
	t.Parallel()
	for _, modelsFirst := range []bool{false, true} {
		f := soakingCanary(t)
		f.ModelsFirst = modelsFirst
		freeze := f.freeze() // No other cluster takes its place.
		f.Owner(mgmt, "a").SetVariable("", "amiID", initial)
		f.Run(6 * time.Hour)
		f.Owner(mgmt, "a").SetVariable("", "amiID", "new")
		f.Run(time.Hour)
		f.Delete(freeze)
		f.wantFleet(3*time.Hour, 1, "new", initial, initial, initial)
		f.wantFleet(3*time.Hour, 1, "new", "new", "new", "new")
	}
}

func TestACanaryThatReturnsDoesNotEndTheSoakOfItsStandIn(t *testing.T) {
	t.Parallel()
	f := soakingCanary(t)
	f.Owner(mgmt, "a").SetVariable("", "amiID", initial)
	f.await(time.Hour, "b", "^Succeeded")
	f.Run(time.Hour)
	f.Owner(mgmt, "a").SetVariable("", "amiID", "new")
	f.wantFleet(170*time.Minute, 1, "new", "new", initial, initial)
	f.wantFleet(2*time.Hour, 1, "new", "new", "new", "new")
}

func TestACanaryWhoseWorkersOverrideTheImageDoesNotPassIt(t *testing.T) {
	t.Parallel()
	f := soakingCanary(t)
	f.PublishImage("own", virtual.Image{})
	f.Owner(mgmt, "a").SetVariable("md", "amiID", "own")
	f.wantFleet(4*time.Hour, 1, "new+own", "new", initial, initial) // Its own soak would have ended five minutes ago.
}

func TestACanaryThatReturnsToItsPreviousSnapDoesNotPass(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		version string
		nodes   []string
		want    string
	}{
		"the revision of all machines": {oldRelease, []string{"seen-a-cp-1", "seen-a-md-1"}, "4000 4000 4002 4002 4000 4000"},
		"the revision of its workers":  {oldRelease, []string{"seen-a-md-1"}, "4002 4000 4002 4002 4000 4000"},
		"the version of its workers":   {newRelease, []string{"seen-a-md-1"}, "4004 4000 4004 4004 4000 4000"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRevisionFleet(t, "seen-a", "seen-b", "seen-c")
			if tc.version != oldRelease {
				f.PublishSnap(tc.version)
				f.Run(time.Hour)
			}
			f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, "seen-a", "seen-b", "seen-c")
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(240) })
			f.await(time.Hour, "seen-a", "^Succeeded")
			f.Run(time.Hour)
			for _, node := range tc.nodes {
				f.RefreshByHand(node, "revision=4000")
			}
			f.wantRevisions(3*time.Hour+30*time.Minute, 1, tc.want)
		})
	}
}
