// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// addStaging moves clusters of a trialFleet to a policy that checks their workloads. The others follow it after six hours.
func (f *fixture) addStaging(clusters ...string) {
	for _, name := range clusters {
		f.Owner(mgmt, name).SetLabel("tier", "staging")
	}
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: staging}, spec: {rollback: Never, checkWorkloads: false, catchUp: {behind: Report}, anyTime: true,
		clusters: {selector: {matchLabels: {tier: staging}}}, canaries: {none: true}, waves: [{name: all, rest: true}],
		target: {follow: {catalog: upstream}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}},
		checks: [{name: workloads, at: AfterCluster}]}}`)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.Follow.After, s.Target.Follow.MinAge = "staging", minutes(360)
		s.Clusters = fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{
			MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: metav1.LabelSelectorOpDoesNotExist}},
		}}
	})
	f.Run(time.Minute)
}

// stagingScenarios start with the production clusters eu1 and us1, and the staging clusters eu2 and us2.
var stagingScenarios = map[string]func(*fixture){
	"an application that breaks later suspends the release until it recovers": func(f *fixture) {
		f.setImages("a")
		f.Run(2 * time.Hour)
		f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsBroken)
		f.wantFleet(6*time.Hour, 1, initial, "a", initial, "a")
		f.wantAdvice("^ClusterBroken; check workloads fails[^;]*; [^;]*; windlass rollback [^;]*; windlass catalog add [^;]*; kubectl annotate rolloutpolicy staging[^;]*$")
		if got := f.policy(policyName).Status.Steps[0].Message; !strings.HasPrefix(got, "mgmt/shop/eu2 of policy staging got v1.33.4 with image=a, and check") {
			f.t.Errorf("production waits with the message %q", got)
		}
		f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsAvailable)
		f.wantFleet(3*time.Hour, 2, "a", "a", "a", "a")
	},
	"nodes that break later pause production until a correction qualifies": func(f *fixture) {
		f.setImages("a")
		f.wantFleet(7*time.Hour, 2, "a", "a", initial, "a")
		f.breakWorkers("eu2")
		f.wantFleet(3*time.Hour, 2, "a", "a", initial, "a")
		f.wantAdvice("^ClusterBroken; it has become unhealthy")
		f.setImages("b")
		f.wantFleet(3*time.Hour, 3, "a", "b", initial, "b")
		f.wantFleet(7*time.Hour, 4, "b", "b", "b", "b")
	},
	"a user can accept a suspended release": func(f *fixture) {
		f.edit(manual)
		f.Owner(mgmt, "us2").SetPaused(true)
		f.setImages("a")
		f.Run(time.Hour)
		f.NextBootTime = 999 * time.Hour
		f.Owner(mgmt, "us2").SetPaused(false)
		f.Run(2 * time.Hour)
		if items := f.wantAdvice("^FailureBudgetExceeded; mgmt/shop/us2"); len(items) != 1 {
			f.t.Errorf("one broken cluster requires %d actions", len(items))
		}
		f.wantFleet(6*time.Hour, 1, initial, "a", initial, "a+initial")
		release := model.ReleaseID(virtual.List[*fleetv1.Rollout](f.Env)[0].Spec.Target)
		virtual.Edit(f.Env, policyName, func(p *fleetv1.RolloutPolicy) {
			p.Annotations = map[string]string{fleetv1.AcceptUnverifiedAnnotation: release}
		})
		f.wantFleet(3*time.Hour, 2, "a", "a", "a", "a+initial")
	},
	"the next image is compared with the state before the damage": func(f *fixture) {
		f.outpace()
		f.setImages("a")
		f.Run(2 * time.Hour)
		f.SetWorkloads(mgmt, "eu2", virtual.WorkloadsBroken)
		f.Run(time.Hour)
		f.setImages("crashes")
		f.wantFleet(8*time.Hour, 2, initial, "crashes", initial, "a")
	},
	"the failure of a cluster that was paused revokes the pass": func(f *fixture) {
		f.Owner(mgmt, "us2").SetPaused(true)
		f.setImages("bad us", "a")
		f.Run(2 * time.Hour)
		f.Owner(mgmt, "us2").SetPaused(false)
		f.wantFleet(7*time.Hour, 1, initial, "a", initial, halfBad)
		f.cancel()
		f.wantFleet(2*time.Hour, 1, initial, "a", initial, halfBad)
	},
	"a cancellation revokes the pass": func(f *fixture) {
		f.Owner(mgmt, "us2").SetPaused(true)
		f.setImages("a")
		f.Run(2 * time.Hour)
		f.cancel()
		f.wantFleet(6*time.Hour, 1, initial, "a", initial, initial)
		f.wantAdvice("VersionSuspended; .* was cancelled")
	},
	"production tries an image that no staging cluster gets": func(f *fixture) {
		f.RemoveCluster(mgmt, "us2")
		f.setImages("a")
		f.Run(time.Hour)
		f.setImages("b us", "a")
		f.wantFleet(9*time.Hour, 2, "a", "a", "b")
		f.wantAdvice("^$")
	},
	"frequent images reach production": func(f *fixture) {
		f.outpace()
		for _, image := range []string{"a", "b", "c"} {
			f.setImages(image)
			f.Run(3 * time.Hour)
		}
		f.wantFleet(0, 4, "a", "c", "a", "c")
		f.wantFleet(3*time.Hour, 5, "b", "c", "b", "c")
		f.wantAdvice("^$")
	},
}

func (f *fixture) breakWorkers(cluster string) {
	for _, node := range f.Nodes() {
		if strings.HasPrefix(node, cluster+"-md") {
			f.breakNode(node)
		}
	}
}

// outpace publishes images that fit no cluster, until the policies install replaced ones. A short keepValuesFor shortens that.
func (f *fixture) outpace() {
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.KeepValuesFor = minutes(16 * 60) })
	for _, image := range []string{"first", "second", "third"} {
		f.setImages(image + " elsewhere")
		f.Run(4 * time.Hour)
	}
}

func TestProductionFollowsTheEvidenceOfStaging(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range stagingScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := trialFleet(t, "eu1", "eu2", "us1", "us2")
			f.addStaging("eu2", "us2")
			scenario(f)
		})
	}
}

// publishHourly retains images, lets them age for six hours, and publishes some.
func (f *fixture) publishHourly(images ...string) {
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.Follow.MinAge, s.Canaries.SoakDuration = minutes(360), minutes(0)
	})
	f.outpace()
	for _, image := range images {
		f.setImages(image)
		f.Run(time.Hour)
	}
}

// releaseScenarios start with the canary eu1, and the clusters eu2 and us1.
var releaseScenarios = map[string]func(*fixture){
	"a cancelled image stays cancelled when another region publishes": func(f *fixture) {
		f.setImages("b us", "a")
		f.Run(time.Hour)
		f.cancel()
		f.Run(time.Minute)
		f.setImages("c us", "a")
		f.wantFleet(5*time.Hour, 2, "a", initial, "c")
		f.request("again", fleetv1.VerbRestart)
		f.wantFleet(3*time.Hour, 3, "a", "a", "c")
	},
	"images of the running version follow a blocked patch": func(f *fixture) {
		f.edit(manual)
		f.setValues(newVersion, "a")
		f.Run(time.Hour)
		f.block(newVersion)
		f.cancel()
		f.Run(time.Minute)
		f.setImages("b")
		f.wantFleet(3*time.Hour, 2, "a", "b", "b")
	},
	"they follow a cancelled patch, which stays cancelled": func(f *fixture) {
		f.setImages("earlier")
		f.setValues(newVersion, "a")
		f.Run(time.Hour)
		f.cancel()
		f.wantFleet(time.Hour, 1, "a", initial, initial)
		for i, image := range []string{"b", "c"} {
			f.setImages(image)
			f.wantFleet(4*time.Hour, i+2, "a", image, image)
		}
	},
	"a release that is removed does not block its successor": func(f *fixture) {
		f.setValues(newVersion, "a")
		f.Run(time.Hour)
		virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions = c.Spec.Versions[:1] })
		f.setValues("v1.33.10", "b")
		f.wantFleet(3*time.Hour, 2, "b", "b", "b")
	},
	"a wave names a cluster that was deleted": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{Name: "early", Names: []string{path("eu2")}})
		})
		f.RemoveCluster(mgmt, "eu2")
		f.setImages("a")
		f.wantFleet(3*time.Hour, 1, "a", "a")
	},
	"a correction wins over an image that is old enough first": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MinAge = minutes(360) })
		f.setImages("a")
		f.Run(4 * time.Hour)
		f.setImages("b")
		f.wantFleet(5*time.Hour, 0, initial, initial, initial)
		f.wantFleet(5*time.Hour, 1, "b", "b", "b")
	},
	"daily images start after a week, and then each day": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target.Follow.MinAge = minutes(60 * 60)
			s.Canaries.SoakDuration = minutes(1)
		})
		publish := func(image string) {
			f.setImages(image)
			f.skipTo(f.Clock.Now().Add(day + time.Minute))
		}
		for _, image := range []string{"a", "b", "c", "d", "e", "f", "g"} {
			publish(image)
		}
		f.wantFleet(0, 0, initial, initial, initial)
		publish("h")
		f.wantFleet(0, 2, "f", "f", "f")
		publish("i")
		f.wantFleet(0, 3, "g", "g", "g")
	},
	"a blocked image is skipped": func(f *fixture) {
		f.publishHourly("a", "b", "c")
		f.blockImage("b")
		f.wantFleet(4*time.Hour+50*time.Minute, 1, "a", "a", "a")
		f.wantFleet(time.Hour, 2, "c", "c", "c")
	},
	"a return recalls the images in between": func(f *fixture) {
		f.publishHourly("a", "b", "a")
		f.wantFleet(8*time.Hour, 1, "a", "a", "a")
	},
	"a cluster keeps an image that is newer than the qualified one": func(f *fixture) {
		f.publishHourly("a", "b")
		f.Owner(mgmt, "us1").SetVariable("", "amiID", "b")
		f.wantFleet(4*time.Hour+50*time.Minute, 1, "a", "a", "b")
	},
	"clusters leave a minor version when it falls too far behind": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target.MinorUpgrade, s.Target.Follow.MaxMinorsBehind = fleetv1.MinorUpgradeAllow, new(int32(1))
		})
		f.setImages(initial)
		f.setValues("v1.34.2", "a")
		f.wantFleet(time.Hour, 0, initial, initial, initial)
		f.setValues("v1.35.0", "b")
		f.wantFleet(6*time.Hour, 1, "a", "a", "a")
	},
}

func TestEachClusterGetsTheNewestReleaseThatQualifies(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, scenario := range releaseScenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(trialFleet(t, "eu1", "eu2", "us1"))
		})
	}
}
