// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheLagOfAClusterCountsFromTheFirstImageThatItMissed(t *testing.T) {
	t.Parallel()
	f := regionalFleet(t)
	wantLag := func(when string, want time.Duration) {
		t.Helper()
		state, err := hubstate.Read(t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
		if err != nil {
			t.Fatal(err)
		}
		now := f.Clock.Now()
		if got := now.Sub(cmp.Or(state.Series(f.policy(policyName)).LackingSince(now), now)).Round(time.Minute); got != want {
			t.Errorf("%s: the lag is %s, want %s", when, got, want)
		}
	}
	f.follow(policyName, fleetv1.Follow{Catalog: "upstream", MinAge: minutes(60)}, imageFromValue, "eu", "us")
	f.Run(30 * time.Minute)
	wantLag("during minAge", 30*time.Minute)
	f.wantFleet(2*time.Hour, 1, "a", "a")
	wantLag("after the rollout", 0)

	f.Owner(mgmt, "us").SetPaused(true)
	f.setValues(newVersion, "b")
	f.wantFleet(3*time.Hour, 2, "b", "a")
	wantLag("after a missed image", 3*time.Hour)
	f.setValues(newVersion, "c")
	f.Run(3 * time.Hour)
	wantLag("after another one", 6*time.Hour)

	f.Owner(mgmt, "us").SetPaused(false)
	f.wantFleet(2*time.Hour, 3, "c", "c")
	wantLag("after the catch-up", 0)

	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	f.setValues("v1.33.10", "d")
	f.wantFleet(2*time.Hour, 3, "c", "c")
	wantLag("without a rollout", 2*time.Hour)
}

func (f *fixture) wantProgress(name string, want ...string) {
	f.t.Helper()
	state, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	var got []string
	for _, p := range state.Series(f.policy(name)).Progress(f.Clock.Now()) {
		got = append(got, fmt.Sprintf("%s: %s (%s) %d/%d", p.Artifact, p.State, p.TriedIn, p.Installed, p.Clusters))
	}
	if diff := gocmp.Diff(want, got); diff != "" {
		f.t.Errorf("releases of %s (-want +got):\n%s", name, diff)
	}
}

func TestAReleaseIsShownOnItsWay(t *testing.T) {
	t.Parallel()
	const a = "v1.33.4 with image=a: "
	f := trialFleet(t, "eu1", "eu2", "us1")
	f.addStaging("eu2")
	f.setImages("a")
	f.Run(2 * time.Hour)
	f.wantProgress("staging", a+"Passed (mgmt/shop/eu2) 1/1")
	f.wantProgress(policyName, a+"Untested () 0/2")

	f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsBroken)
	f.Run(time.Hour)
	f.wantProgress("staging", a+"Suspended (mgmt/shop/eu2) 1/1")
	f.wantProgress(policyName, a+"Suspended () 0/2")

	f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsAvailable)
	f.Run(4 * time.Hour)
	f.wantProgress(policyName, a+"OnTrial (mgmt/shop/eu1) 1/2")
	f.cancel()
	f.Run(time.Minute)
	f.wantProgress(policyName, a+"Cancelled (mgmt/shop/eu1) 1/2")

	f.setImages("bad")
	f.Run(3 * time.Hour)
	f.wantProgress("staging", "v1.33.4 with image=bad: Suspended (mgmt/shop/eu2) 0/1", a+"Passed (mgmt/shop/eu2) 1/1")
}

func TestAFailedCanaryCountsForItsPreviousImage(t *testing.T) {
	t.Parallel()
	f := trialFleet(t, "eu1")
	for _, image := range []string{"a", "b", "bad"} {
		f.setImages(image)
		f.Run(3 * time.Hour)
	}
	f.wantProgress(policyName, "v1.33.4 with image=bad: Failed (mgmt/shop/eu1) 0/1", "v1.33.4 with image=b: Passed (mgmt/shop/eu1) 1/1")
}
