// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Production's rollout of v1.33.7 has not started a cluster when v1.33.8 appears in the channel, and is blocked.
func TestABlockedPatchInTheChannelLeavesClustersBehind(t *testing.T) {
	v := emptyViews(t, virtual.ManagementCluster{SetWorkerRelease: true, CompleteK8sdUpgrades: true})
	v.env.PublishSnap(virtual.InitialVersion, virtual.AMD64)
	v.env.AddCluster(mgmt, virtual.Cluster{Name: "a", ControlPlane: 3, Pools: []int{1}})
	v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4}]}}")
	v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {all: true}, until: '2027-01-11T12:00:00Z', reason: sale, by: kim}}")
	v.addPolicy("prod", "target: {follow: {catalog: k8s, minAge: 30m}, channel: '${minor}-classic/stable'}", canaryAndRest, unattended)
	publish := func(version string, d time.Duration) {
		v.env.PublishSnap(version, virtual.AMD64)
		v.publish(version)
		v.env.Run(d)
	}
	for _, version := range []string{"v1.33.5", "v1.33.6", "v1.33.7"} {
		publish(version, time.Hour)
	}
	publish("v1.33.8", time.Minute)
	v.silently("catalog block k8s v1.33.8")
	v.env.Run(3 * time.Hour)

	s, err := hubstate.Read(t.Context(), v.env.Operator(), hubstate.Scope{With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	type facts struct {
		Phase                   fleetv1.RolloutPhase
		Reason, Runs            string
		Release                 string
		State                   status.State
		RequiredActions, Metric int
	}
	a, ro := status.Of(s, v.env.Clock.Now()).Clusters[0], s.Latest("fleet", "prod")
	got := facts{
		Phase: ro.Status.Phase, Reason: ro.Status.Waiting.Reason, Runs: a.Release.Compared.Version, Release: a.Row().Release, State: a.State(),
		RequiredActions: len(advice.Required(s, v.env.Clock.Now())), Metric: clitest.Gauges(t, v.env, "windlass_version_patches_behind")["k8s v1.33.4"],
	}
	want := facts{Phase: fleetv1.RolloutPaused, Reason: policy.ReasonChannelMoved, Runs: "v1.33.4", Release: "Lacking", State: status.StateBehind, Metric: 3}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if out := v.silently("versions -o csv"); !mentions(out, "mgmt/shop/a,v1.33.4,v1.33.7,3,") {
		t.Errorf("the cluster is not three patches behind:\n%s", out)
	}

	publish("v1.33.9", 0)
	v.await("prod", "a", fleetv1.UpgradeSucceeded)
}

func TestAClusterIsComparedWithTheCatalogThatItFollows(t *testing.T) {
	for name, tc := range map[string]struct{ followed, want string }{
		"it has the newest release":           {"v1.33.4", "a v1.33.4 Up to date"},
		"its catalog lacks its minor version": {"v1.34.1", "Its policy does not install v1.33.9 from catalog other"},
	} {
		t.Run(name, func(t *testing.T) {
			v := emptyViews(t, virtual.ManagementCluster{})
			v.env.AddCluster(mgmt, virtual.Cluster{Name: "a", ControlPlane: 3, Pools: []int{1}})
			v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: "+tc.followed+"}]}}")
			v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: other}, spec: {versions: [{version: v1.33.9}]}}")
			v.addPolicy("prod", "target: {follow: {catalog: k8s}, channel: '${minor}-classic/stable'}", canaryAndRest, unattended)
			v.env.Run(time.Minute)
			v.says("clusters -o wide", tc.want)
		})
	}
}
