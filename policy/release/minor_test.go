// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestClustersClimbOnlyAsFarAsThePolicyAllows(t *testing.T) {
	threeMinors := func() *fixture {
		f := upToDate()
		f.Policy.Sequential = true
		f.publish(2, "v1.34.2", "eu-b")
		f.publish(1, "v1.35.0", "eu-c")
		return f
	}
	scenarios{
		"no limit is set": {unchanged, "v1.33"},
		"upTo":            {func(f *fixture) { f.Settings.UpTo = "v1.35" }, "v1.33; v1.34; v1.35"},
		"maxMinorsBehind": {func(f *fixture) { f.Settings.MaxMinorsBehind = new(1) }, "v1.33; v1.34"},
		"a blocked release does not count for it": {func(f *fixture) {
			f.Settings.MaxMinorsBehind = new(1)
			f.block("v1.35.0")
		}, "v1.33"},
		"a withdrawn release does not count for it": {func(f *fixture) {
			f.Settings.MaxMinorsBehind = new(1)
			f.withdrawNewest()
		}, "v1.33"},
		"the lower of both limits applies": {func(f *fixture) {
			f.Settings.MaxMinorsBehind = new(0)
			f.Settings.UpTo = "v1.34"
		}, "v1.33; v1.34"},
		"a cluster beyond the limit gets its patches": {func(f *fixture) { f.addCluster("eu-3", "v1.35.0", "eu-c") }, "v1.33; v1.35"},
	}.run(t, threeMinors, func(f *fixture) (minors []string) {
		for _, step := range f.decide().Steps {
			minors = append(minors, release.MinorName(step.Minor))
		}
		return minors
	})
}

func TestMinorNumber(t *testing.T) {
	want := map[string]int{"v1.34.2": 34, "1.9": 9, "v1.34.2+rke2r1": 34, "1.33-classic": 33, "": -1, "v1": -1, "v.34": -1, "x1.34": -1, release.Unreported: -1}
	got := map[string]int{}
	for text := range want {
		got[text] = release.MinorNumber(text)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
