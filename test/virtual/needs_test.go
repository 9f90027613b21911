// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// disturbances change the health of a cluster, but not what it runs.
var disturbances = map[string]func(f *fixture, cluster string){
	"a machine joins":     func(f *fixture, c string) { f.Owner(mgmt, c).ScalePool(machineDeployment, c+"-md", 3) },
	"a node is not ready": func(f *fixture, c string) { f.breakWorkers(c) },
	"it is paused":        func(f *fixture, c string) { f.Owner(mgmt, c).SetPaused(true) },
}

// fleetsAtTheirRelease have the clusters eu and us, and return a target whose release those already run.
var fleetsAtTheirRelease = map[string]func(*testing.T) (*fixture, fleetv1.RolloutPolicySpec){
	"in place": func(t *testing.T) (*fixture, fleetv1.RolloutPolicySpec) {
		f := newRevisionFleet(t, "eu", "us").fixture
		return f, fleetv1.RolloutPolicySpec{Target: stableSnaps(false)}
	},
	"with an image": func(t *testing.T) (*fixture, fleetv1.RolloutPolicySpec) {
		return fleetWithImages(t, virtual.InitialImage)
	},
	"without an image": func(t *testing.T) (*fixture, fleetv1.RolloutPolicySpec) { return fleetWithImages(t) },
}

func fleetWithImages(t *testing.T, images ...string) (*fixture, fleetv1.RolloutPolicySpec) {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, regional("eu"), regional("us"))
	f.setValues(virtual.InitialVersion, images...)
	spec := fleetv1.RolloutPolicySpec{Target: fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}}}
	imageFromValue(&spec)
	return f, spec
}

func TestAFleetThatRunsTheReleaseDoesNotNeedItWhateverItsHealth(t *testing.T) {
	t.Parallel()
	for fleet, start := range fleetsAtTheirRelease {
		for name, disturb := range disturbances {
			t.Run(fleet+"/"+name, func(t *testing.T) {
				f, spec := start(t)
				follow := func(name, after, cluster string) {
					f.follow(name, fleetv1.Follow{}, func(s *fleetv1.RolloutPolicySpec) {
						s.Target = *spec.Target.DeepCopy()
						s.Target.Follow.After = after
						s.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
					}, cluster)
				}
				follow("staging", "", "eu")
				follow(policyName, "staging", "us")
				f.Run(3 * time.Hour)
				for _, cluster := range []string{"us", "eu"} {
					disturb(f, cluster)
					for range 10 {
						f.Run(30 * time.Second)
						f.wantAdvice("^$")
					}
				}
				if rollouts := virtual.List[*fleetv1.Rollout](f.Env); len(rollouts) > 0 {
					t.Errorf("%s was created", rollouts[0].Name)
				}
			})
		}
	}
}

func TestAnUnhealthyClusterThatLacksTheReleaseGetsARollout(t *testing.T) {
	t.Parallel()
	f, spec := fleetWithImages(t, "good")
	f.breakWorkers("eu")
	f.apply(spec.Target)
	f.await(time.Hour, "eu", "ClusterUnhealthy")
}
