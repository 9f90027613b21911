// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

func proposingUpgrade(cluster, version string) *fleetv1.ClusterUpgrade {
	cu := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
		ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: cluster}, Owners: []fleetv1.UpgradeOwner{{Version: version}},
	}}
	cu.Namespace, cu.UID = "fleet", "1"
	return cu
}

func TestBranchNames(t *testing.T) {
	for name, tc := range map[string]struct{ cluster, version, want string }{
		"plain":               {"eu-1", "v1.36.7", "eu-1/v1.36.7"},
		"a build":             {"eu-1", "v1.36.7+k0s.0", "eu-1/v1.36.7+k0s.0"},
		"a suffix of Git":     {"eu.lock", "v1.36.7", "eu-lock/v1.36.7"},
		"characters of Git":   {"eu", "v1.36.7~a..b", "eu/v1.36.7-a-b"},
		"a name that is long": {strings.Repeat("a", 253), "v1.36.7", strings.Repeat("a", 215) + "/v1.36.7"},
		"a name cut at a dot": {strings.Repeat("a", 214) + ".bc", "v1.36.7", strings.Repeat("a", 214) + "-/v1.36.7"},
	} {
		t.Run(name, func(t *testing.T) {
			got := commit.BranchName("hub", "windlass", proposingUpgrade(tc.cluster, tc.version))
			if diff := cmp.Diff("windlass/mgmt/shop/"+tc.want, got[:strings.LastIndex(got, "-")]); diff != "" || len(got) > 255 {
				t.Errorf("%d characters (-want +got):\n%s", len(got), diff)
			}
		})
	}
}

func TestAHubRecognizesOnlyItsOwnBranches(t *testing.T) {
	cu, retried := proposingUpgrade("eu", "v1.36.7"), proposingUpgrade("eu", "v1.36.7")
	retried.Status.Retries = 1
	name := commit.BranchName("hub", "windlass", cu)
	got := map[string]bool{
		"own": commit.IsOwnBranch("hub", "fleet", name), "its attempt": commit.IsBranchOf(name, cu),
		"another attempt":   commit.IsBranchOf(name, retried),
		"another hub":       commit.IsOwnBranch("other", "fleet", name),
		"another namespace": commit.IsOwnBranch("hub", "other", name),
		"a user's copy":     commit.IsOwnBranch("hub", "fleet", strings.Replace(name, "eu", "eu-fix", 1)),
		"a short name":      commit.IsOwnBranch("hub", "fleet", "w/a"),
	}
	for which, is := range got {
		if want := which == "own" || which == "its attempt"; is != want {
			t.Errorf("%s: %t, want %t", which, is, want)
		}
	}
}

func TestChangedValues(t *testing.T) {
	read := func(pairs ...string) (r commit.Reading) {
		for i := 0; i < len(pairs); i += 2 {
			r.Markers = append(r.Markers, commit.Marker{Template: pairs[i], Value: pairs[i+1], Line: i})
		}
		return r
	}
	const version, image = "${version}", "${values.image}"
	before := read(version, "v1.36.4", version, "v1.36.4", image, "a").Values()
	for name, tc := range map[string]struct {
		now  commit.Reading
		want bool
	}{
		"lines have moved":        {read(image, "a", version, "v1.36.4", version, "v1.36.4"), false},
		"a pool was added":        {read(version, "v1.36.4", version, "v1.36.4", version, "v1.36.4", image, "a", "new-"+image, "new-a"), false},
		"a pool was removed":      {read(version, "v1.36.4", image, "a"), false},
		"one version has changed": {read(version, "v1.36.7", version, "v1.36.4", image, "a"), true},
		"another image":           {read(version, "v1.36.4", version, "v1.36.4", image, "c"), true},
	} {
		if got := tc.now.Changed(before); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}
