// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// timeoutFleet has the production clusters eu1 and us1, which wait eight hours for the only staging cluster, us2.
func timeoutFleet(t *testing.T) *fixture {
	t.Helper()
	f := trialFleet(t, "eu1", "us1", "us2")
	f.addStaging("us2")
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.Follow.AfterTimeout = minutes(8 * 60)
		s.Target.Follow.MinAge = nil
	})
	return f
}

func (f *fixture) editStaging(change func(*fleetv1.RolloutPolicySpec)) {
	virtual.Edit(f.Env, "staging", func(p *fleetv1.RolloutPolicy) { change(&p.Spec) })
}

// wantProduction lets time pass, and compares the images that eu1 and us1 were given.
func (f *fixture) wantProduction(after time.Duration, canary, other string) {
	f.t.Helper()
	f.Run(after)
	image := func(cluster string) string { return f.Owner(mgmt, cluster).Variable("", "amiID") }
	if image("eu1") != canary || image("us1") != other {
		f.t.Fatalf("production has %s and %s, want %s and %s: %+v", image("eu1"), image("us1"), canary, other, f.policy(policyName).Status.Steps)
	}
}

// wantTimeout expects that production waits for some hours without requiring action, and then tries an image with its canary.
func (f *fixture) wantTimeout(hours int, image string) {
	f.t.Helper()
	wait := time.Duration(hours) * time.Hour
	want := f.Clock.Now().Add(wait)
	f.wantProduction(wait-30*time.Minute, initial, initial)
	if step := f.policy(policyName).Status.Steps[0]; fleetv1.Instant(step.NotBefore).Sub(want).Abs() > 20*time.Minute {
		f.t.Errorf("want a start at %s, got %+v", want, step)
	}
	for _, item := range f.wantAdvice("") {
		if item.Policy == policyName {
			f.t.Errorf("production requires action: %+v", item)
		}
	}
	f.wantProduction(time.Hour, image, initial)
	f.wantProduction(2*time.Hour, image, image)
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == policyName && !strings.Contains(ro.Status.Caveat, "follow.afterTimeout (8h)") {
			f.t.Errorf("got the caveat %q", ro.Status.Caveat)
		}
	}
}

func (f *fixture) pauseStagingCluster() { f.Owner(mgmt, "us2").SetPaused(true) }

// stopsClock expects that ten hours after stop do not count. That returns the end of the stop.
func stopsClock(stop func(*fixture) (end func())) func(*fixture) {
	return func(f *fixture) {
		f.pauseStagingCluster()
		f.setImages("a")
		f.Run(2 * time.Hour)
		end := stop(f)
		f.wantProduction(10*time.Hour, initial, initial)
		end()
		f.wantTimeout(6, "a")
	}
}

func TestProductionTriesAnImageWithWhichStagingWasRebuilt(t *testing.T) {
	t.Parallel()
	f := timeoutFleet(t)
	f.Owner(mgmt, "us2").SetVariable("", "amiID", "a")
	f.Run(time.Hour)
	f.setImages("a")
	f.wantTimeout(8, "a")
	f.wantAdvice("^$")
}

var timeoutScenarios = map[string]func(*fixture){
	"the only staging cluster is paused": func(f *fixture) {
		f.pauseStagingCluster()
		f.setImages("a")
		f.wantTimeout(8, "a")
	},
	"it cannot drain": func(f *fixture) {
		f.EditNode("us2-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.setImages("a")
		f.wantTimeout(8, "a")
	},
	"a Freeze of staging": stopsClock(func(f *fixture) func() {
		freeze := f.freeze()
		virtual.Edit(f.Env, freeze.Name, func(o *fleetv1.Freeze) { o.Spec.Scope = fleetv1.FreezeScope{Clusters: []string{path("us2")}} })
		return func() { f.Delete(freeze) }
	}),
	"a pause of its policy": stopsClock(func(f *fixture) func() {
		f.editStaging(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
		return func() { f.editStaging(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false }) }
	}),
	"an outage of the hub": stopsClock(func(f *fixture) func() {
		f.StopHub()
		return func() { f.StartHub() }
	}),
	"a missing approval": func(f *fixture) {
		f.editStaging(needsApproval)
		f.setImages("a")
		f.wantProduction(10*time.Hour, initial, initial)
	},
	"a soak that outlasts the timeout": func(f *fixture) {
		f.editStaging(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].SoakDuration = minutes(10 * 60) })
		f.setImages("a")
		f.wantProduction(10*time.Hour, initial, initial)
		f.wantProduction(time.Hour, "a", initial)
	},
	"an image that fails in staging": func(f *fixture) {
		f.setImages("bad")
		f.wantProduction(12*time.Hour, initial, initial)
	},
	"a later failure in staging pauses production": func(f *fixture) {
		f.pauseStagingCluster()
		f.setImages("a")
		f.wantProduction(8*time.Hour+20*time.Minute, "a", initial)
		f.AddImage(mgmt, "a", virtual.Image{NeverBoots: true})
		f.Owner(mgmt, "us2").SetPaused(false)
		f.wantProduction(4*time.Hour, "a", initial)
	},
	"images replace each other": func(f *fixture) {
		f.pauseStagingCluster()
		for _, image := range []string{"a", "b", "c"} {
			f.setImages(image)
			f.Run(3 * time.Hour)
		}
		f.wantProduction(0, "c", initial)
	},
	"retained images start in turn": func(f *fixture) {
		f.outpace()
		f.pauseStagingCluster()
		for _, image := range []string{"a", "b", "c", "d"} {
			f.setImages(image)
			f.Run(3 * time.Hour)
		}
		f.wantProduction(0, "a", "a")
		f.wantProduction(7*time.Hour, "c", "c")
	},
}

func TestProductionWaitsForStagingUntilItsTimeout(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range timeoutScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(timeoutFleet(t))
		})
	}
}
