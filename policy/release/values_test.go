// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
)

func TestARestartInstallsNoRecalledOrUnverifiedValues(t *testing.T) {
	scenarios{
		"the values are current": {unchanged, "v1.33.7@eu-a"},
		"they are retained":      {func(f *fixture) { f.publish(1, v7, "eu-b") }, "v1.33.7@eu-a"},
		"they are recalled": {func(f *fixture) {
			f.publish(1, v7, "eu-b")
			f.expire(v7)
		}, "refused; recalled"},
		"a policy without follow retains none": {func(f *fixture) {
			f.publish(1, v7, "eu-b")
			f.name(v7)
		}, "refused; recalled"},
		"it adopts values for other clusters": {func(f *fixture) { f.publish(1, v7, "eu-a", "us-a") }, "v1.33.7@eu-a,us-a"},
		"it adopts none that staging has not verified": {func(f *fixture) {
			f.publish(1, v7, "eu-a", "us-a")
			f.followStaging(verified(v7, "eu-a"))
		}, "v1.33.7@eu-a"},
	}.run(t, upToDate, func(f *fixture) []string {
		all := []string{"refused"}
		if target, allowed := f.RestartTarget(f.lastRollout().Target); allowed {
			all = []string{target.Name()}
		}
		if f.ValuesRecalled(f.lastRollout().Target) {
			all = append(all, "recalled")
		}
		return all
	})
}

func TestARetainedImageReplacesNoLaterOne(t *testing.T) {
	retained := func() *fixture {
		f := withImages()
		f.publish(95, v7, "eu-b")
		f.publish(50, v7, "eu-c")
		f.publish(1, v7, "eu-d")
		f.start(v7, "eu-b")
		return f
	}
	scenarios{
		"a cluster has an earlier image": {unchanged, "eu-1; eu-2"},
		"it has the current one":         {func(f *fixture) { f.images["eu-2"] = "eu-d" }, "eu-1"},
		"it has a later retained one":    {func(f *fixture) { f.images["eu-2"] = "eu-c" }, "eu-1"},
		"that one is blocked": {func(f *fixture) {
			f.images["eu-2"] = "eu-c"
			f.block(v7, "eu-c")
		}, "eu-1; eu-2"},
		"the image is published again": {func(f *fixture) {
			f.images["eu-2"] = "eu-d"
			f.publish(0, v7, "eu-b")
		}, "eu-1; eu-2"},
	}.run(t, retained, planned)
}
