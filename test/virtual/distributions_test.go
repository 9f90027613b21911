// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const firstBuild, secondBuild, nextPatch = "v1.33.4+rke2r1", "v1.33.4+rke2r2", "v1.33.5+rke2r1"

func TestAClusterWithAClassSkipsARebuildWithoutRequiringAction(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		canaryHasClass, otherHasClass bool
		want                          []string
	}{
		"both":       {true, true, []string{firstBuild}},
		"the canary": {true, false, []string{firstBuild, secondBuild}},
		"the other":  {false, true, []string{firstBuild, secondBuild}},
	} {
		t.Run(name, func(t *testing.T) {
			eu := virtual.Cluster{Name: "eu", Kind: virtual.RKE2, Version: firstBuild, ControlPlane: 1, Pools: []int{1}, Class: c.canaryHasClass}
			us := eu
			us.Name, us.Class = "us", c.otherHasClass
			f := newFixture(t, virtual.ManagementCluster{}, eu, us)
			f.publish(secondBuild)
			f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}}, rollsBackPatches)
			f.runUnattended(3 * time.Hour)
			f.Jump(f.Clock.Now().Add(20 * 24 * time.Hour))
			f.Run(time.Hour)
			f.wantAdvice("^$")
			if diff := cmp.Diff(c.want, f.versions()); diff != "" {
				t.Errorf("kubelets after the rebuild (-want +got):\n%s", diff)
			}
			f.publish(nextPatch)
			f.runUnattended(3 * time.Hour)
			if diff := cmp.Diff([]string{nextPatch}, f.versions()); diff != "" {
				t.Errorf("kubelets after the patch (-want +got):\n%s", diff)
			}
		})
	}
}

func TestATargetThatBecomesARebuildAfterItsPlanIsNotWritten(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu", Kind: virtual.RKE2, Version: firstBuild, ControlPlane: 1, Pools: []int{1}, Class: true})
	freeze := f.freeze()
	f.apply(to("v1.33.5+rke2r2"))
	f.Run(time.Minute)
	if err := f.Owner(mgmt, "eu").Upgrade(nextPatch); err != nil {
		t.Fatal(err)
	}
	f.Run(time.Hour)
	f.Delete(freeze)
	f.Run(3 * time.Hour)
	if diff := cmp.Diff([]string{nextPatch}, f.versions()); diff != "" {
		t.Errorf("kubelets (-want +got):\n%s", diff)
	}
	f.wantAdvice("^CanaryDeferred; .*cannot upgrade workers from .* to the rebuild .*windlass cancel")
}

func TestAnAirGappedNodeGroupWaitsForAnImage(t *testing.T) {
	t.Parallel()
	airGapped := status{"airGapped": true}
	for group, edit := range map[string]func(*fixture){
		"eu-cp": func(f *fixture) { f.SetField(mgmt, virtual.RKE2, "eu-cp", airGapped, "spec", "agentConfig") },
		"eu-md": func(f *fixture) {
			f.SetBootstrap(mgmt, "eu-md", "RKE2ConfigTemplate", status{"agentConfig": airGapped})
		},
	} {
		t.Run(group, func(t *testing.T) {
			eu := onVSphere("eu")
			eu.Kind, eu.Version = virtual.RKE2, firstBuild
			f := newFixture(t, virtual.ManagementCluster{}, eu)
			edit(f)
			f.Run(time.Hour)
			created := len(f.Created)
			f.apply(to(nextPatch))
			f.await(time.Hour, "eu", "KnownObstacle.*"+group)
			if f.Run(time.Hour); len(f.Created) != created {
				t.Errorf("created %q", f.Created[created:])
			}
		})
	}
}

func TestAPossibleEtcdVoterIsLeftToTheUser(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Talos, ControlPlane: 1})
	f.apply(withTemplates(newVersion, fleetv1.MachineTemplates{ControlPlane: "bad"}))
	f.await(time.Hour, "eu", "^Failed .*before a retry, remove its etcd member .* delete machine eu-cp-2")
	f.Run(5 * time.Minute)
	f.retarget(withTemplates(newVersion, fleetv1.MachineTemplates{ControlPlane: "good"}))
	f.await(time.Hour, "eu", "ReplacementBlocked .*quorum")
	f.Run(5 * time.Minute)
	f.wantAdvice("delete machine eu-cp-2")
	if err := f.Client(mgmt).Delete(t.Context(), f.Object(mgmt, "Machine", "eu-cp-2")); err != nil {
		t.Fatal(err)
	}
	f.await(time.Hour, "eu", "^Succeeded")
}
