// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestACommitDoesNotSucceedWhileAPoolKeepsItsImage(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		shape    virtual.TemplateShape
		from, to string
	}{
		"a number":                     {virtual.ImageInField, "100", "101"},
		"a number that is also a size": {virtual.ImageInField, "99", "100"},
		"in a list":                    {virtual.ImageInList, "old", "new"},
		"with spaces":                  {virtual.ImageInField, "Ubuntu 1", "new"},
	} {
		t.Run(name, func(t *testing.T) {
			c, f := inGit("eu", false), newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, regional("eu"))
			f.RemoveCluster(mgmt, "eu")
			c.Image, f.TemplateShape = tc.from, tc.shape
			f.AddCluster(mgmt, c)
			f.Owner(mgmt, "eu").UnmarkPool("md")
			f.setValues(virtual.InitialVersion, tc.to)
			f.Run(time.Minute)
			f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream"}, imageFromValue)
			f.await(time.Hour, "eu", "SyncTimedOut .*MachineDeployment/eu-md has "+tc.from)
			f.Owner(mgmt, "eu").Commit("image-md", tc.to)
			f.wantSuccess()
		})
	}
}

func TestALaterRolloutDoesNotHideAPoolWithoutAMarker(t *testing.T) {
	t.Parallel()
	for next, reason := range map[string]string{"first": "CommitRefused", "second": "SyncTimedOut"} {
		t.Run(next, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, inGit("eu", false))
			f.Owner(mgmt, "eu").UnmarkPool("md")
			f.setValues(virtual.InitialVersion, "first")
			f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream"}, imageFromValue, func(s *fleetv1.RolloutPolicySpec) {
				s.Canaries = fleetv1.Canaries{None: new(true)}
			})
			f.await(time.Hour, "eu", "SyncTimedOut")
			f.request("skip", fleetv1.VerbSkip, "eu")
			f.Run(10 * time.Minute)
			f.setValues(virtual.InitialVersion, next)
			f.cancelAndRestart()
			f.Run(time.Hour)
			f.await(time.Hour, "eu", reason+" .*MachineDeployment/eu-md has "+virtual.InitialImage)
		})
	}
}

func TestARenamedTemplateWithThePreviousImageIsNotPatched(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := variableFixture(t, func(c *virtual.Cluster) { c.IgnoresVariable, c.RenamesTemplates = true, true })
		f.apply(variableTarget(version, "new"))
		for range 2 {
			f.await(time.Hour, "eu", `^Failed .*ignores variable node.image.name: the templates of \w+/eu-cp still have "initial"`)
			f.wantGroupOrder("cp")
			f.wantOutdated(3, 2, 2)
			f.cancelAndRestart()
			f.await(5*time.Minute, "eu", "^Progressing")
		}
	})
}

func TestTheRecordOfAnIgnoredVariableIsRemovedAfterItsValueReturns(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.IgnoresVariable, c.RenamesTemplates = true, true })
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.await(time.Hour, "eu", "^Failed .*ignores variable")
	f.retarget(variableTarget(virtual.InitialVersion, virtual.InitialImage))
	f.Run(3 * time.Hour)
	if left := f.Leftovers(mgmt); len(left) > 0 {
		t.Errorf("left behind: %q; %s", left, f.state("eu"))
	}
}

func TestADerivedImageIsReportedAsNotSeen(t *testing.T) {
	t.Parallel()
	f := variableFixture(t)
	f.TemplateShape = virtual.ImageDerived
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.wantUpgradedOnce()
	f.await(time.Second, "eu", "^Succeeded Proven .*the value itself was not seen in the templates of .*eu-cp.*eu-md2$")
}

func TestMachinesThatAnExtensionUpdatesInPlaceAreVerified(t *testing.T) {
	t.Parallel()
	f := variableFixture(t)
	f.UpdatesInPlace = true
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.wantSuccess()
	f.wantGroupOrder()
	if f.wantOutdated(0, 0, 0); strings.Contains(f.state("eu"), "not replaced") {
		t.Errorf("the result doubts the update: %s", f.state("eu"))
	}
}

func TestAVariableInTheControlPlaneItselfIsVerified(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"install build-2", "install something derived"} {
		f := variableFixture(t, func(c *virtual.Cluster) { c.IgnoresVariable, c.Image, c.Overrides = true, "build-1", nil })
		f.apply(variableTarget(virtual.InitialVersion, "build-2"))
		f.await(time.Minute, "eu", "ignores variable")
		f.SetField(mgmt, "Cluster", "eu", "", "spec", "imageVariable") // The variable is no node image.
		f.SetField(mgmt, virtual.Kubeadm, "eu-cp", command, "spec", "kubeadmConfigSpec", "command")
		f.SetField(mgmt, virtual.Kubeadm, "eu-cp", f.Clock.Now().UTC().Format(time.RFC3339), "spec", "rollout", "after")
		f.await(time.Hour, "eu", "^Succeeded Proven")
		if f.wantGroupOrder("cp"); len(f.Created) != 3 {
			t.Errorf("%s: it has succeeded after replacing only %q", command, f.Created)
		}
	}
}

func TestAnIntegerVariableTakesOnlyAnInteger(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Image, c.Overrides = "100", nil })
	f.apply(variableTarget(virtual.InitialVersion, "ubuntu"))
	f.await(time.Minute, "eu", `VersionRefused .*is an integer, and would be "ubuntu"`)
	f.retarget(variableTarget(virtual.InitialVersion, "101"))
	f.wantUpgradedOnce()
	if text, err := f.Object(mgmt, "Cluster", "eu").MarshalJSON(); err != nil || !strings.Contains(string(text), `{"name":101}`) {
		t.Errorf("the variable is no longer an integer: %s, %v", text, err)
	}
}

func TestAPolicyFollowsTheReleasesOfItsOwnDistribution(t *testing.T) {
	t.Parallel()
	for kind, build := range map[string]string{virtual.Kubeadm: "", virtual.RKE2: "+rke2r1"} {
		f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1, Version: virtual.InitialVersion + build})
		f.publish(newVersion, newVersion+"+rke2r1", "v1.33.10+k3s1")
		f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}})
		if f.await(time.Hour, "eu", "^Succeeded"); f.rollout().Spec.Target.Version != newVersion+build {
			t.Errorf("%s has got %s", kind, f.rollout().Spec.Target.Version)
		}
	}
}

func TestAClusterThatOthersHaveUpgradedVerifiesNoRelease(t *testing.T) {
	t.Parallel()
	f := gitFixture{fixture: regionalFleet(t)}
	f.setValues(virtual.InitialVersion, "a")
	f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream"}, imageFromValue, func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters = fleetv1.ClusterSelection{Names: []string{path("eu")}}
	})
	f.planFrozen(func() { f.eu().SetVariable("", "amiID", "a"); f.Run(time.Hour) })
	f.await(time.Hour, "eu", "^Succeeded UpgradedElsewhere")
	f.Run(time.Minute)
	if phase, verified := f.rollout().Status.Phase, f.policy(policyName).Status.Verified; phase != fleetv1.RolloutSucceeded || len(verified) > 0 {
		t.Errorf("the rollout is %s, and has verified %v", phase, verified)
	}
}
