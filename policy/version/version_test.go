// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package version_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/version"
)

func TestVersionsAreOrderedNumerically(t *testing.T) {
	want := []string{"1.9", "1.10", "1.33.4-rc.0", "1.33.4"}
	for i, older := range want {
		for _, newer := range want[i+1:] {
			if parse(t, older).Compare(parse(t, newer)) != -1 || parse(t, newer).Compare(parse(t, older)) != 1 {
				t.Errorf("%s is not older than %s", older, newer)
			}
		}
	}
	want = []string{"1.9.0", "v1.10.0", "v1.33.4-rc.0", "v1.33.4", "1.33.10", "v1.34.0-alpha.1", "v1.34.0"}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, func(a, b string) int { return parse(t, a).Compare(parse(t, b)) })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("order (-want +got):\n%s", diff)
	}
	if parse(t, "v1.33.4+k8s1").Compare(parse(t, "1.33.4")) != 0 {
		t.Error("build metadata is compared")
	}
	if parse(t, "v1.33").Compare(parse(t, "v1.33.4")) != 0 || parse(t, "v1.31").Compare(parse(t, "v1.33.4")) != -1 {
		t.Error("a version without a patch is compared by its patch")
	}
}

func TestFitsRequiresValidVersionOfSameMinorThatIsNotOlder(t *testing.T) {
	for name, tc := range map[string]struct {
		kubelet, want string
		fits          bool
	}{
		"the same version":                       {"v1.33.9", "v1.33.9", true},
		"without a v":                            {"1.33.9", "v1.33.9", true},
		"a newer patch":                          {"v1.33.10", "v1.33.9", true},
		"an older patch":                         {"v1.33.8", "v1.33.9", false},
		"its pre-release":                        {"v1.33.9-rc.1", "v1.33.9", false},
		"its pre-release, with build metadata":   {"v1.33.9-alpha.0.12+abc", "v1.33.9", false},
		"a newer pre-release":                    {"v1.33.10-rc.0", "v1.33.9", true},
		"a newer minor version":                  {"v1.34.0", "v1.33.9", false},
		"an older minor version":                 {"v1.32.12", "v1.33.0", false},
		"another major version":                  {"v2.33.9", "v1.33.9", false},
		"any patch of a minor version":           {"v1.33.0", "v1.33", true},
		"the next minor version":                 {"v1.34.0", "v1.33", false},
		"a kubelet without a patch":              {"v1.33", "v1.33.0", false},
		"a kubelet and a want without a patch":   {"v1.33", "v1.33", true},
		"the build metadata of a vendor":         {"v1.33.9+k3s1", "v1.33.9", true},
		"the suffix of a vendor":                 {"v1.33.9-gke.1", "v1.33.9", true},
		"a suffix that is not semantic":          {"v1.33.9-gke.01", "v1.33.9", true},
		"a suffix and build metadata":            {"v1.33.9-canonical+abc", "v1.33.9", true},
		"an older patch with a suffix":           {"v1.33.8-eks-5e0fdde", "v1.33.9", false},
		"a suffix on the wanted version":         {"v1.33.9", "v1.33.9-gke.1", true},
		"a pre-release of a version with suffix": {"v1.33.9-rc.1", "v1.33.9-gke.01", false},
		"a pre-release of a vendor's build":      {"v1.33.9-rc.1", "v1.33.9+vendor_1", false},
		"a vendor's build of a pre-release":      {"v1.33.9-rc.1+vendor_1", "v1.33.9", false},
		"a pre-release that is not semantic":     {"v1.33.9-rc.01", "v1.33.9", false},
		"a wanted pre-release":                   {"v1.33.9-rc.2+vendor_1", "v1.33.9-rc.1", true},
		"an older pre-release":                   {"v1.33.9-rc.1+vendor_1", "v1.33.9-rc.2", false},
		"any version":                            {"v1.30.1", "", true},
		"any version, and the kubelet has none":  {"", "", false},
		"no kubelet version":                     {"", "v1.33", false},
		"an unreadable kubelet version":          {"latest", "v1.33", false},
		"an unreadable want":                     {"v1.33.9", "stable", false},
		"a major version alone":                  {"v1.33.9", "v1", false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := version.Fits(tc.kubelet, tc.want); got != tc.fits {
				t.Errorf("Fits(%q, %q) = %v", tc.kubelet, tc.want, got)
			}
		})
	}
}

func TestVersionStringsAreComparedSemantically(t *testing.T) {
	type answer struct{ Same, Newer, LaterMinor bool }
	for name, tc := range map[string]struct {
		a, b string
		want answer
	}{
		"one version, two spellings":             {"v1.33.4+k8s1", "1.33.4", answer{Same: true}},
		"a newer patch":                          {"v1.33.10", "v1.33.9", answer{Newer: true}},
		"an older patch":                         {"v1.33.8", "v1.33.9", answer{}},
		"a later minor version":                  {"v1.34.0", "v1.33.9", answer{Newer: true, LaterMinor: true}},
		"a later minor version, without a patch": {"v1.34.0", "v1.33", answer{Newer: true, LaterMinor: true}},
		"a pre-release of a later minor version": {"v1.34.0-rc.1", "v1.33.9", answer{Newer: true, LaterMinor: true}},
		"a vendor's build of such a pre-release": {"v1.34.0-rc.1+vendor_1", "v1.33.9", answer{Newer: true, LaterMinor: true}},
		"an earlier minor version":               {"v1.33.9", "v1.34", answer{}},
		"an earlier minor version of one digit":  {"v1.9.0", "v1.10", answer{}},
		"a later major version":                  {"v2.0.0", "v1.33", answer{Newer: true, LaterMinor: true}},
		"a patch of the minor version":           {"v1.33.4", "v1.33", answer{}},
		"a minor version and its patch":          {"v1.33", "v1.33.4", answer{}},
		"only the first can be read":             {"v1.33.8", "", answer{Newer: true}},
		"only the second can be read":            {"", "v1.33.8", answer{}},
		"the first is not a version":             {"x", "v1.33", answer{}},
		"neither can be read, and they are equal": {
			"edge", "edge", answer{Same: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := answer{version.Same(tc.a, tc.b), version.Newer(tc.a, tc.b), version.LaterMinor(tc.a, tc.b)}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyMinor(t *testing.T) {
	for text, want := range map[string]bool{
		"v1.33": true, "1.33": true, "v1.33-gke.1": true, "v1.33.0": false, "v1.33.9": false,
		"v1": false, "": false, "latest": false,
	} {
		if got := version.OnlyMinor(text); got != want {
			t.Errorf("OnlyMinor(%q) = %t", text, got)
		}
	}
}

func TestMoveRefusesDowngradesSkewAndUnallowedMinorUpgrades(t *testing.T) {
	all := func(versions ...string) []string { return versions }
	for name, tc := range map[string]struct {
		move  version.Move
		want  version.Refusal
		minor bool
	}{
		"a patch within the minor": {
			move: version.Move{Target: "v1.33.9", ControlPlane: all("v1.33.4"), Workers: all("v1.33.4", "v1.32.1")},
			want: version.MinorNotAllowed,
		},
		"a patch for all": {
			move: version.Move{Target: "v1.33.9", ControlPlane: all("v1.33.4"), Workers: all("v1.33.4")},
		},
		"the next minor, refused by default": {
			move: version.Move{Target: "v1.33", ControlPlane: all("v1.32.4")},
			want: version.MinorNotAllowed,
		},
		"the next minor, allowed": {
			move:  version.Move{Target: "v1.33", ControlPlane: all("v1.32.4"), AllowMinor: true},
			minor: true,
		},
		"two minor versions at once": {
			move: version.Move{Target: "v1.33", ControlPlane: all("v1.31.4", "v1.33.0"), AllowMinor: true},
			want: version.SkewTooWide,
		},
		"another major": {
			move: version.Move{Target: "v2.0", ControlPlane: all("v1.99.4"), AllowMinor: true},
			want: version.SkewTooWide,
		},
		"an older minor version for all machines": {
			move: version.Move{Target: "v1.32", ControlPlane: all("v1.33.4"), Workers: all("v1.33.4")},
			want: version.Downgrade,
		},
		"an older patch of the channel": {
			move: version.Move{Target: "v1.33.1", ControlPlane: all("v1.33.4"), Workers: all("v1.33.4")},
			want: version.Downgrade,
		},
		"an older revision": {
			move: version.Move{Target: "v1.33.1", Exact: true, ControlPlane: all("v1.33.4"), Workers: all("v1.33.4")},
			want: version.Downgrade,
		},
		"a stable release beside a newer pre-release": {
			move: version.Move{Target: "v1.33.4", ControlPlane: all("v1.34.0-rc.1"), AllowMinor: true},
			want: version.Downgrade,
		},
		"a pre-release beside its own release": {
			move: version.Move{Target: "v1.33.4-rc.1", ControlPlane: all("v1.33.4")},
			want: version.Downgrade,
		},
		"the next target while workers are a minor version behind": {
			move:  version.Move{Target: "v1.33", ControlPlane: all("v1.32.4"), Workers: all("v1.31.9"), AllowMinor: true},
			minor: true,
		},
		"the next target while the control plane is half upgraded": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.31.9", "v1.32.4"), Workers: all("v1.31.9"), AllowMinor: true,
			},
			want: version.SkewTooWide,
		},
		"workers to a version that one control plane machine does not have": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.33.1", "v1.32.4"), Workers: all("v1.32.4"), KeepControlPlane: true,
				AllowMinor: true,
			},
			want: version.SkewTooWide,
		},
		"workers that are newer do not block the control plane": {
			move:  version.Move{Target: "v1.33", ControlPlane: all("v1.32.4"), Workers: all("v1.33.1"), AllowMinor: true},
			minor: true,
		},
		"an older minor version": {
			move: version.Move{Target: "v1.32", ControlPlane: all("v1.33.4"), AllowMinor: true},
			want: version.Downgrade,
		},
		"workers newer than the target": {
			move: version.Move{Target: "v1.33", ControlPlane: all("v1.33.1"), Workers: all("v1.34.0"), AllowMinor: true},
			want: version.Downgrade,
		},
		"a channel, and all machines are newer": {
			move: version.Move{Target: "v1.33.1", ControlPlane: all("v1.33.4"), Workers: all("v1.33.5")},
			want: version.Downgrade,
		},
		"a channel, and the cluster is half upgraded": {
			move: version.Move{Target: "v1.33.9", ControlPlane: all("v1.33.10"), Workers: all("v1.33.5")},
		},
		"a channel that no machine was refreshed to, and one machine is newer": {
			move: version.Move{
				Target: "v1.33.9", Carried: version.CarriedByNone, ControlPlane: all("v1.33.10"), Workers: all("v1.33.5"),
			},
			want: version.Downgrade,
		},
		"a channel that some machines were refreshed to, and one machine is newer": {
			move: version.Move{
				Target: "v1.33.9", Carried: version.CarriedBySome, ControlPlane: all("v1.33.10"), Workers: all("v1.33.5"),
			},
		},
		"a channel that some machines were refreshed to, and all are newer": {
			move: version.Move{
				Target: "v1.33.9", Carried: version.CarriedBySome, ControlPlane: all("v1.33.10"), Workers: all("v1.33.11"),
			},
			want: version.Downgrade,
		},
		"a channel that all machines were refreshed to, and all are newer": {
			move: version.Move{Target: "v1.33.9", Carried: version.CarriedByAll, ControlPlane: all("v1.33.10")},
		},
		"a channel that all machines were refreshed to, and one has a later minor version": {
			move: version.Move{
				Target: "v1.33.9", Carried: version.CarriedByAll, ControlPlane: all("v1.33.10"), Workers: all("v1.34.0"),
			},
			want: version.Downgrade,
		},
		"a revision that all machines were refreshed to, and all are newer": {
			move: version.Move{Target: "v1.33.9", Exact: true, Carried: version.CarriedByAll, ControlPlane: all("v1.33.10")},
			want: version.Downgrade,
		},
		"a revision, and one machine is newer": {
			move: version.Move{Target: "v1.33.9", Exact: true, ControlPlane: all("v1.33.10"), Workers: all("v1.33.5")},
			want: version.Downgrade,
		},
		"workers catch up with the control plane": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.33.1"), Workers: all("v1.31.9"), KeepControlPlane: true, AllowMinor: true,
			},
			minor: true,
		},
		"workers would be newer than the control plane": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.32.1"), Workers: all("v1.32.1"), KeepControlPlane: true, AllowMinor: true,
			},
			want: version.SkewTooWide,
		},
		"workers that stay three minor versions behind": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.32.1"), Workers: all("v1.30.1"), KeepWorkers: true, AllowMinor: true,
			},
			minor: true,
		},
		"workers that stay four minor versions behind": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.32.1"), Workers: all("v1.29.1"), KeepWorkers: true, AllowMinor: true,
			},
			want: version.SkewTooWide,
		},
		"workers that are four minor versions behind until their turn": {
			move: version.Move{Target: "v1.33", ControlPlane: all("v1.32.1"), Workers: all("v1.29.1"), AllowMinor: true},
			want: version.SkewTooWide,
		},
		"newer workers that are not upgraded do not block the control plane": {
			move: version.Move{
				Target: "v1.33", ControlPlane: all("v1.32.1"), Workers: all("v1.34.1"), KeepWorkers: true, AllowMinor: true,
			},
			minor: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := tc.move.Check()
			if err != nil {
				t.Fatal(err)
			}
			if got.Refusal != tc.want || got.Minor != tc.minor {
				t.Errorf("got %q (%s) minor=%v, want %q minor=%v", got.Refusal, got.Message, got.Minor, tc.want, tc.minor)
			}
		})
	}
}

func TestMovesOfUnreadableVersionsAreErrors(t *testing.T) {
	for name, move := range map[string]version.Move{
		"target":        {Target: "stable", ControlPlane: []string{"v1.33.1"}},
		"control plane": {Target: "v1.33", ControlPlane: []string{"?"}},
		"workers":       {Target: "v1.33", ControlPlane: []string{"v1.33.1"}, Workers: []string{""}},
	} {
		if result, err := move.Check(); err == nil {
			t.Errorf("%s: %v", name, result)
		}
	}
}

func parse(t *testing.T, text string) version.Version {
	t.Helper()
	v, err := version.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestSpecFits(t *testing.T) {
	for _, c := range []struct {
		spec, want string
		fits       bool
	}{
		{"v1.33.4+rke2r1", "v1.33.4+rke2r2", false},
		{"v1.33.4+rke2r2", "v1.33.4+rke2r2", true},
		{"v1.33.4+rke2r10", "v1.33.4+rke2r9", true},
		{"v1.33.4+rke2r9", "v1.33.4+rke2r10", false},
		{"v1.33.5+rke2r1", "v1.33.4+rke2r2", true},
		{"v1.33.3+rke2r3", "v1.33.4+rke2r2", false},
		{"v1.34.0+rke2r3", "v1.33.4+rke2r2", false},
		{"v1.33.4+k3s1", "v1.33.4+k3s2", false},
		{"v1.33.4+k0s.0", "v1.33.4+k0s.1", false},
		{"v1.33.4-k0s.1", "v1.33.4+k0s.1", true},
		{"v1.21.5-eks-1-21-9", "v1.21.5-eks-1-21-14", false},
		{"v1.21.5-eks-1-21-14", "v1.21.5-eks-1-21-14", true},
		{"v1.34.0-rc1+rke2r1", "v1.34.0-rc1+rke2r2", false},
		{"v1.33.4+k3s9", "v1.33.4+rke2r1", false},
		{"v1.33.4", "v1.33.4+rke2r1", false},
		{"v1.33.4+k0s.0", "v1.33.4", true},
		{"v1.33.4+rke2r1", "v1.33", true},
		{"v1.33.4+rke2r1", "", true},
		{"", "v1.33.4+rke2r1", false},
	} {
		if got := version.SpecFits(c.spec, c.want); got != c.fits {
			t.Errorf("SpecFits(%q, %q) is %t", c.spec, c.want, got)
		}
	}
}

func TestDowngrades(t *testing.T) {
	for _, c := range []struct {
		current, target string
		want            bool
	}{
		{"v1.34.2", "v1.33.10", true},
		{"v1.33.10", "v1.33.9", true},
		{"v1.33.9", "v1.33.9-rc.1", true},
		{"v1.33.4+rke2r10", "v1.33.4+rke2r9", true},
		{"v1.33.4-k0s.1", "v1.33.4+k0s.0", true},
		{"v1.34.0", "v1.33", true},
		{"v1.33.9", "v1.33.9", false},
		{"v1.33.9", "v1.33", false},
		{"v1.33.4+rke2r9", "v1.33.5+rke2r1", false},
		{"v1.33.4+k0s", "v1.33.4+k0s.0", false},
		{"v1.33.4-gke.100", "v1.33.4", false},
		{"", "v1.33.4", false},
	} {
		if got := version.Downgrades(c.current, c.target); got != c.want {
			t.Errorf("Downgrades(%q, %q) = %t", c.current, c.target, got)
		}
	}
}
