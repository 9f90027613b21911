// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestAClusterIsComparedWithNoAbandonedRelease(t *testing.T) {
	const previous, newest = "v1.33.7@eu-a", "v1.33.7@eu-b"
	published := func() *fixture {
		f := upToDate()
		f.publish(90, v7, "eu-b")
		return f
	}
	scenarios{
		"a new image":      {unchanged, newest},
		"it is blocked":    {func(f *fixture) { f.block(v7, "eu-b") }, previous},
		"its trial failed": {func(f *fixture) { f.fail(v7, "eu-b") }, previous},
		"the cluster has it already": {func(f *fixture) {
			f.block(v7, "eu-b")
			f.install("eu-2", v7, "eu-b")
		}, newest},
		"it has failed in staging": {func(f *fixture) {
			artifact := f.release(v7, "eu-b").Resolver.Artifact(f.Workload("eu-2"), false)
			f.After = &release.Status{
				Verified: []release.Verification{{Version: v7, Values: "eu-a"}},
				Evidence: release.Ledger{{Artifact: artifact, Evidence: policy.EvidenceFailed}},
			}
		}, previous},
		"the whole version is blocked": {func(f *fixture) { f.block(v7) }, previous},
	}.run(t, published, func(f *fixture) []string {
		wanted, _ := f.Outlook().Wanted(f.Workload("eu-2"), v7)
		return []string{wanted.Name()}
	})
}

func TestAVersionIsAbandonedWithAllItsReleases(t *testing.T) {
	published := func() *fixture {
		f := upToDate()
		f.publish(90, v8, "eu-b")
		return f
	}
	scenarios{
		"it is untested":            {unchanged, ""},
		"its only image is blocked": {func(f *fixture) { f.block(v8, "eu-b") }, "abandoned"},
		"its only image has failed": {func(f *fixture) { f.fail(v8, "eu-b") }, "abandoned"},
		"a correction is published": {func(f *fixture) {
			f.fail(v8, "eu-b")
			f.publish(1, v8, "eu-c")
		}, ""},
	}.run(t, published, func(f *fixture) []string {
		if f.Outlook().AbandonsVersion(f.Workload("eu-2"), v8) {
			return []string{"abandoned"}
		}
		return nil
	})
}
