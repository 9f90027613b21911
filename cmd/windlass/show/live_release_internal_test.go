// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAWatchWaitsForTheNamedRelease(t *testing.T) {
	e := virtual.New(t, fakeapi.Start)
	e.AddManagementCluster("mgmt", virtual.ManagementCluster{Variables: []string{"amiID"}})
	e.AddCluster("mgmt", virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, ImageVariable: "amiID"})
	e.StartHub()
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
