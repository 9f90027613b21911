// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAWatchWaitsForTheNamedRelease(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, "mgmt", virtual.ManagementCluster{Variables: []string{"amiID"}},
		virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: images}, spec: {versions: [{version: v1.33.4}]}}`)
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {clusters: {all: true}, canaries: {none: true}, anyTime: true,
		target: {follow: {catalog: images, minAge: 1h}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}}, waves: [{name: rest, rest: true}]}}`)
	publish := func(version, image string) {
		e.AddImage("mgmt", image, virtual.Image{NeverBoots: image == "bad"})
		virtual.Edit(e, "images", func(c *fleetv1.VersionCatalog) {
			c.Spec.Versions = []fleetv1.ListedVersion{{Version: version, Values: []fleetv1.ReleaseValue{{Name: "image", Value: image}}}}
		})
	}
	want := func(release, pattern string) {
		t.Helper()
		s, err := hubstate.Read(t.Context(), e.Operator(), hubstate.Scope{With: hubstate.Rollouts})
		if err != nil {
			t.Fatal(err)
		}
		r, _ := ReportOf(s, "", e.Clock.Now())
		over, err := releaseResult(s, r, WatchOptions{Release: release})
		if got := fmt.Sprint(over, err, pendingReleases(s, WatchOptions{})); !regexp.MustCompile(pattern).MatchString(got) {
			t.Errorf("for %s, got %q, want %q", release, got, pattern)
		}
	}
	const succeeded, pending = `^true <nil> \[\]`, `^false <nil> .*add --release v1.33.6`
	publish("v1.33.5", "a")
	e.Run(2 * time.Hour)
	want("v1.33.5", succeeded)
	want("1.33", "must be a whole Kubernetes version")
	want("v1.33.6", "no watched policy installs that")
	for _, image := range []string{"b", "c"} {
		publish("v1.33.6", image)
		want("v1.33.6", pending) // The hub has not seen it yet.
		e.Run(30 * time.Minute)
		want("v1.33.6", pending)
		e.Run(2 * time.Hour)
		want("v1.33.6", succeeded)
	}
	want("v1.33.5", succeeded)
	publish("v1.33.7", "bad")
	e.Run(3 * time.Hour)
	want("v1.33.7", "^true did not succeed")
}

func TestAWatchJudgesByTheClusters(t *testing.T) {
	hold := func(clusters ...string) func(*virtual.Env) {
		return func(e *virtual.Env) {
			for _, name := range clusters {
				e.Annotate("mgmt", "Cluster", name, map[string]string{fleetv1.HoldAnnotation: "sale"})
			}
		}
	}
	const needsApproval = ", approval: {count: 1}"
	for name, tc := range map[string]struct {
		before, after func(*virtual.Env)
		// gate and follow are further fields of the last wave and the target of the minor upgrade, which does not exist for a patch.
		release, gate, follow string
		want                  string
	}{
		"all have the patch":           {release: "v1.33.5", want: "true <nil>"},
		"one is exempt from the patch": {release: "v1.33.5", before: hold("us"), want: "true only deferred clusters lack v1.33.5: mgmt/shop/us .its owner has deferred it: sale."},
		"the minor upgrade is over":    {release: "v1.34.2", want: "true <nil>"},
		"it has only its canary":       {release: "v1.34.2", gate: needsApproval, want: "false <nil>"},
		"it has reached no cluster":    {release: "v1.34.2", follow: ", minAge: 72h", want: "false <nil>"},
		"one is exempt from it":        {release: "v1.34.2", before: hold("us"), want: "true only deferred clusters lack v1.34.2: mgmt/shop/us .its owner has deferred it: sale."},
		"its last cluster has the kubelets, and is not verified yet": {
			release: "v1.34.2", before: hold("us"), want: "false <nil>",
			after: func(e *virtual.Env) {
				e.Annotate("mgmt", "Cluster", "us", nil, fleetv1.HoldAnnotation)
				lacksIt := func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.Kubelets != "v1.34.2" }
				e.RunUntil(3*time.Hour, func() bool { return !slices.ContainsFunc(virtual.List[*fleetv1.WorkloadCluster](e), lacksIt) })
			},
		},
		"it is cancelled": {
			release: "v1.34.2", gate: needsApproval,
			after: func(e *virtual.Env) { imageFleet{e, t}.request("minor", "verb: Cancel") },
			want:  "true did not succeed: policy prod does not install v1.34.2: mgmt/shop/us runs v1.33.4, and its minor upgrade has stopped: .*",
		},
		"a user has skipped one": {
			release: "v1.33.5", before: hold("us"),
			after: func(e *virtual.Env) {
				imageFleet{e, t}.request("prod", "verb: Skip, clusters: [mgmt/shop/us]")
				e.Annotate("mgmt", "Cluster", "us", nil, fleetv1.HoldAnnotation)
				e.Run(time.Minute)
			},
			want: "true did not succeed: .* mgmt/shop/us runs v1.33.4, and no rollout is going to upgrade it",
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := virtual.NewFleet(t, fakeapi.Start, "mgmt", virtual.ManagementCluster{})
			e.SkipIdlePolls = true
			for _, cluster := range []string{"eu", "us"} {
				e.AddCluster("mgmt", virtual.Cluster{Name: cluster, Kind: virtual.Kubeadm, ControlPlane: 1})
			}
			if tc.before != nil {
				tc.before(e)
			}
			const common = `clusters: {all: true}, canaries: {names: [mgmt/shop/eu], soakDuration: 10m}, change: {requestedBy: kim}`
			e.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4}, {version: `+tc.release+`}]}}`)
			e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {`+common+`, anyTime: true, catchUp: {behind: Report},
				target: {follow: {catalog: k8s}, clusterAPI: {}}}}`)
			if tc.release == "v1.34.2" {
				e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: minor}, spec: {`+common+`, patchedBy: [prod], waves: [{name: rest, rest: true`+tc.gate+`}],
					target: {follow: {catalog: k8s, upTo: v1.34`+tc.follow+`}, minorUpgrade: Allow, clusterAPI: {}}}}`)
			}
			e.Run(3 * time.Hour)
			if tc.after != nil {
				tc.after(e)
			}
			s, err := hubstate.Read(t.Context(), e.Operator(), hubstate.Scope{With: hubstate.Rollouts})
			if err != nil {
				t.Fatal(err)
			}
			r, _ := ReportOf(s, "prod", e.Clock.Now())
			got := fmt.Sprintln(releaseResult(s, r, WatchOptions{Policy: "prod", Release: tc.release}))
			if !regexp.MustCompile("^" + tc.want + "\n$").MatchString(got) {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
