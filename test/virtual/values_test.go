// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// regional returns a cluster whose region is its name.
func regional(name string) virtual.Cluster {
	return virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}, ImageVariable: "amiID", Labels: map[string]string{"region": name}}
}

// regionalFleet has the clusters eu and us, and a catalog in which newVersion has the image a.
func regionalFleet(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, regional("eu"), regional("us"))
	f.setValues(newVersion, "a")
	return f
}

// setValues replaces the entries of the value image. Each is "<value>" or "<value> <region>".
func (f *fixture) setValues(version string, entries ...string) {
	values := []fleetv1.ReleaseValue{}
	for _, entry := range entries {
		image, region, selective := strings.Cut(entry, " ")
		if values = append(values, fleetv1.ReleaseValue{Name: "image", Value: image}); selective {
			values[len(values)-1].Clusters = &metav1.LabelSelector{MatchLabels: map[string]string{"region": region}}
		}
	}
	f.publish()
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = slices.DeleteFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == version })
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: version, Values: values})
	})
}

func imageFromValue(s *fleetv1.RolloutPolicySpec) {
	s.Target.ClusterAPI = &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{{Name: "amiID", Value: "${values.image}"}}}
}

// wantFleet lets time pass, and compares the number of Rollouts and the images of the nodes of each cluster.
func (f *fixture) wantFleet(after time.Duration, rollouts int, want ...string) {
	f.t.Helper()
	f.Run(after)
	var got []string
	for _, c := range f.Objects(mgmt, "Cluster") {
		var images []string
		for _, m := range f.Objects(mgmt, "Machine") {
			if strings.HasPrefix(m.GetName(), c.GetName()+"-") {
				images = append(images, f.Node(m.GetName()).Image)
			}
		}
		slices.Sort(images)
		got = append(got, strings.Join(slices.Compact(images), "+"))
	}
	if diff := cmp.Diff(want, got) + cmp.Diff(rollouts, len(virtual.List[*fleetv1.Rollout](f.Env))); diff != "" {
		f.t.Fatalf("images and rollouts (-want +got):\n%s\n%+v\n%s", diff, f.policy(policyName).Status, f.state(f.canary))
	}
}

// wantAdvice matches the reasons, messages and commands of all required actions, and returns them.
func (f *fixture) wantAdvice(pattern string) []advice.Item {
	f.t.Helper()
	state, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	var parts []string
	items := advice.Required(state, f.Clock.Now())
	for _, item := range items {
		parts = append(parts, item.Reason)
		for _, cause := range item.Causes {
			if cause.Why != nil {
				parts = append(parts, cause.Why.Message)
			}
		}
		for _, step := range item.Steps {
			parts = append(parts, step.Command("", ""))
		}
	}
	if got := strings.Join(parts, "; "); !regexp.MustCompile(pattern).MatchString(got) {
		f.t.Fatalf("the required actions are\n%s\nwant\n%s", got, pattern)
	}
	return items
}

func (f *fixture) restartNamed(rollout string) {
	f.Create(&fleetv1.RolloutAction{
		Name: "restart", Spec: fleetv1.RolloutActionSpec{Rollout: rollout, Verb: fleetv1.VerbRestart, By: f.User, Reason: "test"},
	})
}

// valueScenarios start with a new policy for the clusters eu and us.
var valueScenarios = map[string]func(*fixture){
	"each cluster gets its entry": func(f *fixture) {
		f.setValues(newVersion, "b us", "a")
		f.wantFleet(time.Hour, 1, "a", "b")
		want := []fleetv1.VariableChange{{Name: "amiID", From: "initial", To: "b"}}
		if diff := cmp.Diff(want, f.upgrade("us").Spec.Variables); diff != "" {
			f.t.Errorf("the planned changes (-want +got):\n%s", diff)
		}
	},
	"a missing value waits": func(f *fixture) {
		f.setValues(newVersion, "a eu")
		f.wantFleet(15*time.Minute, 0, "initial", "initial")
		f.wantAdvice(`^ValueMissing; v1.33.9 has no value "image" for mgmt/shop/us; windlass catalog add upstream v1.33.9 -n \S+ --value image=…;`)
		f.setValues(newVersion, "a eu", "b")
		f.wantFleet(time.Hour, 1, "a", "b")
	},
	"new values wait for the running rollout": func(f *fixture) {
		f.awaitStart("eu-cp")
		f.setValues(newVersion, "b")
		f.RunUntil(3*time.Hour, func() bool { return f.started("us-md") > 0 })
		f.wantFleet(0, 1, "a", "a+initial")
		f.wantFleet(time.Hour, 2, "b", "b")
		if got := f.policy(policyName).Status.Verified; len(got) != 2 {
			f.t.Errorf("verified: %+v, want both images", got)
		}
		f.setValues(newVersion, "a")
		f.wantFleet(time.Hour, 3, "a", "a")
	},
	"going back after a cancellation half-way": func(f *fixture) {
		f.wantFleet(time.Hour, 1, "a", "a")
		f.Created = nil
		f.setValues(newVersion, "b")
		f.awaitStart("eu-md")
		f.cancel()
		f.wantFleet(15*time.Minute, 2, "a+b", "a")
		items := f.wantAdvice("PoolHeld")
		if diff := cmp.Diff("Releasing the hold installs v1.33.9 with amiID=b", items[len(items)-1].Hold.Effect()); diff != "" {
			f.t.Errorf("(-want +got):\n%s", diff)
		}
		f.setValues(newVersion, "c ap", "b")
		f.wantFleet(15*time.Minute, 2, "a+b", "a")
		f.setValues(newVersion, "a")
		f.wantFleet(time.Hour, 3, "a", "a")
	},
	"going back from an image that does not boot": func(f *fixture) {
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu")}} })
		f.Run(time.Minute)
		f.RunUntil(time.Hour, func() bool { return f.rollout().Status.EndedAt != nil })
		f.setValues(newVersion, "bad")
		f.Run(2 * time.Minute)
		f.setValues(newVersion, "a")
		f.cancel()
		if f.Run(30 * time.Second); len(virtual.List[*fleetv1.Rollout](f.Env)) != 3 {
			f.t.Errorf("the previous image has no Rollout yet: %+v", f.policy(policyName).Status)
		}
		f.wantFleet(20*time.Minute, 3, "a", "initial") // less than machine.timeout
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Clusters = fleetv1.ClusterSelection{All: new(true)} })
		f.setValues(newVersion, "b")
		f.wantFleet(time.Hour, 4, "b", "b")
	},
	"going back before any change": func(f *fixture) {
		f.wantFleet(time.Hour, 1, "a", "a")
		freeze := f.freeze()
		f.setValues(newVersion, "b")
		f.Run(time.Minute)
		f.setValues(newVersion, "a")
		f.cancel()
		f.Run(time.Minute)
		f.Delete(freeze)
		f.wantFleet(15*time.Minute, 3, "a", "a")
	},
	"going back to the cancelled first values": func(f *fixture) {
		freeze := f.freeze()
		f.Run(time.Minute)
		f.cancel()
		f.Run(time.Minute)
		f.Delete(freeze)
		f.setValues(newVersion, "b")
		f.wantFleet(time.Hour, 2, "b", "b")
		f.setValues(newVersion, "a")
		f.wantFleet(time.Hour, 3, "a", "a")
	},
	"a deleted rollout stays cancelled": func(f *fixture) {
		freeze := f.freeze()
		f.Run(time.Minute)
		deleted := f.rollout()
		f.Delete(deleted)
		f.Run(time.Minute)
		f.Delete(freeze)
		f.wantFleet(15*time.Minute, 0, "initial", "initial")
		f.restartNamed(deleted.Name)
		f.wantFleet(time.Hour, 1, "a", "a")
		f.Delete(f.rollout())
		f.wantFleet(15*time.Minute, 0, "a", "a")
		f.setValues(newVersion, "b")
		f.wantFleet(time.Hour, 1, "b", "b")
	},
	"a re-created policy stays cancelled": func(f *fixture) {
		freeze := f.freeze()
		f.Run(time.Minute)
		target := f.policy(policyName).Spec.Target
		f.Delete(f.policy(policyName))
		f.Run(time.Minute)
		f.Delete(freeze)
		f.apply(target)
		f.wantFleet(15*time.Minute, 1, "initial", "initial")
		f.Delete(f.rollout())
		f.setValues(newVersion, "b")
		f.wantFleet(time.Hour, 1, "b", "b")
	},
	"another image is behind until a restart": func(f *fixture) {
		f.wantFleet(time.Hour, 1, "a", "a")
		f.Owner(mgmt, "us").SetVariable("", "amiID", "old")
		f.wantFleet(15*time.Minute, 1, "a", "old")
		f.wantAdvice("^LeftBehind; windlass restart")
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
		f.wantFleet(time.Hour, 1, "a", "old")
		f.request("again", fleetv1.VerbRestart)
		f.wantFleet(time.Hour, 2, "a", "a")
	},
	"removed values are neither restarted nor caught up": func(f *fixture) {
		f.wantFleet(time.Hour, 1, "a", "a")
		f.setValues(newVersion)
		f.Owner(mgmt, "us").SetVariable("", "amiID", "old")
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
		f.restartNamed(f.rollout().Name)
		f.wantFleet(90*time.Minute, 1, "a", "old")
		f.setValues(newVersion, "b")
		f.wantFleet(time.Hour, 2, "b", "b")
	},
	"a later cluster lacks its value": func(f *fixture) {
		f.setValues(newVersion, "a eu", "a us")
		f.wantFleet(time.Hour, 1, "a", "a")
		f.AddCluster(mgmt, regional("za"))
		f.Run(5 * time.Minute)
		f.wantAdvice("^ValueMissing.* for mgmt/shop/za; windlass catalog add")
		f.restartNamed(f.rollout().Name)
		f.Run(5 * time.Minute)
		f.wantAdvice("^ValueMissing.* for mgmt/shop/za; windlass catalog add")
		f.setValues(newVersion, "a eu", "a us", "b")
		f.wantFleet(time.Hour, 3, "a", "a", "b")
	},
	"a block withholds and halts": func(f *fixture) {
		f.block(newVersion)
		f.wantFleet(15*time.Minute, 0, "initial", "initial")
		f.setValues(newVersion, "a")
		f.awaitStart("eu-cp")
		f.block(newVersion)
		f.wantFleet(15*time.Minute, 1, "a+initial", "initial")
		f.Delete(virtual.List[*fleetv1.VersionCatalog](f.Env)[0])
		f.setValues(newVersion, "a")
		f.request("refused", fleetv1.VerbResume)
		f.wantFleet(15*time.Minute, 1, "a+initial", "initial")
		f.wantAdvice("^VersionBlocked.*kubectl patch versioncatalog upstream .*accepted")
		virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[1].Accepted = true })
		f.request("resume", fleetv1.VerbResume)
	},
	"a variable is registered later": func(f *fixture) {
		f.RegisterVariables(mgmt, "other")
		f.wantFleet(15*time.Minute, 1, "initial", "initial")
		f.wantAdvice("; windlass register [^;]* --variables=amiID,other")
		f.RegisterVariables(mgmt, "amiID", "other")
	},
	"a value is not a valid name": func(f *fixture) {
		f.AddClass(mgmt, "a", "amiID")
		f.setValues(newVersion, "A_1")
		f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI.ClusterClass = "${values.image}" })
		f.wantFleet(15*time.Minute, 1, "initial", "initial")
		f.wantAdvice(`a value of the release is invalid.*clusterClass would be "A_1"`)
		f.setValues(newVersion, "a")
		f.wantFleet(time.Hour, 2, "a", "a")
	},
	"a selector is invalid": func(f *fixture) {
		f.setValues(newVersion, "b -", "a")
		f.wantFleet(15*time.Minute, 0, "initial", "initial")
		f.wantAdvice(`Invalid; spec.versions\[1\].values\[0\].clusters: .*kubectl edit versioncatalog upstream`)
		f.setValues(newVersion, "a")
	},
}

func TestValuesWorkWithEachFormOfTarget(t *testing.T) {
	virtual.RaiseBudget(t, 12_000) // It has many short cases.
	t.Parallel()
	targets := map[string]fleetv1.Target{
		"version":  {Version: newVersion, ValuesFrom: "upstream"},
		"versions": {Versions: []string{newVersion}, ValuesFrom: "upstream", MinorUpgrade: fleetv1.MinorUpgradeAllow},
		"follow":   {Follow: &fleetv1.Follow{Catalog: "upstream"}},
	}
	for i, form := range slices.Sorted(maps.Keys(targets)) {
		for j, name := range slices.Sorted(maps.Keys(valueScenarios)) {
			if !sample.Runs(t, j%len(targets) == i) {
				continue
			}
			t.Run(form+"/"+name, func(t *testing.T) {
				t.Parallel()
				f := regionalFleet(t)
				f.Settle()
				f.apply(targets[form], imageFromValue)
				valueScenarios[name](f)
				f.wantSuccess()
				f.wantAdvice("^$")
				f.wantNoErrors()
			})
		}
	}
}

func TestAReleaseWithoutValuesDoesNotDelayAnOlderOne(t *testing.T) {
	t.Parallel()
	f := regionalFleet(t)
	f.setValues(virtual.InitialVersion, "initial")
	f.setValues(newVersion)
	f.follow(policyName, fleetv1.Follow{Catalog: "upstream", MinAge: minutes(120)}, imageFromValue, "eu", "us")
	f.Run(3 * time.Hour)
	f.wantSteps(policyName, "> v1.33.9 ValueMissing")
	f.setValues(virtual.InitialVersion, "a")
	f.Run(90 * time.Minute)
	f.wantSteps(policyName, "> v1.33.4 VersionTooNew")
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { // A value that the policy does not use has its own age.
		c.Spec.Versions[2].Values = append(c.Spec.Versions[2].Values, fleetv1.ReleaseValue{Name: "unused", Value: "x"})
	})
	f.Run(31 * time.Minute)
	f.wantSteps(policyName, "v1.33.4 Progressing > v1.33.9 ValueMissing")
	f.wantFleet(3*time.Hour, 1, "a", "a")
	f.setValues(virtual.InitialVersion, "b")
	f.wantFleet(119*time.Minute, 1, "a", "a")
	f.wantFleet(3*time.Hour, 2, "b", "b")
	f.setValues(virtual.InitialVersion, "a")
	f.wantFleet(119*time.Minute, 3, "a", "a")
}

func TestProductionGetsOnlyTheValuesThatStagingHasVerified(t *testing.T) {
	t.Parallel()
	for form, target := range map[string]fleetv1.Target{
		"version": {Version: newVersion, ValuesFrom: "upstream"}, "follow": {Follow: &fleetv1.Follow{Catalog: "upstream"}},
	} {
		t.Run(form, func(t *testing.T) {
			t.Parallel()
			f := regionalFleet(t)
			f.Settle()
			f.follow("staging", fleetv1.Follow{}, func(s *fleetv1.RolloutPolicySpec) { s.Target = target; imageFromValue(s) }, "eu")
			f.follow(policyName, fleetv1.Follow{Catalog: "upstream", After: "staging", MinAge: minutes(120)}, imageFromValue, "us")
			f.wantFleet(2*time.Hour, 1, "a", "initial")
			f.setValues(newVersion, "b")
			f.RunUntil(2*time.Hour, func() bool { return len(f.wantAdvice("^$")) > 0 })
			f.wantFleet(0, 2, "b", "initial")
			f.wantFleet(3*time.Hour, 3, "b", "b")

			f.setValues(newVersion, "c us", "b")
			f.wantFleet(4*time.Hour, 3, "b", "b")
			f.restartNamed(f.wantAdvice("^ValuesNotVerified; [^;]*; windlass restart staging-")[0].Steps[0].Args[0])
			f.wantFleet(time.Hour, 4, "b", "b")
			f.wantFleet(3*time.Hour, 5, "b", "c")
			f.wantAdvice("^$")
			if !slices.ContainsFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return strings.Contains(ro.Status.Caveat, "without upgrading") }) {
				t.Error("production does not record that no cluster has verified its values")
			}
		})
	}
}

func TestEachMinorVersionHasItsOwnClass(t *testing.T) {
	t.Parallel()
	f := mixedFleet(t, virtual.Kubeadm, true, "eu v1.32.1", "us v1.33.1")
	f.addImages("x", "y")
	f.setValues("v1.34.2", "y")
	f.Settle()
	steps := f.recordSteps()
	f.apply(fleetv1.Target{
		Versions: threeMinors[1:], MinorUpgrade: fleetv1.MinorUpgradeAllow, ValuesFrom: "upstream", ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: "image-${values.image}"},
	})
	f.Run(time.Hour)
	f.wantSteps(policyName, "> v1.33.7 ValueMissing", "> v1.34.2 WaitingForStep")
	f.setValues("v1.33.7", "x")
	f.awaitStart("eu")
	if diff := cmp.Diff([]fleetv1.ClusterAPITarget{{ClusterClass: "image-y"}}, f.upgrade("eu").Spec.LaterSteps); diff != "" {
		t.Errorf("the later steps (-want +got):\n%s", diff)
	}
	f.wantFleet(3*time.Hour, 2, "image-y", "image-y")
	f.setValues("v1.33.7")
	f.wantFleet(time.Hour, 2, "image-y", "image-y")
	f.wantAdvice("^$")
	if diff := cmp.Diff(map[string]string{"eu": "v1.33.7 v1.34.2", "us": "v1.33.7 v1.34.2"}, steps); diff != "" {
		t.Errorf("the steps (-want +got):\n%s", diff)
	}
}

func TestInvalidVariablesStartNothing(t *testing.T) {
	t.Parallel()
	for want, edit := range map[string]func(*fleetv1.RolloutPolicySpec){
		`^Invalid; .*values.image. requires a VersionCatalog`: func(s *fleetv1.RolloutPolicySpec) { s.Target.ValuesFrom = "" },
		`^CatalogUnavailable; kubectl apply`:                  func(s *fleetv1.RolloutPolicySpec) { s.Target.ValuesFrom = "absent" },
		`^Invalid; .*variables\[1\]: amiID is listed twice`: func(s *fleetv1.RolloutPolicySpec) {
			s.Target.ClusterAPI.Variables = slices.Repeat(s.Target.ClusterAPI.Variables, 2)
		},
	} {
		for _, target := range []fleetv1.Target{{Version: newVersion, ValuesFrom: "upstream"}, {Versions: []string{newVersion}, ValuesFrom: "upstream"}} {
			f := regionalFleet(t)
			f.apply(target, imageFromValue, edit)
			f.wantFleet(time.Minute, 0, "initial", "initial")
			f.wantAdvice(want)
		}
	}
}
